/** Describes, creates and deletes ACLs. */
import { errorCodes } from '../../formats/protocol/errors.ts';
import { createAclsApi } from '../../formats/protocol/messages/createAcls.ts';
import { deleteAclsApi } from '../../formats/protocol/messages/deleteAcls.ts';
import { describeAclsApi } from '../../formats/protocol/messages/describeAcls.ts';
import type { AclResource, AclTarget } from '../adminService.ts';
import type { OpenCluster } from '../openCluster.ts';
import { aclOperationNames } from './aclOperations.ts';

/** The codes of Kafka's ResourceType, PatternType, AclOperation and AclPermissionType. */
const matchAny = 1;
const [literalPattern, prefixedPattern] = [3, 4] as const;
const [denyPermission, allowPermission] = [2, 3] as const;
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
const matchAllFilter = {
  resourceTypeFilter: matchAny,
  resourceNameFilter: null,
  patternTypeFilter: matchAny,
  principalFilter: null,
  hostFilter: null,
  operation: matchAny,
  permissionType: matchAny,
};

export async function describeAcls(cluster: OpenCluster): Promise<readonly AclResource[] | undefined> {
  if (!(await cluster.pool.supports(describeAclsApi))) return undefined;
  const response = await cluster.pool.request(describeAclsApi, 'any', matchAllFilter);
  if (response.errorCode === errorCodes.SECURITY_DISABLED) return undefined;
  cluster.pool.check(response.errorCode, response.errorMessage, { operation: 'Describe' });
  return response.resources
    .map(({ resourceType, resourceName, patternType, acls }) => ({
      type: resourceTypes[resourceType] ?? 'unknown',
      name: resourceName,
      isPrefix: patternType === prefixedPattern,
      rules: acls.map(({ principal, host, operation, permissionType }) => ({
        principal,
        host,
        operation: aclOperationNames[operation] ?? 'Unknown',
        isDenied: permissionType === denyPermission,
      })),
    }))
    .toSorted((a, b) => (a.type + a.name < b.type + b.name ? -1 : 1));
}

export async function createAcls(
  { pool }: OpenCluster,
  target: AclTarget,
  operationNames: readonly string[],
): Promise<void> {
  const creations = operationNames.map((name) => ({
    resourceType: resourceTypes.indexOf(target.type),
    resourceName: target.name,
    resourcePatternType: target.isPrefix ? prefixedPattern : literalPattern,
    principal: target.principal,
    host: target.host,
    operation: aclOperationNames.indexOf(name),
    permissionType: target.isDenied ? denyPermission : allowPermission,
  }));
  const { results } = await pool.request(createAclsApi, 'any', { creations });
  for (const { errorCode, errorMessage } of results)
    pool.check(errorCode, errorMessage, { operation: 'Alter' });
}

export async function deleteAcls({ pool }: Pick<OpenCluster, 'pool'>, target: AclTarget): Promise<void> {
  const filter = {
    resourceTypeFilter: resourceTypes.indexOf(target.type),
    resourceNameFilter: target.name,
    patternTypeFilter: target.isPrefix ? prefixedPattern : literalPattern,
    principalFilter: target.principal,
    hostFilter: target.host,
    operation: matchAny,
    permissionType: target.isDenied ? denyPermission : allowPermission,
  };
  const { filterResults } = await pool.request(deleteAclsApi, 'any', { filters: [filter] });
  const matches = filterResults.flatMap(({ matchingAcls }) => matchingAcls);
  for (const { errorCode, errorMessage } of [...filterResults, ...matches])
    pool.check(errorCode, errorMessage, { operation: 'Alter' });
}

export function listAclOperations(resources: readonly AclResource[], acl: AclTarget): readonly string[] {
  return resources
    .filter(({ type, name, isPrefix }) => type === acl.type && name === acl.name && isPrefix === acl.isPrefix)
    .flatMap(({ rules }) => rules)
    .filter(
      (rule) => rule.principal === acl.principal && rule.host === acl.host && rule.isDenied === acl.isDenied,
    )
    .map(({ operation }) => operation);
}
