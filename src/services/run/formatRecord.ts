/** Formats a consumed record as a few readable lines. */

import type { Localizer } from '../../base/localizer.ts';
import { toPreciseText } from '../../base/time/timeText.ts';
import type { Zone } from '../../base/time/timeZone.ts';
import type { RecordDecoder } from '../../client/formats/recordDecoder.ts';
import { type DataFormat, decodeWithFormat, plainText } from '../../formats/kafkaFile/formats.ts';
import type { KafkaFileProblem } from '../../formats/kafkaFile/syntax.ts';
import { maskSecrets, type RunVariables } from '../../formats/kafkaFile/variables/scope.ts';
import { formatHex, isReadableText } from '../../formats/messages/bytes.ts';
import { decodedText, headerText } from '../../formats/messages/decoded.ts';
import { decodeHeaders } from '../../formats/messages/formats/headers.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';

type DisplayRecord = Omit<ReceivedRecord, 'batch'>;

export interface RecordFormats {
  readonly keyFormat: DataFormat;
  readonly valueFormat: DataFormat;
  /** The decoder that callers apply first, because `formatRecord` expects decoded records. */
  readonly decoder?: Pick<RecordDecoder, 'decode'>;
  /** The zone of the displayed time. Defaults to the zone of the process. */
  readonly zone?: Zone;
  /** The variables whose secrets are masked. */
  readonly variables?: Pick<RunVariables, 'secrets'> | undefined;
}

/** Longer values are truncated. The Messages view can show them in full. */
const maxTextBytes = 16_384;
const maxHexBytes = 256;

/**
 * Formats the partition, offset and time on the first line, followed by the key, headers and value if
 * present.
 */
export function formatRecord(record: DisplayRecord, formats: RecordFormats, l10n: Localizer): string {
  const position = l10n.t('partition {0}  offset {1}', record.partition, record.offset);
  const lines = [`${position}  ${formatTimestamp(record.timestamp, formats.zone, l10n)}`];
  const addLine = (label: string, text: string | undefined): void => {
    if (text !== undefined) {
      const masked = formats.variables === undefined ? text : maskSecrets(text, formats.variables);
      lines.push(`    ${label}: ${masked.replaceAll(/\r\n|\n|\r/g, '\n      ')}`);
    }
  };
  addLine(
    l10n.t('key'),
    formats.keyFormat.name === 'none' ? undefined : formatKeyOrValue(record, 'key', formats.keyFormat, l10n),
  );
  addLine(l10n.t('headers'), formatHeaders(record));
  if (formats.valueFormat.name !== 'none') {
    const value =
      record.value === null
        ? l10n.t('(tombstone)')
        : formatKeyOrValue(record, 'value', formats.valueFormat, l10n);
    addLine(l10n.t('value'), value);
  }
  return lines.join('\n');
}

function formatKeyOrValue(
  record: DisplayRecord,
  side: RecordSide,
  format: DataFormat,
  l10n: Localizer,
): string | undefined {
  const bytes = record[side];
  const decoded = record.decoded?.[side];
  if (bytes === null) return undefined;
  if (decoded === undefined && format.name !== 'schema') return formatBytes(bytes, format, l10n);
  const text = decodedText(decoded);
  if (text !== undefined) return formatBytes(Buffer.from(text), plainText, l10n);
  const reason =
    decoded?.reason ??
    l10n.t('The message has no schema ID. Add "{0}-schema:" with a file or subject.', side);
  const raw = isReadableText(bytes) ? formatBytes(bytes, plainText, l10n) : formatHex(bytes, maxHexBytes);
  return `${raw}\n${l10n.t('Not decoded: {0}', reason)}`;
}

function formatBytes(bytes: Uint8Array, format: DataFormat, l10n: Localizer): string {
  const isLong = (format.name === 'string' || format.name === 'json') && bytes.length > maxTextBytes;
  const result = decodeWithFormat(isLong ? bytes.subarray(0, maxTextBytes) : bytes, format);
  if ('problem' in result) {
    return localizeProblem(result.problem, l10n);
  }
  return isLong
    ? `${result.value}\n${l10n.t('(first {0} of {1} bytes)', maxTextBytes, bytes.length)}`
    : result.value;
}

function formatHeaders({ headers, decoded }: DisplayRecord): string | undefined {
  const record = { headers, decoded: { headers: decoded?.headers ?? decodeHeaders(headers) } };
  return headers.length === 0
    ? undefined
    : headers
        .map(({ key, value }, index) => (value === null ? key : `${key}=${headerText(record, index)}`))
        .join(', ');
}

/** Formats a timestamp with milliseconds, so that records from the same second can be distinguished. */
export function formatTimestamp(timestamp: number, zone: Zone = 'process', l10n: Localizer): string {
  if (timestamp < 0) return l10n.t('no timestamp');
  if (Number.isNaN(new Date(timestamp).getTime())) return String(timestamp);
  return toPreciseText(timestamp, zone) + (zone === 'utc' ? ' UTC' : '');
}

/** Returns the message of a problem in the user's language. */
export function localizeProblem(problem: KafkaFileProblem, l10n: Localizer): string {
  return l10n.t(problem.template, ...problem.values);
}
