/**
 * Chooses the encoders of a topic for which the user has selected none. The order of evidence is: the topic's
 * entry in `.eddy/schemas.json`, its subject, and its recent messages.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { decodeLosslessText } from '../../../formats/messages/bytes.ts';
import type { SchemaInfo } from '../../../formats/messages/decoded.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { RequestedSchema } from '../../../formats/schema/origin.ts';
import { type RecordSide, readFrame } from '../../../formats/schema/wire.ts';
import { trySampleTopic } from '../../formats/loadTopicShape.ts';
import { type EncoderContext, type EncoderFailure, loadEncoder } from '../../schemas/encoder.ts';
import { SchemaDecoder } from '../../schemas/schemaDecoder.ts';
import { findTopicChoice } from '../../schemas/topicChoices.ts';
import type { KeySampleSource } from '../send/detectPartitioner.ts';
import type { PayloadEncoder } from './payloadEncoders.ts';
import { findTopicFormat, hasSchemaEntry, topicSchemaRequest } from './topicEncoders.ts';

export interface PublishTopic extends EncoderContext {
  readonly service: KeySampleSource;
  readonly topic: string;
  onWarning(text: string, remedies?: readonly Remedy[]): void;
}

/** Fewer messages without a schema can be tests of a consumer's error handling. */
const minPlainMessages = 5;
const longBytes = 8;
const registryGraceMs = 500;

export class DefaultEncoders {
  readonly #target: PublishTopic;
  readonly #omitsId: boolean;
  #sample: Promise<readonly StoredRecord[]> | undefined;

  /** @param omitsId if true, only a schema file is used, and no schema ID is written */
  constructor(target: PublishTopic, omitsId = false) {
    this.#target = omitsId ? { ...target, registry: undefined } : target;
    this.#omitsId = omitsId;
  }

