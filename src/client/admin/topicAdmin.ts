/** Admin calls that create and delete topics, add partitions and delete records. */
import { retry } from '../../base/async/retry.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { createPartitionsApi } from '../../formats/protocol/messages/createPartitions.ts';
import { createTopicsApi } from '../../formats/protocol/messages/createTopics.ts';
import { deleteRecordsApi } from '../../formats/protocol/messages/deleteRecords.ts';
import { deleteTopicsApi } from '../../formats/protocol/messages/deleteTopics.ts';
import type { LowWatermark, PartitionResults, ValidateOption } from '../adminService.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import { queryLeaders, toPartitionResults } from '../connection/leaders.ts';
import { findTopicInfo, groupByTopic } from '../connection/metadata.ts';
import { KafkaError, toKafkaError } from '../errors.ts';
import type { NewTopic, PartitionOffset, TopicInfo } from '../model.ts';
import type { OpenCluster } from '../openCluster.ts';

/** The request timeout for the controller or leader. */
const timeoutMs = 10_000;
/** The limit on waiting for the client's `controller_mutation_rate` quota. */
const quotaTimeoutMs = 5 * 60_000;

/** Has the fields of the first error. The requested topics that are not in the map were deleted. */
export class TopicDeletionError extends KafkaError {
  readonly errorsByTopic: ReadonlyMap<string, KafkaError>;

  constructor(first: KafkaError, errorsByTopic: ReadonlyMap<string, KafkaError>) {
    super(first);
    this.errorsByTopic = errorsByTopic;
  }
}

/** Resolves when the topic appears in the metadata and has leaders. */
export async function createTopic(
  open: OpenCluster,
  topic: NewTopic,
  { validateOnly = false }: ValidateOption = {},
): Promise<void> {
  const request = {
    name: topic.name,
    numPartitions: topic.partitions,
    replicationFactor: topic.replicationFactor,
    configs: Object.entries(topic.configs ?? {}).map(([name, value]) => ({ name, value })),
  };
  const existed = findTopicInfo(await open.cachedMetadata(), topic.name) !== undefined;
  await changePartitions(open, { validateOnly }, async (controller, mayHaveSucceeded) => {
    const response = await open.pool.request(createTopicsApi, controller, {
      topics: [request],
      timeoutMs,
      validateOnly,
    });
    const result = response.topics[0];
    const wasCreatedByRetry =
      mayHaveSucceeded && !existed && result?.errorCode === errorCodes.TOPIC_ALREADY_EXISTS;
    if (wasCreatedByRetry) return;
    const permission = { operation: 'Create', topic: topic.name } as const;
    open.pool.check(result?.errorCode ?? -1, result?.errorMessage, permission);
  });
  if (!validateOnly) {
    await waitForPartitions(open, topic.name, topic.partitions);
  }
}

/**
 * Resolves when the topics have disappeared from the metadata. A topic that a client recreated has a new ID
 * and is ignored.
 * @throws {TopicDeletionError} if the controller rejects some of the topics
 */
export async function deleteTopics(open: OpenCluster, names: readonly string[]): Promise<void> {
  const ids = new Map((await open.cachedMetadata()).topics.map(({ name, id }) => [name, id]));
  const errors = new Map<string, KafkaError>();
  let topicNames = names;
  await changePartitions(open, {}, async (controller, mayHaveSucceeded) => {
    const response = await open.pool.request(deleteTopicsApi, controller, { topicNames, timeoutMs });
    for (const { name, errorCode, errorMessage } of response.responses) {
      errors.delete(name ?? '');
      if (mayHaveSucceeded && errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) continue;
      const error = open.pool.error(errorCode, errorMessage ?? name, { operation: 'Delete', topic: name });
      if (error !== undefined) errors.set(name ?? '', error);
    }
    const throttled = [...errors].filter(([, error]) => isThrottled(error));
    if (throttled.length > 0) topicNames = throttled.map(([name]) => name);
    const [first] = throttled.length > 0 ? throttled.map(([, error]) => error) : errors.values();
    if (first !== undefined) throw new TopicDeletionError(first, errors);
  });
  const stillExists = ({ name, id }: TopicInfo): boolean =>
    names.includes(name) && (ids.get(name) ?? id) === id;
  await open.waitForMetadata((cluster) => !cluster.topics.some(stillExists));
}

/** Resolves when the new partitions appear in the metadata and have leaders. */
export async function createPartitions(
  open: OpenCluster,
  topic: string,
  total: number,
  { validateOnly = false }: ValidateOption = {},
): Promise<void> {
  const request = { name: topic, count: total, assignments: null };
  const previousCount = findTopicInfo(await open.cachedMetadata([topic]), topic)?.partitions.length;
  await changePartitions(open, { validateOnly }, async (controller, mayHaveSucceeded) => {
    const response = await open.pool.request(createPartitionsApi, controller, {
      topics: [request],
      timeoutMs,
      validateOnly,
    });
    const result = response.results[0];
    if (mayHaveSucceeded && result?.errorCode === errorCodes.INVALID_PARTITIONS) {
      const currentCount = findTopicInfo(await open.cachedMetadata(), topic)?.partitions.length;
      if (currentCount === total) return;
    }
    open.pool.check(result?.errorCode ?? -1, result?.errorMessage, { operation: 'Alter', topic });
  });
  if (!validateOnly) {
    await waitForPartitions(open, topic, total, previousCount);
  }
}

export async function deleteRecords(
  open: OpenCluster,
  offsets: readonly PartitionOffset[],
): Promise<PartitionResults<LowWatermark>> {
  return await queryLeaders(open, offsets, async (broker, items) => {
    const topics = groupByTopic(items).map(({ topic, items: topicItems }) => ({
      name: topic,
      partitions: topicItems.map(({ partition, offset }) => ({ partitionIndex: partition, offset })),
    }));
    const response = await open.pool.request(deleteRecordsApi, broker, { topics, timeoutMs });
    return toPartitionResults(open.pool, response.topics, 'Delete', ({ lowWatermark }) => ({ lowWatermark }));
  });
}

/**
 * Sends a change that counts against the mutation quota, and repeats it while it is throttled, as Kafka's
 * admin client does (KIP-599). The connection delays the next request by the broker's throttle time.
 */
async function changePartitions(
  open: OpenCluster,
  { validateOnly = false }: ValidateOption,
  send: (controller: BrokerAddress, mayHaveSucceeded: boolean) => Promise<void>,
): Promise<void> {
  const attempt = async (): Promise<void> => {
    try {
      await open.withController(send);
    } catch (error) {
      // The controller checks the quota after the request itself. Another validation would only spend it.
      if (!validateOnly || !isThrottled(error)) throw error;
    }
  };
  const { signal } = open.pool;
  await retry(attempt, { timeoutMs: quotaTimeoutMs, delayMs: 200, signal, isRetriable: isThrottled });
}

function isThrottled(error: unknown): boolean {
  return toKafkaError(error).name === 'THROTTLING_QUOTA_EXCEEDED';
}

/** A `count` of -1 selects the cluster's default partition count. */
async function waitForPartitions(
  open: OpenCluster,
  topic: string,
  count: number,
  firstNew = 0,
): Promise<void> {
  await open.waitForMetadata((cluster) => {
    const partitions = findTopicInfo(cluster, topic)?.partitions ?? [];
    const added = partitions.filter(({ partition }) => partition >= firstNew);
    return partitions.length >= Math.max(count, 1) && added.every(({ leader }) => leader >= 0);
  });
}
