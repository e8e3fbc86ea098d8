/** Computes produce rates and commit rates from sampled offsets. */
import type { LagPoint } from '../dashboardProtocol.ts';
import { type LagSample, maxSampleGapMs } from './lagHistory.ts';
import { sumReceived } from './sumReceived.ts';

/**
 * The time windows over which rates are averaged. The produce window is short, so that the rate drops to zero
 * soon after a burst. The commit window must be long enough for two commits. Kafka clients commit every 5 s
 * by default.
 */
const produceWindowMs = 2_500;
const commitWindowMs = 10_000;
/**
 * The window for a consumer without lag. It is short, so that the rate drops soon after the consumer becomes
 * idle.
 */
const idleWindowMs = 5_000;
/** The window for sparse samples. One commit more or less must not look like a trend. */
const sparseWindowMs = 60_000;
const minSpanMs = 900;
/** The rate of a batch applies until the next batch has taken this many times as long. */
const maxBatchFactor = 2;
/** The lag that 0.5 messages per second cause between two commits that are a minute apart. */
const maxSlowLag = 30;

export interface PartitionRates {
  readonly producedPerSecond: number | undefined;
  readonly consumedPerSecond: number | undefined;
}

/** Returns a partition's rates at the last sample. A rate is undefined while there are too few samples. */
export function computePartitionRates(samples: readonly LagSample[], partition: number): PartitionRates {
  if (samples.at(-1)?.isConnected) return computeSparseRates(samples, partition);
  const recent = takeSinceLastGap(samples);
  const busySamples = takeBusyPeriod(recent, partition);
  const commitSamples = takeLongBatch(recent, partition) ?? busySamples;
  const consumedPerSecond = computeCommitRate(commitSamples, partition);
  // With the short window, a backlog that only grows would look steady between two messages.
  const isStalledBacklog =
    consumedPerSecond === 0 && busySamples.every(({ lags }) => (lags[partition] ?? 0) > 0);
  const produceSamples = isStalledBacklog ? busySamples : takeWindow(recent, produceWindowMs);
  return {
    producedPerSecond: computeRate(produceSamples, (sample) => sample.ends[partition]),
    consumedPerSecond,
  };
}

function computeSparseRates(samples: readonly LagSample[], partition: number): PartitionRates {
  const start = samples.findLastIndex(({ isConnected }) => !isConnected);
  const window = takeWindow(samples.slice(Math.max(0, start)), sparseWindowMs);
  return {
    producedPerSecond: computeRate(window, (sample) => sample.ends[partition]),
    consumedPerSecond: computeCommitRate(window, partition),
  };
}

/** Adds up rates. A sum is undefined if none of its rates is known. */
export function sumRates(rates: readonly PartitionRates[]): PartitionRates {
  return {
    producedPerSecond: sumKnown(rates, 'producedPerSecond'),
    consumedPerSecond: sumKnown(rates, 'consumedPerSecond'),
  };
}

/** The change of lag that the rates predict. `stalled` means that messages wait and none is committed. */
type RateBalance =
  | { readonly kind: 'unknown' | 'steady' | 'stalled' }
  | { readonly kind: 'rising' | 'falling'; readonly perSecond: number };

/** Compares the rates for an estimate. They are balanced if they differ by less than 10%. */
export function compareRates(rates: PartitionRates, lag: number | undefined): RateBalance {
  const { producedPerSecond, consumedPerSecond } = rates;
  if (producedPerSecond === undefined || consumedPerSecond === undefined || lag === undefined) {
    return { kind: 'unknown' };
  }
  const difference = producedPerSecond - consumedPerSecond;
  // A lag that the consumer can process in three seconds is normal between two commits, and is not a backlog.
  const isSmallLag = lag <= Math.max(1, consumedPerSecond * 3) && difference > 0;
  const isStalledBacklog = consumedPerSecond === 0 && lag > maxSlowLag;
  // Even slow growth of a stalled backlog is a trend. A rate below 0.05 would be shown as 0.0.
  const minDifference = isStalledBacklog ? 0.05 : 0.5;
  if (
    isSmallLag ||
    Math.abs(difference) < Math.max(minDifference, Math.max(producedPerSecond, consumedPerSecond) / 10) ||
    lag === 0
  ) {
    return { kind: consumedPerSecond === 0 && lag > 0 ? 'stalled' : 'steady' };
  }
  return { kind: difference > 0 ? 'rising' : 'falling', perSecond: Math.abs(difference) };
}

/** Converts the samples after `since` into chart points. Rates are smoothed over three seconds. */
export function buildLagPoints(samples: readonly LagSample[], since: number): readonly LagPoint[] {
  const points: LagPoint[] = [];
  samples.forEach((sample, index) => {
    if (sample.at <= since) {
      return;
    }
    const window = takeRateWindow(samples.slice(Math.max(0, index - 5), index + 1));
    const partitions = sample.ends.map((_, partition) => partition);
    const lags = partitions.map((partition) => sample.lags[partition] ?? null);
    const known = lags.filter((lag) => lag !== null);
    const hasTotal = known.length > 0 && isComplete(sample);
    points.push({
      at: sample.at,
      isConnected: sample.isConnected,
      lags,
      ages: partitions.map((partition) => sample.ages[partition] ?? null),
      total: hasTotal ? known.reduce((sum, lag) => sum + lag, 0) : null,
      received: hasTotal ? sumReceived(sample) : null,
      produced: sumPartitionRates(partitions, (partition) =>
        computeRate(window, ({ ends }) => ends[partition]),
      ),
      consumed: getProcessedRate(window, partitions),
    });
  });
  return points;
}

