/** Creates the key and the headers of a sample. The key is the value's ID if that is evident. */
import { toSnakeCase } from '../../kafkaFile/fieldTemplates.ts';
import type { DeclaredPart } from './declaredPayload.ts';
import { createSampleValue, printSampleValue, type SampleObject, type SampleValue } from './sampleValue.ts';

interface IdField {
  /** The path of names from the value to the field. */
  readonly path: readonly string[];
  /** `order` for `orderId`, and empty for `id`. */
  readonly subject: string;
  readonly text: string;
}

/** The fields of an envelope that contain the actual message. */
const contentNames = /^(?:data|payload|body)$/i;

/** Returns the text of a key or a header. A string has no quotes. */
export function createPartText({ schema }: DeclaredPart, name: string, now: number): string {
  const type = schema.anyOf === undefined ? (schema.type ?? 'string') : undefined;
  const value = createSampleValue(type === undefined ? schema : { ...schema, type }, name, now);
  return removeQuotes(printSampleValue(value ?? new Map()));
}

export function removeQuotes(json: string): string {
  return json.replace(/^"(.*)"$/s, '$1');
}

/**
 * Returns the key, and the value to send with it. The key and the value are rendered from the same seed, so
 * they get the same ID only if it is the value's first random field. The ID is moved there.
 */
export function createKey(
  part: DeclaredPart,
  value: SampleValue,
  names: { readonly topic: string; readonly typeName: string },
  now: number,
): { readonly key: string; readonly value: SampleValue } {
  const id = value instanceof Map ? selectId(listIds(value), names) : undefined;
  if (id === undefined || !isValidKey(id.text, part)) return { key: createPartText(part, 'id', now), value };
  return { key: removeQuotes(id.text), value: moveBeforeRandomFields(value, id.path) };
}

function listIds(object: SampleObject, parents: readonly string[] = []): readonly IdField[] {
  return [...object].flatMap(([name, text]) => {
    const path = [...parents, name];
    if (text instanceof Map) return contentNames.test(name) ? listIds(text, path) : [];
    const [match, subject = ''] = /^(?:(.+)_)?id$/.exec(toSnakeCase(name)) ?? [];
    return match !== undefined && typeof text === 'string' ? { path, subject, text } : [];
  });
}

/** Prefers `orderId` in an `OrderCreated`, then `id`, and then the field that the topic is named after. */
function selectId(
  ids: readonly IdField[],
  { topic, typeName }: { readonly topic: string; readonly typeName: string },
): IdField | undefined {
  const named = ids.filter(({ subject }) => !/^(?:|event|message)$/.test(subject));
  const positionInTopic = ({ subject }: IdField): number => toSnakeCase(topic).lastIndexOf(subject);
  return (
    named.find(({ subject }) => subject === 'aggregate' || toSnakeCase(typeName).startsWith(subject)) ??
    ids.findLast(({ subject }) => subject === '') ??
    named.filter((id) => positionInTopic(id) >= 0).sort((a, b) => positionInTopic(b) - positionInTopic(a))[0]
  );
}

function isValidKey(id: string, { schema }: DeclaredPart): boolean {
  if (schema.type === 'integer' || schema.type === 'number') return !id.startsWith('"');
  if (schema.format === 'decimal') return removeQuotes(id).startsWith('{{number.int');
  if (schema.format === 'uuid') return id === '"{{string.uuid}}"';
  return Object.keys(schema).length === 0 || (schema.type === 'string' && schema.format === undefined);
}

/** Constant fields stay in front, because some parsers need the discriminator of a subtype first. */
function moveBeforeRandomFields(value: SampleValue, [name, ...rest]: readonly string[]): SampleValue {
  if (name === undefined || !(value instanceof Map)) return value;
  const isRandom = (member: SampleValue): boolean => /\{\{[a-z]/.test(printSampleValue(member));
  const members = [...value];
  const position = members.findIndex(([other, member]) => other === name || isRandom(member));
  const moved = moveBeforeRandomFields(value.get(name) ?? '', rest);
  return new Map(members.filter(([other]) => other !== name).toSpliced(position, 0, [name, moved]));
}
