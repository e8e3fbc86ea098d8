/** Lists and cancels partition reassignments (KIP-455). */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { alterPartitionReassignmentsApi } from '../../formats/protocol/messages/alterPartitionReassignments.ts';
import { listPartitionReassignmentsApi } from '../../formats/protocol/messages/listPartitionReassignments.ts';
import type { PartitionFailure, PartitionReassignmentInfo, PartitionResults } from '../adminService.ts';
import { toPartitionResults } from '../connection/leaders.ts';
import { groupByTopic } from '../connection/metadata.ts';
import type { OpenCluster } from '../openCluster.ts';

const timeoutMs = 10_000;

export async function listReassignments(open: OpenCluster): Promise<readonly PartitionReassignmentInfo[]> {
  return await open.withController(async (controller) => {
    const response = await open.pool.request(listPartitionReassignmentsApi, controller, { timeoutMs });
    open.pool.check(response.errorCode, response.errorMessage, { operation: 'Describe' });
    return response.topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partitionIndex: partition, addingReplicas: to, removingReplicas: from }) => ({
        topic,
        partition,
        to,
        from,
      })),
    );
  });
}

export async function cancelReassignments(
  open: OpenCluster,
  reassignments: readonly TopicPartition[],
): Promise<PartitionResults<TopicPartition>> {
  const topics = groupByTopic(reassignments).map(({ topic, items }) => ({
    name: topic,
    partitions: items.map(({ partition }) => ({ partitionIndex: partition, replicas: null })),
  }));
  return await open.withController(async (controller, mayHaveSucceeded) => {
    const response = await open.pool.request(alterPartitionReassignmentsApi, controller, {
      timeoutMs,
      topics,
    });
    open.pool.check(response.errorCode, response.errorMessage, { operation: 'Alter' });
    const { items, failures } = toPartitionResults(open.pool, response.responses, 'Alter', () => ({}));
    const isDone = ({ error }: PartitionFailure): boolean =>
      mayHaveSucceeded && error.code === errorCodes.NO_REASSIGNMENT_IN_PROGRESS;
    return {
      items: [...items, ...failures.filter(isDone)],
      failures: failures.filter((failure) => !isDone(failure)),
    };
  });
}
