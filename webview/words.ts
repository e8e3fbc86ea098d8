/**
 * Numbers, times and sentences as a person reads them. The words come from the host's table; here only the
 * placeholders are filled. Pure.
 */
import { toTimeParts } from './timeZone.ts';

/** Formats of one language; counts get separators, offsets never do (they are identifiers). */
export class NumberFormatter {
  readonly #locale: string;
  readonly #integerFormat: Intl.NumberFormat;
  readonly #decimalFormat: Intl.NumberFormat;

  constructor(language: string) {
    const locale = normalizeLanguage(language);
    this.#locale = locale;
    this.#integerFormat = new Intl.NumberFormat(locale, { maximumFractionDigits: 0 });
    this.#decimalFormat = new Intl.NumberFormat(locale, {
      minimumFractionDigits: 1,
      maximumFractionDigits: 1,
    });
  }

  /** `1,204` */
  count(value: number): string {
    return this.#integerFormat.format(value);
  }

  /** `32.0`, and from a hundred on `150`. */
  rate(value: number): string {
    return value < 99.95 ? this.#decimalFormat.format(value) : this.#integerFormat.format(value);
  }

  /** `0.4 s`, `37.6 s`, `2 min 5 s`: the units are SI and min, the same in every language. */
  duration(milliseconds: number): string {
    const seconds = milliseconds / 1_000;
    return seconds < 99.95 ? `${this.#decimalFormat.format(seconds)} s` : this.seconds(seconds);
  }

  /** What is over soon: `475 ms`, and from a second on `1.7 s`. */
  elapsed(milliseconds: number): string {
    return milliseconds < 1_000 ? `${Math.round(milliseconds)} ms` : this.duration(milliseconds);
  }

  /** As `duration`, in a column: `37.6 s`, `2.1 min`. */
  age(milliseconds: number): string {
    return milliseconds < 99_950
      ? this.duration(milliseconds)
      : `${this.#decimalFormat.format(milliseconds / 60_000)} min`;
  }

  /** `7 days`, `36 hours`, `90 minutes`, in the language's own words. */
  span(minutes: number): string {
    const [value, unit] =
      minutes % 1_440 === 0
        ? [minutes / 1_440, 'day']
        : minutes % 60 === 0
          ? [minutes / 60, 'hour']
          : [minutes, 'minute'];
    return new Intl.NumberFormat(this.#locale, { style: 'unit', unit, unitDisplay: 'long' }).format(value);
  }

  /** `40 s`, `2 min 5 s`. */
  seconds(value: number): string {
    const rounded = Math.round(value);
    return rounded < 100 ? `${rounded} s` : `${Math.floor(rounded / 60)} min ${rounded % 60} s`;
  }
}

/** `233 B`, `2.1 KB`, `4.0 MB`: by 1024, as file managers and brokers count. */
export function formatSize(bytes: number, numbers: NumberFormatter): string {
  if (bytes < 1_024) return `${bytes} B`;
  const kilobytes = bytes / 1_024;
  return kilobytes < 1_024 ? `${numbers.rate(kilobytes)} KB` : `${numbers.rate(kilobytes / 1_024)} MB`;
}

/** `2026-11-22 14:07:21.047`; what is no time of any calendar stays a number. */
export function formatTimestamp(at: number): string {
  const { year, month, day, millisecond } = toTimeParts(at);
  if (Number.isNaN(year)) return String(at);
  const pad = (value: number, length: number): string => String(value).padStart(length, '0');
  return `${pad(year, 4)}-${pad(month, 2)}-${pad(day, 2)} ${formatClock(at)}.${pad(millisecond, 3)}`;
}

/** Time of day, `14:07:31`. */
export function formatClock(at: number): string {
  const { hour, minute, second } = toTimeParts(at);
  return [hour, minute, second].map((part) => String(part).padStart(2, '0')).join(':');
}

/** `5 s`, `1,204 B`, `2.1 KB`: the length of a text in UTF-8. */
export function byteLength(text: string): number {
  return new TextEncoder().encode(text).length;
}

/**
 * A language as `Intl` takes it. VS Code's can be a pack's name, and a browser's can have the name of an
 * encoding behind it.
 */
export function normalizeLanguage(language: string): string {
  try {
    return Intl.getCanonicalLocales(language.replace(/[.@].*/, ''))[0] ?? 'en';
  } catch {
    return 'en';
  }
}
