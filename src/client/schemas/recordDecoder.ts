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
import { type Body, bodyOf, isProtobuf } from './frameBody.ts';
import { type CacheOptions, type Lookup, SchemaCache } from './schemaCache.ts';
import { isOfTeam, type SchemaChoice } from './topicChoices.ts';

type SideChoices = { readonly [side in Side]?: SchemaChoice | undefined };

export interface DecoderOptions extends CacheOptions {
  readonly choices: SideChoices;
  /** What is large is left to `inspect`, so that a list stays quick and small. */
  readonly skipsLarge?: boolean;
}

/** One key or value, with what is too costly to find out of each. */
export interface Inspected {
  readonly decoded: Decoded;
  /** Protobuf fields that are not in the schema, and so not in the JSON. */
  readonly unknownFields: number;
  /** Those that the Protobuf schema has. */
  readonly messages: readonly string[];
  /** With it, the JSON is published as the same message; undefined where only the bytes are. */
  readonly origin: SchemaOrigin | undefined;
}

/** The choice that turns decoding off. */
export const undecoded = { frame: 'none' } as const;

interface Attempt {
  readonly decoded: Decoded;
  readonly body?: Body;
  readonly frame?: Frame | undefined;
}

const largeBytes = 1024 * 1024;
/** Milliseconds of work before others have their turn. */
const stretch = 12;

export class RecordDecoder {
  readonly #options: DecoderOptions;
  readonly #schemas: SchemaCache;

  constructor(options: DecoderOptions) {
    this.#options = options;
    this.#schemas = new SchemaCache(options);
  }

  /** What is wrong with the registry or with a chosen schema, even if messages are decoded without it. */
  get trouble(): string | undefined {
    return this.#schemas.trouble;
  }

  /** For when the connection was lost: a cluster that starts empty gives the same ids to other schemas. */
  forgetSchemas(): void {
    this.#schemas.clear();
  }

  /**
   * The records in their order, as copies where there is something to say.
   * @param goOn false = the rest is given back as it is
   */
  async decode<Record extends ReceivedRecord>(
    records: readonly Record[],
    goOn: () => boolean = () => true,
  ): Promise<readonly Record[]> {
    const all = [...records];
    let until = performance.now() + stretch;
    for (const [index, record] of records.entries()) {
      if (
        record.decoded === undefined &&
        !this.#hasSchema(record, 'key') &&
        !this.#hasSchema(record, 'value')
      )
        continue;
      if (!goOn()) break;
      const key = await this.#listed(record, 'key');
      const value = await this.#listed(record, 'value');
      all[index] = { ...record, decoded: (key ?? value) && { key, value } };
      if (performance.now() < until) continue;
      await turn();
      until = performance.now() + stretch;
    }
    return all;
  }

  /** Whatever its size; undefined where nothing says that it has a schema. */
  async inspect(record: ReceivedRecord, side: Side): Promise<Inspected | undefined> {
    const attempt = await this.#attempt(record, side);
    if (attempt === undefined) return undefined;
    const { decoded, body, frame } = attempt;
    const protobuf = body && isProtobuf(body.schema) ? body.schema : undefined;
    const messages = protobuf?.messages ?? [];
    if (body === undefined || decoded.json === undefined || frame?.json) {
      return { decoded, messages, unknownFields: 0, origin: undefined };
    }
    const unknownFields = protobuf?.unknownFields(body.bytes) ?? 0;
    const again = body.schema.encode(decoded.json);
    // A key in other bytes would go to another partition.
    const isSame =
      again.problems === undefined && (side === 'value' || bufferOf(again.bytes).equals(body.bytes));
    const origin = isSame && unknownFields === 0 ? await this.#originOf(record, side, attempt) : undefined;
    return { decoded, messages, unknownFields, origin };
  }

  #hasSchema(record: ReceivedRecord, side: Side): boolean {
    const choice = this.#options.choices[side];
    return (
      record[side] !== null && (choice?.file ?? choice?.subject ?? this.#frameOf(record, side)) !== undefined
    );
  }

