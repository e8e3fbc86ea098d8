/**
 * The schema of a value that is itself a JSON Schema. It replaces the meta-schemas of all drafts when a
 * `$ref` points to one, so it accepts the forms of every draft.
 */
import { type JsonNode, type JsonValue, toJsonNode } from '../exactJson.ts';
import { bounds, typeNames } from './subschema.ts';

const schema = { $ref: '#' };
const schemaList = { type: 'array', minItems: 1, items: schema };
const nameList = { type: 'array', uniqueItems: true, items: { type: 'string' } };
const typeName = { enum: typeNames };
const objectOf = (additionalProperties: JsonValue) => ({ type: 'object', additionalProperties });
const sizeKeywords = bounds.filter(({ type }) => type !== 'number').map(({ keyword }) => keyword);

const keywordGroups: readonly (readonly [keywords: string, schema: JsonValue])[] = [
  ['not if then else contains propertyNames additionalProperties additionalItems', schema],
  ['unevaluatedProperties unevaluatedItems', schema],
  ['allOf anyOf oneOf prefixItems', schemaList],
  ['items', { anyOf: [schema, schemaList] }],
  ['properties patternProperties $defs definitions dependentSchemas', objectOf(schema)],
  ['dependencies', objectOf({ anyOf: [schema, nameList] })],
  ['dependentRequired', objectOf(nameList)],
  ['required', nameList],
  [`minContains maxContains ${sizeKeywords.join(' ')}`, { type: 'integer', minimum: 0 }],
  ['minimum maximum', { type: 'number' }],
  ['exclusiveMinimum exclusiveMaximum', { type: ['number', 'boolean'] }],
  ['multipleOf', { type: 'number', exclusiveMinimum: 0 }],
  ['$schema $id $ref $anchor $comment title description pattern format', { type: 'string' }],
  ['uniqueItems readOnly writeOnly deprecated', { type: 'boolean' }],
  ['enum examples', { type: 'array' }],
  ['type', { anyOf: [typeName, { type: 'array', minItems: 1, uniqueItems: true, items: typeName }] }],
];

export const metaSchemaNode: JsonNode = toJsonNode({
  type: ['object', 'boolean'],
  properties: Object.fromEntries(
    keywordGroups.flatMap(([keywords, value]) => keywords.split(' ').map((keyword) => [keyword, value])),
  ),
});
