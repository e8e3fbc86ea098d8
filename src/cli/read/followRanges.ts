/**
 * Implements `read --follow`: reads new messages in arrival order until the user presses Ctrl+C. Partitions
 * and matching topics that are created meanwhile are read from their start.
 */

import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { partitionKey, type TopicPartition, toPartitionKey } from '../../base/kafka/topicPartition.ts';
import { isPattern } from '../../base/text/wildcard.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import {
  maxMergedPartitions,
  type ReadPlan,
  type ReadScope,
  type ReadService,
} from '../../client/consume/readPlan.ts';
import type { RecordsCallback } from '../../client/consume/readRanges.ts';
import { selectTopics } from '../../client/consume/selectTopics.ts';
import type { KafkaError } from '../../client/errors.ts';
import type { PartitionOffset } from '../../client/model.ts';
import { printError } from '../common/output.ts';

interface FollowHandlers {
  readonly onRecords: RecordsCallback;
  /** Called on each error, so that the caller can drop cached state in case the cluster has restarted. */
  readonly onInterrupted: (() => void) | undefined;
}

/** The next offset of each followed partition, by `partitionKey`. */
type Positions = Map<string, PartitionOffset>;

const discoveryIntervalMs = 2_000;

/**
 * @param plan the ranges that were already read. Reading continues at their ends.
 * @throws {KafkaError} if reading cannot continue
 */
export async function followRanges(
  service: ReadService,
  scope: ReadScope,
  plan: ReadPlan,
  handlers: FollowHandlers,
): Promise<void> {
  const positions: Positions = new Map(
    plan.ranges.map(({ topic, partition, until }) => [
      toPartitionKey({ topic, partition }),
      { topic, partition, offset: until },
    ]),
  );
  // The start position of these partitions is unknown, and the command reports that they were not read.
  const leaderless = new Set(plan.leaderless.map(toPartitionKey));
  const isNew = (item: TopicPartition): boolean =>
    !positions.has(toPartitionKey(item)) && !leaderless.has(toPartitionKey(item));
  const stop = new AbortController();
  const onSignal = (): void => stop.abort();
  process.once('SIGINT', onSignal).once('SIGTERM', onSignal);
  try {
    // A reading has fixed partitions, so it is replaced when there are more.
    while (!stop.signal.aborted) {
      const ended = new AbortController();
      const signal = AbortSignal.any([stop.signal, ended.signal]);
      const isFull = positions.size >= maxMergedPartitions;
      if (isFull)
        printError(`further partitions are not followed, because the limit is ${maxMergedPartitions}`);
      const discovery = waitForPartitions(service, scope, (item) => !isFull && isNew(item), signal);
      if (!(await readUntil(discovery, service, positions, handlers).finally(() => ended.abort()))) return;
      const added = (await discovery).slice(0, maxMergedPartitions - positions.size);
      for (const position of added) positions.set(toPartitionKey(position), position);
      for (const topic of new Set(added.map((position) => position.topic)))
        printError(`also following the new partitions of ${topic}`);
    }
  } finally {
    process.off('SIGINT', onSignal).off('SIGTERM', onSignal);
  }
}

/**
 * Reads and advances the positions until `interruption` resolves. Returns false if the reading ended earlier.
 * @throws {KafkaError} if reading cannot continue
 */
async function readUntil(
  interruption: Promise<unknown>,
  service: ReadService,
  positions: Positions,
  { onRecords, onInterrupted }: FollowHandlers,
): Promise<boolean> {
  let failure: KafkaError | undefined;
  let delivery: Promise<boolean> | boolean = true;
  let isFailing = false;
  const reading = await service.read(
    { ranges: [...positions.values()], isolation: 'read_committed' },
    {
      onRecords: async (records) => {
        for (const { topic, partition, offset } of records)
          positions.set(partitionKey(topic, partition), { topic, partition, offset: offset + 1 });
        delivery = onRecords(records);
        if (!(await delivery)) void reading.close();
      },
      onError: (error) => {
        onInterrupted?.();
        if (error.retriable && !isFailing) printError(`${error.message} Trying again.`);
        isFailing ||= error.retriable;
        if (!error.retriable && error.name !== 'OFFSET_OUT_OF_RANGE') failure = error;
      },
      onRecovered: () => {
        isFailing = false;
        printError('the cluster is responding again');
      },
    },
  );
  const isInterrupted = await Promise.race([interruption.then(() => true), reading.done.then(() => false)]);
  await reading.close();
  if (!(await delivery)) return false;
  if (!isInterrupted && failure !== undefined) throw failure;
  return isInterrupted;
}

/** Resolves with the start offsets of new partitions, or with none when the signal is aborted. */
function waitForPartitions(
  service: ReadService,
  scope: ReadScope,
  isNew: (item: TopicPartition) => boolean,
  signal: AbortSignal,
): Promise<readonly PartitionOffset[]> {
  const isSelected = (item: TopicPartition): boolean =>
    scope.partitions?.has(item.partition) !== false && isNew(item);
  // Only a pattern needs the list of all topics, which is large on a shared cluster.
  const names = scope.topics.some(isPattern) ? undefined : scope.topics;
  const find = async (): Promise<readonly PartitionOffset[]> => {
    const topics = selectTopics(await service.metadata(names), scope.topics)
      .selected.filter(({ name, partitions }) =>
        partitions.some(({ partition }) => isSelected({ topic: name, partition })),
      )
      .map(({ name }) => name);
    const offsets = topics.length === 0 ? [] : await service.offsets(topics);
    return offsets.filter(isSelected).map(({ topic, partition, low }) => ({ topic, partition, offset: low }));
  };
  const poll = async (): Promise<readonly PartitionOffset[]> => {
    for (;;) {
      await sleep(discoveryIntervalMs, undefined, { signal });
      // The reading reports an unreachable cluster.
      const found = await inBackground(find).catch(() => []);
      if (found.length > 0) return found;
    }
  };
  // Ctrl+C must not wait for a slow metadata request.
  return Promise.race([poll().catch(() => []), once(signal, 'abort').then(() => [])]);
}
