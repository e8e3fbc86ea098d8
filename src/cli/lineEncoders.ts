/**
 * Loads the schemas of `publish --key-schema` and `--value-schema`, and encodes the JSON of each line with
 * them.
 */
import { isUtf8 } from 'node:buffer';
import { englishLocalizer } from '../base/localizer.ts';
import { escapeUnprintable } from '../base/textWidth.ts';
import { loadEncoder, type TopicEncoder } from '../client/schemas/encoder.ts';
import { RegistryError, type RegistryService } from '../client/schemas/registryService.ts';
import { isBase64 } from '../messages/jsonLine.ts';
import type { MessageToSend } from '../messages/message.ts';
import { rawJsonMembers } from '../messages/rawJson.ts';
import { parseSchemaOrigin } from '../schema/origin.ts';
import { type RecordSide, readFrame } from '../schema/wire.ts';
import { UsageError } from '../server/usageError.ts';
import { findNearestChoices } from './schemaOptions.ts';

export type LineEncoders = ReadonlyMap<RecordSide, TopicEncoder>;

export type EncodedLine = MessageToSend | { readonly reason: string };

type SchemaOptions = { readonly [Name in `${RecordSide}-${'schema' | 'message'}`]?: string | undefined } & {
  readonly 'no-schema-id': boolean;
};

/**
 * @throws {UsageError} if a schema does not exist
 * @throws {RegistryError} if the registry does not respond
 */
export async function loadLineEncoders(
  options: SchemaOptions,
  topic: string,
  registry: RegistryService | undefined,
): Promise<LineEncoders> {
  const encoders = new Map<RecordSide, TopicEncoder>();
  for (const side of ['key', 'value'] as const) {
    const [schema, message] = [options[`${side}-schema`], options[`${side}-message`]];
    if (schema === undefined && message !== undefined)
      throw new UsageError(`--${side}-message requires --${side}-schema`);
    if (schema === undefined) continue;
    let origin = parseSchemaOrigin(schema);
    if (registry === undefined || options['no-schema-id']) {
      const problem = options['no-schema-id']
        ? '--no-schema-id requires a schema file'
        : 'a subject requires --schema-registry URL';
      if (origin.type === 'subject') throw new UsageError(`--${side}-schema ${schema}: ${problem}`);
      origin = { type: 'file', path: origin.path };
    }
    const context = {
      registry,
      choices: await findNearestChoices(),
      folder: process.cwd(),
      l10n: englishLocalizer,
    };
    const loaded = await loadEncoder({ topic, side, origin, message, kind: undefined }, context);
    if (loaded.failure?.cause === 'registry') throw new RegistryError('rejected', loaded.failure.message);
    if (loaded.failure !== undefined) throw new UsageError(escapeUnprintable(loaded.failure.message));
    encoders.set(side, loaded.encoder);
  }
  return encoders;
}

/** Encodes a line that contains only a value. */
export function encodeValueLine(line: Buffer, encoders: LineEncoders): EncodedLine {
  const encoder = encoders.get('value');
  if (encoder === undefined || encoders.has('key'))
    return { reason: '--key-schema requires lines with a key, such as {"key":1,"value":2}.' };
  if (!isUtf8(line)) return { reason: 'This is not valid UTF-8.' };
  const encoded = encodeJson(line.toString(), encoder);
  return 'reason' in encoded ? encoded : { value: encoded.bytes };
}

/**
 * Encodes a line that has the JSON format of the `read` command. The key and value are encoded from their
 * decoded JSON. Their original bytes and any header that identifies the old schema are dropped. A null key or
 * value stays null.
 */
export function encodeMessageLine(line: string, parsed: MessageToSend, encoders: LineEncoders): EncodedLine {
  let message = parsed;
  for (const [side, encoder] of encoders) {
    if (parsed[side] === undefined || parsed[side] === null) continue;
    const encoded = encodeSide(rawJsonMembers(line), side, encoder);
    if ('reason' in encoded) return encoded;
    const headers = (message.headers ?? []).filter(
      (header) => readFrame(side, noBytes, [header]) === undefined,
    );
    message = { ...message, [side]: encoded.bytes, headers };
  }
  return message;
}

const noBytes = new Uint8Array();

function encodeSide(
  members: ReadonlyMap<string, string>,
  side: RecordSide,
  encoder: TopicEncoder,
): EncodeResult {
  const json = members.get(side) ?? 'null';
  const wasDecoded = members.has(side === 'key' ? 'exactKey' : 'exactValue');
  if (!wasDecoded && isBase64(JSON.parse(json))) {
    return {
      reason: `The ${side} contains undecoded bytes. Read it with --schema-registry or --${side}-schema.`,
    };
  }
  const encoded = wasDecoded ? encodeJson(json, encoder) : encodeMember(json, encoder);
  if (!('reason' in encoded)) return encoded;
  const hint =
    side === 'value' && !members.has('offset') ? ' If the whole line is the value, add --format text.' : '';
  return { reason: `The ${side} does not match its schema. ${encoded.reason}${hint}` };
}

/**
 * Encodes the key or value of a JSON line. A string is ambiguous: it can be a plain string value, or it can
 * contain JSON text. The `read` command prints JSON as such a string if the topic has no schema. Both
 * interpretations are tried.
 */
function encodeMember(json: string, encoder: TopicEncoder): EncodeResult {
  if (!json.startsWith('"')) return encodeJson(json, encoder);
  const stringContent: string = JSON.parse(json);
  const [likelyJson, fallbackJson] = /^\s*[{[]/.test(stringContent)
    ? [stringContent, json]
    : [json, stringContent];
  const first = encodeJson(likelyJson, encoder);
  const second = 'reason' in first ? encodeJson(fallbackJson, encoder) : first;
  return 'reason' in second ? first : second;
}

type EncodeResult = { readonly bytes: Uint8Array } | { readonly reason: string };

/**
 * Encodes the JSON. Error messages may quote an untrusted schema and are printed to a terminal, so their
 * control characters are escaped.
 */
function encodeJson(json: string, encoder: TopicEncoder): EncodeResult {
  const encoded = encoder.encode(json);
  if (encoded.problems === undefined) return encoded;
  const messages = encoded.problems.map(({ start, message }) => `Character ${start + 1}: ${message}`);
  return { reason: escapeUnprintable(messages.join(' ')) };
}
