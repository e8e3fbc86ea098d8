/**
 * A message on a line, for a person: when, where, key and value. On a terminal the line fits its width. Pure.
 */
import { styleText } from 'node:util';
import { displayWidth, escapeUnprintable, padToWidth, truncateToWidth } from '../base/textWidth.ts';
import { hexOf, isReadable, textOf, wholeCharacters } from '../messages/bytes.ts';
import type { StoredRecord } from '../messages/message.ts';
import type { TerminalInfo } from './output.ts';

const maxKeyWidth = 24;
/** Narrower terminals have the time without its date, so that there is room for the value. */
const minColumnsForDate = 60;
/** Bytes of a value that is no text. */
const maxHexBytes = 64;

type LineFormatter = (record: StoredRecord) => string;

/** A line each. */
export function createTextFormatter(
  screen: TerminalInfo | undefined,
): (records: readonly StoredRecord[]) => string {
  const formatLine = screen === undefined ? formatTabSeparated : createTerminalFormatter(screen);
  return (records) => records.map((record) => `${formatLine(withDecodedJson(record))}\n`).join('');
}

/** With the JSON in the place of what was decoded. */
function withDecodedJson(record: StoredRecord): StoredRecord {
  const { key, value } = record.decoded ?? {};
  if (key === undefined && value === undefined) return record;
  return {
    ...record,
    key: key?.json === undefined ? record.key : Buffer.from(key.json),
    value: value?.json === undefined ? record.value : Buffer.from(value.json),
  };
}

/** With tabs between the fields, which are whole. */
function formatTabSeparated({ timestamp, partition, offset, key, value }: StoredRecord): string {
  const fields = [
    formatDateTime(timestamp),
    partition,
    offset,
    formatKeyOrValue(key),
    formatKeyOrValue(value),
  ];
  return fields.join('\t');
}

/** Columns grow with what comes, and never shrink: most lines stand below each other. */
function createTerminalFormatter(screen: TerminalInfo): LineFormatter {
  let positionWidth = 0;
  let keyWidth = 0;
  const styled = (style: 'dim' | 'cyan', text: string): string =>
    screen.isColoured ? styleText(style, text, { validateStream: false }) : text;
  return ({ timestamp, partition, offset, key, value }) => {
    const { columns } = screen;
    const time = columns < minColumnsForDate ? formatClockTime(timestamp) : formatDateTime(timestamp);
    const position = `${partition}:${offset}`;
    positionWidth = Math.max(positionWidth, position.length);
    const name = truncateToWidth(formatKeyOrValue(key, columns), maxKeyWidth);
    keyWidth = Math.max(keyWidth, displayWidth(name));
    const start = truncateToWidth(`${time}  ${padToWidth(position, positionWidth)}  `, columns);
    const middle = truncateToWidth(`${padToWidth(name, keyWidth)}  `, columns - start.length);
    const text = truncateToWidth(
      formatKeyOrValue(value, columns),
      columns - start.length - displayWidth(middle),
    );
    return `${styled('dim', start)}${styled('cyan', middle)}${value === null ? styled('dim', text) : text}`;
  };
}

/** @param columns that are shown of it at most */
function formatKeyOrValue(bytes: Uint8Array | null, columns = Number.POSITIVE_INFINITY): string {
  if (bytes === null) return 'null';
  // A character takes four bytes at most.
  const shown = bytes.length > columns * 4 ? wholeCharacters(bytes.subarray(0, columns * 4)) : bytes;
  return isReadable(shown) ? escapeUnprintable(textOf(shown)) : `0x ${hexOf(bytes, maxHexBytes)}`;
}

/** Of this machine's time zone: `2026-11-22 14:07:21.047`. */
function formatDateTime(timestamp: number): string {
  if (timestamp < 0) return '-'.padEnd(23);
  const time = new Date(timestamp);
  const date = [time.getFullYear(), padTwoDigits(time.getMonth() + 1), padTwoDigits(time.getDate())].join(
    '-',
  );
  const clock = [time.getHours(), time.getMinutes(), time.getSeconds()].map(padTwoDigits).join(':');
  return `${date} ${clock}.${String(time.getMilliseconds()).padStart(3, '0')}`;
}

/** `14:07:21` */
function formatClockTime(timestamp: number): string {
  return timestamp < 0 ? '-'.padEnd(8) : formatDateTime(timestamp).slice(11, 19);
}

function padTwoDigits(value: number): string {
  return String(value).padStart(2, '0');
}
