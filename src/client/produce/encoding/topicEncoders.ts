/**
 * Loads the encoders of a topic for which the user has selected none. It applies the topic's entry in
 * `.eddy/schemas.json`, or else collects the evidence from which `chooseSchema` decides.
 */

import { readFormat } from '../../../formats/kafkaFile/formats.ts';
import {
  chooseSchema,
  describeMissingRegistry,
  findUnexpectedId,
  listOverrides,
  type SchemaConflict,
  type SchemaDecision,
  type SubjectEvidence,
} from '../../../formats/messages/chooseSchema.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import { parseSchemaOrigin, type RequestedSchema } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import type { ClusterService } from '../../clusterService.ts';
import {
  type EncoderContext,
  type LoadedEncoder,
  loadEncoder,
  type TopicEncoder,
} from '../../schemas/encoder.ts';
import { isFromOtherContext } from '../../schemas/subjectContext.ts';
import { findTopicChoice } from '../../schemas/topicChoices.ts';
import type { ProjectGuard } from '../projectGuard.ts';
import { type RecentMessages, type SampleSource, TopicEvidence } from '../topicEvidence.ts';
import { classifyPayloads, classifyWithSchema } from './classifyPayloads.ts';
import type { PayloadEncoder, PayloadEncoders } from './payloadEncoders.ts';

export interface EncodedTopic extends EncoderContext {
  /** If undefined, the topic counts as empty. */
  readonly service?: (SampleSource & Partial<Pick<ClusterService, 'profile'>>) | undefined;
  /** True for the seeds of a reset. Their encoding must not depend on the messages that it removes. */
  readonly assumesEmptyTopics?: boolean | undefined;
  /** True if the encoders are only for a sample or a hint, which need not wait for the cluster file. */
  readonly isPreview?: boolean;
  /** Shares the read of the topic with the partitioner and the warnings. */
  readonly evidence?: TopicEvidence | undefined;
  /** Ends the retries of the check against the cluster file. */
  readonly signal?: AbortSignal | undefined;
  readonly topic: string;
  onWarning?(text: string, remedies?: readonly Remedy[]): void;
}

/** Selects the topic's entry in `.eddy/schemas.json`, or else its subject. */
export const topicSchemaRequest: RequestedSchema = {
  kind: undefined,
  origin: parseSchemaOrigin(''),
  message: undefined,
};

const noMessages: RecentMessages = {
  applications: [],
  readAll: async () => [],
  failure: undefined,
  isDenied: false,
};

/** An instance reads the evidence once, so that all its messages get the same schema. */
export class TopicEncoders {
  readonly #target: EncodedTopic;
  readonly #omitsId: boolean;
  readonly #addsId: boolean;
  readonly #evidence: TopicEvidence | undefined;
  readonly #chosen = new Map<RecordSide, Promise<PayloadEncoder | undefined>>();
  readonly #guard: ProjectGuard | undefined;
  #topicConflict: Promise<SchemaConflict | undefined> | undefined;
  #recent: Promise<RecentMessages> | undefined;
  #awaited: Promise<RecentMessages> | undefined;

  /** @param writesId the user's choice. If it is false, only a schema file is used. */
  constructor(target: EncodedTopic, writesId?: boolean) {
    this.#omitsId = writesId === false;
    this.#addsId = writesId === true;
    this.#target = this.#omitsId ? { ...target, registry: undefined } : target;
    const { service, evidence, assumesEmptyTopics, isPreview } = target;
    this.#evidence = assumesEmptyTopics ? undefined : service && (evidence ?? new TopicEvidence(service));
    this.#guard = isPreview ? undefined : service?.profile?.projectGuard;
  }

  /** Returns the topic's conflict with the cluster file. Without this call, the pipeline reports it later. */
  async checkTopic(): Promise<SchemaConflict | undefined> {
    this.#topicConflict ??= this.#guard?.checkTopic({ ...this.#target, allowsFix: true });
    return await this.#topicConflict;
  }

  /**
   * Returns undefined if the side is sent as typed. If no schema can be chosen, the encoder has a `conflict`,
   * so that tombstones and exported bytes can still be sent.
   */
  choose(side: RecordSide): Promise<PayloadEncoder | undefined> {
    const chosen = this.#chosen.get(side) ?? this.#chooseAndCheck(side);
    this.#chosen.set(side, chosen);
    return chosen;
  }

