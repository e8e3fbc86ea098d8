/** Formats numbers, sizes and times for display. */
import * as l10n from '@vscode/l10n';
import { toClockText, toDateTimeText, toPreciseText } from '../../src/base/time/timeText.ts';
import type { LagFields } from '../../src/views/dashboard/dashboardProtocol.ts';
import { getShownZone, isToday } from './timeZone.ts';

/**
 * Formats numbers for one language. Counts get digit separators. Do not use this class for offsets, which are
 * identifiers.
 */
export class NumberFormatter {
  readonly #locale: string;
  readonly #integerFormat: Intl.NumberFormat;
  readonly #decimalFormat: Intl.NumberFormat;
  #compactFormat: Intl.NumberFormat | undefined;

  constructor(language: string) {
    const locale = normalizeLanguage(language);
    this.#locale = locale;
    this.#integerFormat = new Intl.NumberFormat(locale, { maximumFractionDigits: 0 });
    this.#decimalFormat = new Intl.NumberFormat(locale, {
      minimumFractionDigits: 1,
      maximumFractionDigits: 1,
    });
  }

  /** Formats an integer as `1,204`. */
  count(value: number): string {
    return this.#integerFormat.format(value);
  }

  /** Formats an integer as `1,204`, or as `12K` if it is 10,000 or more. */
  shortCount(value: number): string {
    if (value < 10_000) return this.count(value);
    this.#compactFormat ??= new Intl.NumberFormat(this.#locale, { notation: 'compact' });
    return this.#compactFormat.format(value);
  }

  /** Formats a rate as `32.0`, or as `150` if it is 100 or more. */
  rate(value: number): string {
    return value < 99.95 ? this.#decimalFormat.format(value) : this.#integerFormat.format(value);
  }

  /** Formats a duration as `0.4 s`, `37.6 s` or `2 min 5 s`, with translated units. */
  duration(milliseconds: number): string {
    const seconds = milliseconds / 1_000;
    return seconds < 99.95 ? l10n.t('{0} s', this.#decimalFormat.format(seconds)) : this.seconds(seconds);
  }

  /** Formats a short duration as `475 ms`, or as `1.7 s` if it is a second or more. */
  elapsed(milliseconds: number): string {
    return milliseconds < 1_000 ? l10n.t('{0} ms', Math.round(milliseconds)) : this.duration(milliseconds);
  }

  /** Formats a duration compactly for a table column, as `37.6 s`, `2.1 min`, `5.0 h` or `3.2 d`. */
  age(milliseconds: number): string {
    if (milliseconds < 99_950) return this.duration(milliseconds);
    const minutes = milliseconds / 60_000;
    if (minutes < 99.95) return l10n.t('{0} min', this.rate(minutes));
    return minutes < 48 * 60
      ? l10n.t('{0} h', this.rate(minutes / 60))
      : l10n.t('{0} d', this.rate(minutes / 1_440));
  }

  /** Formats a period with localized units, as `7 days`, `36 hours` or `90 minutes`. */
  span(minutes: number): string {
    const [value, unit] =
      minutes % 1_440 === 0
        ? [minutes / 1_440, 'day']
        : minutes % 60 === 0
          ? [minutes / 60, 'hour']
          : [minutes, 'minute'];
    return new Intl.NumberFormat(this.#locale, { style: 'unit', unit, unitDisplay: 'long' }).format(value);
  }

  /** Formats whole seconds as `40 s` or `2 min 5 s`. */
  seconds(value: number): string {
    const rounded = Math.round(value);
    return rounded < 100
      ? l10n.t('{0} s', rounded)
      : l10n.t('{0} min {1} s', Math.floor(rounded / 60), rounded % 60);
  }
}

/** Formats a lag as `1,204`, as `~1,204` if it is approximate, or as a dash if it is unknown. */
export function formatLagCount(
  { lag, isApproximate }: Pick<LagFields, 'lag' | 'isApproximate'>,
  numbers: NumberFormatter,
): string {
  if (lag === null) return '–';
  return `${isApproximate ? '~' : ''}${numbers.count(lag)}`;
}

/**
 * Formats a timestamp as `2026-11-22 14:07:21.047`, or as a plain number if it is outside the range of dates.
 */
export function formatTimestamp(at: number): string {
  return toPreciseText(at, getShownZone());
}

/** Formats a time as `14:07:31`, with its date unless it is from today. */
export function formatClock(at: number): string {
  return isToday(at) ? formatWithoutDate(at) : toDateTimeText(at, getShownZone());
}

/** Formats a time as `14:07:31`. Use it only where the date is visible nearby. */
export function formatWithoutDate(at: number): string {
  return toClockText(at, getShownZone());
}

/** Returns the length of a text in UTF-8 bytes. */
export function byteLength(text: string): number {
  return new TextEncoder().encode(text).length;
}

/**
 * Returns a language tag that `Intl` accepts. The input is not always valid: VS Code can report the name of a
 * language pack, and a browser can append an encoding.
 */
export function normalizeLanguage(language: string): string {
  try {
    return Intl.getCanonicalLocales(language.replace(/[.@].*/, ''))[0] ?? 'en';
  } catch {
    return 'en';
  }
}
