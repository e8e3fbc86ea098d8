/** Compares the ACLs of a cluster file with those of a cluster. */
import type { Localizer } from '../../base/localizer.ts';
import { listAclOperations } from '../../client/admin/acls.ts';
import type { AclTarget } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { ClusterFile, ClusterFileAcl } from './clusterFile.ts';
import type { ClusterChange, ClusterPlan } from './clusterPlan.ts';

export async function planAcls(
  { acls = [] }: ClusterFile,
  service: ClusterService,
  l10n: Localizer,
): Promise<ClusterPlan> {
  if (acls.length === 0) return { changes: [], notes: [] };
  const resources = await service.admin.describeAcls();
  if (resources === undefined)
    return {
      changes: [],
      notes: [l10n.t("The file's ACLs are skipped, because the cluster has no authorizer.")],
      isIncomplete: true,
    };
  // An ACL on the cluster can remove the caller's permission to create ACLs, so those ACLs come last.
  const ordered = acls.toSorted((a, b) => Number(a.cluster ?? false) - Number(b.cluster ?? false));
  const changes = ordered.flatMap((declared): ClusterChange[] => {
    const acl = toAclTarget(declared);
    const existing = listAclOperations(resources, acl);
    const operations = declared.operations.filter((operation) => !existing.includes(operation));
    return operations.length === 0 ? [] : [{ kind: 'createAcls', acl, operations }];
  });
  return { changes, notes: [] };
}

export function toAclTarget({
  user,
  topic,
  group,
  transactionalId,
  deny = false,
}: ClusterFileAcl): AclTarget {
  const resources = [
    ['topic', topic],
    ['group', group],
    ['transactional-id', transactionalId],
  ] as const;
  const [type, pattern = 'kafka-cluster'] = resources.find(([, name]) => name !== undefined) ?? ['cluster'];
  // A single `*` is Kafka's wildcard, which is a literal name.
  const isPrefix = pattern !== '*' && pattern.endsWith('*');
  return {
    type,
    name: isPrefix ? pattern.slice(0, -1) : pattern,
    isPrefix,
    principal: user.startsWith('User:') ? user : `User:${user}`,
    host: '*',
    isDenied: deny,
  };
}