/**
 * Returns false if a partition has no end offset, or has a consumer and an unknown lag. A sum without that
 * partition would look like a sudden drop in the chart.
 */
function isComplete({ ends, lags, owners }: LagSample): boolean {
  return ends.every(
    (end, partition) =>
      end !== undefined && (lags[partition] !== undefined || owners?.[partition] === undefined),
  );
}

function getProcessedRate(window: readonly LagSample[], partitions: readonly number[]): number | null {
  const measured = window.at(-1)?.processedPerSecond;
  if (measured !== undefined) return measured;
  // The commit that ends a long batch would look like a burst of work.
  const start = window.findLastIndex(({ processedPerSecond }) => processedPerSecond !== undefined) + 1;
  const samples = window.slice(start);
  return sumPartitionRates(partitions, (partition) => computeCommitRate(samples, partition));
}

function takeRateWindow(samples: readonly LagSample[]): readonly LagSample[] {
  const window = takeWindow(takeSinceLastGap(samples), 3_000);
  return window.length === 1 && window[0]?.isConnected ? samples.slice(-2) : window;
}

function sumPartitionRates(
  partitions: readonly number[],
  getRate: (partition: number) => number | undefined,
): number | null {
  let sum: number | null = null;
  for (const partition of partitions) {
    const rate = getRate(partition);
    sum = rate === undefined ? sum : (sum ?? 0) + rate;
  }
  return sum;
}

function sumKnown(
  rates: readonly PartitionRates[],
  field: 'producedPerSecond' | 'consumedPerSecond',
): number | undefined {
  const known = rates.map((rate) => rate[field]).filter((rate) => rate !== undefined);
  return known.length === 0 ? undefined : known.reduce((sum, rate) => sum + rate, 0);
}

/** Measures only the samples since the latest reset or skip, which processes no message. */
function computeCommitRate(samples: readonly LagSample[], partition: number): number | undefined {
  const known = samples.filter(({ committed }) => committed[partition] !== undefined);
  const resetIndex = known.findLastIndex((sample, index) => {
    const before = known[index - 1];
    if (before === undefined || before.committed[partition] === sample.committed[partition]) return false;
    return before.stopped?.[partition] || sample.stopped?.[partition];
  });
  return computeRate(known.slice(Math.max(0, resetIndex)), ({ committed }) => committed[partition]);
}

/**
 * Returns the increase per second from the first to the last sample. It is never negative, even after an
 * offset reset.
 */
function computeRate(
  samples: readonly LagSample[],
  getOffset: (sample: LagSample) => number | undefined,
): number | undefined {
  // A commit of Long.MAX_VALUE is no position in the log.
  const known = samples.filter((sample) => Number.isSafeInteger(getOffset(sample)));
  const first = known[0];
  const last = known.at(-1);
  if (first === undefined || last === undefined || last.at - first.at < minSpanMs) {
    return undefined;
  }
  const difference = (getOffset(last) ?? 0) - (getOffset(first) ?? 0);
  return (Math.max(0, difference) * 1_000) / (last.at - first.at);
}

function takeWindow(samples: readonly LagSample[], windowMs: number): readonly LagSample[] {
  const last = samples.at(-1);
  return last === undefined ? [] : samples.filter((sample) => last.at - sample.at <= windowMs);
}

/** Returns the samples since the last gap. A rate that spans a gap would be meaningless. */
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
 * Returns the samples from which a consumer's speed is measured. If the partition has lag, the result starts
 * at the last sample without lag, because the consumer was idle until then. Otherwise, the result covers the
 * last few seconds.
 */
function takeBusyPeriod(recent: readonly LagSample[], partition: number): readonly LagSample[] {
  const last = recent.at(-1);
  if (last === undefined || (last.lags[partition] ?? 0) === 0) {
    return takeWindow(recent, idleWindowMs);
  }
  const samples = takeWindow(recent, commitWindowMs);
  const start = samples.findLastIndex((sample) => sample.lags[partition] === 0);
  return start <= 0 ? samples : samples.slice(start);
}

/**
 * Returns the samples of the last batch of a working consumer, if the commit window is too short for two such
 * batches. The result is empty if the batch began before the first sample.
 */
function takeLongBatch(recent: readonly LagSample[], partition: number): readonly LagSample[] | undefined {
  const last = recent.at(-1);
  if (!last?.processedPerSecond || !last.lags[partition]) return undefined;
  const idleIndex = recent.findLastIndex(({ lags }) => lags[partition] === 0);
  const backlog = recent.slice(Math.max(0, idleIndex));
  const endIndex = findLastCommit(backlog, partition);
  if (endIndex === 0) return undefined;
  const startIndex = findLastCommit(backlog.slice(0, endIndex), partition);
  const endedAt = (backlog[endIndex] as LagSample).at;
  const durationMs = endedAt - (backlog[startIndex] as LagSample).at;
  if (durationMs <= commitWindowMs / 2 || last.at - endedAt > maxBatchFactor * durationMs) return undefined;
  if (startIndex === 0 && idleIndex < 0) return [];
  return backlog.slice(startIndex, endIndex + 1);
}

/** Returns the index of the sample in which the committed offset last changed, or 0 if it never changed. */
function findLastCommit(samples: readonly LagSample[], partition: number): number {
  const offset = samples.at(-1)?.committed[partition];
  return samples.findLastIndex(({ committed }) => committed[partition] !== offset) + 1;
}
