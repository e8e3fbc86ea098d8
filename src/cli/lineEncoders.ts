/**
 * `publish --value-schema`: the schemas that the options name, and the bytes that they make of a line's JSON.
 */
import { isUtf8 } from 'node:buffer';
import { englishLocalizer } from '../base/localizer.ts';
import { escapeUnprintable } from '../base/textWidth.ts';
import { loadEncoder, type TopicEncoder } from '../client/schemas/encoder.ts';
import { RegistryError, type RegistryService } from '../client/schemas/registryService.ts';
import { isBase64 } from '../messages/jsonLine.ts';
import type { MessageToSend } from '../messages/message.ts';
import { membersOf } from '../messages/rawJson.ts';
import { readOrigin } from '../schema/origin.ts';
import { readFrame, type Side } from '../schema/wire.ts';
import { UsageError } from '../server/usageError.ts';
import { findNearestChoices } from './schemaOptions.ts';

export type LineEncoders = ReadonlyMap<Side, TopicEncoder>;

export type EncodedLine = MessageToSend | { readonly reason: string };

type SchemaOptions = { readonly [Name in `${Side}-${'schema' | 'message'}`]?: string | undefined } & {
  readonly 'no-schema-id': boolean;
};

/** @throws {UsageError} for a schema that is not there, {RegistryError} when the registry does not answer */
export async function loadLineEncoders(
  options: SchemaOptions,
  topic: string,
  registry: RegistryService | undefined,
): Promise<LineEncoders> {
  const encoders = new Map<Side, TopicEncoder>();
  for (const side of ['key', 'value'] as const) {
    const [schema, message] = [options[`${side}-schema`], options[`${side}-message`]];
    if (schema === undefined && message !== undefined)
      throw new UsageError(`--${side}-message needs --${side}-schema`);
    if (schema === undefined) continue;
    let origin = readOrigin(schema);
    if (registry === undefined || options['no-schema-id']) {
      const missing = options['no-schema-id']
        ? '--no-schema-id needs a file'
        : 'a subject needs --schema-registry URL';
      if (origin.type === 'subject') throw new UsageError(`--${side}-schema ${schema}: ${missing}`);
      origin = { type: 'file', path: origin.path };
    }
    const context = {
      registry,
      choices: await findNearestChoices(),
      folder: process.cwd(),
      l10n: englishLocalizer,
    };
    const loaded = await loadEncoder({ topic, side, origin, message, kind: undefined }, context);
    if (loaded.failure?.cause === 'registry') throw new RegistryError('refused', loaded.failure.message);
    if (loaded.failure !== undefined) throw new UsageError(escapeUnprintable(loaded.failure.message));
    encoders.set(side, loaded.encoder);
  }
  return encoders;
}

/** Of a line that is a value by itself. */
export function encodeValueLine(line: Buffer, encoders: LineEncoders): EncodedLine {
  const encoder = encoders.get('value');
  if (encoder === undefined || encoders.has('key'))
    return { reason: '--key-schema needs lines with a key, such as {"key":1,"value":2}.' };
  if (!isUtf8(line)) return { reason: 'This is not valid UTF-8.' };
  const encoded = encodeJson(line.toString(), encoder);
  return 'reason' in encoded ? encoded : { value: encoded.bytes };
}

/**
 * Of a line as `read` writes it: its JSON counts, not the bytes beside that, nor a header that names their
 * schema. Null stays null.
 */
export function encodeMessageLine(line: string, parsed: MessageToSend, encoders: LineEncoders): EncodedLine {
  let message = parsed;
  for (const [side, encoder] of encoders) {
    if (parsed[side] === undefined || parsed[side] === null) continue;
    const encoded = encodeSide(membersOf(line), side, encoder);
    if ('reason' in encoded) return encoded;
    const headers = (message.headers ?? []).filter(
      (header) => readFrame(side, noBytes, [header]) === undefined,
    );
    message = { ...message, [side]: encoded.bytes, headers };
  }
  return message;
}

const noBytes = new Uint8Array();

function encodeSide(members: ReadonlyMap<string, string>, side: Side, encoder: TopicEncoder): EncodeResult {
  const json = members.get(side) ?? 'null';
  const wasDecoded = members.has(side === 'key' ? 'exactKey' : 'exactValue');
  if (!wasDecoded && isBase64(JSON.parse(json))) {
    return {
      reason: `The ${side} is bytes that were not decoded. Read it with --schema-registry or --${side}-schema.`,
    };
  }
  const encoded = wasDecoded ? encodeJson(json, encoder) : encodeMember(json, encoder);
  if (!('reason' in encoded)) return encoded;
  const hint =
    side === 'value' && !members.has('offset') ? ' If the whole line is the value, add --format text.' : '';
  return { reason: `The ${side} does not match its schema. ${encoded.reason}${hint}` };
}

/** A string is the value itself, or holds the JSON, as `read` writes that of a topic without a schema. */
function encodeMember(json: string, encoder: TopicEncoder): EncodeResult {
  if (!json.startsWith('"')) return encodeJson(json, encoder);
  const inside: string = JSON.parse(json);
  const [likely, other] = /^\s*[{[]/.test(inside) ? [inside, json] : [json, inside];
  const first = encodeJson(likely, encoder);
  const second = 'reason' in first ? encodeJson(other, encoder) : first;
  return 'reason' in second ? first : second;
}

type EncodeResult = { readonly bytes: Uint8Array } | { readonly reason: string };

/** A problem may quote a stranger's schema, and goes to a terminal. */
function encodeJson(json: string, encoder: TopicEncoder): EncodeResult {
  const encoded = encoder.encode(json);
  if (encoded.problems === undefined) return encoded;
  const messages = encoded.problems.map(({ start, message }) => `Character ${start + 1}: ${message}`);
  return { reason: escapeUnprintable(messages.join(' ')) };
}