  /** Returns a conflict if the schema would add an ID that the applications do not write. */
  async findIdConflict(side: RecordSide, schema?: TopicEncoder): Promise<SchemaConflict | undefined> {
    const { choices, topic, l10n } = this.#target;
    const isIntended = this.#addsId || findTopicChoice(choices, topic, side)?.frame === 'confluent';
    if (schema?.id === undefined || schema.registered === undefined || isIntended) return undefined;
    const { subject, version } = schema.registered;
    const recent = await this.#readRecent();
    const applications = await classifyWithSchema(recent.applications, side, this.#target, {
      subject,
      version,
    });
    return findUnexpectedId({ topic, side, applications }, l10n);
  }

  /** Returns true if the encoder's file is used without a schema ID, but most recent messages have one. */
  async lacksSchemaId(side: RecordSide, { schema }: PayloadEncoder): Promise<boolean> {
    const { registry, choices, topic } = this.#target;
    if (this.#omitsId || registry !== undefined || schema?.file === undefined) return false;
    if (findTopicChoice(choices, topic, side)?.frame === 'none') return false;
    const records = await (await this.#readRecent()).readAll();
    const payloads = await classifyWithSchema(records, side, this.#target, { file: schema.file });
    return payloads.filter(({ content }) => content === 'framed').length > payloads.length / 2;
  }

  async #chooseAndCheck(side: RecordSide): Promise<PayloadEncoder | undefined> {
    const encoder = await this.#choose(side);
    const conflict = await this.findIdConflict(side, encoder?.schema);
    return conflict === undefined ? encoder : toRejectingEncoder(conflict);
  }

  async #choose(side: RecordSide): Promise<PayloadEncoder | undefined> {
    const { choices, topic, l10n } = this.#target;
    const { file, subject, frame, format: formatText } = findTopicChoice(choices, topic, side) ?? {};
    // A format that is only for reading has a problem here. `json` also reads a topic that has a schema.
    const parsed =
      formatText === undefined || formatText === 'json' ? undefined : readFormat(formatText, false);
    const format = parsed !== undefined && 'value' in parsed ? parsed.value : undefined;
    if (format !== undefined && format.name !== 'schema') return { format, isExplicit: false };
    const conflict = this.#omitsId || frame === 'none' ? undefined : await this.#checkDeclared(side);
    if (conflict !== undefined) return toRejectingEncoder(conflict);
    if ((format ?? file ?? subject) === undefined)
      return this.#omitsId || frame === 'none' ? undefined : await this.#followEvidence(side);
    const requested = format ?? topicSchemaRequest;
    const encoder = toEncoder(requested, await this.#load(side, requested), side);
    return (await this.lacksSchemaId(side, encoder))
      ? toRejectingEncoder(describeMissingRegistry(side, l10n))
      : encoder;
  }

  async #checkDeclared(side: RecordSide): Promise<SchemaConflict | undefined> {
    const isEmpty = async () => (await (await this.#readRecent()).readAll()).length === 0;
    const target = { ...this.#target, allowsFix: true };
    return (await this.checkTopic()) ?? (await this.#guard?.checkSubject(target, side, isEmpty));
  }

  async #followEvidence(side: RecordSide): Promise<PayloadEncoder | undefined> {
    const { registry, choices, topic, l10n, onWarning } = this.#target;
    const [loaded, recent] = await Promise.all([this.#load(side, topicSchemaRequest), this.#readRecent()]);
    const subject = toSubjectEvidence(loaded);
    let decision = await this.#decide(side, subject, recent);
    if (this.#evidence && subject.state === 'found' && decision.conflict !== undefined) {
      this.#awaited ??= this.#evidence.readUntilComplete(topic);
      decision = await this.#decide(side, subject, await this.#awaited);
    }
    const { schema, conflict, warning } = decision;
    if (warning !== undefined) onWarning?.(warning.text, warning.remedies);
    if (schema === undefined) return conflict && toRejectingEncoder(conflict);
    const isSelected = subject.state === 'found' && findTopicChoice(choices, topic, side)?.message;
    const usesSubject = schema === 'subject' || (isSelected && side === 'value');
    const encoder = usesSubject
      ? toEncoder(topicSchemaRequest, loaded, side)
      : { conflict, ...toEncoder(schema, await this.#load(side, schema), side) };
    const used = encoder.schema?.registered?.subject ?? '';
    if (isFromOtherContext(used, `${topic}-${side}`, registry?.url ?? ''))
      onWarning?.(l10n.t('The subject {0} is from another context of the registry.', used));
    return encoder;
  }

  async #decide(side: RecordSide, subject: SubjectEvidence, recent: RecentMessages): Promise<SchemaDecision> {
    const { topic, l10n } = this.#target;
    const isRegistryDown = subject.state === 'failed';
    const applications = await classifyPayloads(recent.applications, side, this.#target, isRegistryDown);
    const ownRecords = applications.length === 0 ? await recent.readAll() : [];
    const own = await classifyPayloads(ownRecords, side, this.#target, isRegistryDown);
    const isEmpty = recent.applications.length + ownRecords.length === 0;
    let { failure: readFailure, isDenied } = recent;
    if (readFailure === '') readFailure = l10n.t('A partition is unavailable, or responds too slowly.');
    return chooseSchema({ topic, side, subject, applications, own, isEmpty, readFailure, isDenied }, l10n);
  }

  /** Requests the topic's schema again, and returns the failure. It does not change the choice. */
  async probe(side: RecordSide): Promise<LoadedEncoder['failure']> {
    return (await this.#load(side, topicSchemaRequest)).failure;
  }

  #load(side: RecordSide, requested: RequestedSchema): Promise<LoadedEncoder> {
    return loadEncoder({ ...requested, topic: this.#target.topic, side }, this.#target);
  }

  #readRecent(): Promise<RecentMessages> {
    this.#recent ??= this.#evidence?.read(this.#target.topic) ?? Promise.resolve(noMessages);
    return this.#recent;
  }
}

/** Returns the encoders for a sample of the topic, or the first conflict. */
export async function loadTopicEncoders(
  topic: string,
  context: Omit<EncodedTopic, 'topic'>,
  sides: readonly RecordSide[] = ['key', 'value'],
): Promise<{ readonly encoders: PayloadEncoders } | { readonly conflict: SchemaConflict }> {
  const topicEncoders = new TopicEncoders({ ...context, topic, isPreview: true });
  const encoders = new Map<RecordSide, PayloadEncoder>();
  for (const side of sides) {
    const encoder = await topicEncoders.choose(side);
    if (encoder?.conflict !== undefined) return { conflict: encoder.conflict };
    if (encoder !== undefined) encoders.set(side, encoder);
  }
  return { encoders };
}

function toSubjectEvidence(loaded: LoadedEncoder): SubjectEvidence {
  if (loaded.failure === undefined) {
    const { registered, name, messages } = loaded.encoder;
    const typeNames = messages.length > 0 || name === undefined ? messages : [name];
    return { state: 'found', name: registered?.subject ?? '', typeNames };
  }
  const { cause, message: reason, toRegister } = loaded.failure;
  if (cause === 'noRegistry') return { state: 'noRegistry' };
  if (toRegister !== undefined) return { state: 'absent' };
  return { state: ({ registry: 'failed', rule: 'hasRule', schema: 'unusable' } as const)[cause], reason };
}

function toEncoder(requested: RequestedSchema, loaded: LoadedEncoder, side: RecordSide): PayloadEncoder {
  if (loaded.failure === undefined) {
    const schema = loaded.encoder;
    return { format: { ...requested, name: 'schema', kind: schema.kind }, schema, isExplicit: false };
  }
  const { cause, message: text } = loaded.failure;
  if (cause === 'rule') return toRejectingEncoder({ code: 'schemaRule', text, remedies: [] });
  const code = cause === 'registry' ? 'registryFailure' : 'unusableSchema';
  return toRejectingEncoder({ code, text, remedies: listOverrides(side) });
}

/** The encoder writes nothing, so its kind is arbitrary. */
export function toRejectingEncoder(conflict: SchemaConflict): PayloadEncoder {
  return { format: { ...topicSchemaRequest, name: 'schema', kind: 'AVRO' }, isExplicit: false, conflict };
}
