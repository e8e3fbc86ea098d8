/** Compares the rates of a group that is reading. The result describes its status, and never replaces it. */
import { isPaused, type Progress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import type { GroupPace, LagTrend, PartitionRow } from '../dashboardProtocol.ts';
import { compareRates, type PartitionRates, sumRates } from './rates.ts';

export type PacePartition = PartitionRates & Pick<PartitionRow, 'topic' | 'partition' | 'lag'>;

/**
 * Returns null if the rates are unknown, or if they add nothing to the status.
 * @param hasOwners true if members own the partitions. The progress model then describes their backlog.
 * @param trend the direction of the lag. Rates of different windows can contradict it, and are then ignored.
 */
export function measurePace(
  {
    status,
    isFine,
    fact,
    pace,
  }: Pick<Progress, 'status' | 'isFine' | 'pace'> & Partial<Pick<Progress, 'fact'>>,
  partitions: readonly PacePartition[],
  hasOwners: boolean,
  trend: LagTrend['kind'] = 'unknown',
): GroupPace | null {
  if (status !== 'reading' && status !== 'caught-up') return null;
  if (isPaused({ fact }) || pace !== undefined) return null;
  const total = sumRates(partitions);
  const { producedPerSecond, consumedPerSecond } = total;
  if (producedPerSecond === undefined || consumedPerSecond === undefined) return null;
  const fallingBehind = findFallingBehind(partitions);
  if (fallingBehind !== undefined) return hasOwners || trend === 'falling' ? null : fallingBehind;
  if (trend === 'rising') return null;
  const lag = partitions.reduce((sum, partition) => sum + (partition.lag ?? 0), 0);
  if (compareRates(total, lag).kind === 'falling') {
    if (hasOwners) return null;
    const seconds = estimateSecondsToCatchUp(partitions);
    return { kind: 'catchingUp', seconds };
  }
  return isFine && producedPerSecond > 0 ? { kind: 'keepingUp' } : null;
}

function findFallingBehind(partitions: readonly PacePartition[]): GroupPace | undefined {
  const rising = partitions.flatMap((row) => {
    const trend = compareRates(row, row.lag ?? undefined);
    return trend.kind === 'rising' ? { row, perSecond: trend.perSecond } : [];
  });
  const worst = rising.sort((a, b) => b.perSecond - a.perSecond)[0]?.row;
  if (worst === undefined) return undefined;
  return { kind: 'fallingBehind', topic: worst.topic, partition: worst.partition };
}

/** Returns the time that the slowest partition needs. */
function estimateSecondsToCatchUp(partitions: readonly PacePartition[]): number {
  return partitions.reduce((longest, { lag, producedPerSecond, consumedPerSecond }) => {
    const catchUpPerSecond = (consumedPerSecond ?? 0) - (producedPerSecond ?? 0);
    return catchUpPerSecond > 0 ? Math.max(longest, (lag ?? 0) / catchUpPerSecond) : longest;
  }, 0);
}
