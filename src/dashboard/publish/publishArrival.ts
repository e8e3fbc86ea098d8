/** Checks the messages of the Publish view on their arrival from the webview. */
import type { HeaderText } from '../../kafkaFile/producerText.ts';
import { isInteger, isObject, isText, nameLength } from '../arrival.ts';
import type { Draft, PublishRequest, SchemaAction, SchemaField } from './publishProtocol.ts';

/** Bounds of one form; larger values than the broker takes are refused by the broker, by name. */
export const draftLimits = {
  keyLength: 64 * 1024,
  valueLength: 64 * 1024 * 1024,
  headers: 1_000,
  headerLength: 1024 * 1024,
  copies: 10_000,
  stopAfter: 1_000_000,
  partition: 100_000,
  /** Of a header's format, a timestamp or an interval as text. */
  optionLength: 100,
  /** Of a format or a schema, which may have a path in it. */
  formatLength: 4096,
} as const;

/** The message as typed data; undefined when it is another view's, or any part of it is not what it should be. */
export function parsePublishRequest(value: unknown): PublishRequest | undefined {
  if (!isObject(value)) {
    return undefined;
  }
  switch (value.type) {
    case 'inspect': {
      const { topic, key, keyFormat } = value;
      return isText(topic, nameLength) && isText(key, draftLimits.keyLength) && isFormat(keyFormat)
        ? { type: 'inspect', topic, key, keyFormat }
        : undefined;
    }
    case 'checkSchema': {
      const field = parseField(value.field);
      return field && { type: 'checkSchema', field };
    }
    case 'schemaAction': {
      const field = parseField(value.field);
      const action = schemaActions.find((one) => one === value.action);
      return field && action && { type: 'schemaAction', action, field };
    }
    case 'publish':
    case 'schedule': {
      const { id } = value;
      const draft = parseDraft(value.draft);
      return draft !== undefined && draft.topic !== '' && isText(id, 64) && id !== ''
        ? { type: value.type, id, draft }
        : undefined;
    }
    case 'keepValue': {
      const { part, from, length } = value;
      const { valueLength } = draftLimits;
      return isText(part, valueLength) && isInteger(from, 0, valueLength) && isInteger(length, 0, valueLength)
        ? { type: 'keepValue', part, from, length }
        : undefined;
    }
    case 'cancelPublish':
      return isText(value.id, 64) ? { type: 'cancelPublish', id: value.id } : undefined;
    case 'saveKafka': {
      const draft = parseDraft(value.draft);
      return draft && { type: 'saveKafka', draft };
    }
    case 'createTopic':
    case 'publishFile': {
      const { type, topic } = value;
      return isText(topic, nameLength) ? { type, topic } : undefined;
    }
    case 'stopSchedule':
    case 'pasteKafka':
    case 'clearSends':
    case 'explainNaming':
      return { type: value.type };
    default:
      return undefined;
  }
}

function parseDraft(value: unknown): Draft | undefined {
  if (!isObject(value)) {
    return undefined;
  }
  const {
    topic,
    key,
    tombstone,
    partition,
    copies,
    keyFormat,
    valueFormat,
    keySchema = '',
    valueSchema = '',
    timestamp,
    acks,
    every,
    stopAfter,
  } = value;
  const text = value.value;
  const headers = parseHeaders(value.headers);
  if (
    headers === undefined ||
    !isText(topic, nameLength) ||
    !isText(key, draftLimits.keyLength) ||
    !isText(text, draftLimits.valueLength) ||
    typeof tombstone !== 'boolean' ||
    !(partition === null || isInteger(partition, 0, draftLimits.partition)) ||
    !isInteger(copies, 1, draftLimits.copies) ||
    !isFormat(keyFormat) ||
    !isFormat(valueFormat) ||
    !isFormat(keySchema) ||
    !isFormat(valueSchema) ||
    !isOption(timestamp) ||
    !isOption(acks) ||
    !isOption(every) ||
    !(stopAfter === null || isInteger(stopAfter, 1, draftLimits.stopAfter))
  ) {
    return undefined;
  }
  const options = { keyFormat, valueFormat, timestamp, acks, every, stopAfter };
  const schemas = { ...(keySchema && { keySchema }), ...(valueSchema && { valueSchema }) };
  return { topic, key, value: text, tombstone, headers, partition, copies, ...options, ...schemas };
}

const schemaActions: readonly SchemaAction[] = ['pick', 'open', 'example', 'random', 'register', 'retry'];

function parseField(value: unknown): SchemaField | undefined {
  if (!isObject(value)) return undefined;
  const { side, topic, format, schema, text } = value;
  const isField =
    (side === 'key' || side === 'value') &&
    isText(topic, nameLength) &&
    isFormat(format) &&
    isFormat(schema) &&
    (text === null || isText(text, draftLimits.valueLength));
  return isField ? { side, topic, format, schema, text } : undefined;
}

function isFormat(value: unknown): value is string {
  return isText(value, draftLimits.formatLength);
}

function isOption(value: unknown): value is string {
  return isText(value, draftLimits.optionLength);
}

function parseHeaders(value: unknown): Draft['headers'] | undefined {
  if (!Array.isArray(value) || value.length > draftLimits.headers) {
    return undefined;
  }
  const headers: HeaderText[] = [];
  for (const item of value as readonly unknown[]) {
    if (!isObject(item)) {
      return undefined;
    }
    const { key, value: text, format } = item;
    if (
      !isText(key, draftLimits.keyLength) ||
      !isText(text, draftLimits.headerLength) ||
      !(format === undefined || isOption(format))
    ) {
      return undefined;
    }
    headers.push({ key, value: text, ...(format === undefined ? {} : { format }) });
  }
  return headers;
}
