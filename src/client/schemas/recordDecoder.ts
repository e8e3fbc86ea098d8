/**
 * Decodes the keys and values of one topic: by the schema that a person has chosen, else by the one that each
 * message names. It never rejects: what cannot be decoded keeps its bytes and gets a reason.
 */

import { setImmediate as turn } from 'node:timers/promises';
import { errorMessage } from '../../base/errors.ts';
import { bufferOf, textOf } from '../../messages/bytes.ts';
import type { Decoded } from '../../messages/decoded.ts';
import type { ReceivedRecord } from '../../messages/message.ts';
import { parseJson, printJson } from '../../schema/exactJson.ts';
import type { SchemaOrigin } from '../../schema/origin.ts';
import { SchemaError } from '../../schema/schema.ts';
import { type Frame, readFrame, type Side } from '../../schema/wire.ts';
import { extractFrameBody, type FrameBody, isProtobuf } from './frameBody.ts';
import { type CacheOptions, SchemaCache, type SchemaLookup } from './schemaCache.ts';
import { isTeamChoice, type SchemaChoice } from './topicChoices.ts';

type SideChoices = { readonly [side in Side]?: SchemaChoice | undefined };

export interface DecoderOptions extends CacheOptions {
  readonly choices: SideChoices;
  /** What is large is left to `inspect`, so that a list stays quick and small. */
  readonly skipsLarge?: boolean;
}

/** One key or value, with what is too costly to find out of each. */
export interface InspectedPayload {
  readonly decoded: Decoded;
  /** Protobuf fields that are not in the schema, and so not in the JSON. */
  readonly unknownFields: number;
  /** Those that the Protobuf schema has. */
  readonly messages: readonly string[];
  /** With it, the JSON is published as the same message; undefined where only the bytes are. */
  readonly origin: SchemaOrigin | undefined;
}

/** The choice that turns decoding off. */
export const noDecodingChoice = { frame: 'none' } as const;

interface DecodeAttempt {
  readonly decoded: Decoded;
  readonly body?: FrameBody;
  readonly frame?: Frame | undefined;
}

const largeBytes = 1024 * 1024;
/** Milliseconds of work before others have their turn. */
const sliceMs = 12;

export class RecordDecoder {
  readonly #options: DecoderOptions;
  readonly #schemas: SchemaCache;

  constructor(options: DecoderOptions) {
    this.#options = options;
    this.#schemas = new SchemaCache(options);
  }

  /** What is wrong with the registry or with a chosen schema, even if messages are decoded without it. */
  get schemaProblem(): string | undefined {
    return this.#schemas.lastProblem;
  }

  /** For when the connection was lost: a cluster that starts empty gives the same ids to other schemas. */
  forgetSchemas(): void {
    this.#schemas.clear();
  }

  /**
   * The records in their order, as copies where there is something to say.
   * @param shouldContinue false = the rest is given back as it is
   */
  async decode<Record extends ReceivedRecord>(
    records: readonly Record[],
    shouldContinue: () => boolean = () => true,
  ): Promise<readonly Record[]> {
    const all = [...records];
    let sliceEndMs = performance.now() + sliceMs;
    for (const [index, record] of records.entries()) {
      if (
        record.decoded === undefined &&
        !this.#hasSchema(record, 'key') &&
        !this.#hasSchema(record, 'value')
      )
        continue;
      if (!shouldContinue()) break;
      const key = await this.#decodeForList(record, 'key');
      const value = await this.#decodeForList(record, 'value');
      all[index] = { ...record, decoded: (key ?? value) && { key, value } };
      if (performance.now() < sliceEndMs) continue;
      await turn();
      sliceEndMs = performance.now() + sliceMs;
    }
    return all;
  }

  /** Whatever its size; undefined where nothing says that it has a schema. */
  async inspect(record: ReceivedRecord, side: Side): Promise<InspectedPayload | undefined> {
    const result = await this.#decodeSide(record, side);
    if (result === undefined) return undefined;
    const { decoded, body, frame } = result;
    const protobuf = body && isProtobuf(body.schema) ? body.schema : undefined;
    const messages = protobuf?.messages ?? [];
    if (body === undefined || decoded.json === undefined || frame?.json) {
      return { decoded, messages, unknownFields: 0, origin: undefined };
    }
    const unknownFields = protobuf?.unknownFields(body.bytes) ?? 0;
    const reencoded = body.schema.encode(decoded.json);
    // A key in other bytes would go to another partition.
    const isSame =
      reencoded.problems === undefined && (side === 'value' || bufferOf(reencoded.bytes).equals(body.bytes));
    const origin = isSame && unknownFields === 0 ? await this.#findOrigin(record, side, result) : undefined;
    return { decoded, messages, unknownFields, origin };
  }

  #hasSchema(record: ReceivedRecord, side: Side): boolean {
    const choice = this.#options.choices[side];
    return (
      record[side] !== null &&
      (choice?.file ?? choice?.subject ?? this.#readFrame(record, side)) !== undefined
    );
  }

