/** Adds up the lag that the consumers of a topic have received, but not committed. */
import type { LagSample } from './lagHistory.ts';

/** Returns null if it is unknown for a partition with lag, whose messages would count as not yet received. */
export function sumReceived({ lags, received = [] }: Pick<LagSample, 'lags' | 'received'>): number | null {
  const known = received.filter((count) => count !== undefined);
  const isIncomplete = lags.some((lag, partition) => (lag ?? 0) > 0 && received[partition] === undefined);
  if (known.length === 0 || isIncomplete) return null;
  return known.reduce((sum, count) => sum + count, 0);
}