  /**
   * Returns undefined if the side is sent unchanged. If no schema can be chosen, the encoder has a `problem`,
   * so that tombstones and exported bytes can still be sent.
   */
  async choose(side: RecordSide): Promise<PayloadEncoder | undefined> {
    const { choices, topic } = this.#target;
    const format = findTopicFormat(choices, topic, side);
    if (format !== undefined && format.name !== 'schema') return { format, isExplicit: false };
    if (hasSchemaEntry(choices, topic, side)) {
      const entryEncoder = await this.#load(side, format ?? topicSchemaRequest);
      return (await this.lacksSchemaId(side, entryEncoder)) ? this.#rejectWithoutRegistry() : entryEncoder;
    }
    if (this.#omitsId || findTopicChoice(choices, topic, side)?.frame === 'none') return undefined;
    const loading = loadEncoder({ ...topicSchemaRequest, topic, side }, this.#target);
    const [isSlow, records] = await Promise.all([isRegistrySlow(loading), this.#readSample(side)]);
    const framed = records.filter((record) => this.#hasFrame(record, side));
    if (isSlow && framed.length === 0 && (await this.#isPlainTopic('value'))) return undefined;
    const loaded = await loading;
    if (loaded.failure !== undefined) return await this.#chooseWithoutSubject(side, loaded.failure, framed);
    const schema = loaded.encoder;
    if (framed.length === 0 && (await this.#isPlainTopic(side))) {
      const subject = `${topic}-${side}`;
      this.#target.onWarning(`The ${side}s are sent as text, like the recent ones in ${topic}.`, [
        { option: `${side}-schema`, value: subject, goal: 'To use the subject, {0}.' },
      ]);
      return undefined;
    }
    const encoder: PayloadEncoder = {
      format: { ...topicSchemaRequest, name: 'schema', kind: schema.kind },
      schema,
      isExplicit: false,
    };
    const hasOneType = schema.messages.length < 2 || findTopicChoice(choices, topic, side)?.message;
    if (hasOneType && side === 'value') return encoder;
    return (await this.#followMessages(side, framed)) ?? encoder;
  }

  /** Returns true if the entry or the recent messages show a schema. It sends no request to the registry. */
  async showsSchema(side: RecordSide): Promise<boolean> {
    const { choices, topic } = this.#target;
    if (hasSchemaEntry(choices, topic, side)) return true;
    return (await this.#readSample(side)).some((record) => this.#hasFrame(record, side));
  }

  /** Returns true if the encoder's file is used without a schema ID, but most recent messages have one. */
  async lacksSchemaId(side: RecordSide, { schema }: PayloadEncoder): Promise<boolean> {
    const { registry, choices, topic, l10n } = this.#target;
    if (this.#omitsId || registry !== undefined || schema?.file === undefined) return false;
    if (findTopicChoice(choices, topic, side)?.frame === 'none') return false;
    const records = await this.#readSample(side);
    const candidates = records.filter((record) => this.#hasFrame(record, side));
    if (mayBeLongs(candidates, side)) return false;
    // Avro data whose first field is null or 0 also starts like a schema ID.
    const decoder = new SchemaDecoder({
      choices: { [side]: { file: schema.file, frame: 'none' } },
      registry,
      l10n,
    });
    const decoded = await Promise.all(candidates.map((record) => decoder.decode(record, side)));
    return decoded.filter((payload) => payload?.json === undefined).length > records.length / 2;
  }

  async #chooseWithoutSubject(
    side: RecordSide,
    failure: EncoderFailure,
    framed: readonly StoredRecord[],
  ): Promise<PayloadEncoder | undefined> {
    const { topic, l10n, onWarning } = this.#target;
    const records = await this.#readSample(side);
    if (failure.cause === 'registry') {
      if (framed.length > 0) return rejectFor(failure);
      if (records.length === 0 && side === 'value')
        onWarning(`Eddy could not check whether ${topic} has a schema. ${failure.message}`);
      return undefined;
    }
    const isMissing = failure.cause === 'noRegistry' || failure.toRegister !== undefined;
    if (!isMissing) return rejectFor(failure);
    // A dead-letter topic can have a few messages of any kind.
    if (framed.length <= records.length / 2) return undefined;
    const followed = await this.#followMessages(side, framed);
    if (followed !== undefined || mayBeLongs(framed, side)) return followed;
    if (failure.cause === 'noRegistry') return this.#rejectWithoutRegistry();
    return rejectWith(l10n.t('The recent messages have schema IDs that Eddy cannot find in the registry.'));
  }

  #rejectWithoutRegistry(): PayloadEncoder {
    const { l10n } = this.#target;
    return rejectWith(l10n.t('The recent messages have schema IDs, but no schema registry is selected.'));
  }

  /** Selects the subject and the Protobuf message of the recent messages. Returns undefined if unknown. */
  async #followMessages(
    side: RecordSide,
    framed: readonly StoredRecord[],
  ): Promise<PayloadEncoder | undefined> {
    const { registry, l10n } = this.#target;
    const decoder = new SchemaDecoder({ registry, choices: {}, l10n });
    const types = new Map<string, SchemaInfo>();
    for (const record of framed) {
      const decoded = await decoder.decode(record, side);
      if (decoded?.json === undefined || decoded.schema?.subject === undefined) continue;
      const name = decoded.schema.name ?? decoded.schema.subject;
      if (!types.has(name)) types.set(name, decoded.schema);
    }
    const [type] = types.values();
    if (type === undefined) return undefined;
    // The schema ID is a part of a key's bytes. With a newer ID, a tombstone would not delete its key.
    const version = side === 'key' ? (type.version ?? 'latest') : 'latest';
    const encoder = await this.#load(side, {
      kind: type.kind,
      origin: { type: 'subject', subject: type.subject, version },
      message: type.kind === 'PROTOBUF' ? type.name : undefined,
    });
    if (types.size === 1) return encoder;
    const names = [...types.keys()].sort().join(', ');
    return { ...encoder, problem: l10n.t('The recent messages have several types: {0}.', names) };
  }

  async #load(side: RecordSide, requested: RequestedSchema): Promise<PayloadEncoder> {
    const loaded = await loadEncoder({ ...requested, topic: this.#target.topic, side }, this.#target);
    if (loaded.failure !== undefined) return rejectFor(loaded.failure);
    const schema = loaded.encoder;
    return { format: { ...requested, name: 'schema', kind: schema.kind }, schema, isExplicit: false };
  }

  /** A team can register a schema only as documentation. Its consumers then cannot read a schema ID. */
  async #isPlainTopic(side: RecordSide): Promise<boolean> {
    const records = await this.#readSample(side);
    if (records.length < minPlainMessages) return false;
    const own = await this.#target.service.listOwnRanges(this.#target.topic).catch(() => []);
    const isOwn = ({ partition, offset }: StoredRecord): boolean =>
      own.some((range) => range.partition === partition && range.start <= offset && offset < range.end);
    const others = records.filter((record) => !isOwn(record)).flatMap((record) => record[side] ?? []);
    return (
      others.length >= minPlainMessages && others.every((bytes) => decodeLosslessText(bytes) !== undefined)
    );
  }

  /** Returns the recent messages in which the side is not null. */
  async #readSample(side: RecordSide): Promise<readonly StoredRecord[]> {
    this.#sample ??= trySampleTopic(this.#target.service, this.#target.topic);
    return (await this.#sample).filter((record) => record[side] !== null);
  }

  #hasFrame(record: StoredRecord, side: RecordSide): boolean {
    const bytes = record[side];
    return (
      bytes !== null && readFrame(side, bytes, record.headers, this.#target.registry?.idBytes) !== undefined
    );
  }
}

/** Returns true if the request is still pending when a topic without a schema should no longer wait. */
export function isRegistrySlow(request: Promise<unknown>): Promise<boolean> {
  return Promise.race([request.then(() => false), sleep(registryGraceMs, true, { ref: false })]);
}

function rejectFor({ message, cause }: EncoderFailure): PayloadEncoder {
  return { ...rejectWith(message), hasRule: cause === 'rule' };
}

/** The encoder writes nothing, so its kind is arbitrary. */
function rejectWith(problem: string): PayloadEncoder {
  return { format: { ...topicSchemaRequest, name: 'schema', kind: 'AVRO' }, isExplicit: false, problem };
}

/** A long can resemble a schema ID. */
function mayBeLongs(records: readonly StoredRecord[], side: RecordSide): boolean {
  return records.every((record) => record[side]?.length === longBytes);
}
