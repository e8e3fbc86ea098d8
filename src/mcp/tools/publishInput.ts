/** Converts the messages of the `publish` tool to bytes. It accepts the messages of `read` and of exports. */

import type * as zod from 'zod';
import { englishLocalizer as l10n } from '../../base/localizer.ts';
import { ExportedSchemas } from '../../client/produce/encoding/exportedSchemas.ts';
import { encodeMessage, type PayloadEncoder } from '../../client/produce/encoding/payloadEncoders.ts';
import { loadPublishEncoders } from '../../client/produce/encoding/publishEncoders.ts';
import { loadTopicEncoders } from '../../client/produce/encoding/topicEncoders.ts';
import type { LineMessage } from '../../client/produce/input/messageReader.ts';
import type { TopicEncoder } from '../../client/schemas/encoder.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { exactFieldNames, isUncommitted } from '../../formats/messages/jsonLines/jsonLine.ts';
import { type ParsedMessage, readJsonText } from '../../formats/messages/jsonLines/readJsonLine.ts';
import { describeMessageUtcDate } from '../../formats/messages/jsonLines/utcDateNote.ts';
import { LineError } from '../../formats/messages/lineError.ts';
import { hasCutPart, hasUnsafeInteger, isCut } from '../../formats/messages/messagePreview.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { z } from '../mcpLibraries.ts';

/** The other fields are validated later, so that the tool's schema stays short. */
export const messageArgument = z.looseObject({
  key: z.unknown().optional(),
  value: z.unknown().describe('Text, JSON, {"base64":"…"}, or null for a tombstone'),
  headers: z.union([z.record(z.string(), z.unknown()), z.array(z.unknown())]).optional(),
  partition: z.int().min(0).max(1e6).optional(),
});

type InputMessage = zod.output<typeof messageArgument>;

interface PublishInput {
  readonly topic: string;
  readonly messages: readonly InputMessage[];
  readonly keyFormat?: string | undefined;
  readonly valueFormat?: string | undefined;
  readonly keySchema?: string | undefined;
  readonly valueSchema?: string | undefined;
  readonly valueMessage?: string | undefined;
  readonly mapSchemaIds?: boolean | undefined;
}

const sides = ['key', 'value'] as const;
/** The fields that `read` and `trace` return in addition to those of an export. */
const previewFields = /^(?:time|matchedIn|omittedGroups|(?:key|value)(?:Format|NotDecoded))$/;

/** @throws {LineError} whose line is the index of the invalid message */
export async function encodeInput(
  input: PublishInput,
  registry: RegistryService | undefined,
  root: string,
  onWarning: (text: string) => void,
): Promise<readonly LineMessage[]> {
  if (input.mapSchemaIds && registry === undefined)
    throw new Error('mapSchemaIds requires a schema registry.');
  const warn = (line: number, text: string): void => onWarning(`messages[${line}]: ${text}`);
  const foreignIds = input.mapSchemaIds ? 'map' : 'keep';
  const mapAdvice = "To use this registry's IDs, set mapSchemaIds.";
  const schemas = new ExportedSchemas({ topic: input.topic, registry, foreignIds, mapAdvice }, l10n, warn);
  let uncommittedLine: number | undefined;
  let dateNote: string | undefined;
  const loader = new EncoderLoader(input.topic, registry, root);
  const selected = await loader.loadOptions({
    'key-format': input.keyFormat,
    'key-schema': input.keySchema,
    'value-format': input.valueFormat,
    'value-schema': input.valueSchema,
    'value-message': input.valueMessage,
  });
  const messages: LineMessage[] = [];
  for (const [line, message] of input.messages.entries()) {
    const parsed = parseMessage(message, line);
    const encoders = new Map<RecordSide, PayloadEncoder>();
    for (const side of sides) {
      const keepsBytes = exactFieldNames[side] in message && !parsed.editedSides.includes(side);
      let encoder = selected.get(side);
      if (encoder?.isExplicit !== true)
        encoder = keepsBytes ? undefined : await loader.loadFor(message, side);
      if (hasUnsafeInteger(message[side]) && !keepsBytes) {
        const template =
          'The {0} has a number above 2^53, which JSON may have rounded. For a schema or a format, pass the number as a string. Otherwise, pass the whole {0} as JSON text in a string.';
        throw new LineError(line, template, side);
      }
      if (encoder !== undefined)
        encoders.set(side, { ...encoder, schema: encoder.schema && acceptQuotedIntegers(encoder.schema) });
    }
    if (isUncommitted(parsed.members)) uncommittedLine ??= line;
    if (dateNote === undefined) {
      dateNote = describeMessageUtcDate(parsed, l10n);
      if (dateNote !== undefined) warn(line, dateNote);
    }
    const resolved = await schemas.resolve(parsed, encoders, line);
    messages.push({ ...encodeMessage(resolved, encoders, line), line });
  }
  if (uncommittedLine !== undefined)
    warn(uncommittedLine, 'Its transaction was aborted or open, but it becomes an ordinary message.');
  return messages;
}

