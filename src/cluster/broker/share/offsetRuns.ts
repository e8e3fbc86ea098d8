/**
 * Operations on sorted lists of runs. A run is a range of consecutive offsets that have the same state. Share
 * groups use runs to avoid storing one entry per record.
 */

export interface OffsetRun {
  readonly firstOffset: number;
  readonly lastOffset: number;
}

/**
 * Applies `update` to the runs within an offset range. A run that is only partly inside the range is split
 * first. An empty range changes nothing.
 */
export function updateRuns<Run extends OffsetRun>(
  runs: readonly Run[],
  { firstOffset, lastOffset }: OffsetRun,
  update: (run: Run) => Run,
): Run[] {
  if (firstOffset > lastOffset) return [...runs];
  return runs.flatMap((run) => {
    if (run.lastOffset < firstOffset || run.firstOffset > lastOffset) return [run];
    const inside = {
      ...run,
      firstOffset: Math.max(run.firstOffset, firstOffset),
      lastOffset: Math.min(run.lastOffset, lastOffset),
    };
    return [
      ...(run.firstOffset < firstOffset ? [{ ...run, lastOffset: firstOffset - 1 }] : []),
      update(inside),
      ...(run.lastOffset > lastOffset ? [{ ...run, firstOffset: lastOffset + 1 }] : []),
    ];
  });
}

/** Returns the parts of a range that no run covers. */
export function gapsBetween(
  runs: readonly OffsetRun[],
  { firstOffset, lastOffset }: OffsetRun,
): readonly OffsetRun[] {
  const gaps: OffsetRun[] = [];
  let next = firstOffset;
  for (const run of runs) {
    if (run.lastOffset < next) continue;
    if (run.firstOffset > lastOffset) break;
    if (run.firstOffset > next) gaps.push({ firstOffset: next, lastOffset: run.firstOffset - 1 });
    next = run.lastOffset + 1;
  }
  if (next <= lastOffset) gaps.push({ firstOffset: next, lastOffset });
  return gaps;
}

/** Returns the runs without the offsets before `offset`. */
export function runsFrom<Run extends OffsetRun>(runs: readonly Run[], offset: number): Run[] {
  return runs
    .filter(({ lastOffset }) => lastOffset >= offset)
    .map((run) => (run.firstOffset < offset ? { ...run, firstOffset: offset } : run));
}

/** Merges adjacent runs for which `canMerge` returns true. */
export function mergeRuns<Run extends OffsetRun>(
  runs: readonly Run[],
  canMerge: (previous: Run, next: Run) => boolean,
): Run[] {
  const merged: Run[] = [];
  for (const run of runs) {
    const last = merged.at(-1);
    if (last !== undefined && last.lastOffset + 1 === run.firstOffset && canMerge(last, run)) {
      merged[merged.length - 1] = { ...last, lastOffset: run.lastOffset };
    } else merged.push(run);
  }
  return merged;
}