  #readFrame(record: ReceivedRecord, side: Side): Frame | undefined {
    const { choices, registry } = this.#options;
    const bytes = record[side];
    if (bytes === null || choices[side]?.frame === 'none') return undefined;
    return readFrame(side, bytes, record.headers, registry?.idBytes);
  }

  async #decodeForList(record: ReceivedRecord, side: Side): Promise<Decoded | undefined> {
    const { skipsLarge, l10n } = this.#options;
    const size = record[side]?.length ?? 0;
    if (!skipsLarge || size <= largeBytes || !this.#hasSchema(record, side)) {
      const decoded = (await this.#decodeSide(record, side))?.decoded;
      // A few bytes can stand for a list of a million items.
      if (!skipsLarge || (decoded?.json?.length ?? 0) <= 16_384 + 100 * size) return decoded;
    }
    return { reason: l10n.t('Too large to decode in a list. Select the message in the Messages view.') };
  }

  /** Where the chosen schema does not fit, the message may be of an older version, which it names. */
  async #decodeSide(record: ReceivedRecord, side: Side): Promise<DecodeAttempt | undefined> {
    const bytes = record[side];
    if (bytes === null) return undefined;
    const choice = this.#options.choices[side];
    const frame = this.#readFrame(record, side);
    const chosen = choice && (await this.#decodeWithChoice(choice, bytes, frame));
    if (frame === undefined) return chosen;
    if (choice !== undefined && chosen?.decoded.json !== undefined)
      return isTeamChoice(choice)
        ? await this.#preferWriterSchema(chosen, `${record.topic}-${side}`)
        : chosen;
    const lookup = await this.#schemas.getByName(frame.schema, `${record.topic}-${side}`);
    const named = attempt(lookup, bytes, frame, chosen === undefined ? choice?.message : undefined);
    if (named.decoded.json !== undefined) return named;
    // Kafka's long begins like a frame, and many keys are one.
    const isLong = side === 'key' && bytes.length === 8 && frame.body !== bytes;
    return chosen ?? (isLong ? undefined : (decodePlainJson(frame) ?? named));
  }

  /**
   * Avro's bytes have no names: another version of the type may fit them, and show values in the wrong
   * fields.
   */
  async #preferWriterSchema(chosen: DecodeAttempt, subject: string): Promise<DecodeAttempt> {
    const { frame, decoded } = chosen;
    if (frame === undefined || decoded.schema?.kind !== 'AVRO') return chosen;
    const named = attempt(await this.#schemas.getByName(frame.schema, subject), frame.body, frame);
    const { json, schema } = named.decoded;
    return json !== undefined && schema?.kind === 'AVRO' && schema.name === decoded.schema.name
      ? named
      : chosen;
  }

  async #decodeWithChoice(
    choice: SchemaChoice,
    bytes: Uint8Array,
    frame: Frame | undefined,
  ): Promise<DecodeAttempt | undefined> {
    const { message } = choice;
    const lookup = await this.#schemas.getByChoice(choice);
    if (lookup === undefined) return undefined;
    const actualFrame = frame === undefined ? 'none' : frame.schema.type === 'glue' ? 'glue' : 'confluent';
    if (choice.frame !== undefined && choice.frame !== actualFrame) {
      const { l10n } = this.#options;
      return { decoded: { reason: l10n.t('The bytes do not start with the frame "{0}".', choice.frame) } };
    }
    const framed = attempt(lookup, bytes, frame, message);
    if (framed.decoded.json !== undefined || frame === undefined || choice.frame !== undefined) return framed;
    // Bare Avro begins like a frame when its first field is null or 0.
    const unframed = attempt(lookup, bytes, undefined, message);
    return unframed.decoded.json === undefined ? framed : unframed;
  }

  /** Eddy writes a file's bytes bare, and a subject's behind Confluent's frame. */
  async #findOrigin(
    record: ReceivedRecord,
    side: Side,
    { decoded, frame }: DecodeAttempt,
  ): Promise<SchemaOrigin | undefined> {
    const path = decoded.schema?.file;
    if (frame === undefined) return path === undefined ? undefined : { type: 'file', path };
    if (frame.schema.type !== 'id' || frame.named || this.#options.registry?.idBytes !== 4) return undefined;
    const lookup = await this.#schemas.getByName(frame.schema, `${record.topic}-${side}`);
    const named = attempt(lookup, frame.body, frame).decoded;
    const { subject, version, name } = named.schema ?? {};
    // A schema that was chosen may read the bytes in another way than the one they name.
    const isSame = named.json === decoded.json && name === decoded.schema?.name;
    return isSame && subject && version ? { type: 'subject', subject, version } : undefined;
  }
}

function attempt(
  lookup: SchemaLookup,
  bytes: Uint8Array,
  frame: Frame | undefined,
  message?: string,
): DecodeAttempt {
  if ('reason' in lookup) return { decoded: lookup };
  let body: FrameBody = { schema: lookup.schema, bytes };
  let schema = lookup.info;
  try {
    body = extractFrameBody(lookup.schema, bytes, frame, message);
    if (body.schema.name !== schema.name) schema = { ...schema, name: body.schema.name };
    const json = frame?.json ? toSingleLineJson(body.bytes) : body.schema.decode(body.bytes);
    return { decoded: { json, schema }, body, frame };
  } catch (error) {
    return { decoded: { reason: errorMessage(error), schema }, body };
  }
}

/** Behind the frame of a JSON Schema stands JSON, which needs no schema to be read. */
function decodePlainJson({ body, json }: Frame): DecodeAttempt | undefined {
  const node = body[0] === 0x7b && !json ? parseJson(textOf(body)).node : undefined;
  return node && { decoded: { json: printJson(node), schema: { kind: 'JSON' } } };
}

function toSingleLineJson(json: Uint8Array): string {
  const { node, problem } = parseJson(textOf(json));
  if (problem !== undefined) throw new SchemaError(problem.message);
  return printJson(node);
}
