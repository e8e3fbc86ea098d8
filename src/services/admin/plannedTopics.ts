/** Identifies the topics of a plan, so that its execution does not change a new topic with the same name. */

import type { ActionResult } from '../../client/actionResult.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { findTopicInfo, topicError } from '../../client/connection/metadata.ts';
import { brokerError } from '../../client/errors.ts';
import type { ClusterInfo, TopicInfo } from '../../client/model.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';

export interface PlannedTopic extends TopicInfo {
  readonly clusterId: string;
}

/** @throws {KafkaError} if the topic does not exist */
export function identifyTopic(cluster: ClusterInfo, name: string): PlannedTopic {
  const topic = findTopicInfo(cluster, name);
  if (topic === undefined)
    throw topicError(brokerError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION), name, 'Describe');
  return { ...topic, clusterId: cluster.clusterId };
}

/** Returns `outdated` if a topic was deleted or recreated. Topics have IDs since Kafka 2.8 (KIP-516). */
export async function checkPlannedTopics(
  service: ClusterService,
  topics: readonly PlannedTopic[],
): Promise<ActionResult | undefined> {
  const cluster = await service.metadata(topics.map(({ name }) => name));
  const replaced = topics.find(
    ({ name, id, clusterId }) => clusterId !== cluster.clusterId || findTopicInfo(cluster, name)?.id !== id,
  );
  if (replaced === undefined) return undefined;
  return {
    status: 'outdated',
    reason: (l10n) => l10n.t('The topic {0} was deleted or recreated in the meantime.', replaced.name),
  };
}
