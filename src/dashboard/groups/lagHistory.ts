/**
 * The last 15 minutes of samples for one group on one topic. Samples store offsets instead of lag, so that
 * every number in the dashboard derives from the same data. This module never reads the clock.
 */
import { type ConsumerProgress, computeLag, nextOffset } from '../../client/groups/lag.ts';

/**
 * `historySpanMs` is how long samples are retained. If two samples are more than `maxSampleGapMs` apart, no
 * rate is computed across the gap. The chart breaks its lines at gaps of the same length.
 */
export const historySpanMs = 15 * 60_000;
export const maxSampleGapMs = 3_000;

/**
 * If a new sample's time is at least this much earlier than the previous sample's time, the system clock was
 * set back.
 */
const clockJumpMs = 1_000;

/** Log start, end and committed offsets, indexed by partition number. Unavailable offsets are undefined. */
export interface LagSample {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly starts: readonly (number | undefined)[];
  readonly ends: readonly (number | undefined)[];
  /** For a share group, these are the start offsets. */
  readonly committed: readonly (number | undefined)[];
  /**
   * The lags that the cluster reports for a share group. They cannot be derived from offsets, because records
   * after the start offset may already be acknowledged.
   */
  readonly lags?: readonly (number | undefined)[];
}

export class LagHistory {
  #samples: LagSample[] = [];

  get samples(): readonly LagSample[] {
    return this.#samples;
  }

  /** Adds the newest sample and drops samples that are more than 15 minutes older. */
  add(sample: LagSample): void {
    const last = this.#samples.at(-1);
    if (last !== undefined && sample.at <= last.at && last.at - sample.at < clockJumpMs) {
      return; // Two polls overlapped. The next poll brings the new data.
    }
    if (last !== undefined && (sample.at <= last.at || wasRecreated(last, sample))) {
      // The clock was set back or the topic was recreated, so earlier samples are not comparable.
      this.#samples = [];
    }
    this.#samples.push(sample);
    const cutoffTime = sample.at - historySpanMs;
    const firstRetainedIndex = this.#samples.findIndex((candidate) => candidate.at >= cutoffTime);
    this.#samples.splice(0, firstRetainedIndex);
  }
}

/** Returns the offsets of one partition in a sample. */
export function getPartitionProgress(
  { starts, ends, committed }: LagSample,
  partition: number,
): ConsumerProgress {
  return { start: starts[partition], end: ends[partition], committed: committed[partition] };
}

export function getPartitionLag(sample: LagSample, partition: number): number | undefined {
  return sample.lags === undefined
    ? computeLag(getPartitionProgress(sample, partition))
    : sample.lags[partition];
}

/** Returns the group's progress as an offset. For a share group, this is the end offset minus the lag. */
export function getProcessedOffset(sample: LagSample, partition: number): number | undefined {
  if (sample.lags === undefined) return sample.committed[partition];
  const [end, lag] = [sample.ends[partition], sample.lags[partition]];
  return end === undefined || lag === undefined ? undefined : end - lag;
}

/** Returns true if an end offset is missing, which happens when a partition has no leader. */
export function isPartial({ ends }: Pick<LagSample, 'ends'>): boolean {
  return ends.includes(undefined);
}

/** Returns the sum of the known lags, or undefined if none is known. */
export function getTotalLag(sample: LagSample): number | undefined {
  let total: number | undefined;
  for (let partition = 0; partition < sample.ends.length; partition++) {
    const lag = getPartitionLag(sample, partition);
    total = lag === undefined ? total : (total ?? 0) + lag;
  }
  return total;
}

/**
 * Estimates the age of the oldest message that the group has not committed yet. The age is the time since the
 * end offset passed the offset that the group reads next. `atLeast` is true if that happened before the first
 * sample, so the real age can be higher.
 */
export function estimateTimeLag(
  samples: readonly LagSample[],
  partition: number,
): { readonly milliseconds: number; readonly atLeast: boolean } | undefined {
  const latest = samples.at(-1);
  const next = latest && nextOffset(getPartitionProgress(latest, partition));
  const lag = latest && getPartitionLag(latest, partition);
  if (latest === undefined || next === undefined || lag === undefined) return undefined;
  // Check the lag, not the offsets. A share group can have no lag even if its start offset is before the end
  // offset, because the later records can already be acknowledged.
  if (lag === 0) return { milliseconds: 0, atLeast: false };
  let earlier: { readonly at: number; readonly end: number } | undefined;
  for (const sample of samples) {
    const end = sample.ends[partition];
    if (end === undefined) {
      continue;
    }
    if (end > next) {
      const passedAt = earlier === undefined ? sample.at : interpolate(earlier, { at: sample.at, end }, next);
      return { milliseconds: latest.at - passedAt, atLeast: earlier === undefined };
    }
    earlier = { at: sample.at, end };
  }
  return { milliseconds: 0, atLeast: false };
}

/**
 * Returns a partition's time lag at each sample. One pass is enough, because committed offsets normally only
 * increase.
 */
export function estimateTimeLagSeries(
  samples: readonly LagSample[],
  partition: number,
): readonly (number | null)[] {
  let passedIndex = 0;
  let previousOffset = Number.NEGATIVE_INFINITY;
  return samples.map((sample, index) => {
    const next = nextOffset(getPartitionProgress(sample, partition));
    const lag = getPartitionLag(sample, partition);
    if (next === undefined || lag === undefined) return null;
    // Start again after the offsets were reset to an earlier position.
    if (next < previousOffset) passedIndex = 0;
    previousOffset = next;
    while (
      passedIndex <= index &&
      (samples[passedIndex]?.ends[partition] ?? Number.NEGATIVE_INFINITY) <= next
    )
      passedIndex++;
    const at = estimatePassTime(samples, passedIndex, partition, next);
    return lag === 0 || passedIndex > index || at === undefined ? 0 : Math.max(0, sample.at - at);
  });
}

/**
 * Estimates when the end offset passed the offset `next`. `index` is the first sample whose end offset is
 * greater than `next`.
 */
function estimatePassTime(
  samples: readonly LagSample[],
  index: number,
  partition: number,
  next: number,
): number | undefined {
  const after = samples[index];
  const end = after?.ends[partition];
  if (after === undefined || end === undefined) return undefined;
  const earlier = samples.slice(0, index).findLast((sample) => sample.ends[partition] !== undefined);
  const earlierEnd = earlier?.ends[partition];
  return earlier === undefined || earlierEnd === undefined
    ? after.at
    : interpolate({ at: earlier.at, end: earlierEnd }, { at: after.at, end }, next);
}

function interpolate(
  before: { readonly at: number; readonly end: number },
  after: { readonly at: number; readonly end: number },
  offset: number,
): number {
  return before.at + ((offset - before.end) / (after.end - before.end)) * (after.at - before.at);
}

/**
 * Detects a recreated topic by a large drop in end offsets. Small drops are ignored, because a new leader's
 * high watermark can briefly be behind the old leader's.
 */
function wasRecreated(before: LagSample, after: LagSample): boolean {
  const sum = (sample: LagSample): number =>
    sample.ends.reduce<number>((total, end) => total + (end ?? 0), 0);
  return after.ends.every((end) => end !== undefined) && sum(after) < sum(before) / 2;
}
