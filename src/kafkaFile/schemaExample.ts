/**
 * A schema's example as the text of a key or value: as it is, or with templates where the name of a field
 * suggests one.
 */
import { type JsonMember, type JsonNode, parseJson, printJson } from '../schema/exactJson.ts';
import type { Schema } from '../schema/schema.ts';
import type { Side } from '../schema/wire.ts';
import { asLiteral } from './literal.ts';

/** A key has one line. */
export function exampleText(
  schema: Pick<Schema, 'example' | 'encode'>,
  side: Side,
  withTemplates: boolean,
): string {
  const example = schema.example();
  const read = parseJson(example).node;
  const json = side === 'key' && read !== undefined ? printJson(read) : example;
  const node = withTemplates ? parseJson(json).node : undefined;
  let text = '';
  let at = 0;
  for (const { name, value } of node === undefined ? [] : fieldsIn(node).slice(0, mostFields)) {
    const words = name.value.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();
    const fits = (sample: string): boolean =>
      schema.encode(json.slice(0, value.start) + sample + json.slice(value.end)).problems === undefined;
    const found = suggestions.find(([names, , sample]) => names.test(words) && fits(sample));
    if (found === undefined) continue;
    text += asLiteral(json.slice(at, value.start)) + found[1];
    at = value.end;
  }
  return text + asLiteral(json.slice(at));
}

/** Each is tried by encoding the whole example. */
const mostFields = 200;

/** The first is taken whose sample the schema accepts there: `country` may be an enum, and `id` a number. */
const suggestions: readonly (readonly [names: RegExp, template: string, sample: string])[] = [
  [/(^|_)(uu)?id$/, '"{{string.uuid}}"', '"5f0c1c0e-8a4b-4c1d-9e2f-3a6b7c8d9e0f"'],
  [/(^|_)id$/, '{{number.int(100000)}}', '100000'],
  [/email/, '"{{internet.email}}"', '"mina.kim@example.com"'],
  [/first_name$/, '"{{person.firstName}}"', '"Mi-na"'],
  [/last_name$/, '"{{person.lastName}}"', '"Kim Lee"'],
  [/^product(_name)?$/, '"{{commerce.productName}}"', '"Small Steel Chair"'],
  [/^(customer|(customer_|full_)?name)$/, '"{{person.fullName}}"', '"Dr. Mina Kim"'],
  [/phone/, '"{{phone.number}}"', '"(555) 010-0199"'],
  [/(^|_)city$/, '"{{location.city}}"', '"Port Mina"'],
  [/(^|_)country$/, '"{{location.country}}"', '"New Zealand"'],
  [/(^|_)url$/, '"{{internet.url}}"', '"https://example.com/"'],
  [/(^|_)(at|time|timestamp)$/, '"{{$date.iso}}"', '"2026-11-02T10:00:00.123Z"'],
  [/(^|_)(at|time|timestamp)$/, '{{$timestamp}}', '1790000000000'],
  [/(^|_)(amount|price|total)$/, '{{number.int({"min":1,"max":999})}}', '999'],
  [/(^|_)(count|quantity)$/, '{{number.int({"min":1,"max":9})}}', '9'],
];

/** Those with a text or a number, in the order of the JSON. */
function fieldsIn(node: JsonNode): readonly JsonMember[] {
  if (node.type === 'array') return node.items.flatMap(fieldsIn);
  if (node.type !== 'object') return [];
  return node.members.flatMap((member) =>
    member.value.type === 'string' || member.value.type === 'number' ? [member] : fieldsIn(member.value),
  );
}
