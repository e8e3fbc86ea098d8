/**
 * Reads the newest records there are, backwards from the end of each partition: stretch by stretch, until
 * there are enough.
 */
import type { OpenTransactions } from '../../client/clusterService.ts';
import { NewestPlan, type RecordMark, type Stretch } from '../../client/consume/newestPlan.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { type Outcome, type Position, partsOf, type ReadPart, type Take } from './readingParts.ts';
import type { RecordStore } from './recordStore.ts';

interface NewestOptions {
  readonly topic: string;
  readonly store: RecordStore;
  /** Nothing is read before `next`. All of them stand at their ends afterwards. */
  readonly positions: readonly Position[];
  /** Those that are open at the end. */
  readonly transactions: OpenTransactions;
  readonly read: ReadPart;
}

/**
 * A stretch further back that holds so many times the records that are kept is read again in shorter ones.
 */
const tooMany = 4;

/** False when it did not get there. */
export async function readNewest(options: NewestOptions): Promise<boolean> {
  const { store, positions } = options;
  const starts = new Map(positions.map(({ partition, next }) => [partition, next]));
  const startOf = (partition: number): number => starts.get(partition) ?? Number.POSITIVE_INFINITY;
  // What an interrupted reading has brought is read again.
  store.keep(({ partition, offset }) => offset < startOf(partition));
  const plan = new NewestPlan(
    store.bounds.records,
    positions.map((position) => ({ ...position, low: position.next })),
  );
  for (let isFirst = true, stretches = plan.next(); stretches.length > 0; stretches = plan.next()) {
    const found = await readStretches(options, stretches, isFirst);
    if (found === 'over') return false;
    if (found === 'enough') {
      plan.tooLong();
      continue;
    }
    plan.found(found);
    for (const { partition, offset } of stretches) starts.set(partition, offset);
    if (store.isFullOfBytes) break;
    isFirst = false;
  }
  for (const position of positions) position.next = position.end;
  // How those have ended that were open is told by what was passed by.
  const isOpen = ({ transaction }: StoredRecord): boolean => transaction?.outcome === 'open';
  store.keep((record) => record.offset >= startOf(record.partition) || !isOpen(record));
  return true;
}

/** The first ones are shown as they come; those further back together, or there would be gaps. */
async function readStretches(
  { topic, store, positions, transactions, read }: NewestOptions,
  stretches: readonly Stretch[],
  isFirst: boolean,
): Promise<readonly RecordMark[] | Exclude<Outcome, 'read'>> {
  const { records: most, bytes: mostBytes } = store.bounds;
  const marks: RecordMark[] = [];
  const further: StoredRecord[] = [];
  let bytes = 0;
  const take: Take = async (records) => {
    for (const { partition, offset, timestamp, size } of records) {
      marks.push({ partition, offset, timestamp });
      bytes += size;
    }
    if (isFirst) {
      await store.add(records, false);
      return true;
    }
    further.push(...records);
    return marks.length < most * tooMany && bytes < mostBytes;
  };
  for (const part of partsOf(topic, stretches, positions)) {
    // A transaction that ends in one stretch may have begun in an earlier one, which is read later.
    const outcome = await read(part, take, isFirst ? transactions : new Map());
    if (outcome !== 'read') return outcome;
  }
  await store.add(further, false);
  return marks;
}
