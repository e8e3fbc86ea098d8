/** Creates a topic from the dashboard, without a tree that would show the result. */

import { prefixClusterName } from '../../../client/clusterName.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { ActionInputs } from '../actionInputs.ts';
import { promptForTopic } from './promptForTopic.ts';

/** Runs the wizard, and creates the topic. Returns false if the user cancels. */
export async function createTopic(
  { host, cluster, project }: ActionInputs,
  service: ClusterService,
  name: string,
): Promise<boolean> {
  const defaults = cluster.access.topicDefaults;
  const rules = project.nameRules.rules();
  const code = project.flowCode.getModel();
  const { readClusterFile } = project;
  const topic = await promptForTopic(host, { service, rules, defaults, code, readClusterFile, name });
  if (topic === undefined) return false;
  await service.createTopic(topic);
  void host.notify(
    'status',
    prefixClusterName(host.l10n.t('Created topic {0}.', topic.name), service.profile),
  );
  return true;
}
