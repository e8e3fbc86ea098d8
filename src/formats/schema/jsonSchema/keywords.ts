/** The validation keywords of JSON Schema, the values that they accept, and their forms in older drafts. */
import { getMember, type JsonMember, type JsonNode, type JsonObject } from '../exactJson.ts';
import { type Dialect, isLegacyDraft } from './dialect.ts';
import { bounds, typeNames } from './subschema.ts';

export interface KeywordRule {
  /** Whether the keyword contains one subschema or several. Undefined for plain values. */
  readonly holds?: 'one' | 'many';
  readonly expected: string;
  isValid(node: JsonNode): boolean;
}

const ofType = (type: JsonNode['type'], expected: string): KeywordRule => ({
  expected,
  isValid: (node) => node.type === type,
});
const isType = (node: JsonNode): boolean => node.type === 'string' && typeNames.includes(node.value);
const sameRuleFor = (names: string, keyword: KeywordRule): [string, KeywordRule][] =>
  names.split(' ').map((name) => [name, keyword]);

/** Keywords whose entries only apply if the object has the named property. */
export const dependentKeywords: readonly string[] = ['dependencies', 'dependentRequired', 'dependentSchemas'];

/** Dynamic references are resolved like `$ref`. */
export const referenceKeywords: readonly string[] = ['$ref', '$dynamicRef', '$recursiveRef'];

export const keywords: ReadonlyMap<string, KeywordRule> = new Map([
  ...sameRuleFor(
    'not if then else items additionalItems contains propertyNames additionalProperties unevaluatedProperties unevaluatedItems',
    { holds: 'one', expected: 'a schema', isValid: () => true },
  ),
  ...sameRuleFor('allOf anyOf oneOf prefixItems', {
    holds: 'many',
    ...ofType('array', 'an array of schemas'),
  }),
  ...sameRuleFor(`properties patternProperties $defs definitions ${dependentKeywords.join(' ')}`, {
    holds: 'many',
    ...ofType('object', 'an object'),
  }),
  ...sameRuleFor(
    `minContains maxContains ${bounds.map(({ keyword }) => keyword).join(' ')}`,
    ofType('number', 'a number'),
  ),
  ...sameRuleFor(`pattern format ${referenceKeywords.join(' ')}`, ofType('string', 'a string')),
  ['uniqueItems', ofType('boolean', 'true or false')],
  ['enum', ofType('array', 'an array')],
  ['const', { expected: 'a value', isValid: () => true }],
  [
    'multipleOf',
    { expected: 'a number above 0', isValid: (node) => node.type === 'number' && node.value > 0 },
  ],
  [
    'required',
    {
      expected: 'an array of property names',
      isValid: (node) => node.type === 'array' && node.items.every(({ type }) => type === 'string'),
    },
  ],
  [
    'type',
    {
      expected: `one of ${typeNames.join(', ')}, or an array of them`,
      isValid: (node) =>
        node.type === 'array'
          ? node.items.length <= typeNames.length && node.items.every(isType)
          : isType(node),
    },
  ],
]);

/** Returns the keywords of a schema that apply in its dialect, renamed to their draft 2020-12 equivalents. */
export function normalizeKeywords(node: JsonObject, dialect: Dialect): ReadonlyMap<string, JsonMember> {
  const members = new Map(node.members.map((member) => [member.name.value, member]));
  if (isLegacyDraft(dialect) && members.has('$ref')) {
    return new Map([...members].filter(([name]) => ['$ref', '$defs', 'definitions'].includes(name)));
  }
  const rename = (from: string, to: string): void => {
    const member = members.get(from);
    members.delete(from);
    if (member !== undefined) members.set(to, member);
  };
  if (getMember(node, 'items')?.type === 'array') {
    rename('items', 'prefixItems');
    rename('additionalItems', 'items');
  }
  // Without a tuple, `additionalItems` validates nothing and may hold anything. Confluent still compares it.
  if (!['object', 'boolean'].includes(members.get('additionalItems')?.value.type ?? ''))
    members.delete('additionalItems');
  for (const end of ['Minimum', 'Maximum']) {
    const flag = getMember(node, `exclusive${end}`);
    if (flag?.type !== 'boolean') continue;
    members.delete(`exclusive${end}`);
    if (flag.value) rename(end.toLowerCase(), `exclusive${end}`);
  }
  if (!dialect.checksFormats) members.delete('format');
  return dialect.checksValues ? members : new Map([...members].filter(([name]) => !validatesValue(name)));
}

/** Returns true for the keywords of the vocabulary `validation`. */
function validatesValue(name: string): boolean {
  if (name === 'format' || referenceKeywords.includes(name)) return false;
  return name === 'dependentRequired' || keywords.get(name)?.holds === undefined;
}
