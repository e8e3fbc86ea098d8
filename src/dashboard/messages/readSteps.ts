/** Splits offset ranges into read steps, each with one isolation level. */
import type { Isolation } from '../../client/adminService.ts';
import type { OpenTransactions, ReadRange } from '../../client/clusterService.ts';
import type { PlannedRange } from '../../client/consume/tailReadPlanner.ts';
import type { StoredRecord } from '../../messages/message.ts';

export interface ReadPosition {
  readonly partition: number;
  /** The next offset to read. */
  next: number;
  /** The end of the range that is currently being read. */
  end: number;
  /** The partition's end offset when reading started. */
  readonly initialEndOffset: number;
  /** The last stable offset when reading started. Transactions after it may be open. */
  readonly lastStableOffset: number;
}

/** Ranges that are read together with the same isolation level. */
export interface ReadStep {
  readonly isolation: Isolation;
  readonly ranges: readonly ReadRange[];
}

/** Receives the records of a step. Returns false to stop reading. */
export type RecordsHandler = (records: readonly StoredRecord[]) => Promise<boolean>;

/**
 * `read` means that the step completed, `enough` that the handler stopped it, and `aborted` that it was
 * interrupted or failed permanently.
 */
export type ReadStepResult = 'read' | 'enough' | 'aborted';

export type RunReadStep = (
  step: ReadStep,
  onRecords: RecordsHandler,
  transactions?: OpenTransactions,
) => Promise<ReadStepResult>;

/**
 * Returns a step for the offsets before the last stable offset, then one for the offsets after it. Empty
 * steps are omitted.
 */
export function splitByIsolation(
  topic: string,
  offsetRanges: readonly PlannedRange[],
  positions: readonly ReadPosition[],
): readonly ReadStep[] {
  const lastStableOffsets = new Map(
    positions.map(({ partition, lastStableOffset }) => [partition, lastStableOffset]),
  );
  const split = offsetRanges.map(({ partition, offset, until }) => {
    const boundary = Math.min(until, Math.max(offset, lastStableOffsets.get(partition) ?? until));
    return {
      settled: { topic, partition, offset, until: boundary },
      open: { topic, partition, offset: boundary, until },
    };
  });
  const isNonEmpty = ({ offset, until }: PlannedRange): boolean => offset < until;
  const steps: readonly ReadStep[] = [
    { isolation: 'read_committed', ranges: split.map(({ settled }) => settled).filter(isNonEmpty) },
    { isolation: 'read_uncommitted', ranges: split.map(({ open }) => open).filter(isNonEmpty) },
  ];
  return steps.filter(({ ranges }) => ranges.length > 0);
}
