/** Measures the speed of a member with a backlog from commit to commit, so that whole batches count. */
import { sum } from '../../../base/collections/sum.ts';

/** The work between two commits of a member. */
export interface CommitStep {
  readonly startedAt: number;
  readonly durationMs: number;
  /** The part of `durationMs` in which updates have seen no commit. */
  readonly quietMs: number;
  readonly processed: number;
  readonly arrived: number;
}

export interface CommitRate {
  readonly processedPerSecond: number;
  readonly arrivingPerSecond: number;
  readonly durationMs: number;
  readonly longestQuietMs: number;
  /** Set if messages have been arriving faster than the member processes them. */
  readonly growingSince: number | undefined;
}

const windowMs = 30_000;
/** Batches differ in size, so the window contains several, however long they take. */
const minWindowSteps = 4;
const maxWindowSteps = 200;
const minMeasuredMs = 3_000;
/** One late commit of a few messages can also be the end of a stall. */
const minSingleBatchSize = 10;
const minGrowthMs = 20_000;
const minGrowthFactor = 1.1;

/** Appends a step, and removes those that have left the window. */
export function addCommitStep(steps: CommitStep[], step: CommitStep): void {
  steps.push(step);
  while (steps.length > minWindowSteps) {
    const ageMs = step.startedAt - (steps[0] as CommitStep).startedAt;
    if (ageMs <= windowMs && steps.length <= maxWindowSteps) return;
    steps.shift();
  }
}

/**
 * Returns undefined if the steps are too few or too short.
 * @param idleMs the time since the latest message arrived
 */
export function measureCommitRate(
  steps: readonly CommitStep[],
  idleMs: number,
  growingSince = steps[0]?.startedAt,
): CommitRate | undefined {
  const durationMs = sumField(steps, 'durationMs');
  if (durationMs < minMeasuredMs) return undefined;
  if (steps.length === 1 && sumField(steps, 'processed') < minSingleBatchSize) return undefined;
  const processedPerSecond = getPerSecond(steps, 'processed');
  const arrivingPerSecond = idleMs > Math.min(windowMs, durationMs / 2) ? 0 : measureArrivals(steps);
  const isGrowing = durationMs >= minGrowthMs && arrivingPerSecond > minGrowthFactor * processedPerSecond;
  return {
    processedPerSecond,
    arrivingPerSecond,
    durationMs,
    longestQuietMs: Math.max(...steps.map(({ quietMs }) => quietMs)),
    growingSince: isGrowing && steps.length > 1 ? growingSince : undefined,
  };
}

/** A single burst is not a rate, so the slower half of the window counts. */
function measureArrivals(steps: readonly CommitStep[]): number {
  const halfCount = Math.max(1, Math.floor(steps.length / 2));
  const earlier = getPerSecond(steps.slice(0, halfCount), 'arrived');
  return Math.min(earlier, getPerSecond(steps.slice(-halfCount), 'arrived'));
}

function getPerSecond(steps: readonly CommitStep[], field: 'processed' | 'arrived'): number {
  return (1_000 * sumField(steps, field)) / sumField(steps, 'durationMs');
}

function sumField(steps: readonly CommitStep[], field: keyof CommitStep): number {
  return sum(steps.map((step) => step[field]));
}
