/**
 * A program as far as topic names need it, the same for every language: what is called, what is declared,
 * what is imported. A language's `…Syntax.ts` reads it out of a syntax tree; nothing here knows a language or
 * a library.
 */

export type Expression =
  | StringLiteral
  | Reference
  | MemberAccess
  | Call
  | Sequence
  | Mapping
  | Concatenation
  | Choice
  | ParameterValue
  | ExternalValue
  | Instance
  | ConfigSection
  | UnknownValue;

/** A string literal: `value` without quotes; offsets are those of what stands between the quotes. */
export interface StringLiteral {
  readonly kind: 'text';
  readonly value: string;
  readonly start: number;
  readonly end: number;
  /** The key of a setting whose value this is: no file of the program holds it. */
  readonly setting?: string | undefined;
  /** Where another file holds the literal; undefined for this one. */
  readonly origin?: LiteralOrigin | undefined;
}

/** How one file comes to a literal in another. */
export interface LiteralOrigin {
  /** The file that holds it. */
  readonly path: string;
  /** What leads there, by the names of that file. */
  readonly expression: Expression;
}

/**
 * A name: of a variable, a constant, a parameter, a class. `offset` is where it is said, which decides what it
 * means.
 */
export interface Reference {
  readonly kind: 'reference';
  readonly name: string;
  readonly offset: number;
}

/** `functionName.name`, also `Of::name`, `$this->name`, `of["name"]`; a place in a list is a name in digits. */
export interface MemberAccess {
  readonly kind: 'member';
  readonly object: Expression;
  readonly name: string;
  readonly offset: number;
}

/** The name of a member that nobody can tell: `topics[kind]`, and what a loop takes out of a list. */
export const anyElement = '*';

export interface Call {
  readonly kind: 'call';
  readonly form: 'call' | 'new' | 'annotation';
  readonly callee: Expression;
  readonly arguments: readonly Argument[];
  /** For the construction of an enum entry: the value of its `name()`. */
  readonly entryName?: StringLiteral;
  /** The start of the call, as an offset. */
  readonly offset: number;
}

export interface Argument {
  /** The name of a named argument. */
  readonly name?: string | undefined;
  readonly value: Expression;
}

/** An array, a list, a set, a tuple. */
export interface Sequence {
  readonly kind: 'sequence';
  readonly items: readonly Expression[];
}

/** An object, a dictionary, a struct with named fields. */
export interface Mapping {
  readonly kind: 'mapping';
  /** The type of a struct literal, or that of the variable it is given to: `kafka.Message`. */
  readonly type?: string | undefined;
  readonly entries: readonly MappingEntry[];
  readonly offset: number;
}

export interface MappingEntry {
  readonly key: string;
  /** The key as a literal, where it is written as one. */
  readonly keyLiteral?: StringLiteral | undefined;
  readonly value: Expression;
}

/** A text put together: `"a" + b`, a template. */
export interface Concatenation {
  readonly kind: 'joined';
  readonly parts: readonly Expression[];
}

/** Any of several values: `a ?? b`, `c ? a : b`, the arms of a `when`. */
export interface Choice {
  readonly kind: 'choice';
  readonly options: readonly Expression[];
}

/** What the callers of a function hand to a parameter of it, from wherever they are. */
export interface ParameterValue {
  readonly kind: 'handedOver';
  readonly declaration: Declaration;
  /** The members that the function reads from the argument. */
  readonly access: readonly AccessStep[];
}

/** One step of an access path: a field, or a method without arguments. */
export interface AccessStep {
  readonly name: string;
  readonly isCall: boolean;
}

/**
 * A value of another file that is resolved only when it is read, such as an enum entry or the entry of a
 * mapping.
 */
export interface ExternalValue {
  readonly kind: 'foreign';
  readonly path: string;
  /** Written with the top-level names of that file. */
  readonly expression: Expression;
}

/**
 * Any instance of one of the project's classes, such as a row from a database, or a member of such an
 * instance.
 */
export interface Instance {
  readonly kind: 'instance';
  /** The file that declares the class. */
  readonly path: string;
  readonly owner: string;
  readonly access: readonly AccessStep[];
}

/** An object that a framework fills from the configuration, or a member of such an object. */
export interface ConfigSection {
  readonly kind: 'section';
  /** The key of the object itself. See `unknownPrefix` in `sections.ts`. */
  readonly prefix: string;
  readonly keys: readonly string[];
}

