/**
 * Diagnoses a group from its state, lag and rates. Rules are checked from the most to the least severe. The
 * webview turns the result into a sentence.
 */
import { type ConsumerProgress, isBeyondEnd } from '../../client/groups/lag.ts';
import { stallThresholdMs } from '../../client/groups/stallDetector.ts';
import type { GroupDiagnosis } from '../dashboardProtocol.ts';
import { computeLagTrend, type PartitionRates, sumRates } from './rates.ts';

export interface DiagnosisPartition extends PartitionRates, ConsumerProgress {
  readonly partition: number;
  /**
   * undefined if the committed offset or the end offset is missing, or if the committed offset is beyond the
   * end offset.
   */
  readonly lag: number | undefined;
  readonly consumer: string | undefined;
}

export interface DiagnosisInput {
  /** Kafka's name for the group state. */
  readonly state: string;
  readonly members: number;
  /** The name of a killed consumer whose session has not timed out yet. */
  readonly killed?: string | undefined;
  readonly sessionTimeoutMs: number;
  readonly idleConsumers: number;
  readonly partitions: readonly DiagnosisPartition[];
  /**
   * The partitions that `StallDetector` reports, which excludes transaction markers and the longer commit
   * interval of Kafka Streams. undefined for a share group.
   */
  readonly stalledPartitions?: readonly number[] | undefined;
}

const rebalancingStates: ReadonlySet<string> = new Set([
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
]);

/** Returns true for the rebalancing states of both the classic and the consumer protocol. */
export function isRebalancing(state: string): boolean {
  return rebalancingStates.has(state);
}

export function diagnoseGroup(input: DiagnosisInput): GroupDiagnosis {
  if (isRebalancing(input.state)) {
    return { kind: 'rebalancing' };
  }
  if (input.killed !== undefined) {
    return { kind: 'killed', consumer: input.killed, seconds: input.sessionTimeoutMs / 1_000 };
  }
  const beyondEndDiagnosis = checkBeyondEnd(input.partitions);
  if (beyondEndDiagnosis !== undefined) return beyondEndDiagnosis;
  const lags = input.partitions.map((partition) => partition.lag).filter((lag) => lag !== undefined);
  const lag = lags.reduce((sum, value) => sum + value, 0);
  if (lags.length === 0) {
    return { kind: 'neverCommitted' };
  }
  if (input.members === 0) {
    const areEndOffsetsKnown = input.partitions.every(({ end }) => end !== undefined);
    return { kind: 'noConsumers', waiting: areEndOffsetsKnown ? lag : null };
  }
  const total = sumRates(input.partitions);
  if (total.producedPerSecond === undefined || total.consumedPerSecond === undefined) {
    return { kind: 'unknown' };
  }
  return (
    checkStalled(input) ??
    checkFallingBehind(input) ??
    describeProgress(input.partitions, lag, {
      producedPerSecond: total.producedPerSecond,
      consumedPerSecond: total.consumedPerSecond,
    })
  );
}

function checkBeyondEnd(partitions: readonly DiagnosisPartition[]): GroupDiagnosis | undefined {
  const { partition, committed, end } = partitions.find(isBeyondEnd) ?? {};
  return partition === undefined || committed === undefined || end === undefined
    ? undefined
    : { kind: 'beyondEnd', partition, committed, end };
}

function checkFallingBehind(input: DiagnosisInput): GroupDiagnosis | undefined {
  const risingPartitions = input.partitions.flatMap((partition) => {
    const trend = computeLagTrend(partition, partition.lag);
    return trend.kind === 'rising' ? [{ partition, perSecond: trend.perSecond }] : [];
  });
  const worst = risingPartitions.sort((a, b) => b.perSecond - a.perSecond)[0]?.partition;
  if (worst === undefined) {
    return undefined;
  }
  const ownedPartitions = input.partitions.filter((other) => other.consumer === worst.consumer);
  return {
    kind: 'fallingBehind',
    partition: worst.partition,
    consumer: worst.consumer ?? null,
    consumedPerSecond: worst.consumedPerSecond ?? 0,
    producedPerSecond: worst.producedPerSecond ?? 0,
    ownedByConsumer: ownedPartitions.length,
    idleConsumers: input.idleConsumers,
  };
}

/**
 * Finds an assigned partition that has lag but has had no commit for longer than the usual commit interval.
 */
function checkStalled(input: DiagnosisInput): GroupDiagnosis | undefined {
  const stalled = input.partitions.find(
    (partition) =>
      partition.consumer !== undefined &&
      (input.stalledPartitions?.includes(partition.partition) ?? true) &&
      (partition.lag ?? 0) > 0 &&
      partition.consumedPerSecond === 0 &&
      partition.observedMs >= stallThresholdMs,
  );
  return stalled?.consumer === undefined
    ? undefined
    : {
        kind: 'stalled',
        partition: stalled.partition,
        consumer: stalled.consumer,
        waiting: stalled.lag ?? 0,
      };
}

function describeProgress(
  partitions: readonly DiagnosisPartition[],
  lag: number,
  total: { readonly producedPerSecond: number; readonly consumedPerSecond: number },
): GroupDiagnosis {
  if (computeLagTrend(total, lag).kind === 'falling') {
    const { producedPerSecond, consumedPerSecond } = total;
    return {
      kind: 'catchingUp',
      seconds: secondsToCatchUp(partitions),
      consumedPerSecond,
      producedPerSecond,
    };
  }
  return total.producedPerSecond > 0 || lag > 0
    ? { kind: 'keepingUp', producedPerSecond: total.producedPerSecond }
    : { kind: 'idle' };
}

/** Returns the time that the slowest partition needs to catch up. */
function secondsToCatchUp(partitions: readonly DiagnosisPartition[]): number {
  return partitions.reduce((longest, { lag, producedPerSecond, consumedPerSecond }) => {
    const catchUpPerSecond = (consumedPerSecond ?? 0) - (producedPerSecond ?? 0);
    return catchUpPerSecond > 0 ? Math.max(longest, (lag ?? 0) / catchUpPerSecond) : longest;
  }, 0);
}
