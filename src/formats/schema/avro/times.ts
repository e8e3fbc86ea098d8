/** Converts Avro's numeric dates and times to and from ISO 8601. */
import type { LogicalType } from './types.ts';

/** Returns undefined if the logical type is not a date or time, or if the value is out of range. */
export function formatTime(value: number | bigint, logical: LogicalType): string | undefined {
  if (logical.name === 'date') return formatDateTime(BigInt(value) * secondsPerDay)?.slice(0, -9);
  if (!('digits' in logical)) return undefined;
  const unitsPerSecond = 10n ** BigInt(logical.digits);
  const fractionUnits = ((BigInt(value) % unitsPerSecond) + unitsPerSecond) % unitsPerSecond;
  const seconds = (BigInt(value) - fractionUnits) / unitsPerSecond;
  const fraction = `.${String(fractionUnits).padStart(logical.digits, '0')}`;
  if (logical.name === 'time') {
    const isInDay = seconds >= 0n && seconds < secondsPerDay;
    return isInDay ? `${formatDateTime(seconds)?.slice(-8)}${fraction}` : undefined;
  }
  const text = formatDateTime(seconds);
  return text && `${text}${fraction}${logical.name === 'timestamp' ? 'Z' : ''}`;
}

/** Returns undefined if the text is not valid for the logical type. */
export function parseTime(text: string, logical: LogicalType): bigint | undefined {
  if (logical.name === 'date') {
    const seconds = toEpochSeconds(text, '00:00:00');
    return seconds && seconds / secondsPerDay;
  }
  if (!('digits' in logical)) return undefined;
  const dateTimeText = logical.name === 'time' ? `1970-01-01T${text}` : text;
  const [, date, time = '', fraction = '', zone] = dateTimePattern.exec(dateTimeText) ?? [];
  if (date === undefined || fraction.length > logical.digits) return undefined;
  if ((zone === undefined) === (logical.name === 'timestamp')) return undefined;
  const seconds = toEpochSeconds(date, time.length === 5 ? `${time}:00` : time);
  if (seconds === undefined) return undefined;
  const unitsPerSecond = 10n ** BigInt(logical.digits);
  return (seconds - zoneOffsetSeconds(zone)) * unitsPerSecond + BigInt(fraction.padEnd(logical.digits, '0'));
}

/** Returns an example that `parseTime` accepts, or undefined if the logical type is not a date or time. */
export function sampleTime(logical: LogicalType | undefined): string | undefined {
  const sample = '2026-01-01T12:00:00.000000000';
  if (logical?.name === 'date') return sample.slice(0, 10);
  if (logical === undefined || !('digits' in logical)) return undefined;
  const end = 20 + logical.digits;
  if (logical.name === 'time') return sample.slice(11, end);
  return sample.slice(0, end) + (logical.name === 'timestamp' ? 'Z' : '');
}

const secondsPerDay = 86_400n;
/** The maximum distance of a JavaScript date from 1970, in seconds. */
const maxEpochSeconds = 8_640_000_000_000n;
const dateTimePattern =
  /^(\d{4}-\d\d-\d\d|[+-]\d{6}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d{1,9}))?(Z|[+-]\d\d:?\d\d)?$/;

/** Formats epoch seconds, such as `2026-01-31T12:00:00`. */
function formatDateTime(seconds: bigint): string | undefined {
  if (seconds > maxEpochSeconds || seconds < -maxEpochSeconds) return undefined;
  return new Date(Number(seconds) * 1000).toISOString().slice(0, -5);
}

/** Parses a UTC date and time. The result is verified because `Date.parse` reads February 30 as March 2. */
function toEpochSeconds(date: string, time: string): bigint | undefined {
  const milliseconds = Date.parse(`${date}T${time}Z`);
  if (Number.isNaN(milliseconds)) return undefined;
  const seconds = BigInt(milliseconds / 1000);
  return formatDateTime(seconds) === `${date}T${time}` ? seconds : undefined;
}

function zoneOffsetSeconds(zone: string | undefined): bigint {
  const [, sign, hours = '0', minutes = '0'] = /^([+-])(\d\d):?(\d\d)$/.exec(zone ?? '') ?? [];
  const seconds = BigInt(hours) * 3600n + BigInt(minutes) * 60n;
  return sign === '-' ? -seconds : seconds;
}
