/** Lists the topics, schemas and ACLs that a cluster without data gets from its cluster file. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterFile } from '../../project/clusterFile.ts';
import { localizeChange } from '../../project/clusterPlan.ts';
import { toAclTarget } from '../../project/planAcls.ts';
import { planTopicCreation } from '../../project/planTopics.ts';
import { expandEntry } from '../../project/subjectEntry.ts';

/** @param hasRegistry false if the settings turn the registry off. The start then skips the schemas. */
export function listCreations(
  { topics = {}, schemas = {}, acls = [] }: ClusterFile,
  hasRegistry: boolean,
  l10n: Localizer,
): readonly string[] {
  const subjects = hasRegistry ? Object.entries(schemas) : [];
  return [
    ...Object.entries(topics).map(([name, topic]) => localizeChange(planTopicCreation(name, topic), l10n)),
    ...subjects.flatMap(([subject, entry]) =>
      expandEntry(entry).versions.map(({ file }) => l10n.t('register {0} in subject {1}', file, subject)),
    ),
    ...acls.map((acl) =>
      localizeChange({ kind: 'createAcls', acl: toAclTarget(acl), operations: acl.operations }, l10n),
    ),
  ];
}
