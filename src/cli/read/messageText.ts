/**
 * Formats a message as one line of text: time, partition and offset, key, and value. On a terminal, the line
 * is truncated to fit.
 */

import { styleText } from 'node:util';
import { displayWidth, escapeUnprintable, padToWidth, truncateToWidth } from '../../base/text/textWidth.ts';
import { toPreciseText, toTimeText } from '../../base/time/timeText.ts';
import type { RecordWithHistory } from '../../client/history/historyJson.ts';
import { decodeUtf8, formatHex, isReadableText, trimPartialCharacter } from '../../formats/messages/bytes.ts';
import { decodedText } from '../../formats/messages/decoded.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { summarizeSide } from '../../formats/messages/summarizeSide.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import type { TerminalInfo } from '../common/output.ts';
import { formatHistorySuffix } from './historyText.ts';

const maxKeyWidth = 24;
/** The width of a decoded key is limited to this share of the line instead, if that is wider. */
const maxDecodedKeyShare = 0.35;
/** Narrower terminals show the time without the date, to leave room for the value. */
const minColumnsForDate = 60;
/** The maximum number of bytes shown for a binary value. */
const maxHexBytes = 64;

/** @param labels the texts of additional columns after the time */
type LineFormatter = (record: StoredRecord, labels: readonly string[]) => string;

/**
 * Returns a function that formats one line per record, followed by its history if it has one.
 * @param listLabels returns the texts of additional columns after the time, such as the topic
 */
export function createTextFormatter(
  terminal: TerminalInfo | undefined,
  listLabels: (record: StoredRecord) => readonly string[] = () => [],
): (records: readonly RecordWithHistory[]) => string {
  const labelWidths: number[] = [];
  const formatLine =
    terminal === undefined ? formatTabSeparated : createTerminalFormatter(terminal, labelWidths);
  return (records) => {
    for (const record of terminal === undefined ? [] : records) {
      for (const [column, label] of listLabels(record).entries())
        labelWidths[column] = Math.max(labelWidths[column] ?? 0, displayWidth(label));
    }
    return records
      .map((record) => {
        const line = formatLine(record, listLabels(record));
        return `${line}${formatHistorySuffix(record, terminal)}\n`;
      })
      .join('');
  };
}

/** Returns the decoded text of a key or value, or else its bytes. */
function readSide(record: StoredRecord, side: RecordSide): Uint8Array | null {
  const text = decodedText(record.decoded?.[side]);
  return text === undefined ? record[side] : Buffer.from(text);
}

/** Formats the fields without truncation. */
function formatTabSeparated(record: StoredRecord, labels: readonly string[]): string {
  const { timestamp, partition, offset } = record;
  const fields = [
    formatDateTime(timestamp),
    ...labels,
    partition,
    offset,
    formatKeyOrValue(readSide(record, 'key')),
    formatKeyOrValue(readSide(record, 'value')),
  ];
  return fields.join('\t');
}

/**
 * Returns a line formatter for a terminal. A column can become wider but never narrower, so that most lines
 * stay aligned.
 */
function createTerminalFormatter(terminal: TerminalInfo, labelWidths: readonly number[]): LineFormatter {
  let shortTimeWidth = 0;
  let positionWidth = 0;
  let keyWidth = 0;
  const styled = (style: 'dim' | 'cyan', text: string): string =>
    terminal.isColoured ? styleText(style, text, { validateStream: false }) : text;
  return (record, labels) => {
    const { timestamp, partition, offset, decoded } = record;
    const { bytes: key } = summarizeSide(record, 'key');
    const { bytes: value, operation } = summarizeSide(record, 'value');
    const { columns } = terminal;
    const isNarrow = columns < minColumnsForDate;
    const time = isNarrow ? formatShortTime(timestamp).padEnd(shortTimeWidth) : formatDateTime(timestamp);
    if (isNarrow) shortTimeWidth = time.length;
    const position = `${partition}:${offset}`;
    positionWidth = Math.max(positionWidth, position.length);
    const decodedKeyWidth = decoded?.key?.json === undefined ? 0 : Math.floor(columns * maxDecodedKeyShare);
    const keyText = truncateToWidth(formatKeyOrValue(key, columns), Math.max(maxKeyWidth, decodedKeyWidth));
    keyWidth = Math.max(keyWidth, displayWidth(keyText));
    const labelColumns = labels
      .map((label, column) => `${padToWidth(label, labelWidths[column] ?? 0)}  `)
      .join('');
    const prefix = truncateToWidth(
      `${time}  ${labelColumns}${padToWidth(position, positionWidth)}  `,
      columns,
    );
    const keyColumn = truncateToWidth(`${padToWidth(keyText, keyWidth)}  `, columns - displayWidth(prefix));
    const valueWidth = columns - displayWidth(prefix) - displayWidth(keyColumn);
    const tag = operation === undefined ? '' : truncateToWidth(`(${operation}) `, valueWidth);
    const text = truncateToWidth(formatKeyOrValue(value, columns), valueWidth - displayWidth(tag));
    return `${styled('dim', prefix)}${styled('cyan', keyColumn)}${tag && styled('dim', tag)}${value === null ? styled('dim', text) : text}`;
  };
}

/** @param columns the maximum number of columns that will be shown */
export function formatKeyOrValue(bytes: Uint8Array | null, columns = Number.POSITIVE_INFINITY): string {
  if (bytes === null) return 'null';
  // A UTF-8 character has at most four bytes.
  const visibleBytes =
    bytes.length > columns * 4 ? trimPartialCharacter(bytes.subarray(0, columns * 4)) : bytes;
  return isReadableText(visibleBytes)
    ? escapeUnprintable(decodeUtf8(visibleBytes))
    : `0x ${formatHex(bytes, maxHexBytes)}`;
}

/** Formats in the local time zone, as in `2026-11-22 14:07:21.047`. */
function formatDateTime(timestamp: number): string {
  if (timestamp < 0) return '-'.padEnd(23);
  return toPreciseText(timestamp, 'process');
}

/** Formats as in `14:07:21`. A narrow terminal has room for only the date of another day. */
function formatShortTime(timestamp: number): string {
  if (timestamp < 0) return '-'.padEnd(8);
  return toTimeText(timestamp, 'process', Date.now()).slice(0, 'yyyy-mm-dd'.length);
}