  #frameOf(record: ReceivedRecord, side: Side): Frame | undefined {
    const { choices, registry } = this.#options;
    const bytes = record[side];
    if (bytes === null || choices[side]?.frame === 'none') return undefined;
    return readFrame(side, bytes, record.headers, registry?.idBytes);
  }

  async #listed(record: ReceivedRecord, side: Side): Promise<Decoded | undefined> {
    const { skipsLarge, l10n } = this.#options;
    const size = record[side]?.length ?? 0;
    if (!skipsLarge || size <= largeBytes || !this.#hasSchema(record, side)) {
      const decoded = (await this.#attempt(record, side))?.decoded;
      // A few bytes can stand for a list of a million items.
      if (!skipsLarge || (decoded?.json?.length ?? 0) <= 16_384 + 100 * size) return decoded;
    }
    return { reason: l10n.t('Too large to decode in a list. Select the message in the Messages view.') };
  }

  /** Where the chosen schema does not fit, the message may be of an older version, which it names. */
  async #attempt(record: ReceivedRecord, side: Side): Promise<Attempt | undefined> {
    const bytes = record[side];
    if (bytes === null) return undefined;
    const choice = this.#options.choices[side];
    const frame = this.#frameOf(record, side);
    const chosen = choice && (await this.#asChosen(choice, bytes, frame));
    if (frame === undefined) return chosen;
    if (choice !== undefined && chosen?.decoded.json !== undefined)
      return isOfTeam(choice) ? await this.#asWritten(chosen, `${record.topic}-${side}`) : chosen;
    const lookup = await this.#schemas.named(frame.schema, `${record.topic}-${side}`);
    const named = attempt(lookup, bytes, frame, chosen === undefined ? choice?.message : undefined);
    if (named.decoded.json !== undefined) return named;
    // Kafka's long begins like a frame, and many keys are one.
    const isLong = side === 'key' && bytes.length === 8 && frame.body !== bytes;
    return chosen ?? (isLong ? undefined : (asPlainJson(frame) ?? named));
  }

  /**
   * Avro's bytes have no names: another version of the type may fit them, and show values in the wrong
   * fields.
   */
  async #asWritten(chosen: Attempt, subject: string): Promise<Attempt> {
    const { frame, decoded } = chosen;
    if (frame === undefined || decoded.schema?.kind !== 'AVRO') return chosen;
    const named = attempt(await this.#schemas.named(frame.schema, subject), frame.body, frame);
    const { json, schema } = named.decoded;
    return json !== undefined && schema?.kind === 'AVRO' && schema.name === decoded.schema.name
      ? named
      : chosen;
  }

  async #asChosen(
    choice: SchemaChoice,
    bytes: Uint8Array,
    frame: Frame | undefined,
  ): Promise<Attempt | undefined> {
    const { message } = choice;
    const lookup = await this.#schemas.chosen(choice);
    if (lookup === undefined) return undefined;
    const found = frame === undefined ? 'none' : frame.schema.type === 'glue' ? 'glue' : 'confluent';
    if (choice.frame !== undefined && choice.frame !== found) {
      const { l10n } = this.#options;
      return { decoded: { reason: l10n.t('The bytes do not start with the frame "{0}".', choice.frame) } };
    }
    const framed = attempt(lookup, bytes, frame, message);
    if (framed.decoded.json !== undefined || frame === undefined || choice.frame !== undefined) return framed;
    // Bare Avro begins like a frame when its first field is null or 0.
    const bare = attempt(lookup, bytes, undefined, message);
    return bare.decoded.json === undefined ? framed : bare;
  }

  /** Eddy writes a file's bytes bare, and a subject's behind Confluent's frame. */
  async #originOf(
    record: ReceivedRecord,
    side: Side,
    { decoded, frame }: Attempt,
  ): Promise<SchemaOrigin | undefined> {
    const path = decoded.schema?.file;
    if (frame === undefined) return path === undefined ? undefined : { type: 'file', path };
    if (frame.schema.type !== 'id' || frame.named || this.#options.registry?.idBytes !== 4) return undefined;
    const lookup = await this.#schemas.named(frame.schema, `${record.topic}-${side}`);
    const named = attempt(lookup, frame.body, frame).decoded;
    const { subject, version, name } = named.schema ?? {};
    // A schema that was chosen may read the bytes in another way than the one they name.
    const isSame = named.json === decoded.json && name === decoded.schema?.name;
    return isSame && subject && version ? { type: 'subject', subject, version } : undefined;
  }
}

function attempt(lookup: Lookup, bytes: Uint8Array, frame: Frame | undefined, message?: string): Attempt {
  if ('reason' in lookup) return { decoded: lookup };
  let body: Body = { schema: lookup.schema, bytes };
  let schema = lookup.info;
  try {
    body = bodyOf(lookup.schema, bytes, frame, message);
    if (body.schema.name !== schema.name) schema = { ...schema, name: body.schema.name };
    const json = frame?.json ? oneLine(body.bytes) : body.schema.decode(body.bytes);
    return { decoded: { json, schema }, body, frame };
  } catch (error) {
    return { decoded: { reason: errorMessage(error), schema }, body };
  }
}

/** Behind the frame of a JSON Schema stands JSON, which needs no schema to be read. */
function asPlainJson({ body, json }: Frame): Attempt | undefined {
  const node = body[0] === 0x7b && !json ? parseJson(textOf(body)).node : undefined;
  return node && { decoded: { json: printJson(node), schema: { kind: 'JSON' } } };
}

function oneLine(json: Uint8Array): string {
  const { node, problem } = parseJson(textOf(json));
  if (problem !== undefined) throw new SchemaError(problem.message);
  return printJson(node);
}
