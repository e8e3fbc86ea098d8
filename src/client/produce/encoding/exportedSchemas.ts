/**
 * Preserves the meaning of exported keys and values in the target cluster. One that is encoded again keeps
 * its type. One that keeps its bytes must have a schema ID that the registry resolves to the same data.
 */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { DecodedPayload } from '../../../formats/messages/decoded.ts';
import {
  type ExportedPayload,
  readExportedPayload,
} from '../../../formats/messages/jsonLines/exportedPayload.ts';
import { jsonChecksum } from '../../../formats/messages/jsonLines/jsonChecksum.ts';
import type { ParsedMessage } from '../../../formats/messages/jsonLines/readJsonLine.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import { parseExactly } from '../../../formats/messages/messagePreview.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import {
  type RecordSide,
  readFrame,
  readMessageIndexes,
  type SchemaFrame,
} from '../../../formats/schema/wire.ts';
import type { TopicEncoder } from '../../schemas/encoder.ts';
import { RegistryError, type RegistryService } from '../../schemas/registryService.ts';
import { longBytes } from './classifyPayloads.ts';
import type { StatedSchema } from './loadStatedEncoder.ts';
import {
  EncodingError,
  encodeMessage,
  needsEncoding,
  type PayloadEncoder,
  type PayloadEncoders,
  withOverrides,
  withPayload,
} from './payloadEncoders.ts';
import { TargetSchemas } from './targetSchemas.ts';

export interface SchemaTarget {
  readonly topic: string;
  readonly registry: RegistryService | undefined;
  /**
   * The handling of a schema ID that means something else in the registry. By default, it is replaced, unless
   * that would lose fields. If true, fields can be lost. If false, the bytes are kept.
   */
  readonly mapsSchemaIds?: boolean | undefined;
  /** Loads the schema that a line states. If undefined, such fields are ignored. */
  readonly loadStated?: ((stated: StatedSchema) => Promise<PayloadEncoder>) | undefined;
}

const maxStatedSchemas = 100;

export class ExportedSchemas {
  readonly #target: SchemaTarget;
  readonly #l10n: Localizer;
  readonly #onWarning: (line: number, text: string) => void;
  readonly #warnings = new Set<string>();
  readonly #stated = new BoundedMap<string, PayloadEncoder>(maxStatedSchemas);
  readonly #schemas: TargetSchemas | undefined;

  constructor(target: SchemaTarget, l10n: Localizer, onWarning: (line: number, text: string) => void) {
    this.#target = target;
    this.#l10n = l10n;
    this.#onWarning = onWarning;
    this.#schemas = target.registry && new TargetSchemas(target.topic, target.registry, l10n);
  }

  /** Returns false if `resolve` has nothing to do. Such a line needs no promise. */
  appliesTo({ members }: ParsedMessage): boolean {
    if (this.#target.mapsSchemaIds || members.has('value-format') || members.has('key-format')) return true;
    const hasChecksum = members.has('valueChecksum') || members.has('keyChecksum');
    return hasChecksum || members.has('schema') || members.has('keySchema');
  }

  /**
   * Encodes the sides that need another type or ID. The other sides are left to `encodeMessage`.
   * @throws {EncodingError}
   */
  async resolve(
    parsed: ParsedMessage,
    encoders: PayloadEncoders,
    line: number,
    sides: readonly RecordSide[] = ['key', 'value'],
  ): Promise<ParsedMessage> {
    let result = parsed;
    for (const side of sides) {
      try {
        const message = await this.#resolveSide(result, side, encoders.get(side), line);
        if (message !== undefined)
          result = { ...result, message, encodedSides: [...(result.encodedSides ?? []), side] };
      } catch (error) {
        if (!(error instanceof RegistryError)) throw error;
        const text = this.#l10n.t(
          'The exported schemas cannot be compared with the registry. {0}',
          error.message,
        );
        throw createIdError(line, text);
      }
    }
    return result;
  }

