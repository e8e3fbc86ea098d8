/** Parses the `by_duration:PT1H` strategy of `share.auto.offset.reset` (KIP-1106). */

/** The ISO 8601 durations of Java. They have no weeks, months or years, and each part can have a sign. */
const durationPattern = new RegExp(
  String.raw`^(?<sign>[+-]?)P(?=.)(?:(?<days>[+-]?\d+)D)?(?:T(?=.)(?:(?<hours>[+-]?\d+)H)?` +
    String.raw`(?:(?<minutes>[+-]?\d+)M)?(?:(?<seconds>[+-]?\d+)(?:[.,](?<fraction>\d{0,9}))?S)?)?$`,
  'i',
);
const prefix = 'by_duration:';
const unitSeconds = { days: 86_400n, hours: 3_600n, minutes: 60n, seconds: 1n };
const nanosPerSecond = 1_000_000_000n;

/** @returns the milliseconds, or undefined for another strategy and for an invalid or negative duration */
export function parseOffsetResetDuration(strategy: string): number | undefined {
  if (!strategy.startsWith(prefix)) return undefined;
  const parts = durationPattern.exec(strategy.slice(prefix.length))?.groups;
  if (parts === undefined) return undefined;
  const { sign, seconds = '', fraction = '' } = parts;
  let nanos = BigInt(fraction.padEnd(9, '0'));
  if (seconds.startsWith('-')) nanos = -nanos;
  for (const [unit, size] of Object.entries(unitSeconds))
    nanos += BigInt(parts[unit] ?? 0) * size * nanosPerSecond;
  if (sign === '-') nanos = -nanos;
  if (nanos < 0n || nanos >= 2n ** 63n * nanosPerSecond) return undefined;
  return Number(nanos / 1_000_000n);
}
