/** The abstract values of the interpreter. They record only the facts that link a topic to a type. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { TypeBranch } from '../dynamic/branchTypes.ts';
import type { Constant } from '../dynamic/expressions.ts';
import type { PartType, StringFormat } from '../payloadType.ts';
import type { UnknownGuards } from '../unknownGuards.ts';

/** A type as the code writes it, with the arguments of the type parameters that are in scope. */
export interface TypeUse {
  readonly node: SyntaxNode;
  readonly bindings: Bindings;
}
/** An unbound type parameter maps to undefined. */
export type Bindings = ReadonlyMap<string, TypeUse | undefined>;

export interface Scope {
  readonly parent: Scope | undefined;
  readonly variables: Map<string, Value>;
  readonly self: Value | undefined;
  readonly bindings: Bindings;
  readonly returned: Value[];
}

/** A subscription, or a call that publishes. */
export interface TopicUse {
  readonly topics: readonly Value[];
  /** True if it belongs to the place at which the linter has found the topic. */
  readonly isAtSite: boolean;
  readonly conversions: Conversion[];
  readonly unknownGuards: UnknownGuards;
  readonly requiredHeaders: Set<string>;
  readonly branches: (Guard & { readonly node: SyntaxNode; readonly style: TypeBranch['style'] })[];
  readonly parsedTexts: { readonly subject: Value; readonly format: StringFormat }[];
  key?: PartType | undefined;
}

/** A conversion between JSON and a type. */
export interface Conversion {
  readonly node: SyntaxNode;
  readonly type: TypeUse | undefined;
  /** The language's description of the library and its options. */
  readonly serializer: string;
  /** The field of an outer type that contains this JSON. */
  readonly outer?: DecodedField | undefined;
  /** The conditions under which the conversion runs. */
  readonly guards: readonly Guard[];
  /** The values that the code expects in the result. */
  readonly expectations: Guard[];
}

export interface DecodedField {
  readonly conversion: Conversion;
  /** The names in the code, which can differ from the names in JSON. */
  readonly path: readonly string[];
}

export interface Guard {
  readonly subject: Value;
  readonly values: readonly Value[];
}

export interface MessagePart {
  /** `record` also represents a batch or a channel of records. */
  readonly kind: 'consumer' | 'record' | 'key' | 'value' | 'headers' | 'header';
  readonly use: TopicUse;
}

export interface Value {
  /** The last name under which the value was read, such as a configuration key. */
  name: string;
  type?: TypeUse | undefined;
  /** A member of an enumeration has several spellings. Any other constant has one. */
  constants?: readonly Constant[] | undefined;
  readonly fields: Map<string, Value>;
  readonly items: Value[];
  closure?: { readonly node: SyntaxNode; readonly scope: Scope } | undefined;
  part?: MessagePart | undefined;
  decoded?: DecodedField | undefined;
  encoded?: Conversion | undefined;
  /** True if the code shows the creation of the object. */
  isCreated?: boolean;
  /** True if the value is passed to the call at which the linter has found the topic. */
  isAtSite?: boolean | undefined;
}

export const unbound: Bindings = new Map();
const maxVisitedValues = 200;

export function createValue(facts: Partial<Value> = {}): Value {
  return { name: '', fields: new Map(), items: [], ...facts };
}

export function createScope(facts: Partial<Scope> = {}): Scope {
  return {
    parent: undefined,
    self: undefined,
    bindings: unbound,
    returned: [],
    ...facts,
    variables: new Map(),
  };
}

export function findOwningScope(name: string, scope: Scope): Scope | undefined {
  let current: Scope | undefined = scope;
  while (current !== undefined && !current.variables.has(name)) current = current.parent;
  return current;
}

/** Replaces a type parameter with its argument. Returns undefined if the argument is unknown. */
export function useType(node: SyntaxNode | undefined, bindings: Bindings): TypeUse | undefined {
  if (node === undefined) return undefined;
  return bindings.has(node.text) ? bindings.get(node.text) : { node, bindings };
}

/** Returns a value and the values that it contains, nearest first. */
export function listContents(value: Value): readonly Value[] {
  const contents = new Set([value]);
  for (const { fields, items } of contents) {
    if (contents.size > maxVisitedValues) break;
    for (const child of [...fields.values(), ...items]) contents.add(child);
  }
  return [...contents];
}

/** Returns the most informative of several possible values. */
export function chooseValue(values: readonly Value[]): Value {
  const isDefault = ({ constants }: Value) => constants !== undefined;
  const constants = new Set(values.filter(isDefault).map((value) => value.constants?.[0]));
  if (constants.size > 1) return createValue();
  return (
    values.find((value) => listContents(value).some(({ part, encoded }) => part ?? encoded)) ??
    values.find((value) => value.decoded ?? value.closure ?? value.isCreated) ??
    values.find(isDefault) ??
    values[0] ??
    createValue()
  );
}
