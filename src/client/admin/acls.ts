/** Who may do what on which resource, where the cluster looks at rights at all. */
import { errorCodes } from '../../protocol/errors.ts';
import { createAclsApi } from '../../protocol/messages/createAcls.ts';
import { deleteAclsApi } from '../../protocol/messages/deleteAcls.ts';
import { describeAclsApi } from '../../protocol/messages/describeAcls.ts';
import type { AclHolding, AclResource } from '../adminService.ts';
import type { OpenCluster } from '../openCluster.ts';

/** Kafka's numbers (ResourceType, PatternType, AclOperation, AclPermissionType). */
const whatever = 1;
const [literal, prefixed] = [3, 4] as const;
const [denied, allowed] = [2, 3] as const;
const resourceTypes = [
  'unknown',
  'any',
  'topic',
  'group',
  'cluster',
  'transactional-id',
  'delegation-token',
  'user',
] as const;
const operations = [
  'Unknown',
  'Any',
  'All',
  'Read',
  'Write',
  'Create',
  'Delete',
  'Alter',
  'Describe',
  'ClusterAction',
  'DescribeConfigs',
  'AlterConfigs',
  'IdempotentWrite',
  'CreateTokens',
  'DescribeTokens',
  'TwoPhaseCommit',
];
const everything = {
  resourceTypeFilter: whatever,
  resourceNameFilter: null,
  patternTypeFilter: whatever,
  principalFilter: null,
  hostFilter: null,
  operation: whatever,
  permissionType: whatever,
};

export async function describeAcls(open: OpenCluster): Promise<readonly AclResource[] | undefined> {
  if (!(await open.wire.has(describeAclsApi))) return undefined;
  const response = await open.wire.request(describeAclsApi, 'any', everything);
  if (response.errorCode === errorCodes.SECURITY_DISABLED) return undefined;
  open.wire.check(response.errorCode, response.errorMessage, { operation: 'Describe' });
  return response.resources
    .map(({ resourceType, resourceName, patternType, acls }) => ({
      type: resourceTypes[resourceType] ?? 'unknown',
      name: resourceName,
      isPrefix: patternType === prefixed,
      rules: acls.map(({ principal, host, operation, permissionType }) => ({
        principal,
        host,
        operation: operations[operation] ?? 'Unknown',
        isDenied: permissionType === denied,
      })),
    }))
    .toSorted((one, other) => (one.type + one.name < other.type + other.name ? -1 : 1));
}

export async function createAcls(
  { wire }: OpenCluster,
  holding: AclHolding,
  operationNames: readonly string[],
): Promise<void> {
  const creations = operationNames.map((name) => ({
    resourceType: resourceTypes.indexOf(holding.type),
    resourceName: holding.name,
    resourcePatternType: holding.isPrefix ? prefixed : literal,
    principal: holding.principal,
    host: holding.host,
    operation: operations.indexOf(name),
    permissionType: holding.isDenied ? denied : allowed,
  }));
  const { results } = await wire.request(createAclsApi, 'any', { creations });
  for (const { errorCode, errorMessage } of results)
    wire.check(errorCode, errorMessage, { operation: 'Alter' });
}

export async function deleteAcls({ wire }: OpenCluster, holding: AclHolding): Promise<void> {
  const filter = {
    resourceTypeFilter: resourceTypes.indexOf(holding.type),
    resourceNameFilter: holding.name,
    patternTypeFilter: holding.isPrefix ? prefixed : literal,
    principalFilter: holding.principal,
    hostFilter: holding.host,
    operation: whatever,
    permissionType: holding.isDenied ? denied : allowed,
  };
  const { filterResults } = await wire.request(deleteAclsApi, 'any', { filters: [filter] });
  for (const { errorCode, errorMessage } of filterResults)
    wire.check(errorCode, errorMessage, { operation: 'Alter' });
}
