/** Lists the topics that the code uses or declares and the cluster lacks. */
import { planTopicCreation } from '../../../analysis/workspace/model/planTopicCreation.ts';
import type { WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterInfo, NewTopic } from '../../../client/model.ts';
import { isHiddenTopic } from '../../../formats/naming/derivedTopics.ts';

/** The values that the code declares, by topic name. */
export type MissingTopics = ReadonlyMap<string, Partial<NewTopic>>;

/** Omits a topic that only the application can create correctly. An incomplete list proves no absence. */
export function listMissingTopics(
  model: WorkspaceModel,
  cluster: ClusterInfo,
  l10n: Localizer,
): MissingTopics {
  const missing = new Map<string, Partial<NewTopic>>();
  if (cluster.completeness !== 'complete') return missing;
  const existing = new Set(cluster.topics.map(({ name }) => name));
  const uses = [...model.references.filter(({ act }) => act !== 'named'), ...model.declaredTopics];
  for (const name of new Set(uses.map((use) => use.name).sort())) {
    if (name === '' || existing.has(name) || isHiddenTopic(name)) continue;
    const plan = planTopicCreation(name, model, cluster.brokers.length, l10n);
    if (!('reason' in plan)) missing.set(name, plan);
  }
  return missing;
}
