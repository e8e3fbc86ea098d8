/**
 * Decides from a topic's evidence which schema encodes a key or a value. Every way to publish uses this
 * function, through `client/produce/encoding/topicEncoders.ts`.
 */
import type { Localizer } from '../../base/localizer.ts';
import type { RequestedSchema } from '../schema/origin.ts';
import type { SchemaKind } from '../schema/schema.ts';
import type { RecordSide } from '../schema/wire.ts';
import type { LineErrorCode } from './lineError.ts';
import type { Remedy } from './remedy.ts';

export interface SchemaEvidence {
  readonly topic: string;
  readonly side: RecordSide;
  readonly subject: SubjectEvidence;
  /** The recent keys or values of applications, newest first and without nulls. */
  readonly applications: readonly SampledPayload[];
  /** Those that Eddy has published. They matter only if the applications have none. */
  readonly own: readonly SampledPayload[];
  /** True if the sample has no message at all, not even with a null on this side. */
  readonly isEmpty: boolean;
  /** The reason why the sample is incomplete. */
  readonly readFailure: string | undefined;
  /** True if the login lacks the Read permission, so that no later read can succeed. */
  readonly isDenied: boolean;
}

export type SubjectEvidence =
  | { readonly state: 'noRegistry' | 'absent' }
  | {
      readonly state: 'found';
      readonly name: string;
      /** The full name of its type, or of each message of a Protobuf schema. */
      readonly typeNames: readonly string[];
    }
  /** `failed` is a failed request. With `unusable` and `hasRule`, Eddy cannot write the subject's schema. */
  | { readonly state: 'failed' | 'unusable' | 'hasRule'; readonly reason: string };

export type SampledPayload = { readonly content: 'json' | 'text' | 'binary' } | FramedPayload;

export interface FramedPayload {
  readonly content: 'framed';
  /** Undefined if the schema ID does not resolve. */
  readonly type: SampledType | undefined;
  /** The name of the frame, if Eddy cannot write it. */
  readonly foreignFrame: string | undefined;
  /** True if it has 8 bytes, including the frame. */
  readonly mayBeLong?: boolean;
}

export interface SampledType {
  readonly kind: SchemaKind;
  /** The full name, or the subject for a type without a name. */
  readonly name: string;
  /** Some registries do not report the subject of an ID. */
  readonly subject: string | undefined;
  readonly version: number | undefined;
}

/** The reason why new data cannot be encoded. Null, binary data and unedited exports can still be sent. */
export interface SchemaConflict {
  readonly code: LineErrorCode;
  /** Localized. */
  readonly text: string;
  readonly remedies: readonly Remedy[];
}

export interface SchemaDecision {
  /** `subject` is the latest version of the topic's subject. Undefined sends the input as typed. */
  readonly schema?: RequestedSchema | 'subject';
  /** If `schema` is also set, an edited export can use it to find the schema of its own type. */
  readonly conflict?: SchemaConflict;
  readonly warning?: Omit<SchemaConflict, 'code'>;
}

/** Fewer messages without a schema can be tests of a consumer's error handling. */
const minPlainMessages = 5;
const asTyped: SchemaDecision = {};

/** The caller applies an option, a format or an entry in `.eddy/schemas.json` instead, if there is one. */
export function chooseSchema(evidence: SchemaEvidence, l10n: Localizer): SchemaDecision {
  const { topic, side, subject, applications, own, readFailure } = evidence;
  // A remedy that bypasses a rule such as ENCRYPT would cause a leak.
  if (subject.state === 'hasRule')
    return { conflict: { code: 'schemaRule', text: subject.reason, remedies: [] } };
  if (subject.state === 'unusable') return stop('unusableSchema', subject.reason, side);
  const isUnread = applications.length === 0 && readFailure !== undefined;
  if (subject.state === 'found') {
    if (!isUnread) return chooseWithSubject(evidence, subject, l10n);
    const text = l10n.t(
      '{0} has the subject {1}, but its recent messages could not be read. {2}',
      topic,
      subject.name,
      readFailure,
    );
    if (evidence.isDenied) {
      const note = l10n.t('Eddy uses the subject, but has not checked it against the messages.');
      return { schema: 'subject', warning: { text: `${text} ${note}`, remedies: [] } };
    }
    return stop('unreadTopic', text, side, subject.name);
  }
  const payloads = applications.length > 0 ? applications : own;
  const framed = payloads.filter(isFramed);
  if (subject.state === 'failed') {
    // Messages without keys show that the topic has no schema for keys.
    const isPlain = framed.length === 0 && (side === 'key' ? !evidence.isEmpty : payloads.length > 0);
    if (isPlain) return asTyped;
    const text = l10n.t('The schema of {0} is unknown. {1}', topic, subject.reason);
    return stop('registryFailure', text, side);
  }
  // A dead-letter topic can have a few messages of any kind.
  if (framed.length > payloads.length / 2) return followMessages(framed, evidence, l10n);
  if (!isUnread || side === 'key') return asTyped;
  const text = l10n.t(
    'Eddy uses no schema, because the recent messages of {0} could not be read. {1}',
    topic,
    readFailure,
  );
  return { warning: { text, remedies: [] } };
}

