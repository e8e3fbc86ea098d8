/**
 * The keywords of JSON Schema that constrain a value, what each must hold, and their forms in older drafts.
 */
import { getMember, type JsonMember, type JsonNode, type JsonObject } from '../exactJson.ts';
import { bounds, typeNames } from './subschema.ts';

export interface Keyword {
  /** How it holds subschemas, if it does. */
  readonly holds?: 'one' | 'many';
  readonly expected: string;
  fits(node: JsonNode): boolean;
}

const ofType = (type: JsonNode['type'], expected: string): Keyword => ({
  expected,
  fits: (node) => node.type === type,
});
const isType = (node: JsonNode): boolean => node.type === 'string' && typeNames.includes(node.value);
const all = (names: string, keyword: Keyword): [string, Keyword][] =>
  names.split(' ').map((name) => [name, keyword]);

/** Each applies to an object only if that has the property. */
export const dependentKeywords: readonly string[] = ['dependencies', 'dependentRequired', 'dependentSchemas'];

/** The dynamic ones are followed as if they were `$ref`. */
export const referenceKeywords: readonly string[] = ['$ref', '$dynamicRef', '$recursiveRef'];

export const keywords: ReadonlyMap<string, Keyword> = new Map([
  ...all(
    'not if then else items contains propertyNames additionalProperties unevaluatedProperties unevaluatedItems',
    { holds: 'one', expected: 'a schema', fits: () => true },
  ),
  ...all('allOf anyOf oneOf prefixItems', { holds: 'many', ...ofType('array', 'an array of schemas') }),
  ...all(`properties patternProperties $defs definitions ${dependentKeywords.join(' ')}`, {
    holds: 'many',
    ...ofType('object', 'an object'),
  }),
  ...all(
    `minContains maxContains ${bounds.map(({ keyword }) => keyword).join(' ')}`,
    ofType('number', 'a number'),
  ),
  ...all(`pattern format ${referenceKeywords.join(' ')}`, ofType('string', 'a string')),
  ['uniqueItems', ofType('boolean', 'true or false')],
  ['enum', ofType('array', 'an array')],
  ['const', { expected: 'a value', fits: () => true }],
  ['multipleOf', { expected: 'a number above 0', fits: (node) => node.type === 'number' && node.value > 0 }],
  [
    'required',
    {
      expected: 'an array of property names',
      fits: (node) => node.type === 'array' && node.items.every(({ type }) => type === 'string'),
    },
  ],
  [
    'type',
    {
      expected: `one of ${typeNames.join(', ')}, or an array of them`,
      fits: (node) =>
        node.type === 'array'
          ? node.items.length <= typeNames.length && node.items.every(isType)
          : isType(node),
    },
  ],
]);

/** By the names of draft 2020-12. @param isOld before draft 2019-09, where nothing beside a `$ref` counts */
export function modernMembers(node: JsonObject, isOld: boolean): ReadonlyMap<string, JsonMember> {
  const members = new Map(node.members.map((member) => [member.name.value, member]));
  if (isOld && members.has('$ref')) {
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
  for (const end of ['Minimum', 'Maximum']) {
    const flag = getMember(node, `exclusive${end}`);
    if (flag?.type !== 'boolean') continue;
    members.delete(`exclusive${end}`);
    if (flag.value) rename(end.toLowerCase(), `exclusive${end}`);
  }
  return members;
}
