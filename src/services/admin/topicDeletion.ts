/** The action that deletes topics with all their messages. It cannot be undone. */

import { type ActionResult, formatNameList, requireDone, toActionResult } from '../../client/actionResult.ts';
import { TopicDeletionError } from '../../client/admin/topicAdmin.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { KafkaError } from '../../client/errors.ts';
import { checkPlannedTopics, identifyTopic, type PlannedTopic } from './plannedTopics.ts';

export async function planTopicDeletion(
  service: ClusterService,
  names: readonly string[],
): Promise<readonly PlannedTopic[]> {
  const cluster = await service.metadata(names);
  return names.map((name) => identifyTopic(cluster, name));
}

export async function executeTopicDeletion(
  service: ClusterService,
  plan: readonly PlannedTopic[],
): Promise<ActionResult> {
  const outdated = await checkPlannedTopics(service, plan);
  if (outdated !== undefined) return outdated;
  const names = plan.map(({ name }) => name);
  let errors: ReadonlyMap<string, KafkaError> = new Map();
  try {
    await service.deleteTopics(names);
  } catch (error) {
    if (!(error instanceof TopicDeletionError)) throw error;
    errors = error.errorsByTopic;
  }
  return toActionResult(
    names.filter((name) => !errors.has(name)),
    [...errors].map(([name, error]) => ({ name, error })),
    (l10n) => l10n.t('Deleted {0}.', formatNameList(names, l10n)),
  );
}

/** Deletes topics that the example has created, which needs no confirmation. */
export async function deletePracticeTopics(service: ClusterService, names: readonly string[]): Promise<void> {
  requireDone(await executeTopicDeletion(service, await planTopicDeletion(service, names)));
}
