/** Names the source of a sample, and lists what the sample cannot satisfy. */

import type { CodeType } from './codeTypes.ts';
import type { ShapeText } from './compareShape.ts';
import type { DeclaredPayload, PayloadGap, PayloadSchema, TopicPayloads } from './declaredPayload.ts';
import { findEmptyParts } from './findEmptyParts.ts';
import { acceptsTypeId, getDistinctFileName, getFileName, listRejecters } from './listeners.ts';
import { isTime } from './sampleTime.ts';

const maxNotesPerKind = 5;

/** @param receivers the type with which each listener handles the sample */
export function describeSample(
  found: TopicPayloads,
  source: DeclaredPayload | undefined,
  receivers: readonly DeclaredPayload[],
  typeId: string | undefined,
  type: CodeType | undefined,
): {
  readonly label: ShapeText;
  readonly notes: readonly ShapeText[];
  readonly noted: readonly DeclaredPayload[];
} {
  const own = type?.payloads ?? found.payloads;
  const rejecters = listRejecters(found.payloads, own);
  const notes = [
    rejecters.map((handler) => describeMissingHandler(handler, type?.name ?? '')),
    receivers.flatMap(describeUnknownGuard),
    receivers.flatMap(describeUnknownKeyAndHeaders),
    receivers.flatMap((receiver) => describeOtherType(receiver, source)),
    receivers.flatMap((receiver) => describeOtherTypeId(receiver, typeId)),
  ].flatMap((ofKind) => ofKind.slice(0, maxNotesPerKind));
  if (source !== undefined) notes.unshift(...describeUnknownParts(source));
  if (
    source?.isTopicUncertain &&
    own.every(({ role, isTopicUncertain }) => role === 'writes' || isTopicUncertain)
  ) {
    const template = '{0} reads several topics, so {1} may belong to another topic.';
    notes.unshift({ template, values: [getFileName(source), type?.name ?? source.typeName] });
  }
  if (found.unreadCount > 0) {
    const template = 'The topic has too many uses in the code. Uses that were not examined: {0}.';
    notes.push({ template, values: [String(found.unreadCount)] });
  }
  const unsatisfied = receivers.filter(
    (receiver) =>
      describeOtherType(receiver, source).length + describeOtherTypeId(receiver, typeId).length > 0,
  );
  return {
    label: describeSource({ ...found, payloads: own }, source),
    notes: notes.map((note) => shortenFile(note, found.payloads)),
    noted: [...rejecters, ...unsatisfied],
  };
}

/** A path as the first value would fill a line of the form before the note reaches its point. */
function shortenFile(note: ShapeText, payloads: readonly DeclaredPayload[]): ShapeText {
  const [first, ...rest] = note.values;
  const payload = payloads.find(({ site }) => site.path === first);
  if (payload === undefined) return note;
  return { ...note, values: [getDistinctFileName(payload, payloads), ...rest], fullValues: note.values };
}

export function describeMissingHandler(handler: DeclaredPayload, typeName: string): ShapeText {
  return { template: '{0} has no handler for {1} on this topic.', values: [getFileName(handler), typeName] };
}

/** Every unknown part is named. Those beyond the limit share one note. */
function describeUnknownParts({ value = {}, gaps, typeName }: DeclaredPayload): readonly ShapeText[] {
  const untyped = findEmptyParts(value)
    .filter((field) => !gaps.some((gap) => gap.field === field))
    .map((field): PayloadGap => ({ field, typeName, reason: 'untyped' }));
  const all = [...gaps, ...untyped];
  const notes = all.slice(0, maxNotesPerKind).map(describeGap);
  const others = all.slice(maxNotesPerKind).map((gap) => gap.field || gap.typeName);
  if (others.length > 0)
    notes.push({ template: 'These fields are also incomplete: {0}.', values: [others.join(', ')] });
  return notes;
}

function describeUnknownGuard({ unknownGuard: site }: DeclaredPayload): readonly ShapeText[] {
  if (site === undefined) return [];
  const template =
    'The listener may skip this message, because Eddy cannot evaluate the condition at {0}:{1}.';
  const line = String(site.line + 1);
  return [{ template, values: [getFileName({ site }), line], fullValues: [site.path, line] }];
}

function describeUnknownKeyAndHeaders({ key, headers, site }: DeclaredPayload): readonly ShapeText[] {
  const notes = headers
    .filter(({ isRequired, schema }) => isRequired && schema['x-unknown'])
    .map(({ name }) => ({
      template: 'The header {0} is a placeholder, because its type is unknown.',
      values: [name],
    }));
  if (key?.isRequired && key.schema['x-unknown'])
    notes.push({
      template: 'The key is a placeholder, because its type in {0} is unknown.',
      values: [site.path],
    });
  return notes;
}

