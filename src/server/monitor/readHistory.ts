/** Serves the requests for the history of messages. */
import { type ClusterInspector, isMessageBatch } from '../../broker/clusterInspector.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { GroupState, TopicPartition } from '../../diagnosis/clusterState.ts';
import type { DeliveryHistory } from '../../diagnosis/history/deliveryHistory.ts';
import { listGroupRecords } from '../../diagnosis/history/groupRecord.ts';
import {
  type GroupDelivery,
  type MessageHistory,
  maxHistoryOffsets,
  type PartitionExceptions,
  type PartitionSpans,
} from '../../diagnosis/history/messageHistory.ts';
import { clipSpans, mergeSpans } from '../../diagnosis/history/spans.ts';
import type { MessagePosition } from '../control.ts';
import type { DeadLetterView } from './deadLetterIndex.ts';
import type { WallClock } from './wallClock.ts';

export interface HistorySource {
  readonly inspector: ClusterInspector;
  readonly deliveries: DeliveryHistory;
  readonly groups: readonly GroupState[];
  readonly clock: WallClock;
}

/** A response is built on the brokers' thread. */
const maxDeliveriesPerResponse = 20_000;
const maxSpansPerPartition = 5_000;

/** @throws RangeError if a span is invalid, or if there are too many offsets */
export function readHistory(
  { inspector, deliveries, groups, clock }: HistorySource,
  partitions: readonly PartitionSpans[],
  toHistory: (position: MessagePosition, deliveries: readonly GroupDelivery[]) => MessageHistory,
): readonly MessageHistory[] {
  checkSpans(partitions);
  const histories: MessageHistory[] = [];
  let deliveryCount = 0;
  for (const { spans, ...partition } of partitions) {
    const records = listGroupRecords(partition, deliveries.find(partition), groups);
    const leader = inspector.findLeader(partition);
    const offsets = spans.flatMap(({ start, end }) =>
      Array.from({ length: end - start }, (_, index) => start + index),
    );
    for (const offset of offsets) {
      const isAborted = leader !== undefined && isAbortedOffset(leader, offset);
      const found = records.flatMap((record) => record.read(offset, isAborted) ?? []);
      histories.push(
        toHistory(
          { ...partition, offset },
          found.map((delivery) => toWallClock(delivery, clock)),
        ),
      );
      deliveryCount += records.length;
      if (deliveryCount >= maxDeliveriesPerResponse) return histories;
    }
  }
  return histories;
}

export function listExceptions(
  source: HistorySource,
  topics: readonly string[],
  deadLetters: DeadLetterView,
): readonly PartitionExceptions[] {
  return [...new Set(topics)]
    .flatMap((topic) =>
      Array.from({ length: source.inspector.countPartitions(topic) }, (_, partition) =>
        findExceptions(source, { topic, partition }, deadLetters),
      ),
    )
    .filter(({ spans, completeFrom }) => spans.length > 0 || completeFrom > 0);
}

function findExceptions(
  { inspector, deliveries, groups }: HistorySource,
  partition: TopicPartition,
  deadLetters: DeadLetterView,
): PartitionExceptions {
  const leader = inspector.findLeader(partition);
  const range = {
    start: leader?.log.logStartOffset ?? 0,
    end: leader?.highWatermark ?? Number.MAX_SAFE_INTEGER,
  };
  const lists = listGroupRecords(partition, deliveries.find(partition), groups).map((record) =>
    record.listExceptions(),
  );
  lists.push({
    spans: deadLetters.listOriginals(partition).map((start) => ({ start, end: start + 1 })),
    completeFrom: deadLetters.hasGap ? range.end : 0,
  });
  const all = clipSpans(mergeSpans(lists.flatMap(({ spans }) => spans)), range);
  const omittedUntil = all.at(-maxSpansPerPartition - 1)?.end ?? 0;
  const unknownUntil = lists.reduce((max, { completeFrom }) => Math.max(max, completeFrom), omittedUntil);
  const completeFrom = Math.min(unknownUntil, range.end);
  return {
    ...partition,
    spans: all.slice(-maxSpansPerPartition),
    completeFrom: completeFrom > range.start ? completeFrom : 0,
  };
}

function checkSpans(partitions: readonly PartitionSpans[]): void {
  const all = partitions.flatMap(({ spans }) => spans);
  if (all.some(({ start, end }) => start < 0 || end < start))
    throw new RangeError('A span must start at offset 0 or later, and must not end before its start.');
  if (all.reduce((sum, { start, end }) => sum + end - start, 0) > maxHistoryOffsets)
    throw new RangeError(`The request has more than ${maxHistoryOffsets} offsets. Send several requests.`);
}

function isAbortedOffset({ log, lastStableOffset }: Partition, offset: number): boolean {
  if (offset < log.logStartOffset || offset >= lastStableOffset) return false;
  const [batch] = log.read(offset, 1, lastStableOffset, true).records;
  return batch !== undefined && !isMessageBatch(log, batch, 0);
}

function toWallClock(delivery: GroupDelivery, clock: WallClock): GroupDelivery {
  const { receivedAt, committedAt, repeat } = delivery;
  return {
    ...delivery,
    receivedAt: receivedAt && clock.convert(receivedAt),
    committedAt: committedAt && clock.convert(committedAt),
    repeat: repeat && { ...repeat, at: clock.convert(repeat.at) },
  };
}
