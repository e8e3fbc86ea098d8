/** Triggers a preferred leader election, which moves leadership back to the first replica (KIP-460). */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { electLeadersApi } from '../../formats/protocol/messages/electLeaders.ts';
import type { PartitionResults } from '../adminService.ts';
import { toPartitionResults } from '../connection/leaders.ts';
import { findTopicInfo, topicError } from '../connection/metadata.ts';
import { brokerError } from '../errors.ts';
import type { OpenCluster } from '../openCluster.ts';

const timeoutMs = 10_000;
const preferredElection = 0;

export async function electPreferredLeaders(
  open: OpenCluster,
  topic?: string,
): Promise<PartitionResults<TopicPartition>> {
  const topicPartitions = topic === undefined ? null : [await fetchPartitions(open, topic)];
  return await open.withController(async (controller) => {
    const request = { electionType: preferredElection, topicPartitions, timeoutMs };
    const response = await open.pool.request(electLeadersApi, controller, request);
    open.pool.check(response.errorCode, null, { operation: 'Alter' });
    const topics = response.replicaElectionResults.map(({ topic: name, partitionResult }) => ({
      name,
      partitions: partitionResult
        .filter(({ errorCode }) => errorCode !== errorCodes.ELECTION_NOT_NEEDED)
        .map(({ partitionId, ...result }) => ({ ...result, partitionIndex: partitionId })),
    }));
    return toPartitionResults(open.pool, topics, 'Alter', () => ({}));
  });
}

async function fetchPartitions(
  open: OpenCluster,
  topic: string,
): Promise<{ readonly topic: string; readonly partitions: readonly number[] }> {
  const info = findTopicInfo(await open.metadata(), topic);
  if (info === undefined)
    throw topicError(brokerError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION), topic, 'Alter');
  return { topic, partitions: info.partitions.map(({ partition }) => partition) };
}