  #resolveSide(
    parsed: ParsedMessage,
    side: RecordSide,
    encoder: PayloadEncoder | undefined,
    line: number,
  ): Promise<MessageToSend | undefined> | undefined {
    const { message, members, editedSides } = parsed;
    const bytes = message[side];
    if (!bytes) return undefined;
    if (members.has(`${side}-format`) && !encoder?.isExplicit)
      return this.#encodeAsStated(parsed, side, line);
    if (encoder !== undefined && needsEncoding(parsed, side, encoder))
      return this.#keepType(parsed, side, encoder, line);
    if (editedSides.includes(side) || this.#target.mapsSchemaIds === false) return undefined;
    const frame = readFrame(side, bytes, message.headers ?? [], this.#target.registry?.idBytes);
    if (frame === undefined || frame.schema.type === 'glue' || frame.schema.type === 'azure')
      return undefined;
    const exported = readExportedPayload(members, side);
    if (exported !== undefined) return this.#checkId(message, exported, frame, line);
    // A long can resemble a schema ID.
    if (!this.#target.mapsSchemaIds || members.has(`${side}Checksum`) || bytes.length === longBytes)
      return undefined;
    const text = this.#l10n.t('"{0}" was not decoded. To map its schema ID, export with the registry.', side);
    throw createIdError(line, text);
  }

  async #encodeAsStated(
    parsed: ParsedMessage,
    side: RecordSide,
    line: number,
  ): Promise<MessageToSend | undefined> {
    const read = (name: string): string => String(JSON.parse(parsed.members.get(`${side}-${name}`) ?? '""'));
    const stated = { side, format: read('format'), schema: read('schema') };
    const cacheKey = JSON.stringify(stated);
    const encoder = this.#stated.get(cacheKey) ?? (await this.#target.loadStated?.(stated));
    if (encoder === undefined) return undefined;
    this.#stated.set(cacheKey, encoder);
    return encodeMessage({ ...parsed, editedSides: [] }, new Map([[side, encoder]]), line);
  }

  async #keepType(
    parsed: ParsedMessage,
    side: RecordSide,
    encoder: PayloadEncoder,
    line: number,
  ): Promise<MessageToSend | undefined> {
    const { schema } = encoder;
    const exported = readExportedPayload(parsed.members, side);
    if (schema === undefined || exported === undefined) return undefined;
    if (exported.name === schema.name && encoder.conflict === undefined) return undefined;
    if (exported.name === undefined) {
      const isSelected = encoder.format.name === 'schema' && encoder.format.message !== undefined;
      if (isSelected || schema.messages.length < 2) return undefined;
      const template =
        '"{0}" has no type name, and its schema has several Protobuf messages. Use a JSON export.';
      const remedy: Remedy = { option: `${side}-message`, goal: 'To select a schema, {0}.' };
      throw new EncodingError(line, template, side).withRemedies('severalTypes', remedy);
    }
    const typed = await this.#findType(exported.name, encoder);
    if (typed !== undefined) {
      const editedSides = parsed.editedSides.filter((edited) => edited === side);
      return encodeMessage(
        { ...parsed, editedSides },
        new Map([[side, { ...encoder, schema: typed, conflict: undefined }]]),
        line,
      );
    }
    if (!encoder.isExplicit) {
      const template = '"{0}" was exported as {1}, but the topic has no schema of that type.';
      throw withOverrides(new EncodingError(line, template, side, exported.name), side, encoder);
    }
    const text = this.#l10n.t(
      '"{0}" was exported as {1}, but is encoded as {2}. To keep the type, register or select its schema.',
      side,
      exported.name,
      schema.name ?? schema.kind,
    );
    this.#warn('type', line, text);
    return undefined;
  }

  /** A Protobuf message, a file or a version that the user has selected is never replaced. */
  async #findType(
    name: string,
    { schema, format, isExplicit }: PayloadEncoder,
  ): Promise<TopicEncoder | undefined> {
    if (format.name !== 'schema' || (isExplicit && format.message !== undefined)) return undefined;
    const typed = schema?.forType(name);
    if (typed !== undefined) return typed;
    const isPinned = format.origin.type !== 'subject' || format.origin.version !== 'latest';
    if (isPinned || schema?.id === undefined || schema.registered === undefined) return undefined;
    for await (const candidate of this.#schemas?.findEncoders(name, [schema.registered.subject]) ?? [])
      if (candidate.kind === schema.kind) return candidate;
    return undefined;
  }

  async #checkId(
    message: MessageToSend,
    exported: ExportedPayload,
    frame: SchemaFrame,
    line: number,
  ): Promise<MessageToSend | undefined> {
    const [schemas, l10n] = [this.#schemas, this.#l10n];
    if (schemas === undefined) return undefined;
    const { side } = exported;
    const exists = await schemas.hasSchema(frame.schema, side);
    const decoded = exists ? await schemas.decode(message, side) : undefined;
    if (await this.#isSameSchema(schemas, decoded, exported, frame)) return undefined;
    const mapped = await this.#mapId(schemas, message, exported, frame, line);
    if (mapped !== undefined) {
      if (!this.#target.mapsSchemaIds)
        this.#warn(
          'mapped',
          line,
          l10n.t('Schema IDs from another registry are replaced with those of this registry.'),
        );
      return mapped;
    }
    const { name, subject, kind } = decoded?.schema ?? {};
    const problem = exists
      ? l10n.t(
          'The schema ID of "{0}" belongs to a different schema in this registry: {1}.',
          side,
          name ?? subject ?? kind ?? '?',
        )
      : l10n.t('The schema ID of "{0}" does not exist in this registry.', side);
    const registerAdvice = l10n.t(
      'Register the exported schema in the subject {0} first.',
      this.#getSubject(side),
    );
    throw createIdError(line, `${problem} ${registerAdvice}`);
  }

  async #isSameSchema(
    schemas: TargetSchemas,
    decoded: DecodedPayload | undefined,
    exported: ExportedPayload,
    frame: SchemaFrame,
  ): Promise<boolean> {
    if (decoded?.schema === undefined) return false;
    const { kind, name, subject } = decoded.schema;
    if ((exported.kind ?? kind) !== kind || (exported.name ?? name) !== name) return false;
    // Every JSON Schema decodes to the same text, so only the subject distinguishes those without a title.
    if (kind === 'JSON' && name === undefined && subject !== undefined && exported.subject !== undefined) {
      if (subject === exported.subject || subject === this.#getSubject(exported.side)) return true;
      // Several subjects can share an ID, and the decoder reports only one of them.
      return await schemas.isInSubject(frame.schema, exported.subject);
    }
    // The window of a windowed key follows the schema's data, so the schema alone cannot decode the key.
    if (decoded.json === undefined) return exported.side === 'key' && exported.json.includes('"windowStart"');
    // A schema that the user selected for the export can produce other JSON than the writer's schema.
    const wasSelected =
      exported.kind !== undefined && frame.schema.type === 'id' && frame.schema.id !== exported.id;
    return wasSelected || !exported.hasChecksum || hasExportedJson(decoded, exported);
  }

  /** Prefers a schema that reads the original bytes, because they can contain unknown Protobuf fields. */
  async #mapId(
    schemas: TargetSchemas,
    message: MessageToSend,
    exported: ExportedPayload,
    frame: SchemaFrame,
    line: number,
  ): Promise<MessageToSend | undefined> {
    const { side, name, json } = exported;
    const topicSubject = this.#getSubject(side);
    const others: TopicEncoder[] = [];
    for await (const encoder of schemas.findEncoders(name, [
      topicSubject,
      exported.subject ?? topicSubject,
    ])) {
      const { kind, messages } = encoder;
      // Without a name, two Protobuf messages with the same fields cannot be distinguished.
      if ((exported.kind ?? kind) !== kind || (name === undefined && messages.length > 1)) continue;
      if (kind === 'JSON' && encoder.encode(json).problems !== undefined) continue;
      others.push(encoder);
      const body = kind === 'PROTOBUF' ? readMessageIndexes(frame)?.body : frame.body;
      if (body === undefined) continue;
      const mapped = withPayload(message, side, encoder.addFrame(body));
      if (hasExportedJson(await schemas.decode(mapped, side), exported)) return mapped;
    }
    for (const encoder of others) {
      const encoded = encoder.encode(json);
      if (encoded.problems !== undefined) continue;
      if (this.#target.mapsSchemaIds || !losesFields(encoder, frame, encoded.bytes))
        return withPayload(message, side, encoded.bytes);
      const template = '"{0}" can lose Protobuf fields, because the schema in this registry differs.';
      const accept: Remedy = { option: 'map-schema-ids', goal: 'To accept that, {0}.' };
      throw new EncodingError(line, template, side).withRemedies('foreignSchemaId', accept, keepBytes);
    }
    return undefined;
  }

  #getSubject(side: RecordSide): string {
    return `${this.#target.topic}-${side}`;
  }

  #warn(kind: string, line: number, text: string): void {
    if (this.#warnings.has(kind)) return;
    this.#warnings.add(kind);
    this.#onWarning(line, text);
  }
}

const keepBytes: Remedy = { option: 'no-map-schema-ids', goal: 'To keep the bytes, {0}.' };

function createIdError(line: number, text: string): EncodingError {
  return new EncodingError(line, '{0}', text).withRemedies('foreignSchemaId', keepBytes);
}

/**
 * An encoder rejects a field of the JSON that its schema lacks. The JSON has no unknown Protobuf fields, so
 * only the size of the data shows their loss.
 */
function losesFields(encoder: TopicEncoder, frame: SchemaFrame, encoded: Uint8Array): boolean {
  if (encoder.kind !== 'PROTOBUF') return false;
  const original = readMessageIndexes(frame)?.body ?? frame.body;
  return encoded.length < encoder.addFrame(original).length;
}

function hasExportedJson(decoded: DecodedPayload | undefined, { json }: ExportedPayload): boolean {
  if (decoded?.json === undefined) return false;
  if (decoded.json === json) return true;
  const checksum = jsonChecksum(json);
  if (jsonChecksum(decoded.json) === checksum) return true;
  // MCP returns long integers as strings.
  return jsonChecksum(JSON.stringify(parseExactly(decoded.json))) === checksum;
}
