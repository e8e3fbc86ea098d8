/** Detects a consumer that commits, but falls behind in a partition. */

export interface LagTrend {
  /** The time at which `end` and `lag` were measured. */
  readonly at: number;
  readonly end: number;
  readonly lag: number;
  readonly growingSince?: number | undefined;
}

const minPeriodMs = 30_000;

/**
 * Returns the trend after a commit. Every lag rises between commits, so it counts as growing only if the
 * consumer has not even reached the end offset of the previous period.
 */
export function updateLagTrend(
  previous: LagTrend | undefined,
  committed: number,
  end: number,
  at: number,
): LagTrend {
  const current = { at, end, lag: end - committed };
  if (previous === undefined || committed >= previous.end || current.lag < previous.lag / 2) return current;
  if (at - previous.at < minPeriodMs) return previous;
  if (current.lag <= previous.lag) return current;
  return { ...current, growingSince: previous.growingSince ?? previous.at };
}
