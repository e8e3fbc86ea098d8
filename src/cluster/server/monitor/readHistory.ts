/** Serves the requests for the history of messages. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { type ClusterInspector, isMessageBatch } from '../../broker/clusterInspector.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import { formatPartition, type GroupState } from '../../diagnosis/clusterState.ts';
import { attributeCopies, type CopySource } from '../../diagnosis/history/attributeCopies.ts';
import {
  type GroupRecord,
  listGroupRecords,
  type RecordSource,
} from '../../diagnosis/history/groupRecord.ts';
import {
  type GroupDelivery,
  type MessageHistory,
  type MessagePublisher,
  maxHistoryOffsets,
  type PartitionExceptions,
  type PartitionSpans,
} from '../../diagnosis/history/messageHistory.ts';
import { clipSpans, mergeSpans } from '../../diagnosis/history/spans.ts';
import type { StandaloneRecord } from '../../diagnosis/history/standaloneRecord.ts';
import type { Subject } from '../../diagnosis/rule.ts';
import type { MessagePosition } from '../control.ts';
import type { DeadLetterView } from './deadLetterIndex.ts';
import { ScanBudget } from './scanBudget.ts';
import type { WallClock } from './wallClock.ts';

export interface HistorySource extends RecordSource {
  readonly inspector: ClusterInspector;
  readonly groups: readonly GroupState[];
  readonly clock: WallClock;
  /** The messages of the latest stalls and `stuck-consumer` findings. */
  readonly stuck: readonly Pick<Subject, 'groupId' | 'topic' | 'partition' | 'offset'>[];
}

interface ClientLookup {
  findPublisher(position: MessagePosition): MessagePublisher;
  listReaders(topic: string): readonly StandaloneRecord[];
}

/** A response is built on the brokers' thread. */
const maxDeliveriesPerResponse = 20_000;
const maxSpansPerPartition = 5_000;

/** @throws RangeError if a span is invalid, or if there are too many offsets */
export function readHistory(
  source: HistorySource,
  partitions: readonly PartitionSpans[],
  deadLetters: DeadLetterView,
  clients: ClientLookup,
): readonly MessageHistory[] {
  checkSpans(partitions);
  const { inspector, groups, clock } = source;
  const histories: MessageHistory[] = [];
  const budget = new ScanBudget();
  let deliveryCount = 0;
  for (const { spans, ...partition } of partitions) {
    const records = listGroupRecords(partition, source, groups);
    const standalone = clients.listReaders(partition.topic);
    const leader = inspector.findLeader(partition);
    const stuck = listStuck(source, partition);
    const copySource = createCopySource(source, partition, deadLetters, clients);
    const offsets = spans.flatMap(({ start, end }) =>
      Array.from({ length: end - start }, (_, index) => start + index),
    );
    for (const offset of offsets) {
      const isAborted = leader !== undefined && isAbortedOffset(leader, offset, budget);
      const position = { ...partition, offset };
      const found = records.flatMap((record) => {
        let delivery = record.read(offset, isAborted);
        if (delivery === undefined) return [];
        if (followsForwarded(delivery, record, position, deadLetters))
          delivery = { ...delivery, count: 1, repeat: undefined };
        const { group, isExceptional } = delivery;
        const isStuck = stuck.some((message) => message.groupId === group && message.offset === offset);
        return { ...toWallClock(delivery, clock), isExceptional: isExceptional || isStuck };
      });
      const links = deadLetters.findLinks(position);
      const history = {
        ...clients.findPublisher(position),
        deliveries: attributeCopies(found, links.deadLetters ?? [], copySource),
        ...links,
      };
      const readers = standalone.flatMap(
        (record) => record.read(partition.partition, offset, isAborted) ?? [],
      );
      histories.push(readers.length === 0 ? history : { ...history, readers });
      deliveryCount += records.length + readers.length;
      if (deliveryCount >= maxDeliveriesPerResponse || budget.isSpent) return histories;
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
  source: HistorySource,
  partition: TopicPartition,
  deadLetters: DeadLetterView,
): PartitionExceptions {
  const { inspector, groups } = source;
  const stuckOffsets = listStuck(source, partition).flatMap(({ offset }) => offset ?? []);
  const leader = inspector.findLeader(partition);
  const range = {
    start: leader?.log.logStartOffset ?? 0,
    end: leader?.highWatermark ?? Number.MAX_SAFE_INTEGER,
  };
  const lists = listGroupRecords(partition, source, groups).map((record) => record.listExceptions());
  lists.push({
    spans: [...deadLetters.listOriginals(partition), ...stuckOffsets].map((start) => ({
      start,
      end: start + 1,
    })),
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

/** A finding lasts until the next evaluation, so its message can be committed by now. */
function listStuck({ stuck, deliveries }: HistorySource, name: TopicPartition): HistorySource['stuck'] {
  return stuck.filter(({ groupId = '', topic, partition, offset = 0 }) => {
    const log = deliveries.find(name)?.recorders.get(groupId)?.log;
    return (
      topic === name.topic &&
      partition === name.partition &&
      log !== undefined &&
      offset >= (log.committed ?? 0)
    );
  });
}

function createCopySource(
  source: HistorySource,
  original: TopicPartition,
  deadLetters: DeadLetterView,
  clients: ClientLookup,
): CopySource {
  const recorders = source.deliveries.find(original)?.recorders;
  const recordsByPartition = new Map<string, readonly GroupRecord[]>();
  return {
    findWriter: (copy) => clients.findPublisher(copy).publisherProcess,
    findConsumer: (groupId) => recorders?.get(groupId)?.reader?.connection.processState?.process,
    listCopies: (copy) => deadLetters.findLinks(copy).deadLetters ?? [],
    listDeliveries(copy) {
      const name = formatPartition(copy);
      const records = recordsByPartition.get(name) ?? listGroupRecords(copy, source, source.groups);
      recordsByPartition.set(name, records);
      return records
        .flatMap((record) => record.read(copy.offset, false) ?? [])
        .map((delivery) => toWallClock(delivery, source.clock));
    },
  };
}

/** Spring seeks to the next message after it has forwarded one, also if it has not retried that one. */
function followsForwarded(
  { group, count, repeat }: GroupDelivery,
  record: GroupRecord,
  position: MessagePosition,
  deadLetters: DeadLetterView,
): boolean {
  const offset = position.offset - 1;
  if (count !== 2 || repeat?.reason !== 'seek' || record.read(offset, false)?.count !== 1) return false;
  const links = deadLetters.findLinks({ ...position, offset }).deadLetters ?? [];
  return links.some((link) => (link.group ?? group) === group);
}

function checkSpans(partitions: readonly PartitionSpans[]): void {
  const all = partitions.flatMap(({ spans }) => spans);
  if (all.some(({ start, end }) => start < 0 || end < start))
    throw new RangeError('A span must start at offset 0 or later, and must not end before its start.');
  if (all.reduce((sum, { start, end }) => sum + end - start, 0) > maxHistoryOffsets)
    throw new RangeError(`The request has more than ${maxHistoryOffsets} offsets. Send several requests.`);
}

function isAbortedOffset({ log, lastStableOffset }: Partition, offset: number, budget: ScanBudget): boolean {
  if (offset < log.logStartOffset || offset >= lastStableOffset) return false;
  const batch = budget.readBatch(log, offset, lastStableOffset);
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