/** A team can register a schema only as documentation. Its consumers then cannot read a schema ID. */
function isPlainDespiteSubject(applications: readonly SampledPayload[], side: RecordSide): boolean {
  const plain = applications.filter(
    ({ content }) => content === 'json' || (side === 'key' && content === 'text'),
  );
  return plain.length >= minPlainMessages && !applications.some(isFramed);
}

/** A consumer that expects no schema ID reads its bytes as the first fields, often without an error. */
export function findUnexpectedId(
  { topic, side, applications }: Pick<SchemaEvidence, 'topic' | 'side' | 'applications'>,
  l10n: Localizer,
): SchemaConflict | undefined {
  if (!isBinaryWithoutId(applications)) return undefined;
  const text =
    side === 'key'
      ? l10n.t('Eddy would add a schema ID, but the recent keys of {0} are binary data without one.', topic)
      : l10n.t(
          'Eddy would add a schema ID, but the recent values of {0} are binary data without one.',
          topic,
        );
  const remedies: readonly Remedy[] = [
    { option: 'no-schema-id', value: side, goal: 'To send no schema ID, {0}.' },
    { option: 'schema-id', goal: 'To add the ID on purpose, {0}.' },
    ...listOverrides(side).slice(1),
  ];
  return { code: 'unusedSubject', text, remedies };
}

/** Data whose first byte is zero can resemble a frame, but its ID does not resolve. */
function isBinaryWithoutId(payloads: readonly SampledPayload[]): boolean {
  const binary = payloads.filter(({ content }) => content === 'binary');
  return binary.length > payloads.length / 2 && !payloads.filter(isFramed).some(({ type }) => type);
}

/** Returns the options that override the choice. */
export function listOverrides(side: RecordSide, subject?: string): readonly Remedy[] {
  const goal = subject === undefined ? 'To select a schema, {0}.' : 'To use the subject, {0}.';
  return [
    { option: `${side}-schema`, value: subject, goal },
    { option: `${side}-format`, value: 'string', goal: 'To send it unchanged, {0}.' },
  ];
}

export function describeMissingRegistry(side: RecordSide, l10n: Localizer): SchemaConflict {
  const text = l10n.t('The recent messages have schema IDs, but no schema registry is selected.');
  return { code: 'noRegistry', text, remedies: [{ option: 'schema-registry' }, ...listOverrides(side)] };
}

function chooseWithSubject(
  evidence: SchemaEvidence,
  subject: Extract<SubjectEvidence, { state: 'found' }>,
  l10n: Localizer,
): SchemaDecision {
  const { topic, side, applications, own } = evidence;
  if (applications.length === 0) {
    // In an imported topic, only these messages show the version and the frame of the keys.
    const imported = own.filter(isFramed).filter(({ type }) => type?.subject === subject.name);
    return imported.length > 0 ? followMessages(imported, evidence, l10n) : { schema: 'subject' };
  }
  // `findUnexpectedId` rejects this choice, unless the user adds the ID on purpose.
  if (isBinaryWithoutId(applications)) return { schema: 'subject' };
  const framed = applications.filter(isFramed);
  if (framed.length > 0) return followMessages(framed, evidence, l10n);
  const text =
    side === 'key'
      ? l10n.t('{0} has the subject {1}, but its recent keys have no schema.', topic, subject.name)
      : l10n.t('{0} has the subject {1}, but its recent values have no schema.', topic, subject.name);
  if (!isPlainDespiteSubject(applications, side)) return stop('unusedSubject', text, side, subject.name);
  const remedies = listOverrides(side, subject.name).slice(0, 1);
  return { warning: { text: `${text} ${l10n.t('The input is sent as typed.')}`, remedies } };
}

