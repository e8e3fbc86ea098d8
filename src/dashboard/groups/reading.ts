/**
 * What the numbers of a group say, by rule, as one reading: the worst thing first. Pure; the sentence is made
 * from it in the webview, so no words here.
 */
import { isBeyondEnd, type Progress } from '../../client/groups/lag.ts';
import type { GroupDiagnosis } from '../panelProtocol.ts';
import { computeLagTrend, type PartitionRates, sumRates } from './rates.ts';

export interface DiagnosisPartition extends PartitionRates, Progress {
  readonly partition: number;
  /** undefined = nothing committed, no end offset, or a commit beyond it. */
  readonly lag: number | undefined;
  readonly consumer: string | undefined;
}

export interface DiagnosisInput {
  /** Kafka's state of the group. */
  readonly state: string;
  readonly members: number;
  /** One that was killed, and that the group has not missed yet. */
  readonly killed?: string | undefined;
  /** Milliseconds after which the group misses it. */
  readonly sessionTimeoutMs: number;
  readonly idleConsumers: number;
  readonly partitions: readonly DiagnosisPartition[];
}

const rebalancingStates: ReadonlySet<string> = new Set([
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
]);

/** Clients commit every 5 s by default: a shorter silence says nothing (ms). */
const stallThresholdMs = 8_000;

/** True for the states, old protocol and new, in which partitions are handed out again. */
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
  const beyond = checkBeyondEnd(input.partitions);
  if (beyond !== undefined) return beyond;
  const lags = input.partitions.map((partition) => partition.lag).filter((lag) => lag !== undefined);
  const lag = lags.reduce((sum, value) => sum + value, 0);
  if (lags.length === 0) {
    return { kind: 'neverCommitted' };
  }
  if (input.members === 0) {
    const isKnown = input.partitions.every(({ end }) => end !== undefined);
    return { kind: 'nobodyReads', waiting: isKnown ? lag : null };
  }
  const total = sumRates(input.partitions);
  if (total.producedPerSecond === undefined || total.consumedPerSecond === undefined) {
    return { kind: 'unknown' };
  }
  return (
    checkStalled(input) ??
    checkFallingBehind(input) ??
    describeProgress(input.partitions, lag, {
      arriving: total.producedPerSecond,
      handled: total.consumedPerSecond,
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
  const rising = input.partitions.flatMap((partition) => {
    const trend = computeLagTrend(partition, partition.lag);
    return trend.kind === 'rising' ? [{ partition, perSecond: trend.perSecond }] : [];
  });
  const worst = rising.sort((a, b) => b.perSecond - a.perSecond)[0]?.partition;
  if (worst === undefined) {
    return undefined;
  }
  const owned = input.partitions.filter((other) => other.consumer === worst.consumer);
  return {
    kind: 'fallsBehind',
    partition: worst.partition,
    consumer: worst.consumer ?? null,
    consumedPerSecond: worst.consumedPerSecond ?? 0,
    producedPerSecond: worst.producedPerSecond ?? 0,
    ownedByConsumer: owned.length,
    idleConsumers: input.idleConsumers,
  };
}

/** Messages wait, somebody owns them, and nothing is committed for longer than commits take. */
function checkStalled(input: DiagnosisInput): GroupDiagnosis | undefined {
  const stalled = input.partitions.find(
    (partition) =>
      partition.consumer !== undefined &&
      (partition.lag ?? 0) > 0 &&
      partition.consumedPerSecond === 0 &&
      partition.observedMs >= stallThresholdMs,
  );
  return stalled?.consumer === undefined
    ? undefined
    : {
        kind: 'standsStill',
        partition: stalled.partition,
        consumer: stalled.consumer,
        waiting: stalled.lag ?? 0,
      };
}

function describeProgress(
  partitions: readonly DiagnosisPartition[],
  lag: number,
  total: { readonly arriving: number; readonly handled: number },
): GroupDiagnosis {
  if (computeLagTrend(total, lag).kind === 'falling') {
    const { arriving: producedPerSecond, handled: consumedPerSecond } = total;
    return { kind: 'catchesUp', seconds: secondsToCatchUp(partitions), consumedPerSecond, producedPerSecond };
  }
  return total.arriving > 0 || lag > 0
    ? { kind: 'keepsUp', producedPerSecond: total.arriving }
    : { kind: 'idle' };
}

/** The slowest partition decides: the others are done before it. */
function secondsToCatchUp(partitions: readonly DiagnosisPartition[]): number {
  return partitions.reduce((longest, { lag, producedPerSecond, consumedPerSecond }) => {
    const gain = (consumedPerSecond ?? 0) - (producedPerSecond ?? 0);
    return gain > 0 ? Math.max(longest, (lag ?? 0) / gain) : longest;
  }, 0);
}
