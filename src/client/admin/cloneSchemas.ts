/**
 * Replaces the schema IDs of cloned messages with those of the target's registry. Unlike an export, a clone
 * has the text of each schema. It therefore finds the identical schema, or registers it.
 */
import { errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import { asBuffer } from '../../formats/messages/bytes.ts';
import type { MessageToSend, StoredRecord } from '../../formats/messages/message.ts';
import type { SchemaSource } from '../../formats/schema/schema.ts';
import { type RecordSide, readFrame } from '../../formats/schema/wire.ts';
import { withPayload } from '../produce/encoding/payloadEncoders.ts';
import { loadEncoder, type TopicEncoder } from '../schemas/encoder.ts';
import { linkSource, lookUpSource, registerSource, trackRegistrations } from '../schemas/registerSource.ts';
import { RegistryError, type RegistryService } from '../schemas/registryService.ts';
import { type DecodeAttempt, SchemaDecoder } from '../schemas/schemaDecoder.ts';
import { noChoices } from '../schemas/topicChoices.ts';

interface ClonedSchema {
  /** The subject in the target's registry. */
  readonly subject: string;
  /** The version in the source's registry, or 0 if it is unknown. */
  readonly sourceVersion: number;
  readonly source: SchemaSource;
}

export interface MissingSchema extends ClonedSchema {
  /** The subjects of the references that the target also lacks. */
  readonly referenceSubjects: readonly string[];
}

interface RegistryTopic {
  readonly registry?: RegistryService | undefined;
  readonly topic: string;
}

const sides = ['key', 'value'] as const;
const longBytes = 8;
/** Registries assign IDs in sequence. A larger unknown ID is the start of other data, such as a UUID. */
const maxPlausibleId = 2 ** 24;
const maxSchemas = 1_000;

export class CloneSchemas {
  /** False if both topics use the same registry, or if neither has one. */
  readonly isNeeded: boolean;
  /** The subjects that got a new version. */
  readonly registeredSubjects = new Set<string>();
  /** The number of keys and values that keep the schema ID of the source. */
  unmappedCount = 0;
  hasChangedKeys = false;
  readonly #sourceTopic: string;
  readonly #target: RegistryTopic;
  readonly #l10n: Localizer;
  readonly #decoder: SchemaDecoder;
  readonly #schemas = new Map<string, ClonedSchema>();
  readonly #encoders = new Map<ClonedSchema, TopicEncoder>();

  constructor(source: RegistryTopic, target: RegistryTopic, l10n: Localizer) {
    this.isNeeded = source.registry?.url !== target.registry?.url;
    this.#sourceTopic = source.topic;
    this.#target = target;
    this.#l10n = l10n;
    // Without a registry in the target, no schema is needed.
    const registry = target.registry && source.registry;
    this.#decoder = new SchemaDecoder({ registry, choices: {}, l10n });
  }

  /** The warning about an Apicurio ID that identifies two schemas. */
  get ambiguity(): string | undefined {
    return this.#decoder.ambiguity;
  }

  /**
   * Collects the record's schemas for `listMissing`. It changes nothing.
   * @throws {RegistryError}
   */
  async inspect(record: StoredRecord): Promise<void> {
    for (const side of sides) await this.#findSchema(record, side);
  }

  /** Returns the collected schemas that the target lacks, oldest version first. */
  async listMissing(): Promise<readonly MissingSchema[]> {
    const { registry } = this.#target;
    if (registry === undefined) return [];
    const missing: MissingSchema[] = [];
    for (const schema of this.#schemas.values()) {
      if ((await lookUpSource(registry, schema.subject, schema.source)) !== undefined) continue;
      const linked = await linkSource(registry, schema.subject, schema.source);
      missing.push({ ...schema, referenceSubjects: linked.missing });
    }
    return missing.sort((left, right) => left.sourceVersion - right.sourceVersion);
  }

  /**
   * Returns the schema's version in the target, and registers it if necessary.
   * @throws {RegistryError}
   */
  async ensureRegistered({ subject, source }: ClonedSchema): Promise<number> {
    const [{ registry }, l10n] = [this.#target, this.#l10n];
    if (registry === undefined) throw new Error('The target of the clone has no registry.');
    const existing = await lookUpSource(registry, subject, source);
    if (existing !== undefined) return existing.version;
    const tracked = trackRegistrations(registry, this.registeredSubjects);
    try {
      return (await registerSource(tracked, subject, source)).version;
    } catch (error) {
      if (!(error instanceof RegistryError) || error.failure !== 'incompatible') throw error;
      const text = l10n.t(
        'The target subject {0} rejects a schema as incompatible. Change its compatibility level, or use another topic name. {1}',
        subject,
        errorMessage(error),
      );
      throw new RegistryError('incompatible', text);
    }
  }

  /**
   * Returns `message`, the copy of `record`, with the IDs of the target.
   * @throws {RegistryError}
   */
  async map(record: StoredRecord, message: MessageToSend): Promise<MessageToSend> {
    let mapped = message;
    for (const side of sides) {
      const found = await this.#findSchema(record, side);
      if (found === undefined) continue;
      const encoder = this.#encoders.get(found.schema) ?? (await this.#loadEncoder(found.schema, side));
      const bytes = replaceFrame(found.attempt, encoder);
      if (bytes === undefined) this.unmappedCount++;
      else mapped = withPayload(mapped, side, bytes);
    }
    if (mapped.key && record.key && !asBuffer(mapped.key).equals(record.key)) this.hasChangedKeys = true;
    return mapped;
  }

  async #findSchema(
    record: StoredRecord,
    side: RecordSide,
  ): Promise<{ readonly schema: ClonedSchema; readonly attempt: DecodeAttempt } | undefined> {
    const attempt = await this.#decoder.decodeWithDetails(record, side);
    const { lastProblem } = this.#decoder.cache;
    if (lastProblem !== undefined) throw new RegistryError('rejected', lastProblem);
    if (attempt === undefined) return undefined;
    const { decoded, source, frame } = attempt;
    // A long can resemble a schema ID.
    if (decoded.json === undefined && record[side]?.length === longBytes) return undefined;
    if (source === undefined && hasImplausibleId(record, side)) return undefined;
    if (source === undefined || this.#mayBeOtherData(record, side, attempt)) {
      this.unmappedCount++;
      return undefined;
    }
    const { id, subject, name, version = 0 } = decoded.schema ?? {};
    const key = JSON.stringify([side, frame?.schema, id, subject, name]);
    let schema = this.#schemas.get(key);
    if (schema === undefined) {
      if (this.#schemas.size === maxSchemas)
        throw new RegistryError('rejected', this.#l10n.t('Eddy clones at most {0} schemas.', maxSchemas));
      schema = { subject: this.#chooseSubject(side, subject, name), sourceVersion: version, source };
      this.#schemas.set(key, schema);
    }
    return { schema, attempt };
  }

  /** Binary data can start like the prefix of an unrelated schema. Replacing that ID would corrupt it. */
  #mayBeOtherData(record: StoredRecord, side: RecordSide, { decoded, frame }: DecodeAttempt): boolean {
    const { subject = '' } = decoded.schema ?? {};
    const isIdInHeader = frame?.body === record[side];
    if (isIdInHeader || subject === `${this.#sourceTopic}-${side}`) return false;
    if (decoded.json === undefined) return true;
    // The last three bytes of a long can match a small schema by chance.
    return side === 'key' && record.key?.length === longBytes && subject.endsWith('-value');
  }

  /** Follows the subject name strategy of the source. */
  #chooseSubject(side: RecordSide, sourceSubject: string | undefined, typeName: string | undefined): string {
    const { topic } = this.#target;
    if (typeName !== undefined && sourceSubject === typeName) return typeName;
    if (sourceSubject === `${this.#sourceTopic}-${typeName}`) return `${topic}-${typeName}`;
    return `${topic}-${side}`;
  }

  async #loadEncoder(schema: ClonedSchema, side: RecordSide): Promise<TopicEncoder> {
    const { topic, registry } = this.#target;
    const version = await this.ensureRegistered(schema);
    const origin = { type: 'subject', subject: schema.subject, version } as const;
    const loaded = await loadEncoder(
      { topic, side, origin, kind: undefined, message: undefined },
      { registry, choices: noChoices, folder: '.', l10n: this.#l10n },
    );
    // A clone replaces only the frame, so a rule does not apply.
    const encoder = loaded.failure === undefined ? loaded.encoder : loaded.local;
    if (encoder === undefined) throw new RegistryError('rejected', loaded.failure?.message ?? '');
    this.#encoders.set(schema, encoder);
    return encoder;
  }
}

function hasImplausibleId(record: StoredRecord, side: RecordSide): boolean {
  const bytes = record[side];
  const identifier = bytes && readFrame(side, bytes, record.headers)?.schema;
  return identifier?.type === 'id' && identifier.id > maxPlausibleId;
}

/** Keeps the bytes of the body, which can be corrupt or contain unknown Protobuf fields. */
function replaceFrame(
  { decoded, frame, body }: DecodeAttempt,
  encoder: TopicEncoder,
): Uint8Array | undefined {
  if (frame === undefined || body === undefined) return undefined;
  if (encoder.kind === 'PROTOBUF') {
    // The message type of a corrupt value is not certain.
    if (decoded.json === undefined) return undefined;
    return encoder.forType(body.schema.name ?? '')?.addFrame(body.bytes);
  }
  if (!frame.json) return encoder.addFrame(frame.body);
  const encoded = encoder.encode(decoded.json ?? '');
  return encoded.problems === undefined ? encoded.bytes : undefined;
}
