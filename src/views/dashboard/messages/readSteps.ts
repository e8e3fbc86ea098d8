/** Splits offset ranges into read steps, each with one isolation level. */

import { toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import type { Isolation } from '../../../client/adminService.ts';
import type { OpenTransactions, ReadRange } from '../../../client/clusterService.ts';
import type { BoundedRange } from '../../../client/consume/readRanges.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { ReadPosition } from './readPositions.ts';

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
  offsetRanges: readonly BoundedRange[],
  positions: readonly ReadPosition[],
): readonly ReadStep[] {
  const lastStableOffsets = new Map(
    positions.map((position) => [toPartitionKey(position), position.lastStableOffset]),
  );
  const split = offsetRanges.map((range) => {
    const { offset, until } = range;
    const boundary = Math.min(until, Math.max(offset, lastStableOffsets.get(toPartitionKey(range)) ?? until));
    return { settled: { ...range, until: boundary }, open: { ...range, offset: boundary } };
  });
  const isNonEmpty = ({ offset, until }: BoundedRange): boolean => offset < until;
  const steps: readonly ReadStep[] = [
    { isolation: 'read_committed', ranges: split.map(({ settled }) => settled).filter(isNonEmpty) },
    { isolation: 'read_uncommitted', ranges: split.map(({ open }) => open).filter(isNonEmpty) },
  ];
  return steps.filter(({ ranges }) => ranges.length > 0);
}
