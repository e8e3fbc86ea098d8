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

type ShownRecord = Omit<ReceivedRecord, 'batch'>;

export interface RecordFormats {
  readonly keyFormat: DataFormat;
  readonly valueFormat: DataFormat;
  /** For whoever puts records into words: `recordText` takes them decoded. */
  readonly decoder?: Pick<RecordDecoder, 'decode'>;
  /** Times are in UTC, else local. */
  readonly utc?: boolean;
  /** Their secrets are hidden. */
  readonly variables?: Pick<RunVariables, 'secrets'> | undefined;
}

/** More of one value than this is a matter for the Messages view. */
const longestText = 16_384;
const longestHex = 256;

/** Partition, offset and time on the first line; key, headers and value below, as far as there are any. */
export function recordText(record: ShownRecord, formats: RecordFormats, l10n: Localizer): string {
  const place = l10n.t('partition {0}  offset {1}', record.partition, record.offset);
  const lines = [`${place}  ${timeText(record.timestamp, formats.utc, l10n)}`];
  const add = (label: string, text: string | undefined): void => {
    if (text !== undefined) {
      const shown = formats.variables === undefined ? text : maskSecrets(text, formats.variables);
      lines.push(`    ${label}: ${shown.replaceAll(/\r\n|\n|\r/g, '\n      ')}`);
    }
  };
  add(
    l10n.t('key'),
    formats.keyFormat.name === 'none' ? undefined : sideText(record, 'key', formats.keyFormat, l10n),
  );
  add(l10n.t('headers'), headersText(record));
  if (formats.valueFormat.name !== 'none') {
    const value =
      record.value === null ? l10n.t('(tombstone)') : sideText(record, 'value', formats.valueFormat, l10n);
    add(l10n.t('value'), value);
  }
  return lines.join('\n');
}

function sideText(record: ShownRecord, side: Side, format: DataFormat, l10n: Localizer): string | undefined {
  const bytes = record[side];
  const decoded = record.decoded?.[side];
  if (bytes === null) return undefined;
  if (decoded === undefined && format.name !== 'schema') return bytesText(bytes, format, l10n);
  if (decoded?.json !== undefined) return bytesText(Buffer.from(decoded.json), plainText, l10n);
  const reason =
    decoded?.reason ??
    l10n.t('The bytes do not name a schema. Add "{0}-schema:" with a file or subject.', side);
  const shown = isReadable(bytes) ? bytesText(bytes, plainText, l10n) : hexOf(bytes, longestHex);
  return `${shown}\n${l10n.t('Not decoded: {0}', reason)}`;
}

function bytesText(bytes: Uint8Array, format: DataFormat, l10n: Localizer): string {
  const isLong = format.name === 'string' && bytes.length > longestText;
  const read = decode(isLong ? bytes.subarray(0, longestText) : bytes, format);
  if ('problem' in read) {
    return problemText(read.problem, l10n);
  }
  return isLong
    ? `${read.value}\n${l10n.t('(first {0} of {1} bytes)', longestText, bytes.length)}`
    : read.value;
}

function headersText({ headers }: ShownRecord): string | undefined {
  return headers.length === 0
    ? undefined
    : headers
        .map(({ key, value }) => (value === null ? key : `${key}=${Buffer.from(value).toString()}`))
        .join(', ');
}

/** With milliseconds: records of one burst are told apart by them. */
function timeText(timestamp: number, utc = false, l10n: Localizer): string {
  if (timestamp < 0) return l10n.t('no timestamp');
  // The moment whose time of day in UTC is the local one of this.
  const local = timestamp - new Date(timestamp).getTimezoneOffset() * 60_000;
  const shown = new Date(utc ? timestamp : local);
  if (Number.isNaN(shown.getTime())) return String(timestamp);
  return shown
    .toISOString()
    .replace('T', ' ')
    .replace('Z', utc ? ' UTC' : '');
}

/** A problem's sentence in the user's language. */
export function problemText(problem: KafkaFileProblem, l10n: Localizer): string {
  return l10n.t(problem.template, ...problem.values);
}
