/** Describes the JSON that other Kafka tools write for a message, and detects the tool of a file. */
import type { RecordSide } from '../../../schema/wire.ts';
import { RawJson } from '../../json/rawJson.ts';
import type { ToolFormat } from '../inputFormat.ts';
import * as convert from './fieldConverters.ts';

export interface ToolField {
  /** Matches the JSON text of every value that the tool writes. */
  readonly type: RegExp;
  readonly isOptional?: true;
  /**
   * The field of Eddy's format. Without it, the field only describes where the message was stored.
   * `offset` marks undecoded data, which is not encoded with the topic's format again.
   */
  readonly target?: RecordSide | 'headers' | 'timestamp' | 'topic' | 'partition' | 'offset';
  readonly convert?: convert.FieldConverter;
  /** The side that the tool has decoded, unless this field is null. */
  readonly schemaOf?: RecordSide;
  /** True if Eddy cannot apply the field, and reports it. */
  readonly isIgnored?: true;
}

interface ToolLayout {
  readonly fields: Readonly<Record<string, ToolField>>;
  /** Two fields whose order distinguishes the layout from another one with the same names. */
  readonly order?: readonly [string, string];
  /** If the required fields are too common, one of the first messages must pass this test. */
  isDistinct?(item: RawJson): boolean;
}

interface SimilarTool {
  readonly tool: ToolFormat;
  /** The fields that the tool does not write, or writes with another type. */
  readonly differingFields: readonly string[];
}

/** Fewer shared names are common in the users' own objects. */
const minSimilarFields = 4;

