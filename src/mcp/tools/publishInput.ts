/** Converts the messages of the `publish` tool to bytes. It accepts the messages of `read` and of exports. */

import type * as zod from 'zod';
import { englishLocalizer as l10n } from '../../base/localizer.ts';
import { ExportedSchemas } from '../../client/produce/encoding/exportedSchemas.ts';
import { encodeMessage, type PayloadEncoder } from '../../client/produce/encoding/payloadEncoders.ts';
import { loadSelectedEncoder } from '../../client/produce/encoding/selectedEncoder.ts';
import type { LineMessage } from '../../client/produce/input/messageReader.ts';
import type { PublishPlan, PublishTopic } from '../../client/produce/planPublishing.ts';
import type { TopicEncoder } from '../../client/schemas/encoder.ts';
import { exactFieldNames, isUncommitted } from '../../formats/messages/jsonLines/jsonLine.ts';
import {
  type ParsedMessage,
  readExportedOffset,
  readJsonText,
} from '../../formats/messages/jsonLines/readJsonLine.ts';
import { describeMessageUtcDate } from '../../formats/messages/jsonLines/utcDateNote.ts';
import { LineError } from '../../formats/messages/lineError.ts';
import { hasCutPart, hasUnsafeNumber, isCut } from '../../formats/messages/messagePreview.ts';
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

const sides = ['key', 'value'] as const;
const schemaKinds: readonly unknown[] = ['avro', 'protobuf', 'json'];
/** The fields that `read` and `trace` return in addition to those of an export. */
const previewFields = /^(?:time|matchedIn|omittedGroups|(?:key|value)(?:Format|NotDecoded))$/;
const roundedTemplate =
  'The {0} has a number above 2^53 or a decimal of over 15 digits, which JSON may have rounded. For a schema or a format, pass the number as a string. Otherwise, pass the whole {0} as JSON text in a string.';

/** @throws {LineError} whose line is the index of the invalid message */
export async function encodeInput(
  input: readonly InputMessage[],
  plan: PublishPlan,
  target: PublishTopic,
): Promise<readonly LineMessage[]> {
  const warn = (line: number, text: string): void => target.onWarning(`messages[${line}]: ${text}`);
  const { loadStated } = plan.schemaTarget;
  const schemas = new ExportedSchemas(
    {
      ...plan.schemaTarget,
      loadStated: loadStated && ((stated) => loadStated(stated).then(withQuotedNumbers)),
    },
    l10n,
    warn,
  );
  let uncommittedLine: number | undefined;
  let dateNote: string | undefined;
  const loader = new EncoderLoader(target, plan);
  const messages: LineMessage[] = [];
  for (const [line, message] of input.entries()) {
    const parsed = parseMessage(message, line);
    const encoders = new Map<RecordSide, PayloadEncoder>();
    for (const side of sides) {
      const keepsBytes = exactFieldNames[side] in message && !parsed.editedSides.includes(side);
      let encoder = plan.encoders.get(side);
      if (encoder?.isExplicit !== true)
        encoder = keepsBytes ? undefined : await loader.loadFor(message, side, encoder);
      if (keepsBytes ? hasUnsafeEdit(message, parsed, side) : hasUnsafeNumber(message[side]))
        throw new LineError(line, roundedTemplate, side);
      if (encoder !== undefined) encoders.set(side, withQuotedNumbers(encoder));
    }
    if (isUncommitted(parsed.members)) uncommittedLine ??= line;
    if (dateNote === undefined) {
      dateNote = describeMessageUtcDate(parsed, l10n);
      if (dateNote !== undefined) warn(line, dateNote);
    }
    const resolved = await schemas.resolve(parsed, encoders, line);
    // In a message from `read`, the partition is its origin, as in any export.
    const offset = readExportedOffset(parsed);
    messages.push({
      ...encodeMessage(resolved, encoders, line),
      line,
      offset,
      isPinned: offset === undefined,
    });
  }
  if (uncommittedLine !== undefined)
    warn(uncommittedLine, 'Its transaction was aborted or open, but it becomes an ordinary message.');
  return messages;
}

/** Edited plain JSON needs no encoder, but it replaces the exact text. */
function hasUnsafeEdit(message: InputMessage, parsed: ParsedMessage, side: RecordSide): boolean {
  const exact = message[exactFieldNames[side]];
  const bytes = parsed.message[side];
  if (typeof exact !== 'string' || !bytes || Buffer.from(exact).equals(bytes)) return false;
  return hasUnsafeNumber(message[side], exact);
}

function parseMessage(message: InputMessage, line: number): ParsedMessage {
  const cutField = findCutField(message);
  if (cutField !== undefined)
    throw new LineError(line, '"{0}" was cut by read. To get all of it, call read with part.', cutField);
  const rejectInfinite = (_name: string, data: unknown): unknown => {
    if (typeof data === 'number' && !Number.isFinite(data))
      throw new LineError(line, roundedTemplate, 'value');
    return data;
  };
  const parsed = readJsonText(JSON.stringify(message, rejectInfinite));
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

/** Loads the formats that `read` has reported. Each is loaded once. */
class EncoderLoader {
  readonly #target: PublishTopic;
  readonly #plan: PublishPlan;
  readonly #encoders = new Map<string, PayloadEncoder | undefined>();

  constructor(target: PublishTopic, plan: PublishPlan) {
    this.#target = target;
    this.#plan = plan;
  }

  async loadFor(
    message: InputMessage,
    side: RecordSide,
    topicEncoder: PayloadEncoder | undefined,
  ): Promise<PayloadEncoder | undefined> {
    if ((message[side] ?? null) === null || `${side}NotDecoded` in message) return undefined;
    const format = message[`${side}Format`];
    const isDecodedExport = `${side}Checksum` in message && topicEncoder?.format.name === 'schema';
    if (format === undefined || (isDecodedExport && schemaKinds.includes(format))) return topicEncoder;
    const cacheKey = `${side} ${format}`;
    if (!this.#encoders.has(cacheKey)) {
      const options = { [`${side}-format`]: format === 'json' ? 'json-schema' : String(format) };
      this.#encoders.set(
        cacheKey,
        await loadSelectedEncoder(options, side, this.#target, this.#plan.topicEncoders),
      );
    }
    return this.#encoders.get(cacheKey);
  }
}

function withQuotedNumbers(encoder: PayloadEncoder): PayloadEncoder {
  return { ...encoder, schema: encoder.schema && acceptQuotedNumbers(encoder.schema) };
}

/** An encoder may report only some problems at a time, so a value can need several attempts. */
const maxAttempts = 100;

/** Removes the quotes of a long number if the schema rejects the string. */
function acceptQuotedNumbers(schema: TopicEncoder): TopicEncoder {
  const encode: TopicEncoder['encode'] = (json) => {
    let text = json;
    for (let attempt = 1; ; attempt++) {
      const result = schema.encode(text);
      const starts = new Set(result.problems?.map(({ start }) => start));
      const unquoted = text.replace(/"(?:[^"\\]|\\.)*"/g, (token, start: number) =>
        starts.has(start) && /^"-?(?=[\d.]{16})(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?"$/i.test(token)
          ? token.slice(1, -1)
          : token,
      );
      if (unquoted === text || attempt === maxAttempts) return result;
      text = unquoted;
    }
  };
  const forType: TopicEncoder['forType'] = (name) => {
    const typed = schema.forType(name);
    return typed && acceptQuotedNumbers(typed);
  };
  return { ...schema, encode, forType };
}
