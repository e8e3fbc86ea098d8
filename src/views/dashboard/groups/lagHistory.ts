/** The last 15 minutes of samples for one group on the shown topics. This module never reads the clock. */
import { historySpanMs } from '../../../cluster/diagnosis/lag/lagSeries.ts';

/**
 * If two samples are further apart than this, no rate is computed across the gap. The chart breaks its lines
 * at gaps of the same length.
 */
export const maxSampleGapMs = 3_000;

/**
 * If a new sample's time is at least this much earlier than the previous sample's time, the system clock was
 * set back.
 */
const clockJumpMs = 1_000;

/** A larger selection retains fewer than one sample per second, which limits memory use and messages. */
const maxPartitionsPerSecond = 100;
const maxStepMs = 60_000;
/** The rates need all of the latest samples. */
const denseSampleCount = 30;

/** Returns the time between the older samples of this many partitions. */
export function getSampleStepMs(partitionCount: number): number {
  return Math.min(maxStepMs, 1_000 * Math.max(1, partitionCount / maxPartitionsPerSecond));
}

/** The arrays are indexed by partition number, or by `SampleColumns`. Unknown values are undefined. */
export interface LagSample {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly ends: readonly (number | undefined)[];
  /** The committed offsets. For a share group, the end offsets minus the lag. */
  readonly committed: readonly (number | undefined)[];
  /** The numbers of waiting messages. */
  readonly lags: readonly (number | undefined)[];
  /** The parts of `lags` that consumers have received. Only an Eddy cluster reports them. */
  readonly received?: readonly (number | undefined)[] | undefined;
  /** The results of `findOwnerIndex`. They are comparable only within one sample. */
  readonly owners?: readonly (number | undefined)[] | undefined;
  /** True for a partition whose consumer has stopped. Only a reset or a skip then moves its commit. */
  readonly stopped?: readonly (boolean | undefined)[] | undefined;
  /** The ages of the oldest waiting messages, in milliseconds. */
  readonly ages: readonly (number | undefined)[];
  /** Replaces the rate of `committed` during a backlog. It is null while a batch hides the rate. */
  readonly processedPerSecond?: number | null | undefined;
  /** True if the time since the previous sample is no gap, because only the resolution is lower. */
  readonly isConnected?: boolean;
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
    if (sample.ends.length > maxPartitionsPerSecond) this.#downsample(getSampleStepMs(sample.ends.length));
  }

  /** Drops the sample before the latest ones, unless it is needed for the resolution or borders on a gap. */
  #downsample(stepMs: number): void {
    const index = this.#samples.length - denseSampleCount - 1;
    if (index < 1) return;
    const [before, sample, after] = this.#samples.slice(index - 1) as [LagSample, LagSample, LagSample];
    if (sample.at - before.at >= stepMs || isGap(before, sample) || isGap(sample, after)) return;
    this.#samples.splice(index, 2, { ...after, isConnected: true });
  }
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

export function isGap(before: LagSample, after: LagSample): boolean {
  return !after.isConnected && after.at - before.at > maxSampleGapMs;
}
