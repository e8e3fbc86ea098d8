/** What of a topic is read at once, and how that ends. */
import type { Isolation } from '../../client/adminService.ts';
import type { OpenTransactions, ReadRange } from '../../client/clusterService.ts';
import type { Stretch } from '../../client/consume/newestPlan.ts';
import type { StoredRecord } from '../../messages/message.ts';

export interface ReadPosition {
  readonly partition: number;
  /** The next offset to read. */
  next: number;
  /** Where what is to be read first ends. */
  end: number;
  /** Where the partition ended. */
  readonly last: number;
  /** Where committed records ended: behind it transactions may be open. */
  readonly stable: number;
}

/** Every partition with the same isolation. */
export interface ReadStep {
  readonly isolation: Isolation;
  readonly ranges: readonly ReadRange[];
}

/** Takes what is read; false = that is enough. */
export type RecordsHandler = (records: readonly StoredRecord[]) => Promise<boolean>;

/** `over`: it was interrupted, or has failed for good. */
export type ReadStepResult = 'read' | 'enough' | 'over';

export type RunReadStep = (
  step: ReadStep,
  onRecords: RecordsHandler,
  transactions?: OpenTransactions,
) => Promise<ReadStepResult>;

/** First what is committed or aborted, then what lies behind. */
export function splitByIsolation(
  topic: string,
  offsetRanges: readonly Stretch[],
  positions: readonly ReadPosition[],
): readonly ReadStep[] {
  const stableOffsets = new Map(positions.map(({ partition, stable }) => [partition, stable]));
  const split = offsetRanges.map(({ partition, offset, until }) => {
    const boundary = Math.min(until, Math.max(offset, stableOffsets.get(partition) ?? until));
    return {
      settled: { topic, partition, offset, until: boundary },
      open: { topic, partition, offset: boundary, until },
    };
  });
  const isNonEmpty = ({ offset, until }: Stretch): boolean => offset < until;
  const steps: readonly ReadStep[] = [
    { isolation: 'read_committed', ranges: split.map(({ settled }) => settled).filter(isNonEmpty) },
    { isolation: 'read_uncommitted', ranges: split.map(({ open }) => open).filter(isNonEmpty) },
  ];
  return steps.filter(({ ranges }) => ranges.length > 0);
}
