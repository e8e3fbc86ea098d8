/** Creates an example key or value from a schema, optionally with templates that match the field names. */
import { type JsonMember, type JsonNode, parseJson, printJson } from '../schema/exactJson.ts';
import type { Schema } from '../schema/schema.ts';
import type { RecordSide } from '../schema/wire.ts';
import { escapeTemplate } from './literal.ts';

/** Returns the example text. A key is printed on one line. */
export function schemaExampleText(
  schema: Pick<Schema, 'example' | 'encode'>,
  side: RecordSide,
  withTemplates: boolean,
): string {
  const example = schema.example();
  const root = parseJson(example).node;
  const json = side === 'key' && root !== undefined ? printJson(root) : example;
  const node = withTemplates ? parseJson(json).node : undefined;
  let text = '';
  let at = 0;
  for (const { name, value } of node === undefined ? [] : collectScalarFields(node).slice(0, maxFields)) {
    const snakeCaseName = name.value.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();
    const isAccepted = (sample: string): boolean =>
      schema.encode(json.slice(0, value.start) + sample + json.slice(value.end)).problems === undefined;
    const suggestion = suggestions.find(
      ([names, , sample]) => names.test(snakeCaseName) && isAccepted(sample),
    );
    if (suggestion === undefined) continue;
    text += escapeTemplate(json.slice(at, value.start)) + suggestion[1];
    at = value.end;
  }
  return text + escapeTemplate(json.slice(at));
}

/** Limits the cost, because checking a field encodes the whole example. */
const maxFields = 200;

/**
 * The templates to suggest, by field name. A template is only used if the schema accepts its sample value,
 * because `country` may be an enum and `id` may be a number. The first accepted template wins.
 */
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

/** Returns the string and number fields in document order. */
function collectScalarFields(node: JsonNode): readonly JsonMember[] {
  if (node.type === 'array') return node.items.flatMap(collectScalarFields);
  if (node.type !== 'object') return [];
  return node.members.flatMap((member) =>
    member.value.type === 'string' || member.value.type === 'number'
      ? [member]
      : collectScalarFields(member.value),
  );
}
