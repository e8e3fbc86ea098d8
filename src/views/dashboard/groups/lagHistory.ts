/** The last 15 minutes of samples for one group on one topic. This module never reads the clock. */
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

/** The arrays are indexed by partition number. Unknown values are undefined. */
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
