/**
 * Reads the newest records there are, backwards from the end of each partition: stretch by stretch, until
 * there are enough.
 */
import type { OpenTransactions } from '../../client/clusterService.ts';
import { NewestPlan, type RecordMark, type Stretch } from '../../client/consume/newestPlan.ts';
import type { StoredRecord } from '../../messages/message.ts';
import {
  type ReadPosition,
  type ReadStepResult,
  type RecordsHandler,
  type RunReadStep,
  splitByIsolation,
} from './readingParts.ts';
import type { RecordStore } from './recordStore.ts';

interface ReadNewestOptions {
  readonly topic: string;
  readonly store: RecordStore;
  /** Nothing is read before `next`. All of them stand at their ends afterwards. */
  readonly positions: readonly ReadPosition[];
  /** Those that are open at the end. */
  readonly transactions: OpenTransactions;
  readonly read: RunReadStep;
}

/**
 * A stretch further back that holds so many times the records that are kept is read again in shorter ones.
 */
const maxOverreadFactor = 4;

/** False when it did not get there. */
export async function readNewest(options: ReadNewestOptions): Promise<boolean> {
  const { store, positions } = options;
  const starts = new Map(positions.map(({ partition, next }) => [partition, next]));
  const getStart = (partition: number): number => starts.get(partition) ?? Number.POSITIVE_INFINITY;
  // What an interrupted reading has brought is read again.
  store.retain(({ partition, offset }) => offset < getStart(partition));
  const plan = new NewestPlan(
    store.bounds.records,
    positions.map((position) => ({ ...position, low: position.next })),
  );
  for (let isFirst = true, ranges = plan.next(); ranges.length > 0; ranges = plan.next()) {
    const result = await readRanges(options, ranges, isFirst);
    if (result === 'over') return false;
    if (result === 'enough') {
      plan.tooLong();
      continue;
    }
    plan.found(result);
    for (const { partition, offset } of ranges) starts.set(partition, offset);
    if (store.isFullOfBytes) break;
    isFirst = false;
  }
  for (const position of positions) position.next = position.end;
  // How those have ended that were open is told by what was passed by.
  const isOpen = ({ transaction }: StoredRecord): boolean => transaction?.outcome === 'open';
  store.retain((record) => record.offset >= getStart(record.partition) || !isOpen(record));
  return true;
}

/** The first ones are shown as they come; those further back together, or there would be gaps. */
async function readRanges(
  { topic, store, positions, transactions, read }: ReadNewestOptions,
  ranges: readonly Stretch[],
  isFirst: boolean,
): Promise<readonly RecordMark[] | Exclude<ReadStepResult, 'read'>> {
  const { records: maxRecords, bytes: maxBytes } = store.bounds;
  const marks: RecordMark[] = [];
  const olderRecords: StoredRecord[] = [];
  let bytes = 0;
  const onRecords: RecordsHandler = async (records) => {
    for (const { partition, offset, timestamp, size } of records) {
      marks.push({ partition, offset, timestamp });
      bytes += size;
    }
    if (isFirst) {
      await store.add(records, false);
      return true;
    }
    olderRecords.push(...records);
    return marks.length < maxRecords * maxOverreadFactor && bytes < maxBytes;
  };
  for (const part of splitByIsolation(topic, ranges, positions)) {
    // A transaction that ends in one stretch may have begun in an earlier one, which is read later.
    const result = await read(part, onRecords, isFirst ? transactions : new Map());
    if (result !== 'read') return result;
  }
  await store.add(olderRecords, false);
  return marks;
}
