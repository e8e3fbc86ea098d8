/**
 * The last fifteen minutes of one group on one topic, sampled by polling. Pure data and arithmetic: time is
 * an argument. It keeps offsets, not lag, so that every number the panel shows is derived from the same
 * samples.
 */
import { lagOf, nextOffset, type Progress } from '../../client/groups/lag.ts';

/** How long samples are kept (ms), and the silence after which two samples are not joined by a line. */
export const historySpanMs = 15 * 60_000;
export const maxSampleGapMs = 3_000;

/** A sample older than the last by this much (ms) means that the clock was set back. */
const clockJumpMs = 1_000;

/** Log start, end and committed offsets by partition number; undefined where the cluster could not say. */
export interface LagSample {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly starts: readonly (number | undefined)[];
  readonly ends: readonly (number | undefined)[];
  /** A share group's start offsets. */
  readonly committed: readonly (number | undefined)[];
  /**
   * Of a share group: what the cluster counts, since records behind the start offset may be done with, too.
   */
  readonly lags?: readonly (number | undefined)[];
}

export class LagHistory {
  #samples: LagSample[] = [];

  get samples(): readonly LagSample[] {
    return this.#samples;
  }

  /** Adds the newest sample and forgets what is older than fifteen minutes before it. */
  add(sample: LagSample): void {
    const last = this.#samples.at(-1);
    if (last !== undefined && sample.at <= last.at && last.at - sample.at < clockJumpMs) {
      return; // Asked twice in a moment: the next poll brings what is new.
    }
    if (last !== undefined && (sample.at <= last.at || wasRecreated(last, sample))) {
      // A clock set back, or a topic deleted and made again: lines through both would mean nothing.
      this.#samples = [];
    }
    this.#samples.push(sample);
    const oldest = sample.at - historySpanMs;
    const keepFrom = this.#samples.findIndex((candidate) => candidate.at >= oldest);
    this.#samples.splice(0, keepFrom);
  }
}

/** What a sample says of one partition. */
export function getPartitionProgress({ starts, ends, committed }: LagSample, partition: number): Progress {
  return { start: starts[partition], end: ends[partition], committed: committed[partition] };
}

export function getPartitionLag(sample: LagSample, partition: number): number | undefined {
  return sample.lags === undefined ? lagOf(getPartitionProgress(sample, partition)) : sample.lags[partition];
}

/** As an offset: how much the group has done. */
export function getProcessedOffset(sample: LagSample, partition: number): number | undefined {
  if (sample.lags === undefined) return sample.committed[partition];
  const [end, lag] = [sample.ends[partition], sample.lags[partition]];
  return end === undefined || lag === undefined ? undefined : end - lag;
}

/** Whether a partition does not tell its end: its leader is gone. */
export function isPartial({ ends }: Pick<LagSample, 'ends'>): boolean {
  return ends.includes(undefined);
}

/** The sum of the lags that are known; undefined when none is. */
export function getTotalLag(sample: LagSample): number | undefined {
  let total: number | undefined;
  for (let partition = 0; partition < sample.ends.length; partition++) {
    const lag = getPartitionLag(sample, partition);
    total = lag === undefined ? total : (total ?? 0) + lag;
  }
  return total;
}

/**
 * Age of the oldest message that waits: the time since the end offset went past the place where the group
 * goes on, read off the samples. `atLeast` when it was past it already in the first sample.
 */
export function estimateTimeLag(
  samples: readonly LagSample[],
  partition: number,
): { readonly milliseconds: number; readonly atLeast: boolean } | undefined {
  const latest = samples.at(-1);
  const next = latest && nextOffset(getPartitionProgress(latest, partition));
  const lag = latest && getPartitionLag(latest, partition);
  if (latest === undefined || next === undefined || lag === undefined) return undefined;
  // A share group may be done with all that lies behind its start offset.
  if (lag === 0) return { milliseconds: 0, atLeast: false };
  let earlier: { readonly at: number; readonly end: number } | undefined;
  for (const sample of samples) {
    const end = sample.ends[partition];
    if (end === undefined) {
      continue;
    }
    if (end > next) {
      const passed = earlier === undefined ? sample.at : interpolate(earlier, { at: sample.at, end }, next);
      return { milliseconds: latest.at - passed, atLeast: earlier === undefined };
    }
    earlier = { at: sample.at, end };
  }
  return { milliseconds: 0, atLeast: false };
}

/**
 * `estimateTimeLag` of one partition at each sample, as far as it is known then: one walk, since commits go forward.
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
    // Offsets that were reset go back: then the walk begins anew.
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

/** When the end went past `next`, given the first sample in which it had. */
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
 * End offsets fall only when the topic was made again. A new leader's high watermark may be a little behind
 * the old one's for a moment; that must not cost the history, so a small step back does not count.
 */
function wasRecreated(before: LagSample, after: LagSample): boolean {
  const sum = (sample: LagSample): number =>
    sample.ends.reduce<number>((total, end) => total + (end ?? 0), 0);
  return after.ends.every((end) => end !== undefined) && sum(after) < sum(before) / 2;
}
