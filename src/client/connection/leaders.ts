/**
 * Queries the leaders of a set of partitions in parallel and merges the results. If the leader of a partition
 * moves, the query for that partition is retried. A permanent failure of one partition does not affect the
 * others.
 */
import { pollUntil } from '../../base/async/retry.ts';
import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { PartitionFailure, PartitionResults } from '../adminService.ts';
import { type Operation, toKafkaError } from '../errors.ts';
import type { BrokerInfo } from '../model.ts';
import type { OpenCluster } from '../openCluster.ts';
import type { ConnectionPool } from './connectionPool.ts';
import { findPartitionLeader, findTopicInfo, groupByBroker } from './metadata.ts';

const retryLimits = { maxAttempts: 4, delayMs: 250 };
const unknownTopicOrPartition = 3;
const leaderNotAvailable = 5;

/**
 * @param query sends the request to one broker, for the partitions that this broker leads. If it throws, all
 * of those partitions fail.
 */
export async function queryLeaders<Item extends TopicPartition, Result extends TopicPartition>(
  open: OpenCluster,
  items: readonly Item[],
  query: (broker: BrokerInfo, items: readonly Item[]) => Promise<PartitionResults<Result>>,
): Promise<PartitionResults<Result>> {
  const results: Result[] = [];
  const failures: PartitionFailure[] = [];
  let remaining = items;
  const runRound = async (attempt: number): Promise<boolean> => {
    if (attempt > 1) await open.metadata(remaining.map(({ topic }) => topic));
    const round = await queryOnce(open, remaining, query);
    results.push(...round.items);
    const retryKeys = new Set<string>();
    for (const failure of round.failures) {
      if (failure.error.retriable && attempt < retryLimits.maxAttempts) {
        retryKeys.add(partitionKey(failure.topic, failure.partition));
      } else {
        failures.push(failure);
      }
    }
    remaining = remaining.filter((item) => retryKeys.has(partitionKey(item.topic, item.partition)));
    return remaining.length === 0;
  };
  const { signal } = open.pool;
  if (items.length > 0 && !(await pollUntil(runRound, { ...retryLimits, signal }))) signal.throwIfAborted();
  return { items: results, failures };
}

/** Runs one attempt. Every partition ends up in either the results or the failures. */
async function queryOnce<Item extends TopicPartition, Result extends TopicPartition>(
  open: OpenCluster,
  items: readonly Item[],
  query: (broker: BrokerInfo, items: readonly Item[]) => Promise<PartitionResults<Result>>,
): Promise<PartitionResults<Result>> {
  const cluster = await open.cachedMetadata(items.map(({ topic }) => topic));
  const byLeader = groupByBroker(items, (item) => findPartitionLeader(cluster, item.topic, item.partition));
  const queried = new Set(byLeader.flatMap((group) => group.items));
  const leaderless = items.filter((item) => !queried.has(item));
  const rounds = await Promise.all(
    byLeader.map(({ broker, items: leaderItems }) =>
      query(broker, leaderItems).catch((error: unknown) => ({
        items: [],
        failures: failAll(leaderItems, error),
      })),
    ),
  );
  const failures = leaderless.map(({ topic, partition }) => {
    const exists = findTopicInfo(cluster, topic)?.partitions.some((info) => info.partition === partition);
    const error = open.pool.error(exists === true ? leaderNotAvailable : unknownTopicOrPartition);
    return { topic, partition, error: toKafkaError(error) };
  });
  return {
    items: rounds.flatMap((round) => round.items),
    failures: [...failures, ...rounds.flatMap((round) => round.failures)],
  };
}

/** Returns a failure with this error for each item. */
export function failAll(items: readonly TopicPartition[], error: unknown): readonly PartitionFailure[] {
  const reason = toKafkaError(error);
  return items.map(({ topic, partition }) => ({ topic, partition, error: reason }));
}

interface TopicResponse<Result> {
  readonly name: string;
  readonly partitions: readonly (Result & {
    readonly partitionIndex: number;
    readonly errorCode: number;
    readonly errorMessage?: string | null | undefined;
  })[];
}

/**
 * Splits a per-partition response into results, built by `toItem`, and failures.
 * @param operation the ACL operation that the request requires on the topic
 */
export function toPartitionResults<Result, Item extends object>(
  pool: ConnectionPool,
  topics: readonly TopicResponse<Result>[],
  operation: Operation,
  toItem: (result: Result) => Item,
): PartitionResults<TopicPartition & Item> {
  const items: (TopicPartition & Item)[] = [];
  const failures: PartitionFailure[] = [];
  for (const { name: topic, partitions } of topics) {
    for (const result of partitions) {
      const partition = result.partitionIndex;
      const error = pool.error(result.errorCode, result.errorMessage, { operation, topic });
      if (error === undefined) {
        items.push({ topic, partition, ...toItem(result) });
      } else {
        failures.push({ topic, partition, error });
      }
    }
  }
  return { items, failures };
}