/** Whatever holds no topic name. */
export interface UnknownValue {
  readonly kind: 'other';
}

export const unknownValue: UnknownValue = { kind: 'other' };

/** A variable, constant, field, parameter, function or enum entry. */
export interface Declaration {
  readonly name: string;
  /** Where the name is known: the offsets of the block, function, class or file around it. */
  readonly from: number;
  readonly to: number;
  /** The class, enum, object or module it is a member of. */
  readonly owner?: string | undefined;
  /** The written type, without its package: `KafkaTemplate<String, Order>`. */
  readonly type?: string | undefined;
  /** What it is given; for a function what it returns; for an enum entry what it is made of. */
  readonly value?: Expression | undefined;
  /** For a parameter: whose, and the how manieth. Its values are what the file's own calls hand over. */
  readonly parameter?: Parameter | undefined;
  readonly isFunction?: true | undefined;
  /** The classes made of its class say what it is. */
  readonly isAbstract?: boolean | undefined;
  /** It gives another value to what is declared elsewhere. */
  readonly isAssignment?: true | undefined;
  /** The offset at which the declaring node ends. `readProgram` sets it. */
  readonly end?: number;
  /**
   * The offset at which the block around an assignment ends. The assignment has run in all code from `end` to
   * there.
   */
  readonly blockEnd?: number | undefined;
}

export interface Parameter {
  /** The name of the function. */
  readonly functionName: string;
  readonly index: number;
  /** The number of arguments that a call of the function can have. It distinguishes overloads. */
  readonly argumentCount?: readonly [min: number, max: number] | undefined;
}

/**
 * `import x as local from module`; `module` is the whole path of what is imported where a language has only
 * that.
 */
export interface Import {
  readonly module: string;
  /** The name by which the file knows it; undefined for a wildcard. */
  readonly local?: string | undefined;
}

export interface Program {
  /** The source, for the few facts that a pattern finds in all languages alike. */
  readonly text: string;
  /**
   * Where the file says that its declarations belong: `demo.shop` in Java; in Go only the last part of the
   * path.
   */
  readonly package?: string | undefined;
  readonly imports: readonly Import[];
  readonly declarations: ReadonlyMap<string, readonly Declaration[]>;
  /** Calls, constructions and annotations in the order of the text. */
  readonly calls: readonly Call[];
  /** Mappings with a type. */
  readonly structs: readonly Mapping[];
  /** Topic names in the SQL that its strings hold. */
  readonly sqlTopicNames?: readonly StringLiteral[];
}

/**
 * `functionName.name(…)`, where a text means such a call and spells it otherwise: `topics[kind] = "orders"` is a `put`.
 */
export function createMethodCall(
  receiver: Expression,
  name: string,
  args: readonly Expression[],
  offset: number,
): Call {
  const callee: Expression = { kind: 'member', object: receiver, name, offset };
  return { kind: 'call', form: 'call', callee, arguments: args.map((value) => ({ value })), offset };
}

/** The last part of a dotted name: `Topics.ORDERS` → `ORDERS`; undefined where there is none. */
export function simpleName(expression: Expression): string | undefined {
  return expression.kind === 'reference' || expression.kind === 'member' ? expression.name : undefined;
}

/** The property that a getter returns: `getTopicName` → `topicName`. Any other name is returned as it is. */
export function toPropertyName(getter: string): string {
  return getter.replace(/^[gG]et([A-Z])/, (_, letter: string) => letter.toLowerCase());
}

/** A literal's text, or a constant as it is said: `Topics.ORDERS`. */
export function expressionText(expression: Expression): string {
  if (expression.kind === 'text') return expression.value;
  if (expression.kind === 'reference') return expression.name;
  return expression.kind === 'member' ? `${expressionText(expression.object)}.${expression.name}` : '';
}

/**
 * `com.shop.Topics<String>` → `Topics`; `[]kafka.Message` → `Message`; `Mock<Foo>` → `Foo`; `Option<Foo>`
 * stays `Option`.
 */
export function simpleTypeName(type: string): string {
  const wrapped = /^(?:[\w.]*\.)?(?:Mock|Mocked|Lazy)<(.+)>$/s.exec(type)?.[1];
  if (wrapped !== undefined) return simpleTypeName(wrapped);
  const unparameterised = type.replace(/<.*$/s, '').replace(/[^\w$.:\\]/g, '');
  return unparameterised.split(/[.:\\]/).at(-1) ?? unparameterised;
}