const anything = /^/;
const integer = /^-?\d+$/;
const text = /^"/;
const textOrNull = /^["n]/;
const date = /^"\d{4}-\d\d-\d\dT/;
const object = /^\{/;
const collection = /^[[{n]/;
const objectList = /^\[\s*[{\]]/;
const consolePayload = /^\{\s*"(?:payload|rawPayload|encoding)"/;
const isOptional = true;

/** The first matching layout is used. If the field for the value is optional, a tombstone omits it. */
export const toolLayouts: Readonly<Record<ToolFormat, ToolLayout>> = {
  kcat: {
    fields: {
      topic: { type: text, target: 'topic' },
      partition: { type: integer, target: 'partition' },
      offset: { type: integer, target: 'offset' },
      tstype: { type: /^"(?:create|logappend|unknown)"$/, isOptional },
      ts: { type: integer, target: 'timestamp', isOptional },
      broker: { type: integer, isOptional },
      headers: { type: collection, target: 'headers', convert: convert.pairHeaders, isOptional },
      key: { type: anything, target: 'key', isOptional },
      payload: { type: anything, target: 'value' },
      key_schema_id: { type: integer, schemaOf: 'key', isOptional },
      value_schema_id: { type: integer, schemaOf: 'value', isOptional },
      key_error: { type: text, convert: convert.rejectMissingData, isOptional },
      payload_error: { type: text, convert: convert.rejectMissingData, isOptional },
    },
    isDistinct: (item) => item.has('tstype') || item.has('broker'),
  },
  rpk: {
    fields: {
      topic: { type: text, target: 'topic' },
      key: { type: text, target: 'key', isOptional },
      value: { type: text, target: 'value', isOptional },
      value_size: { type: integer, convert: convert.rejectMissingData, isOptional },
      headers: { type: objectList, target: 'headers', isOptional },
      timestamp: { type: integer, target: 'timestamp' },
      partition: { type: integer, target: 'partition' },
      offset: { type: integer, target: 'offset' },
    },
    order: ['timestamp', 'partition'],
    isDistinct: (item) => ['key', 'value', 'value_size', 'headers'].some((name) => item.has(name)),
  },
  kaf: {
    fields: {
      topic: { type: text, isOptional },
      partition: { type: integer, target: 'partition' },
      offset: { type: integer },
      timestamp: { type: date, target: 'timestamp', convert: convert.readGoTime },
      headers: { type: collection, target: 'headers', convert: convert.readKafHeaders, isOptional },
      key: { type: anything, target: 'key', convert: convert.readKafKey },
      payload: { type: anything, target: 'value', convert: convert.readKafValue },
    },
  },
  kafbat: {
    fields: {
      Value: { type: textOrNull, target: 'value', isOptional },
      Content: { type: textOrNull, target: 'value', isOptional },
      Offset: { type: integer },
      Key: { type: textOrNull, target: 'key', isOptional },
      Partition: { type: integer, target: 'partition' },
      Headers: { type: object, target: 'headers' },
      Timestamp: { type: date, target: 'timestamp' },
    },
    order: ['Offset', 'Partition'],
  },
  kafkactl: {
    fields: {
      Partition: { type: integer, target: 'partition' },
      Offset: { type: integer },
      Headers: { type: object, target: 'headers', convert: convert.checkBase64, isOptional },
      Key: { type: text, target: 'key', convert: convert.checkBase64, isOptional },
      Value: { type: textOrNull, target: 'value', convert: convert.checkBase64 },
      Timestamp: { type: date, target: 'timestamp', convert: convert.readGoTime, isOptional },
      keySchema: { type: text, schemaOf: 'key', isOptional },
      keySchemaId: { type: integer, isOptional },
      valueSchema: { type: text, schemaOf: 'value', isOptional },
      valueSchemaId: { type: integer, isOptional },
    },
  },
  akhq: {
    fields: {
      partition: { type: integer, target: 'partition' },
      offset: { type: integer },
      timestamp: { type: /^["-]?\d/, target: 'timestamp', convert: convert.readSeconds },
      keySchemaId: { type: /^["n\d]/, schemaOf: 'key' },
      valueSchemaId: { type: /^["n\d]/, schemaOf: 'value' },
      headers: { type: collection, target: 'headers' },
      key: { type: textOrNull, target: 'key' },
      value: { type: textOrNull, target: 'value' },
    },
  },
  'redpanda-console': {
    fields: {
      partitionID: { type: integer, target: 'partition' },
      offset: { type: integer },
      timestamp: { type: integer, target: 'timestamp' },
      compression: { type: text, isOptional },
      isTransactional: { type: /^[tf]/ },
      headers: { type: objectList, target: 'headers', convert: convert.readConsoleHeaders },
      key: { type: consolePayload, target: 'key', convert: convert.readConsolePayload },
      value: { type: consolePayload, target: 'value', convert: convert.readConsolePayload },
    },
  },
  confluent: {
    fields: {
      key: { type: anything, target: 'key', convert: convert.keepJson },
      value: { type: anything, target: 'value', convert: convert.keepJson },
      headers: { type: objectList, target: 'headers', convert: convert.readNamedHeaders, isOptional },
      partition_id: { type: integer, target: 'partition', isOptional },
      timestamp: { type: integer, target: 'timestamp', isOptional },
      key_schema: { type: object, isIgnored: true, isOptional },
      value_schema: { type: object, isIgnored: true, isOptional },
    },
    isDistinct: (item) =>
      ['partition_id', 'key_schema', 'value_schema'].some((name) => item.has(name)) ||
      /"name"\s*:/.test(item.get('headers') ?? ''),
  },
};

/** Returns the tool whose full signature a JSON item has. */
export function detectTool(json: string): ToolFormat | undefined {
  const item = RawJson.scan(Buffer.from(json));
  if (item === undefined) return undefined;
  if (isViewerExport(item)) return 'confluent';
  return (Object.keys(toolLayouts) as ToolFormat[]).find((tool) => {
    const { isDistinct } = toolLayouts[tool];
    return hasSignature(item, tool) && hasFieldOrder(item, tool) && (isDistinct?.(item) ?? true);
  });
}

/** The message viewer of Confluent for VS Code adds these fields to those of a produce file. */
export const viewerFields: readonly string[] = ['offset', 'metadata'];

function isViewerExport(item: RawJson): boolean {
  if (!item.has('partition_id') || !item.has('offset') || !hasRequiredFields(item, 'confluent')) return false;
  return listDifferingFields(item, 'confluent').every((name) => viewerFields.includes(name));
}

/** Returns true if the item has all required fields, no unknown field, and the right type in each field. */
export function hasSignature(item: RawJson, tool: ToolFormat): boolean {
  return hasRequiredFields(item, tool) && listDifferingFields(item, tool).length === 0;
}

/** Returns the tool with the closest signature, for an export that was edited or converted. */
export function findSimilarTool(json: string): SimilarTool | undefined {
  const item = RawJson.scan(Buffer.from(json));
  if (item === undefined) return undefined;
  const candidates: SimilarTool[] = [];
  for (const tool of Object.keys(toolLayouts) as ToolFormat[]) {
    if (!hasRequiredFields(item, tool) || !hasFieldOrder(item, tool)) continue;
    const known = item.entries.flatMap(({ name }) => findToolField(tool, name) ?? []);
    if (known.length < minSimilarFields || !known.some(({ target }) => target === 'value')) continue;
    const differingFields = listDifferingFields(item, tool);
    if (differingFields.length > 0) candidates.push({ tool, differingFields });
  }
  return candidates.sort((left, right) => left.differingFields.length - right.differingFields.length)[0];
}

function hasRequiredFields(item: RawJson, tool: ToolFormat): boolean {
  return Object.entries(toolLayouts[tool].fields).every(
    ([name, field]) => field.isOptional || item.has(name),
  );
}

function hasFieldOrder({ entries }: RawJson, tool: ToolFormat): boolean {
  const { order } = toolLayouts[tool];
  const names = entries.map(({ name }) => name);
  return order === undefined || names.indexOf(order[0]) <= names.indexOf(order[1]);
}

function listDifferingFields(item: RawJson, tool: ToolFormat): readonly string[] {
  return item.entries
    .filter((entry) => !findToolField(tool, entry.name)?.type.test(item.textOf(entry)))
    .map(({ name }) => name);
}

export function findToolField(tool: ToolFormat, name: string): ToolField | undefined {
  const { fields } = toolLayouts[tool];
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}
