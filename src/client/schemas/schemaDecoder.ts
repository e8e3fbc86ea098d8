/**
 * Decodes a key or value with a schema. Avro and Protobuf data contain no names, so any other schema than the
 * writer's can give a value another meaning. The schema whose ID is in the message therefore decides, except:
 *
 * - The user's own choice forces another type, but not another version of the same type.
 * - An entry of `.eddy/schemas.json` replaces another type if the message may come from another registry.
 *
 * Decoding never throws. If it fails, the result contains the reason.
 */

import { errorMessage } from '../../base/errors.ts';
import { asBuffer, decodeUtf8 } from '../../formats/messages/bytes.ts';
import { isErrorHeader } from '../../formats/messages/deadLetters/deadLetter.ts';
import type { DecodedPayload } from '../../formats/messages/decoded.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import { isFailureName } from '../../formats/naming/derivedTopics.ts';
import { withoutNamespace } from '../../formats/schema/avro/types.ts';
import { parseJson, printJson } from '../../formats/schema/exactJson.ts';
import type { SchemaOrigin } from '../../formats/schema/origin.ts';
import { type Schema, SchemaError, type SchemaSource } from '../../formats/schema/schema.ts';
import { type RecordSide, readFrame, type SchemaFrame } from '../../formats/schema/wire.ts';
import { extractFrameBody, type FrameBody, isProtobuf } from './frameBody.ts';
import { type CacheOptions, type KnownSchema, SchemaCache, type SchemaLookup } from './schemaCache.ts';
import { topicForSubject } from './schemaNames.ts';
import { contextPrefix } from './subjectContext.ts';
import { isTeamChoice, type SchemaChoice } from './topicChoices.ts';

type RecordData = Pick<ReceivedRecord, 'topic' | 'key' | 'value' | 'headers'>;
type SideChoices = { readonly [side in RecordSide]?: SchemaChoice | undefined };

export interface SchemaDecoderOptions extends CacheOptions {
  readonly choices: SideChoices;
}

/** A decoded key or value, with details that are too expensive to compute for every message. */
export interface InspectedPayload {
  readonly decoded: DecodedPayload;
  /** The number of Protobuf fields that are not in the schema and therefore missing from the JSON. */
  readonly unknownFields: number;
  /** The message names of the Protobuf schema. */
  readonly messages: readonly string[];
  /**
   * The schema to use for publishing the decoded JSON as an identical message. If undefined, only the raw
   * bytes can reproduce the message.
   */
  readonly origin: SchemaOrigin | undefined;
}

export interface DecodeAttempt {
  readonly decoded: DecodedPayload;
  /** Set if the schema was loaded, even if the bytes do not match it. */
  readonly source?: SchemaSource;
  readonly body?: FrameBody;
  readonly frame?: SchemaFrame | undefined;
}

export class SchemaDecoder {
  /** A warning about the first ID whose two schemas decoded a message differently. */
  ambiguity: string | undefined;
  readonly cache: SchemaCache;
  readonly #options: SchemaDecoderOptions;

  constructor(options: SchemaDecoderOptions) {
    this.#options = options;
    this.cache = new SchemaCache(options);
  }

  /** Returns undefined if no schema applies. */
  async decode(record: RecordData, side: RecordSide): Promise<DecodedPayload | undefined> {
    return (await this.decodeWithDetails(record, side))?.decoded;
  }

  /** Like `decode`, but with details. */
  async inspect(record: ReceivedRecord, side: RecordSide): Promise<InspectedPayload | undefined> {
    const result = await this.decodeWithDetails(record, side);
    if (result === undefined) return undefined;
    const { decoded, body, frame } = result;
    const protobuf = body && isProtobuf(body.schema) ? body.schema : undefined;
    const messages = protobuf?.messages ?? [];
    if (body === undefined || decoded.json === undefined || frame?.json) {
      return { decoded, messages, unknownFields: 0, origin: undefined };
    }
    const unknownFields = protobuf?.unknownFields(body.bytes) ?? 0;
    const reencoded = body.schema.encode(decoded.json);
    // A key must encode to the same bytes, or it would go to a different partition.
    const isSame =
      reencoded.problems === undefined && (side === 'value' || asBuffer(reencoded.bytes).equals(body.bytes));
    const origin = isSame && unknownFields === 0 ? await this.#findOrigin(record, side, result) : undefined;
    return { decoded, messages, unknownFields, origin };
  }

