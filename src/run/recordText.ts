/**
 * A consumed record as a few readable lines. Pure: words come through the localizer, bytes by their formats.
 */

import type { Localizer } from '../base/localizer.ts';
import type { RecordDecoder } from '../client/schemas/recordDecoder.ts';
import { type DataFormat, decode, plainText } from '../kafkaFile/formats.ts';
import type { KafkaFileProblem } from '../kafkaFile/syntax.ts';
import { maskSecrets, type RunVariables } from '../kafkaFile/variables/scope.ts';
import { hexOf, isReadable } from '../messages/bytes.ts';
import type { ReceivedRecord } from '../messages/message.ts';
import type { Side } from '../schema/wire.ts';

type DisplayRecord = Omit<ReceivedRecord, 'batch'>;

export interface RecordFormats {
  readonly keyFormat: DataFormat;
  readonly valueFormat: DataFormat;
  /** For whoever puts records into words: `formatRecord` takes them decoded. */
  readonly decoder?: Pick<RecordDecoder, 'decode'>;
  /** Times are in UTC, else local. */
  readonly utc?: boolean;
  /** Their secrets are hidden. */
  readonly variables?: Pick<RunVariables, 'secrets'> | undefined;
}

/** More of one value than this is a matter for the Messages view. */
const maxTextBytes = 16_384;
const maxHexBytes = 256;

/** Partition, offset and time on the first line; key, headers and value below, as far as there are any. */
export function formatRecord(record: DisplayRecord, formats: RecordFormats, l10n: Localizer): string {
  const position = l10n.t('partition {0}  offset {1}', record.partition, record.offset);
  const lines = [`${position}  ${formatTimestamp(record.timestamp, formats.utc, l10n)}`];
  const add = (label: string, text: string | undefined): void => {
    if (text !== undefined) {
      const masked = formats.variables === undefined ? text : maskSecrets(text, formats.variables);
      lines.push(`    ${label}: ${masked.replaceAll(/\r\n|\n|\r/g, '\n      ')}`);
    }
  };
  add(
    l10n.t('key'),
    formats.keyFormat.name === 'none' ? undefined : formatKeyOrValue(record, 'key', formats.keyFormat, l10n),
  );
  add(l10n.t('headers'), formatHeaders(record));
  if (formats.valueFormat.name !== 'none') {
    const value =
      record.value === null
        ? l10n.t('(tombstone)')
        : formatKeyOrValue(record, 'value', formats.valueFormat, l10n);
    add(l10n.t('value'), value);
  }
  return lines.join('\n');
}

function formatKeyOrValue(
  record: DisplayRecord,
  side: Side,
  format: DataFormat,
  l10n: Localizer,
): string | undefined {
  const bytes = record[side];
  const decoded = record.decoded?.[side];
  if (bytes === null) return undefined;
  if (decoded === undefined && format.name !== 'schema') return formatBytes(bytes, format, l10n);
  if (decoded?.json !== undefined) return formatBytes(Buffer.from(decoded.json), plainText, l10n);
  const reason =
    decoded?.reason ??
    l10n.t('The bytes do not name a schema. Add "{0}-schema:" with a file or subject.', side);
  const raw = isReadable(bytes) ? formatBytes(bytes, plainText, l10n) : hexOf(bytes, maxHexBytes);
  return `${raw}\n${l10n.t('Not decoded: {0}', reason)}`;
}

function formatBytes(bytes: Uint8Array, format: DataFormat, l10n: Localizer): string {
  const isLong = format.name === 'string' && bytes.length > maxTextBytes;
  const result = decode(isLong ? bytes.subarray(0, maxTextBytes) : bytes, format);
  if ('problem' in result) {
    return localizeProblem(result.problem, l10n);
  }
  return isLong
    ? `${result.value}\n${l10n.t('(first {0} of {1} bytes)', maxTextBytes, bytes.length)}`
    : result.value;
}

function formatHeaders({ headers }: DisplayRecord): string | undefined {
  return headers.length === 0
    ? undefined
    : headers
        .map(({ key, value }) => (value === null ? key : `${key}=${Buffer.from(value).toString()}`))
        .join(', ');
}

/** With milliseconds: records of one burst are told apart by them. */
function formatTimestamp(timestamp: number, utc = false, l10n: Localizer): string {
  if (timestamp < 0) return l10n.t('no timestamp');
  // The moment whose time of day in UTC is the local one of this.
  const local = timestamp - new Date(timestamp).getTimezoneOffset() * 60_000;
  const date = new Date(utc ? timestamp : local);
  if (Number.isNaN(date.getTime())) return String(timestamp);
  return date
    .toISOString()
    .replace('T', ' ')
    .replace('Z', utc ? ' UTC' : '');
}

/** A problem's sentence in the user's language. */
export function localizeProblem(problem: KafkaFileProblem, l10n: Localizer): string {
  return l10n.t(problem.template, ...problem.values);
}
