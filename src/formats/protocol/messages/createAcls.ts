/**
 * CreateAcls: creates ACLs that allow or deny operations.
 *
 * - v1: prefixed resources (KIP-290)
 * - v2: flexible
 * - v3: user resources
 */
import { api, array, int8, int16, int32, string, struct } from '../schema.ts';

export const createAclsApi = api({
  key: 30,
  name: 'CreateAcls',
  versions: [1, 3],
  flexible: 2,
  request: struct({
    creations: array(
      struct({
        resourceType: int8(),
        resourceName: string(),
        resourcePatternType: int8({ default: 3 }),
        principal: string(),
        host: string(),
        operation: int8(),
        permissionType: int8(),
      }),
    ),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    // One result per creation, in request order.
    results: array(struct({ errorCode: int16(), errorMessage: string({ nullable: true }) })),
  }),
});
