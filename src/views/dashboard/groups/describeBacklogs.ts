/** Measures the last two backlogs in a lag history, so that the user can compare runs of a load test. */

import { sum } from '../../../base/collections/sum.ts';
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { isGap, type LagSample } from './lagHistory.ts';

const minMessages = 100;
/** Kafka's default auto-commit interval, and one sample. */
const commitDelayMs = 6_000;
const maxTimeError = 0.1;
const maxCountError = 0.02;
/** A run is a burst if this share of its messages has waited at once. */
const minBurstShare = 0.5;
/** A lower share is enough if the consumers clearly finish after the producers. */
const minBacklogShare = 0.1;

/** Consecutive samples with traffic or lag, and the sample before them. */
interface Run {
  readonly start: LagSample;
  readonly steps: Step[];
}

interface Step {
  readonly before: LagSample;
  readonly after: LagSample;
}

interface Backlog {
  readonly count: number;
  readonly durationMs: number;
  /** The number of working consumers in each sample. */
  readonly consumerCounts: readonly number[];
}

/** Returns undefined if the latest run cannot be measured, because an older one would be mistaken for it. */
export function describeBacklogs(
  samples: readonly LagSample[],
  l10n: FormattingLocalizer,
): string | undefined {
  const runs = splitRuns(samples).filter((run) => Math.max(countMessages(run), findPeak(run)) >= minMessages);
  // Steady traffic also reaches lag 0 at a commit, so a run ends only with an idle sample.
  if (runs.at(-1)?.steps.at(-1)?.after === samples.at(-1)) return undefined;
  const [last, previous] = runs.slice(-2).reverse().map(measureBacklog);
  if (last === undefined) return undefined;
  const text = l10n.t('Last backlog: {0} messages in about {1} s, {2}.', ...formatBacklog(last, l10n));
  if (previous === undefined) return text;
  return `${text} ${l10n.t('Before: {0} in {1} s, {2}.', ...formatBacklog(previous, l10n))}`;
}

function formatBacklog({ count, durationMs, consumerCounts }: Backlog, l10n: FormattingLocalizer): string[] {
  // Consumers join one after another, so a count that lasted only briefly is ignored.
  const sorted = consumerCounts.toSorted((a, b) => a - b);
  const margin = Math.floor(sorted.length * maxTimeError);
  const range = [...new Set([sorted[margin], sorted.at(-1 - margin)])].join('–');
  const consumers = range === '1' ? l10n.t('1 consumer') : l10n.t('{0} consumers', range);
  return [l10n.count(count), l10n.count(Math.max(1, Math.round(durationMs / 1_000))), consumers];
}

function splitRuns(samples: readonly LagSample[]): readonly Run[] {
  const runs: Run[] = [];
  for (const [index, after] of samples.entries()) {
    const before = samples[index - 1];
    if (before === undefined) continue;
    const step = { before, after };
    if (sum(before.lags) + sum(after.lags) === 0 && countArrivals(step) === 0) continue;
    const current = runs.at(-1);
    if (current?.steps.at(-1)?.after === before) current.steps.push(step);
    else runs.push({ start: before, steps: [step] });
  }
  return runs;
}

function measureBacklog(run: Run): Backlog | undefined {
  const { start, steps } = run;
  const end = steps.at(-1)?.after ?? start;
  const countConsumers = ({ owners = [] }: LagSample): number => {
    const working = owners.filter((_, index) => (end.ends[index] ?? 0) > (start.ends[index] ?? 0));
    return new Set(working.filter((owner) => owner !== undefined)).size;
  };
  // Without a consumer, only a reset lowers the lag.
  const isReset = ({ before, after }: Step): boolean =>
    countConsumers(before) + countConsumers(after) === 0 && sum(after.lags) < sum(before.lags);
  if (sum(start.lags) > 0 || countConsumers(end) === 0 || steps.some(isReset)) return undefined;
  const worked = steps.slice(1).filter(({ before }) => countConsumers(before) > 0);
  const durationMs = sumTime(worked);
  const toleranceMs = Math.max(commitDelayMs, maxTimeError * durationMs);
  const hasGap = steps.some(
    ({ before, after }) => isGap(before, after) || after.at - before.at > toleranceMs,
  );
  if (durationMs === 0 || hasGap || !isBurst(run, toleranceMs) || !matchesOffsets(run)) return undefined;
  const consumerCounts = worked.map(({ before }) => countConsumers(before));
  return { count: countMessages(run), durationMs, consumerCounts };
}

function isBurst(run: Run, toleranceMs: number): boolean {
  const { steps } = run;
  const peak = findPeak(run);
  const arrivalEnd = steps.findLastIndex((step) => countArrivals(step) > 0) + 1;
  // Light traffic before or after a burst hides its start or its end.
  const light = steps.slice(0, arrivalEnd).filter(({ after }) => sum(after.lags) < maxCountError * peak);
  if (sumTime(light) > toleranceMs) return false;
  const minShare = sumTime(steps.slice(arrivalEnd)) > commitDelayMs ? minBacklogShare : minBurstShare;
  return peak >= minShare * countMessages(run);
}

/** Returns false after a rewind or a purge, if a lag is unknown, or if many offsets are not messages. */
function matchesOffsets(run: Run): boolean {
  const tolerance = maxCountError * countMessages(run);
  const sumPositions = ({ ends, committed }: LagSample): number =>
    sum(ends.map((_, index) => Math.max(committed[index] ?? 0, run.start.ends[index] ?? 0)));
  return run.steps.every(({ before, after }) => {
    const position = sumPositions(after);
    if (position < sumPositions(before)) return false;
    return Math.abs(sum(after.ends) - position - sum(after.lags)) <= tolerance;
  });
}

function countArrivals({ before, after }: Step): number {
  return sum(after.ends) - sum(before.ends);
}

function countMessages({ steps }: Run): number {
  return sum(steps.map(countArrivals));
}

function findPeak({ steps }: Run): number {
  return Math.max(...steps.map(({ after }) => sum(after.lags)));
}

function sumTime(steps: readonly Step[]): number {
  return sum(steps.map(({ before, after }) => after.at - before.at));
}
