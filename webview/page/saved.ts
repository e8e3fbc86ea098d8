/** Helpers that validate a page's saved state, which an older version may have written. */

export type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns the state that was saved last. The host's copy is older if the page was only hidden. The page's own
 * state is older if the window closed abruptly, because VS Code rarely writes it to disk. For that reason,
 * the host's copy wins if an older version has saved both without a time.
 */
export function selectLatestState(own: unknown, hostCopy: unknown): unknown {
  if (getSavedAtMs(own) > getSavedAtMs(hostCopy)) return own;
  return hostCopy ?? own;
}

export function asFields(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

export function stringOr(value: unknown, fallback: string): string {
  return typeof value === 'string' ? value : fallback;
}

export function isCount(value: unknown, minimum: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= minimum;
}

/** Returns 0 for a state without a time. */
export function getSavedAtMs(state: unknown): number {
  const { savedAtMs } = asFields(state);
  return isCount(savedAtMs, 0) ? savedAtMs : 0;
}
