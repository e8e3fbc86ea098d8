/**
 * DeleteAcls: deletes every ACL that matches one of the filters.
 *
 * - v1: prefixed resources (KIP-290)
 * - v2: flexible
 * - v3: user resources
 */
import { api, array, int8, int16, int32, string, struct } from '../schema.ts';
import { aclFilter } from './describeAcls.ts';

export const deleteAclsApi = api({
  key: 31,
  name: 'DeleteAcls',
  versions: [1, 3],
  flexible: 2,
  request: struct({
    filters: array(aclFilter),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    filterResults: array(
      struct({
        errorCode: int16(),
        errorMessage: string({ nullable: true }),
        matchingAcls: array(
          struct({
            errorCode: int16(),
            errorMessage: string({ nullable: true }),
            resourceType: int8(),
            resourceName: string(),
            patternType: int8({ default: 3 }),
            principal: string(),
            host: string(),
            operation: int8(),
            permissionType: int8(),
          }),
        ),
      }),
    ),
  }),
});