function describeSource(
  { payloads, useCount }: TopicPayloads,
  source: DeclaredPayload | undefined,
): ShapeText {
  if (source !== undefined) {
    const values = [source.typeName, getFileName(source)];
    // The listener tests only for other subtypes, so it may ignore this one.
    if (source.isTested === false) return { template: 'Suggested from {0}', values: [source.typeName] };
    if (source.role === 'reads') return { template: 'Suggested from {0}, which {1} reads', values };
    return { template: 'Suggested from {0}, which {1} publishes', values };
  }
  const external = payloads.find(({ value }) => value === undefined);
  if (external !== undefined) {
    const template = 'The fields are unknown, because {0} in {1} is not declared in the analyzed files';
    return { template, values: [external.typeName, getFileName(external)] };
  }
  if (useCount === 0)
    return { template: 'The fields are unknown, because no listener or publisher was found', values: [] };
  return { template: 'The fields are unknown, because no message type was found in the code', values: [] };
}

function describeGap({ field, typeName, reason }: PayloadGap): ShapeText {
  if (reason === 'untraced')
    return {
      template: 'The sample of {0} may be incomplete, because only part of the listener code was examined.',
      values: [typeName],
    };
  if (reason === 'untyped' && field === '')
    return {
      template: 'The value is a placeholder, because no fields were found in {0}.',
      values: [typeName],
    };
  if (reason === 'untyped')
    return {
      template: 'The field {0} is a placeholder, because its content was not found in the code.',
      values: [field],
    };
  if (field === '')
    return {
      template: 'The fields of {0} are missing, because its declaration was not found.',
      values: [typeName],
    };
  const values = [field, typeName];
  if (reason === 'guessed')
    return { template: 'The value of {0} is a guess, because Eddy cannot evaluate {1}.', values };
  if (reason === 'limit')
    return { template: 'The field {0} is incomplete, because {1} is too deep or too large.', values };
  return {
    template: 'The field {0} is incomplete, because {1} is not declared in the analyzed files.',
    values,
  };
}

/** A listener that reads only some of the source's fields needs no note. */
function describeOtherType(
  receiver: DeclaredPayload,
  source: DeclaredPayload | undefined,
): readonly ShapeText[] {
  if (source === undefined || receiver === source || receiver.schemaFile !== undefined) return [];
  const values = [receiver.site.path, receiver.typeName];
  if (receiver.value === undefined)
    return [{ template: '{0} reads {1}, which is not declared in the analyzed files.', values }];
  const declared = receiver.declared?.value ?? receiver.value;
  const missing = listOtherFields(receiver.value, declared, source.value ?? {}, '');
  if (missing.length === 0) return [];
  const template = '{0} reads {1}, which has other fields: {2}.';
  return [{ template, values: [...values, missing.slice(0, maxNotesPerKind).join(', ')] }];
}

/**
 * Returns the paths of the fields that the sent type lacks, or declares differently.
 * @param declared the type `read` without the uses in the code, which restrict no value
 */
function listOtherFields(
  read: PayloadSchema,
  declared: PayloadSchema | undefined,
  sent: PayloadSchema,
  path: string,
): readonly string[] {
  const [wanted, given] = [removeNull(read), removeNull(sent)];
  const allowed = removeNull(declared ?? {});
  if (path !== '' && !acceptsType(allowed, given)) return [path];
  if (wanted.items && given.items)
    return listOtherFields(wanted.items, allowed.items, given.items, `${path}[]`);
  const givenFields = new Map(Object.entries(given.properties ?? {}));
  return Object.entries(wanted.properties ?? {}).flatMap(([name, field]) => {
    const fieldPath = path === '' ? name : `${path}.${name}`;
    const other = givenFields.get(name);
    return other === undefined
      ? fieldPath
      : listOtherFields(field, allowed.properties?.[name], other, fieldPath);
  });
}

function removeNull(schema: PayloadSchema): PayloadSchema {
  const [only = schema, ...others] = schema.anyOf?.filter(({ type }) => type !== 'null') ?? [];
  return others.length === 0 ? only : schema;
}

function acceptsType(wanted: PayloadSchema, given: PayloadSchema): boolean {
  const { type, format, enum: symbols } = wanted;
  if (symbols !== undefined) return given.enum?.every((symbol) => symbols.includes(symbol)) === true;
  const isText = given.type === 'string' || given.enum !== undefined;
  if (isText && format === 'uuid') return given.format === format;
  if (isText && isTime(wanted)) return isTime(given);
  if (type === undefined || given.type === undefined) return true;
  return type === given.type || (type === 'number' && given.type === 'integer');
}

function describeOtherTypeId(receiver: DeclaredPayload, typeId: string | undefined): readonly ShapeText[] {
  const { path } = receiver.site;
  const [needed] = receiver.typeId?.values ?? [];
  if (needed === undefined && receiver.typeId?.isRequired && typeId === undefined)
    return [{ template: '{0} needs the header __TypeId__, but its value is unknown.', values: [path] }];
  if (needed === undefined || typeId === undefined || acceptsTypeId(receiver, typeId)) return [];
  return [{ template: '{0} needs a different __TypeId__: {1}.', values: [path, needed] }];
}