function followMessages(
  framed: readonly FramedPayload[],
  { side, subject }: SchemaEvidence,
  l10n: Localizer,
): SchemaDecision {
  const frame = framed.find(({ foreignFrame }) => foreignFrame !== undefined)?.foreignFrame;
  if (frame !== undefined) {
    const text = l10n.t(
      'The recent messages have a frame that Eddy cannot write: {0}. Publish with the serializer of your application.',
      frame,
    );
    return stop('foreignFrame', text, side);
  }
  if (subject.state === 'noRegistry') {
    const conflict = describeMissingRegistry(side, l10n);
    if (!framed.every(({ mayBeLong }) => mayBeLong)) return { conflict };
    const text = l10n.t(
      'The recent messages are longs or have schema IDs, and no schema registry is selected.',
    );
    const asLong: Remedy = { option: `${side}-format`, value: 'long', goal: 'To send a long, {0}.' };
    return { conflict: { ...conflict, text, remedies: [asLong, ...conflict.remedies] } };
  }
  const sampled = framed.flatMap(({ type }) => type ?? []);
  const types = sampled.filter(
    (type, index) => sampled.findIndex(({ name }) => name === type.name) === index,
  );
  // A recreated registry has other IDs. A new value is still valid, but a new key would be another key.
  if (types.length === 0 && subject.state === 'found' && side === 'value') return { schema: 'subject' };
  const ofSubject = types.filter((type) => isOfSubject(type, subject));
  const type = ofSubject[0] ?? types[0];
  const schema = type && toRequest(type, side, subject);
  if (type === undefined || schema === undefined) {
    const text = l10n.t('The recent messages have schema IDs that Eddy cannot find in the registry.');
    return stop('unknownSchemaId', text, side);
  }
  const hasOneType = subject.state === 'found' && subject.typeNames.length < 2;
  if (side === 'value' && ofSubject.length > 0 && hasOneType) return { schema: 'subject' };
  // One Protobuf schema can have several messages, so the subject does not always select one.
  const candidates = ofSubject.length > 0 ? ofSubject : types;
  if (candidates.length === 1 || (ofSubject.length > 0 && type.kind !== 'PROTOBUF')) return { schema };
  const names = candidates.map(({ name }) => name).sort();
  const text = l10n.t('The recent messages have several types: {0}.', names.join(', '));
  const remedies = [...listOverrides(side)];
  if (type.kind === 'PROTOBUF') remedies.unshift({ option: `${side}-message`, goal: remedies[0]?.goal });
  return { schema, conflict: { code: 'severalTypes', text, remedies } };
}

function toRequest(
  type: SampledType,
  side: RecordSide,
  topicSubject: SubjectEvidence,
): RequestedSchema | undefined {
  const shared =
    topicSubject.state === 'found' && isOfSubject(type, topicSubject) ? topicSubject.name : undefined;
  // The schema ID is a part of a key's bytes. With a newer ID, a tombstone would not delete its key.
  const subject = side === 'key' ? (type.subject ?? shared) : (shared ?? type.subject);
  const version = side === 'key' ? (type.version ?? 'latest') : 'latest';
  if (subject === undefined) return undefined;
  const message = type.kind === 'PROTOBUF' ? type.name : undefined;
  return { kind: undefined, origin: { type: 'subject', subject, version }, message };
}

/** Several subjects can share a schema, and the registry reports only one of them. */
function isOfSubject(type: SampledType, subject: SubjectEvidence): boolean {
  return (
    subject.state === 'found' && (type.subject === subject.name || subject.typeNames.includes(type.name))
  );
}

function isFramed(payload: SampledPayload): payload is FramedPayload {
  return payload.content === 'framed';
}

function stop(code: LineErrorCode, text: string, side: RecordSide, subject?: string): SchemaDecision {
  return { conflict: { code, text, remedies: listOverrides(side, subject) } };
}
