/**
 * A message on a line, for a person: when, where, key and value. On a terminal the line fits its width. Pure.
 */
import { styleText } from 'node:util';
import { displayWidth, escapeUnprintable, padToWidth, truncateToWidth } from '../base/textWidth.ts';
import { hexOf, isReadable, textOf, wholeCharacters } from '../messages/bytes.ts';
import type { StoredRecord } from '../messages/message.ts';
import type { Screen } from './output.ts';

const widestKey = 24;
/** Narrower terminals have the time without its date, so that there is room for the value. */
const leastForDates = 60;
/** Bytes of a value that is no text. */
const mostHex = 64;

type LineOf = (record: StoredRecord) => string;

/** A line each. */
export function messageText(screen: Screen | undefined): (records: readonly StoredRecord[]) => string {
  const lineOf = screen === undefined ? wholeText : fittingText(screen);
  return (records) => records.map((record) => `${lineOf(readable(record))}\n`).join('');
}

/** With the JSON in the place of what was decoded. */
function readable(record: StoredRecord): StoredRecord {
  const { key, value } = record.decoded ?? {};
  if (key === undefined && value === undefined) return record;
  return {
    ...record,
    key: key?.json === undefined ? record.key : Buffer.from(key.json),
    value: value?.json === undefined ? record.value : Buffer.from(value.json),
  };
}

/** With tabs between the fields, which are whole. */
function wholeText({ timestamp, partition, offset, key, value }: StoredRecord): string {
  const fields = [timeText(timestamp), partition, offset, bytesText(key), bytesText(value)];
  return fields.join('\t');
}

/** Columns grow with what comes, and never shrink: most lines stand below each other. */
function fittingText(screen: Screen): LineOf {
  let placeWidth = 0;
  let keyWidth = 0;
  const styled = (style: 'dim' | 'cyan', text: string): string =>
    screen.isColoured ? styleText(style, text, { validateStream: false }) : text;
  return ({ timestamp, partition, offset, key, value }) => {
    const { columns } = screen;
    const time = columns < leastForDates ? clockText(timestamp) : timeText(timestamp);
    const place = `${partition}:${offset}`;
    placeWidth = Math.max(placeWidth, place.length);
    const name = truncateToWidth(bytesText(key, columns), widestKey);
    keyWidth = Math.max(keyWidth, displayWidth(name));
    const start = truncateToWidth(`${time}  ${padToWidth(place, placeWidth)}  `, columns);
    const middle = truncateToWidth(`${padToWidth(name, keyWidth)}  `, columns - start.length);
    const text = truncateToWidth(bytesText(value, columns), columns - start.length - displayWidth(middle));
    return `${styled('dim', start)}${styled('cyan', middle)}${value === null ? styled('dim', text) : text}`;
  };
}

/** @param columns that are shown of it at most */
function bytesText(bytes: Uint8Array | null, columns = Number.POSITIVE_INFINITY): string {
  if (bytes === null) return 'null';
  // A character takes four bytes at most.
  const shown = bytes.length > columns * 4 ? wholeCharacters(bytes.subarray(0, columns * 4)) : bytes;
  return isReadable(shown) ? escapeUnprintable(textOf(shown)) : `0x ${hexOf(bytes, mostHex)}`;
}

/** Of this machine's time zone: `2026-11-22 14:07:21.047`. */
function timeText(timestamp: number): string {
  if (timestamp < 0) return '-'.padEnd(23);
  const time = new Date(timestamp);
  const date = [time.getFullYear(), two(time.getMonth() + 1), two(time.getDate())].join('-');
  const clock = [time.getHours(), time.getMinutes(), time.getSeconds()].map(two).join(':');
  return `${date} ${clock}.${String(time.getMilliseconds()).padStart(3, '0')}`;
}

/** `14:07:21` */
function clockText(timestamp: number): string {
  return timestamp < 0 ? '-'.padEnd(8) : timeText(timestamp).slice(11, 19);
}

function two(value: number): string {
  return String(value).padStart(2, '0');
}
