/** Parses durations such as `500ms`, `1.5s` and `7d`, and formats ages. Each caller checks its own limits. */
import type { Localizer } from '../localizer.ts';

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Returns whole milliseconds, or undefined if the text is not a number followed by a unit. */
export function parseDuration(text: string): number | undefined {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([a-z]+)$/.exec(text) ?? [];
  return Object.hasOwn(unitMs, unit) ? Math.round(Number(amount) * (unitMs[unit] as number)) : undefined;
}

/**
 * Rounds down to coarse steps. A row that changes every second is hard to read, and each change closes its
 * context menu.
 */
export function roundedAgeText(ageMs: number, l10n: Localizer): string {
  const minutes = Math.floor(ageMs / 60_000);
  if (minutes < 1) return l10n.t('{0} s', Math.floor(ageMs / 10_000) * 10);
  if (minutes < 120) return l10n.t('{0} min', minutes);
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? l10n.t('{0} h', hours) : l10n.t('{0} d', Math.floor(hours / 24));
}

/** Returns a value that changes whenever `roundedAgeText` changes. */
export function roundAgeMs(ageMs: number): number {
  if (ageMs < 60_000) return ageMs - (ageMs % 10_000);
  const stepMs = ageMs < 120 * 60_000 ? 60_000 : 3_600_000;
  return ageMs - (ageMs % stepMs);
}
