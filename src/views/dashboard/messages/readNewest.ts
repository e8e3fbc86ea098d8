/**
 * Reads the newest records of a query. It steps backwards from the end of each partition, one range at a
 * time, until it has enough.
 */

import { toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import type { OpenTransactions } from '../../../client/clusterService.ts';
import type { BoundedRange } from '../../../client/consume/readRanges.ts';
import { type RecordStamp, TailReadPlanner } from '../../../client/consume/tailReadPlanner.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { ReadPosition } from './readPositions.ts';
import { type ReadStepResult, type RecordsHandler, type RunReadStep, splitByIsolation } from './readSteps.ts';
import type { RecordStore } from './recordStore.ts';

interface ReadNewestOptions {
  readonly store: RecordStore;
  /**
   * The read position of each partition. No offset before `next` is read. When reading is complete, `next`
   * equals `end`.
   */
  readonly positions: readonly ReadPosition[];
  /** The transactions that are open at the end of the partitions. */
  readonly transactions: OpenTransactions;
  readonly read: RunReadStep;
}

/**
 * Limits how much one step backwards may read. If the step returns this many times the store's record limit,
 * it is abandoned and retried with shorter offset ranges.
 */
const maxOverreadFactor = 4;

/** Reads the newest records into the store. Returns false if reading was interrupted or failed. */
export async function readNewest(options: ReadNewestOptions): Promise<boolean> {
  const { store, positions } = options;
  // The planner supports one topic, so it gets the index of each position as the partition number.
  const indexes = new Map(positions.map((position, index) => [toPartitionKey(position), index]));
  const getIndex = (record: StoredRecord): number => indexes.get(toPartitionKey(record)) ?? -1;
  const starts = positions.map(({ next }) => next);
  const getStart = (record: StoredRecord): number => starts[getIndex(record)] ?? Number.POSITIVE_INFINITY;
  // Drop the records of an interrupted attempt, because they are read again.
  store.retain((record) => record.offset < getStart(record));
  const plan = new TailReadPlanner(
    store.bounds.records,
    positions.map((position, index) => ({ ...position, partition: index, low: position.next })),
  );
  for (let isFirst = true, ranges = plan.next(); ranges.length > 0; ranges = plan.next()) {
    const topicRanges = ranges.map(({ partition: index, offset, until }) => {
      const { topic, partition } = positions[index] as ReadPosition;
      return { topic, partition, offset, until };
    });
    const result = await readRanges(options, topicRanges, isFirst, getIndex);
    if (result === 'aborted') return false;
    if (result === 'enough') {
      plan.shrink();
      continue;
    }
    plan.addResults(result);
    for (const { partition, offset } of ranges) starts[partition] = offset;
    if (store.isFullOfBytes) break;
    isFirst = false;
  }
  for (const position of positions) position.next = position.end;
  // The offsets before the newest records were skipped. They may hold the commit or abort marker of a
  // transaction that was open earlier. The outcome of such a transaction is unknown, so drop its records.
  const isOpen = ({ transaction }: StoredRecord): boolean => transaction?.outcome === 'open';
  store.retain((record) => record.offset >= getStart(record) || !isOpen(record));
  return true;
}

/**
 * Reads one offset range per partition. In the first (newest) step, records are shown as they arrive. In
 * later steps, they are added only after all ranges have been read, so that the list has no gaps.
 */
async function readRanges(
  { store, positions, transactions, read }: ReadNewestOptions,
  ranges: readonly BoundedRange[],
  isFirst: boolean,
  getIndex: (record: StoredRecord) => number,
): Promise<readonly RecordStamp[] | Exclude<ReadStepResult, 'read'>> {
  const { records: maxRecords, bytes: maxBytes } = store.bounds;
  const readPositions: RecordStamp[] = [];
  const olderRecords: StoredRecord[] = [];
  let bytes = 0;
  const onRecords: RecordsHandler = async (records) => {
    for (const record of records) {
      readPositions.push({ partition: getIndex(record), offset: record.offset, timestamp: record.timestamp });
      bytes += record.size;
    }
    if (isFirst) {
      await store.add(records, false);
      return true;
    }
    olderRecords.push(...records);
    return readPositions.length < maxRecords * maxOverreadFactor && bytes < maxBytes;
  };
  for (const step of splitByIsolation(ranges, positions)) {
    // Only the newest ranges share the map of open transactions. Ranges are read from newest to oldest, so
    // the end of a transaction can be read before its start.
    const result = await read(step, onRecords, isFirst ? transactions : new Map());
    if (result !== 'read') return result;
  }
  await store.add(olderRecords, false);
  return readPositions;
}
