/** Models the calls that list the keys, values or entries of a collection, and the calls that join a list. */
import {
  type Call,
  type Expression,
  type Mapping,
  type MappingEntry,
  type Sequence,
  simpleName,
  unknownValue,
} from '../program.ts';

type Collection = Mapping | Sequence;

/** The calls that create a list from a mapping, list or enum, keyed by method name. */
export const collectionViews: ReadonlyMap<string, (collection: Collection) => Sequence> = new Map([
  ['keys', listKeys],
  ['keySet', listKeys],
  ['values', listValues],
  ['array_values', listValues],
  ['items', listPairs],
  ['entries', listPairs],
  ['entrySet', listPairs],
  ['enumerate', listPairs],
]);

export function listKeys(collection: Collection): Sequence {
  if (collection.kind === 'sequence') return collection;
  return createSequence(
    collection.entries.flatMap(({ keyLiteral }) => (keyLiteral === undefined ? [] : [keyLiteral])),
  );
}

function listValues(collection: Collection): Sequence {
  return collection.kind === 'sequence'
    ? collection
    : createSequence(collection.entries.map(({ value }) => value));
}

function listPairs(collection: Collection): Sequence {
  return createSequence(
    collection.kind === 'sequence'
      ? collection.items.map((item) => createPair(unknownValue, item))
      : collection.entries.map(({ keyLiteral, value }) => createPair(keyLiteral ?? unknownValue, value)),
  );
}

/** Calls that join the elements of a list into a string. */
export const joinCall = /^(?:join|Join|joinToString|implode|mkString)$/;

/**
 * Returns the parts of a joined string, including the separators. Handles `["shop", "orders"].join(".")`,
 * `".".join(parts)` and `String.join(".", "shop", "orders")`.
 */
export function getJoinedParts(
  { callee, arguments: args }: Call,
  resolve: (expression: Expression) => readonly Expression[],
): readonly Expression[] {
  const owner = callee.kind === 'member' ? simpleName(callee.object) : 'implode';
  const isStaticJoin = /^(?:[sS]trings?|StringUtils|implode)$/.test(owner ?? '');
  const expressions = args.map(({ value }) => value);
  if (!isStaticJoin && callee.kind === 'member') expressions.unshift(callee.object);
  const operands = expressions.map((expression) => {
    const values = resolve(expression);
    const [text, ...otherTexts] = values.filter(({ kind }) => kind === 'text');
    if (text !== undefined && otherTexts.length === 0) return text;
    return values.find(({ kind }) => kind === 'sequence') ?? expression;
  });
  const list = operands.find((operand) => operand.kind === 'sequence');
  const [separator = unknownValue, ...rest] = operands.filter((operand) => operand !== list);
  const items = list?.items ?? (isStaticJoin ? rest : []);
  return items.flatMap((item, index) => (index === 0 ? [item] : [separator, item]));
}

/**
 * Creates a pair whose two values can be read by the member names of all languages: `[0]`, `.key`,
 * `.getValue()`, `.second`.
 */
export function createPair(left: Expression, right: Expression): Mapping {
  const toEntries = (names: readonly string[], value: Expression): readonly MappingEntry[] =>
    names.map((key) => ({ key, value }));
  const entries = [...toEntries(['0', 'key', 'first'], left), ...toEntries(['1', 'value', 'second'], right)];
  return { kind: 'mapping', entries, offset: 0 };
}

export function createSequence(items: readonly Expression[]): Sequence {
  return { kind: 'sequence', items };
}