  hasSchema(record: ReceivedRecord, side: RecordSide): boolean {
    return (
      record[side] !== null && (this.hasChosenSchema(side) || this.#readFrame(record, side) !== undefined)
    );
  }

  hasChosenSchema(side: RecordSide): boolean {
    const choice = this.#options.choices[side];
    return (choice?.file ?? choice?.source ?? choice?.subject) !== undefined;
  }

  /**
   * Returns all schemas that may decode the bytes of a message without a schema header. Returns undefined if
   * there is none, if one is not loaded, or if the frame has no numeric ID.
   */
  peekSources(topic: string, side: RecordSide, bytes: Uint8Array): readonly SchemaSource[] | undefined {
    const { choices, registry } = this.#options;
    const name = this.#detectFrame(side, bytes, [])?.schema;
    if (name !== undefined && name.type !== 'id') return undefined;
    const sources: (SchemaSource | undefined)[] = [];
    if (this.hasChosenSchema(side)) sources.push(this.cache.peekByChoice(choices[side] ?? {}));
    if (name && registry) sources.push(this.cache.peekById(name.id, this.#getSubject({ topic }, side)));
    return sources.length > 0 && sources.every((source) => source !== undefined) ? sources : undefined;
  }

  /** Returns true if a header of the record identifies the schema. */
  hasSchemaHeader(record: ReceivedRecord, side: RecordSide): boolean {
    return this.#readFrame(record, side)?.body === record[side];
  }

  /** Returns the subject that selects the registry context of the schema IDs. */
  #getSubject({ topic }: Pick<ReceivedRecord, 'topic'>, side: RecordSide): string {
    return this.#options.choices[side]?.subject ?? `${topic}-${side}`;
  }

  #readFrame(record: RecordData, side: RecordSide): SchemaFrame | undefined {
    const { choices } = this.#options;
    const bytes = record[side];
    if (bytes === null || choices[side]?.frame === 'none') return undefined;
    return this.#detectFrame(side, bytes, record.headers);
  }

  #detectFrame(side: RecordSide, bytes: Uint8Array, headers: RecordData['headers']): SchemaFrame | undefined {
    const { registry } = this.#options;
    const frame = readFrame(side, bytes, headers, registry?.idBytes);
    if (frame !== undefined || !registry?.detectsIdFormat) return frame;
    // The first half of an 8-byte ID is 0, which is not a valid ID. Apicurio 2 writes global IDs by default.
    const longFrame = readFrame(side, bytes, headers, 8);
    if (longFrame?.schema.type !== 'id') return undefined;
    return { ...longFrame, schema: { type: 'globalId', id: longFrame.schema.id } };
  }

  async decodeWithDetails(record: RecordData, side: RecordSide): Promise<DecodeAttempt | undefined> {
    const bytes = record[side];
    if (bytes === null) return undefined;
    const choice = this.#options.choices[side] ?? {};
    const frame = this.#readFrame(record, side);
    const chosen = await this.cache.getByChoice(choice);
    if (frame === undefined) return chosen && this.#decodeWithChoice(chosen, choice, bytes, undefined);
    const writer = await this.cache.getByName(frame.schema, this.#getSubject(record, side), choice);
    const forcedMessage = chosen === undefined && !isTeamChoice(choice) ? choice.message : undefined;
    const written = this.#decodeFrame(writer, bytes, frame, forcedMessage);
    const isWritten = written.decoded.json !== undefined;
    let choiceResult: DecodeAttempt | undefined;
    if (chosen !== undefined) {
      const mayReplace = 'reason' in writer || !isTeamChoice(choice) || mayBeCopied(record, writer);
      if (mayReplace && !(isWritten && isSameType(written, chosen, choice)))
        choiceResult = this.#decodeWithChoice(chosen, choice, bytes, frame);
      if (choiceResult?.decoded.json !== undefined) return choiceResult;
    }
    if (isWritten) return written;
    // Avro data starts with a zero byte if its first field is null or 0. It can then be mistaken for a schema
    // ID prefix, so it is also decoded without a prefix.
    const unframed =
      chosen && choice.frame === undefined && tryDecode(chosen, bytes, undefined, choice.message);
    if (unframed && unframed.decoded.json !== undefined) return unframed;
    if (choiceResult !== undefined && !written.decoded.isRegistryFailure) return choiceResult;
    if (side === 'key' && chosen === undefined && this.#hasLongKey(record, frame)) return undefined;
    return decodePlainJson(frame) ?? written;
  }

  /**
   * Many keys are 8-byte integers. Their first byte is usually zero, so they can be mistaken for a schema ID
   * prefix. While the registry is down, the key of a value with a schema ID is as likely to have one too.
   */
  #hasLongKey(record: RecordData, keyFrame: SchemaFrame): boolean {
    if (record.key?.length !== 8 || keyFrame.body === record.key) return false;
    return !this.cache.isRegistryDown || this.#readFrame(record, 'value') === undefined;
  }

  /** Uses the alternative of an Apicurio ID only if it is the one schema that fits the bytes. */
  #decodeFrame(lookup: SchemaLookup, bytes: Uint8Array, frame: SchemaFrame, message?: string): DecodeAttempt {
    const byContentId = tryDecode(lookup, bytes, frame, message);
    if ('reason' in lookup || lookup.alternative === undefined) return byContentId;
    const byGlobalId = tryDecode(lookup.alternative, bytes, frame, message);
    if (!isExact(byGlobalId)) return byContentId;
    if (!isExact(byContentId)) return byGlobalId;
    if (byContentId.decoded.json === byGlobalId.decoded.json) return byContentId;
    const { l10n } = this.#options;
    const warning = l10n.t(
      'Schema ID {0} is ambiguous: Apicurio has different schemas with this content ID and this global ID. Eddy used the content ID, so field names may be wrong. Select the kind in the registry settings, with --apicurio-id, or with apicurio.registry.use-id in the properties file.',
      String(lookup.info.id),
    );
    this.ambiguity ??= warning;
    return { ...byContentId, decoded: { ...byContentId.decoded, warning } };
  }

