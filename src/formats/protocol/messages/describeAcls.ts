/**
 * DescribeAcls: returns the ACLs that match a filter.
 *
 * - v1: prefixed resources (KIP-290)
 * - v2: flexible
 * - v3: user resources
 */
import { api, array, int8, int16, int32, string, struct } from '../schema.ts';

/** An ACL filter. In numeric fields, 1 matches any value. In string fields, null does. */
export const aclFilter = struct({
  resourceTypeFilter: int8(),
  resourceNameFilter: string({ nullable: true }),
  patternTypeFilter: int8({ default: 3 }),
  principalFilter: string({ nullable: true }),
  hostFilter: string({ nullable: true }),
  operation: int8(),
  permissionType: int8(),
});

export const describeAclsApi = api({
  key: 29,
  name: 'DescribeAcls',
  versions: [1, 3],
  flexible: 2,
  request: aclFilter,
  response: struct({
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
    resources: array(
      struct({
        resourceType: int8(),
        resourceName: string(),
        patternType: int8({ default: 3 }),
        acls: array(
          struct({ principal: string(), host: string(), operation: int8(), permissionType: int8() }),
        ),
      }),
    ),
  }),
});
