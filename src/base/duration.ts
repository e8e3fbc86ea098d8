/** Parses durations such as `500ms`, `1.5s`, `10m`, `12h` and `7d`. Each caller checks its own limits. */

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Returns whole milliseconds, or undefined if the text is not a number followed by a unit. */
export function parseDuration(text: string): number | undefined {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([a-z]+)$/.exec(text) ?? [];
  return Object.hasOwn(unitMs, unit) ? Math.round(Number(amount) * (unitMs[unit] as number)) : undefined;
}

/** Subtracts a duration from `now`. `10m`, `-10m` and `10 m` all mean ten minutes ago. */
export function parseTimeAgo(text: string, now: number): number | undefined {
  const agoMs = parseDuration(text.replace(/^-/, '').replace(/(?<=\d)\s+(?=[a-z])/, ''));
  return agoMs === undefined ? undefined : now - agoMs;
}