  #decodeWithChoice(
    chosen: SchemaLookup,
    choice: SchemaChoice,
    bytes: Uint8Array,
    frame: SchemaFrame | undefined,
  ): DecodeAttempt {
    const actualFrame = frame === undefined ? 'none' : frame.schema.type === 'glue' ? 'glue' : 'confluent';
    if (choice.frame !== undefined && choice.frame !== actualFrame) {
      const { l10n } = this.#options;
      return { decoded: { reason: l10n.t('The bytes do not start with the frame "{0}".', choice.frame) } };
    }
    return tryDecode(chosen, bytes, frame, choice.message);
  }

  /**
   * Returns the schema that can be used to publish the same bytes again. This is a schema file if the bytes
   * have no schema ID prefix, and a subject if they have Confluent's prefix.
   */
  async #findOrigin(
    record: ReceivedRecord,
    side: RecordSide,
    { decoded, frame }: DecodeAttempt,
  ): Promise<SchemaOrigin | undefined> {
    const path = decoded.schema?.file;
    if (frame === undefined) return path === undefined ? undefined : { type: 'file', path };
    if (frame.schema.type !== 'id' || frame.headerIndexes || this.#options.registry?.idBytes !== 4)
      return undefined;
    const lookup = await this.cache.getByName(frame.schema, this.#getSubject(record, side));
    const decodedByFrame = tryDecode(lookup, frame.body, frame).decoded;
    const { subject, version, name } = decodedByFrame.schema ?? {};
    // A chosen schema may decode the bytes differently from the schema in the frame.
    const isSame = decodedByFrame.json === decoded.json && name === decoded.schema?.name;
    return isSame && subject && version ? { type: 'subject', subject, version } : undefined;
  }
}

/**
 * Returns true if only the subjects of other topics have the message's ID, as after a copy from another
 * registry. Dead letters and retries have such IDs by design.
 */
function mayBeCopied({ topic, headers }: RecordData, { subjects }: KnownSchema): boolean {
  if (subjects === undefined || isFailureName(topic)) return false;
  if (headers.some(({ key }) => isErrorHeader(key))) return false;
  return subjects.every((subject) => {
    const owner = topicForSubject(subject.slice(contextPrefix(subject).length));
    return owner !== undefined && owner !== topic;
  });
}

/** A Protobuf file without a chosen message stands for all its messages, whose order can change. */
function isSameType({ body }: DecodeAttempt, chosen: SchemaLookup, { message }: SchemaChoice): boolean {
  if ('reason' in chosen || chosen.schema.kind !== body?.schema.kind) return false;
  const writerNames = listNames(body.schema);
  if (!isProtobuf(chosen.schema)) return listNames(chosen.schema).some((name) => writerNames.includes(name));
  const chosenNames = message === undefined ? chosen.schema.messages : [message];
  return chosenNames.some((name) => writerNames.includes(name));
}

/** Avro's schema resolution ignores the namespace of a type. */
function listNames({ kind, name = '', aliases = [] }: Schema): readonly string[] {
  const names = [name, ...aliases];
  return kind === 'AVRO' ? names.map(withoutNamespace) : names;
}

function tryDecode(
  lookup: SchemaLookup,
  bytes: Uint8Array,
  frame: SchemaFrame | undefined,
  message?: string,
): DecodeAttempt {
  if ('reason' in lookup) return { decoded: lookup };
  let body: FrameBody = { schema: lookup.schema, bytes };
  let schema = lookup.info;
  try {
    body = extractFrameBody(lookup.schema, bytes, frame, message);
    if (body.schema.name !== schema.name) schema = { ...schema, name: body.schema.name };
    const json = frame?.json ? toSingleLineJson(body.bytes) : body.schema.decode(body.bytes);
    return { decoded: { json, schema }, body, frame, source: lookup.source };
  } catch (error) {
    return { decoded: { reason: errorMessage(error), schema }, body, frame, source: lookup.source };
  }
}

/** Avro rejects bytes that are left over, but Protobuf skips unknown fields. */
function isExact({ decoded, body }: DecodeAttempt): boolean {
  if (decoded.json === undefined || body === undefined) return false;
  return !isProtobuf(body.schema) || body.schema.unknownFields(body.bytes) === 0;
}

/** The payload of a JSON Schema message is plain JSON, which can be read without the schema. */
function decodePlainJson({ body, json }: SchemaFrame): DecodeAttempt | undefined {
  const node = body[0] === 0x7b && !json ? parseJson(decodeUtf8(body)).node : undefined;
  return node && { decoded: { json: printJson(node), schema: { kind: 'JSON' } } };
}

function toSingleLineJson(json: Uint8Array): string {
  const { node, problem } = parseJson(decodeUtf8(json));
  if (problem !== undefined) throw new SchemaError(problem.message);
  return printJson(node);
}