function parseMessage(message: InputMessage, line: number): ParsedMessage {
  const cutField = findCutField(message);
  if (cutField !== undefined)
    throw new LineError(line, '"{0}" was cut by read. To get all of it, call read with part.', cutField);
  const parsed = readJsonText(JSON.stringify(message));
  if ('parseError' in parsed)
    throw new LineError(line, parsed.parseError.template, ...parsed.parseError.values);
  const unknown = parsed.unknownFields.find((name) => !previewFields.test(name));
  if (unknown !== undefined)
    throw new LineError(
      line,
      'Unknown field "{0}". Use key, value, headers, partition or timestamp.',
      unknown,
    );
  if (parsed.isUnchecked)
    throw new LineError(line, 'exactKey and exactValue require the keyChecksum and valueChecksum from read.');
  return parsed;
}

function findCutField(message: InputMessage): string | undefined {
  for (const side of sides) {
    const exactName = exactFieldNames[side];
    if (`${side}CutFromBytes` in message || (hasCutPart(message[side]) && !(exactName in message)))
      return side;
    if (isCut(message[exactName])) return exactName;
  }
  // Headers are an object, a list of pairs, or a list of objects.
  const headerTexts = Object.values(message.headers ?? {}).flatMap((header) =>
    typeof header === 'object' && header !== null ? Object.values(header).slice(0, 2) : header,
  );
  return 'omittedHeaders' in message || headerTexts.some(isCut) ? 'headers' : undefined;
}

/** Loads each encoder once. */
class EncoderLoader {
  readonly #topic: string;
  readonly #registry: RegistryService | undefined;
  readonly #root: string;
  readonly #encoders = new Map<string, PayloadEncoder | undefined>();

  constructor(topic: string, registry: RegistryService | undefined, root: string) {
    this.#topic = topic;
    this.#registry = registry;
    this.#root = root;
  }

  loadOptions(options: Readonly<Record<string, string | undefined>>) {
    return loadPublishEncoders(
      { ...options, 'no-schema-id': false },
      this.#topic,
      this.#registry,
      this.#root,
    );
  }

  /** Uses the format that `read` has reported, or else the topic's default. */
  async loadFor(message: InputMessage, side: RecordSide): Promise<PayloadEncoder | undefined> {
    if ((message[side] ?? null) === null || `${side}NotDecoded` in message) return undefined;
    const format = message[`${side}Format`];
    const wasDecoded = format !== undefined || `${side}Checksum` in message;
    // Text from `read` stays text, even if the topic has a schema.
    if ('offset' in message && !wasDecoded) return undefined;
    const cacheKey = `${side} ${format}`;
    if (!this.#encoders.has(cacheKey)) this.#encoders.set(cacheKey, await this.#load(side, format));
    return this.#encoders.get(cacheKey);
  }

  async #load(side: RecordSide, format: unknown): Promise<PayloadEncoder | undefined> {
    if (format !== undefined) {
      const name = format === 'json' ? 'json-schema' : String(format);
      return (await this.loadOptions({ [`${side}-format`]: name })).get(side);
    }
    const root = this.#root;
    const choices = await findNearestChoices(root, root);
    const context = { registry: this.#registry, choices, folder: root, root, l10n };
    const loaded = await loadTopicEncoders(this.#topic, context, [side]);
    if ('failure' in loaded) throw new Error(loaded.failure.message);
    return loaded.encoders.get(side);
  }
}

/** An encoder may report only some problems at a time, so a value can need several attempts. */
const maxAttempts = 100;

/** Removes the quotes of an integer if the schema rejects the string. */
function acceptQuotedIntegers(schema: TopicEncoder): TopicEncoder {
  const encode: TopicEncoder['encode'] = (json) => {
    let text = json;
    for (let attempt = 1; ; attempt++) {
      const result = schema.encode(text);
      const starts = new Set(result.problems?.map(({ start }) => start));
      const unquoted = text.replace(/"(?:[^"\\]|\\.)*"/g, (token, start: number) =>
        starts.has(start) && /^"-?[1-9]\d{15,}"$/.test(token) ? token.slice(1, -1) : token,
      );
      if (unquoted === text || attempt === maxAttempts) return result;
      text = unquoted;
    }
  };
  const forType: TopicEncoder['forType'] = (name) => {
    const typed = schema.forType(name);
    return typed && acceptQuotedIntegers(typed);
  };
  return { ...schema, encode, forType };
}
