/**
 * Models the calls that build mappings: `Map.of("orders", 3)`, `mapOf("orders" to 3)`,
 * `new Map([["orders", 3]])`, `topics.put("orders", 3)`.
 */
import { addTo } from '../../../../base/collections/multimap.ts';
import { addCall, putCall } from '../callPatterns.ts';
import {
  anyElement,
  type Call,
  type Expression,
  type Mapping,
  type MappingEntry,
  simpleName,
  unknownValue,
} from '../program.ts';
import { createPair, createSequence } from './lists.ts';
import type { SymbolTable } from './symbolTable.ts';

/** Returns the possible values of an expression. */
type Resolve = (expression: Expression) => readonly Expression[];

/** Returns the elements or the entry that a call inserts, wrapped in a collection. */
export function getInsertedValues(call: Call, resolve: Resolve): readonly Expression[] {
  const { arguments: args, offset } = call;
  const [first, second] = args;
  const name = simpleName(call.callee) ?? '';
  if (first === undefined || second === undefined || !putCall.test(name))
    return addCall.test(name) ? [createSequence(args.map(({ value }) => value))] : [];
  return [{ kind: 'mapping', entries: [createEntry(first.value, second.value, resolve)], offset }];
}

/** Evaluates `Map.of("orders", 3, "payments", 6)`. */
export function createMapFromArguments({ arguments: args, offset }: Call, resolve: Resolve): Mapping {
  const entries = args.flatMap(({ value: key }, index) => {
    const value = args[index + 1]?.value;
    return index % 2 === 1 || value === undefined ? [] : [createEntry(key, value, resolve)];
  });
  return { kind: 'mapping', entries, offset };
}

export function createPairFromArguments({ arguments: args }: Call): Mapping {
  return createPair(args[0]?.value ?? unknownValue, args[1]?.value ?? unknownValue);
}

/**
 * Builds a mapping from the pairs in the arguments, or in a list argument. Returns none if there are no
 * pairs.
 */
export function createMapFromPairs({ arguments: args, offset }: Call, resolve: Resolve): readonly Mapping[] {
  const entries = args
    .flatMap(({ value }) => resolve(value))
    .flatMap((item) => (item.kind === 'sequence' ? item.items.flatMap(resolve) : [item]))
    .flatMap((item) => {
      const [key, value] = splitPair(item);
      return key === undefined || value === undefined ? [] : [createEntry(key, value, resolve)];
    });
  return entries.length === 0 ? [] : [{ kind: 'mapping', entries, offset }];
}

function splitPair(item: Expression): readonly Expression[] {
  if (item.kind === 'sequence') return item.items.length === 2 ? item.items : [];
  if (item.kind !== 'mapping') return [];
  return ['0', '1'].flatMap((position) => item.entries.find(({ key }) => key === position)?.value ?? []);
}

function createEntry(key: Expression, value: Expression, resolve: Resolve): MappingEntry {
  const keyLiteral = resolve(key).find((item) => item.kind === 'text');
  return { key: keyLiteral?.value ?? anyElement, ...(keyLiteral === undefined ? {} : { keyLiteral }), value };
}

/** An index for each mapping that has been queried, because some mappings have thousands of entries. */
const valuesByKeyCache = new WeakMap<Mapping, ReadonlyMap<string, readonly Expression[]>>();

export function getMappingValues(mapping: Mapping, key: string): readonly Expression[] {
  if (key === anyElement) return mapping.entries.map(({ value }) => value);
  const values = valuesByKeyCache.get(mapping) ?? indexByKey(mapping);
  valuesByKeyCache.set(mapping, values);
  return values.get(key) ?? [];
}

function indexByKey({ entries }: Mapping): ReadonlyMap<string, readonly Expression[]> {
  const values = new Map<string, Expression[]>();
  for (const { key, value } of entries) addTo(values, key, value);
  return values;
}

/** Returns the members of an enum or of a class of constants. */
export function getConstants(type: string, scopes: SymbolTable): Mapping {
  const members = scopes.getMembers(type);
  const entries = members.flatMap(({ name, value, isFunction, parameter, type: declaredType }) => {
    const isConstant = value?.kind === 'text' || value?.kind === 'concatenation' || declaredType === type;
    return value !== undefined && isConstant && isFunction !== true && parameter === undefined
      ? [{ key: name, value }]
      : [];
  });
  return { kind: 'mapping', entries, offset: 0 };
}
