/** Reads a message of another tool by converting it to Eddy's format. */
import { isUtf8 } from 'node:buffer';
import type { Zone } from '../../../../base/time/timeZone.ts';
import type { RecordSide } from '../../../schema/wire.ts';
import { isJsonBytes, skipString } from '../../json/jsonScanner.ts';
import { RawJson } from '../../json/rawJson.ts';
import { base64Json } from '../../jsonLines/jsonLine.ts';
import { type MessageParseResult, readJsonLine } from '../../jsonLines/readJsonLine.ts';
import { LineError } from '../../lineError.ts';
import type { Remedy } from '../../remedy.ts';
import { type ToolFormat, toolNames } from '../inputFormat.ts';
import { type FieldReporter, replacedBytes } from './fieldConverters.ts';
import { findToolField, hasSignature, viewerFields } from './toolLayouts.ts';

export interface ToolReadOptions {
  readonly tool: ToolFormat;
  /** True if the user has selected the tool's format. */
  readonly isStated: boolean;
  readonly line: number;
  /** The zone of a timestamp that has none. */
  readonly zone?: Zone | undefined;
  hasEncoder(side: RecordSide): boolean;
  /** In the template, `{0}` is the name of the tool and `{1}` is the line. */
  onNote(template: string): void;
}

const decodedByViewer = /"(key|value)_metadata"\s*:\s*\{[^{}]*"(?:AVRO|PROTOBUF|JSONSCHEMA)"/g;

/** @throws {LineError} if the item does not contain the data of a message */
export function readToolMessage(bytes: Buffer, options: ToolReadOptions): MessageParseResult {
  const { tool, line } = options;
  const item = RawJson.scan(tool === 'kcat' ? wrapBinaryStrings(bytes) : bytes);
  if (item === undefined) return readJsonLine(bytes);
  const members = new Map<string, string>();
  const unknownFields: string[] = [];
  const decodedSides = new Set<string | undefined>();
  for (const entry of item.entries) {
    if (tool === 'confluent' && viewerFields.includes(entry.name)) {
      for (const [, side] of item.textOf(entry).matchAll(decodedByViewer)) noteDecoded(side, options);
      continue;
    }
    const field = findToolField(tool, entry.name);
    if (field === undefined || field.isIgnored) {
      unknownFields.push(entry.name);
      continue;
    }
    const source = item.textOf(entry);
    if (field.schemaOf !== undefined && source !== 'null') decodedSides.add(field.schemaOf);
    const json =
      field.convert?.(
        source,
        createReporter(() => decodedSides.add(field.target), options),
      ) ?? source;
    if (field.target !== undefined) members.set(field.target, json);
  }
  for (const side of decodedSides) noteDecoded(side, options);
  // A line with an offset keeps its bytes, but decoded data needs the topic's schema.
  if (decodedSides.size > 0) members.delete('offset');
  // Only the full signature shows that a missing value is a tombstone.
  if (!members.has('value') && !hasSignature(item, tool)) {
    const template = 'This is not a message in the format of {0}. Fix it, or select another format.';
    throw new LineError(line, template, toolNames[tool]);
  }
  if (!members.has('value')) members.set('value', 'null');
  const converted = `{${[...members].map(([name, json]) => `"${name}":${json}`).join(',')}}`;
  if (tool !== 'kcat' && /\uFFFD|\\ufffd/i.test(converted))
    throw new LineError(line, replacedBytes, toolNames[tool]);
  const parsed = readJsonLine(Buffer.from(converted), 0, undefined, options.zone);
  return 'parseError' in parsed ? parsed : { ...parsed, unknownFields };
}

function createReporter(markDecoded: () => void, options: ToolReadOptions): FieldReporter {
  const { tool, line, isStated, onNote } = options;
  const asText: Remedy = { option: 'format', value: tool, goal: 'If it is text, {0}.' };
  return {
    note: onNote,
    markDecoded,
    reject(template) {
      throw new LineError(line, template, toolNames[tool]);
    },
    doubt(template) {
      if (!isStated)
        throw new LineError(line, template, toolNames[tool]).withRemedies('ambiguousInput', asText);
    },
  };
}

function noteDecoded(target: string | undefined, { hasEncoder, onNote }: ToolReadOptions): void {
  if ((target === 'key' || target === 'value') && hasEncoder(target)) return;
  onNote('{0} exported decoded data, first in line {1}. Without a schema or format, it is sent as text.');
}

/** kcat copies binary data into JSON strings, and escapes only ASCII. Such strings become base64 objects. */
function wrapBinaryStrings(bytes: Buffer): Buffer {
  const mayBeBinary = (part: Buffer): boolean => !isUtf8(part) || part.includes('\\u0000');
  if (!mayBeBinary(bytes) || !isJsonBytes(bytes)) return bytes;
  // The strings inside decoded Avro are text.
  const decoded = RawJson.scan(bytes)?.entries.filter(({ start }) => bytes[start] === 0x7b) ?? [];
  const parts: Buffer[] = [];
  let end = 0;
  for (let start = bytes.indexOf('"'); start >= 0; start = bytes.indexOf('"', end)) {
    parts.push(bytes.subarray(end, start));
    end = skipString(bytes, start, bytes.length);
    const literal = bytes.subarray(start, end);
    const isText = !mayBeBinary(literal) || decoded.some((range) => range.start < start && start < range.end);
    const encoding = isUtf8(literal) ? 'utf8' : 'latin1';
    if (isText) parts.push(literal);
    else parts.push(Buffer.from(base64Json(Buffer.from(JSON.parse(literal.toString(encoding)), encoding))));
  }
  return Buffer.concat([...parts, bytes.subarray(end)]);
}
