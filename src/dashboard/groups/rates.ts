/**
 * Messages per second out of sampled offsets: what arrives, what is committed, and whether lag grows.
 * Pure; the windows below are the only judgement in it.
 */
import type { LagPoint, LagTrend } from '../panelProtocol.ts';
import {
  estimateTimeLagSeries,
  getPartitionLag,
  getProcessedOffset,
  isPartial,
  type LagSample,
  maxSampleGapMs,
} from './lagHistory.ts';

/**
 * Arrivals are told from the last samples only: after a burst the next reading must say that none arrive.
 * Commits come in bursts themselves (every 5 s by Kafka's default), so two of them must fit.
 */
const produceWindowMs = 2_500;
const commitWindowMs = 10_000;
/** For a consumer without lag: its rate must not outlive its work for long. */
const idleWindowMs = 5_000;
const minSpanMs = 900;

export interface PartitionRates {
  readonly producedPerSecond: number | undefined;
  readonly consumedPerSecond: number | undefined;
  /** How long commits were watched for `consumedPerSecond`, in ms. */
  readonly observedMs: number;
}

/** Rates of one partition as of the last sample; undefined while there are too few samples to tell. */
export function computePartitionRates(samples: readonly LagSample[], partition: number): PartitionRates {
  const recent = takeSinceLastGap(samples);
  const busy = takeBusyPeriod(recent, partition);
  return {
    producedPerSecond: slope(takeWindow(recent, produceWindowMs), (sample) => sample.ends[partition]),
    consumedPerSecond: slope(busy, (sample) => getProcessedOffset(sample, partition)),
    observedMs: (busy.at(-1)?.at ?? 0) - (busy[0]?.at ?? 0),
  };
}

/** Adds up rates; undefined when none is known. */
export function sumRates(rates: readonly PartitionRates[]): PartitionRates {
  return {
    producedPerSecond: sumKnown(rates, 'arriving'),
    consumedPerSecond: sumKnown(rates, 'handled'),
    observedMs: Math.max(0, ...rates.map((rate) => rate.observedMs)),
  };
}

/** Whether lag grows: arrivals against commits, steady when they differ by less than a tenth. */
export function computeLagTrend(rates: Omit<PartitionRates, 'watched'>, lag: number | undefined): LagTrend {
  const { producedPerSecond, consumedPerSecond } = rates;
  if (producedPerSecond === undefined || consumedPerSecond === undefined || lag === undefined) {
    return { kind: 'unknown' };
  }
  const difference = producedPerSecond - consumedPerSecond;
  // Less than three seconds' worth of messages is what lies between two commits, not a backlog.
  const isSmallLag = lag <= Math.max(1, consumedPerSecond * 3) && difference > 0;
  if (
    isSmallLag ||
    Math.abs(difference) < Math.max(0.5, Math.max(producedPerSecond, consumedPerSecond) / 10) ||
    lag === 0
  ) {
    return { kind: 'steady' };
  }
  return { kind: difference > 0 ? 'rising' : 'falling', perSecond: Math.abs(difference) };
}

/** The samples after `since` as points of the chart, rates smoothed over three seconds. */
export function buildLagPoints(samples: readonly LagSample[], since: number): readonly LagPoint[] {
  const points: LagPoint[] = [];
  const partitionCount = samples.reduce((count, sample) => Math.max(count, sample.ends.length), 0);
  const ages = Array.from({ length: partitionCount }, (_, partition) =>
    estimateTimeLagSeries(samples, partition),
  );
  samples.forEach((sample, index) => {
    if (sample.at <= since) {
      return;
    }
    const window = takeWindow(takeSinceLastGap(samples.slice(Math.max(0, index - 5), index + 1)), 3_000);
    const partitions = sample.ends.map((_, partition) => partition);
    const lags = partitions.map((partition) => getPartitionLag(sample, partition) ?? null);
    const known = lags.filter((lag) => lag !== null);
    points.push({
      at: sample.at,
      lags,
      ages: partitions.map((partition) => ages[partition]?.[index] ?? null),
      // A sum over fewer partitions would look like a leap.
      total: known.length === 0 || isPartial(sample) ? null : known.reduce((sum, lag) => sum + lag, 0),
      produced: sumOfSlopes(window, partitions, (point, partition) => point.ends[partition]),
      consumed: sumOfSlopes(window, partitions, (point, partition) => getProcessedOffset(point, partition)),
    });
  });
  return points;
}

type OffsetSelector = (sample: LagSample, partition: number) => number | undefined;

function sumOfSlopes(
  samples: readonly LagSample[],
  partitions: readonly number[],
  pick: OffsetSelector,
): number | null {
  let sum: number | null = null;
  for (const partition of partitions) {
    const rate = slope(samples, (sample) => pick(sample, partition));
    sum = rate === undefined ? sum : (sum ?? 0) + rate;
  }
  return sum;
}

function sumKnown(rates: readonly PartitionRates[], field: 'arriving' | 'handled'): number | undefined {
  const known = rates.map((rate) => rate[field]).filter((rate) => rate !== undefined);
  return known.length === 0 ? undefined : known.reduce((sum, rate) => sum + rate, 0);
}

/** (last − first) per second; never negative: an offset reset is not a negative rate. */
function slope(
  samples: readonly LagSample[],
  pick: (sample: LagSample) => number | undefined,
): number | undefined {
  const known = samples.filter((sample) => pick(sample) !== undefined);
  const first = known[0];
  const last = known.at(-1);
  if (first === undefined || last === undefined || last.at - first.at < minSpanMs) {
    return undefined;
  }
  const difference = (pick(last) ?? 0) - (pick(first) ?? 0);
  return (Math.max(0, difference) * 1_000) / (last.at - first.at);
}

function takeWindow(samples: readonly LagSample[], windowMs: number): readonly LagSample[] {
  const last = samples.at(-1);
  return last === undefined ? [] : samples.filter((sample) => last.at - sample.at <= windowMs);
}

/** The samples since the last silence: a rate across it would be an average over nobody knows what. */
function takeSinceLastGap(samples: readonly LagSample[]): readonly LagSample[] {
  for (let index = samples.length - 1; index > 0; index--) {
    const sample = samples[index];
    const before = samples[index - 1];
    if (sample !== undefined && before !== undefined && sample.at - before.at > maxSampleGapMs) {
      return samples.slice(index);
    }
  }
  return samples;
}

/**
 * The samples that tell how fast a consumer works. With lag: from the last moment without lag on, since only
 * then it has work. Without: the last few seconds.
 */
function takeBusyPeriod(recent: readonly LagSample[], partition: number): readonly LagSample[] {
  const last = recent.at(-1);
  if (last === undefined || (getPartitionLag(last, partition) ?? 0) === 0) {
    return takeWindow(recent, idleWindowMs);
  }
  const samples = takeWindow(recent, commitWindowMs);
  const start = samples.findLastIndex((sample) => getPartitionLag(sample, partition) === 0);
  return start <= 0 ? samples : samples.slice(start);
}
