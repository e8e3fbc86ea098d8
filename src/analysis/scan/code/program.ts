/**
 * A language-independent model of a program, reduced to the calls, declarations and imports that can carry a
 * topic name. Each language's `…Syntax.ts` builds it from a syntax tree. This file depends on no language or
 * library.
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

/** A string literal. `value` and the offsets exclude the quotes. */
export interface StringLiteral {
  readonly kind: 'text';
  readonly value: string;
  readonly start: number;
  readonly end: number;
  /**
   * The key of the setting that supplies the value, if this is a placeholder and not a literal in the code.
   */
  readonly setting?: string | undefined;
  /** The key of the setting that overrides this value. */
  readonly defaultOf?: string | undefined;
  /** The position of this piece in the result of a `split`. */
  readonly pieceIndex?: number | 'unknown';
  /** The origin of a literal from another file. Undefined for a literal of this file. */
  readonly origin?: LiteralOrigin | undefined;
}

/** The file of an external literal, and the expression that resolves to it. */
export interface LiteralOrigin {
  /** The file that contains the literal. */
  readonly path: string;
  /** The expression that resolves to the literal in the top-level scope of that file. */
  readonly expression: Expression;
}

/**
 * A reference to a variable, constant, parameter or class. `offset` determines the scope in which it is
 * resolved.
 */
export interface Reference {
  readonly kind: 'reference';
  readonly name: string;
  readonly offset: number;
}

/**
 * `object.name`, `Object::name`, `$this->name` or `object["name"]`. A list index is a name that consists of
 * digits.
 */
export interface MemberAccess {
  readonly kind: 'member';
  readonly object: Expression;
  readonly name: string;
  readonly offset: number;
}

/** The member name for an unknown key, as in `topics[kind]` or for a loop variable. */
export const anyElement = '*';

export interface Call {
  readonly kind: 'call';
  readonly form: 'call' | 'new' | 'annotation';
  readonly callee: Expression;
  readonly arguments: readonly Argument[];
  /** If this call constructs an enum entry, the name of that entry, as returned by `name()`. */
  readonly entryName?: StringLiteral;
  /** True if an anonymous class may change the new object. */
  readonly hasBody?: true;
  /** True if the call iterates for a comprehension that has a condition. */
  readonly isFiltered?: boolean;
  /** The offset at which the call starts. */
  readonly offset: number;
}

export interface Argument {
  /** The name of a named argument. */
  readonly name?: string | undefined;
  readonly value: Expression;
}

/** An array, list, set or tuple. */
export interface Sequence {
  readonly kind: 'sequence';
  readonly items: readonly Expression[];
}

/** An object, a dictionary, or a struct with named fields. */
export interface Mapping {
  readonly kind: 'mapping';
  /** The type of a struct literal, or of the variable that it is assigned to: `kafka.Message`. */
  readonly type?: string | undefined;
  readonly entries: readonly MappingEntry[];
  /** True if the keys of a Go literal were read as fields. Its type may be a map of another file. */
  readonly hasFieldNames?: boolean;
  readonly offset: number;
}

/** The key of an entry that represents the unknown entries of `...defaults`. */
export const spreadKey = '...';

export interface MappingEntry {
  readonly key: string;
  /** The key, if it is written as a string literal. */
  readonly keyLiteral?: StringLiteral | undefined;
  /** The key, if it is an expression such as a constant. `key` is then only its source text. */
  readonly computedKey?: Expression | undefined;
  /** The object whose entries a `spreadKey` entry copies. */
  readonly spread?: Expression;
  readonly value: Expression;
}

/** A string that is built from parts, such as `"a" + b` or a template. */
export interface Concatenation {
  readonly kind: 'concatenation';
  readonly parts: readonly Expression[];
}

/** Any of several values: `a ?? b`, `c ? a : b`, the arms of a `when`. */
export interface Choice {
  readonly kind: 'choice';
  readonly options: readonly Expression[];
  /** True if the options are a default value and the placeholder that overrides it, in that order. */
  readonly isDefaulted?: true;
  /** True if the options are the branches of `a ? b : c`, or of an `if` expression. */
  readonly isConditional?: true;
}

/** Represents the arguments that callers in any file pass to a parameter. */
export interface ParameterValue {
  readonly kind: 'parameter';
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
 * A reference to a value in another file, such as an enum entry or a map entry. It is resolved only when it
 * is read.
 */
export interface ExternalValue {
  readonly kind: 'external';
  readonly path: string;
  /** The expression that resolves to the value in the top-level scope of that file. */
  readonly expression: Expression;
}

/**
 * Represents any instance of a class that the project declares, such as a database row. If `access` is not
 * empty, it represents a member of that instance.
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
  /**
   * The configuration key of the object itself. If the key is not known, see `unknownPrefix` in
   * `sections.ts`.
   */
  readonly prefix: string;
  readonly keys: readonly string[];
}

/** A value that cannot contain a topic name. */
export interface UnknownValue {
  readonly kind: 'unknown';
  /** The value of an integer literal. A number can be a count or an index, but never becomes a name. */
  readonly integer?: string;
  /** True for `nil` and `None`, which omit an optional argument. */
  readonly isNull?: true;
  /** The result of a Java lambda. */
  readonly result?: Expression;
  /** The operands of a multiplication. */
  readonly factors?: readonly Expression[];
}

export const unknownValue: UnknownValue = { kind: 'unknown' };
/** An update does not replace the earlier value: the first topics remain after `topics += more`. */
export const updatedValue: UnknownValue = { kind: 'unknown' };

/** A variable, constant, field, parameter, function or enum entry. */
export interface Declaration {
  readonly name: string;
  /** The start offset of the scope: the enclosing block, function, class or file. `to` is its end. */
  readonly from: number;
  readonly to: number;
  /** The class, enum, object or module that the symbol is a member of. */
  readonly owner?: string | undefined;
  /** The declared type, without its package: `KafkaTemplate<String, Order>`. */
  readonly type?: string | undefined;
  /** The assigned value, the result of a function, or the constructor call of an enum entry. */
  readonly value?: Expression | undefined;
  /** The right side of `+=`. `value` is then `updatedValue`. */
  readonly appended?: Expression | undefined;
  readonly appendFlow?: AppendFlow | undefined;
  /** Set for a parameter. Its values are the arguments at the call sites in this file. */
  readonly parameter?: Parameter | undefined;
  /** The environment variable that overrides the value. */
  readonly overriddenBy?: string | undefined;
  readonly isFunction?: true | undefined;
  /** True if subclasses provide the value. */
  readonly isAbstract?: boolean | undefined;
  /** True if this is an assignment to a symbol that is declared elsewhere. */
  readonly isAssignment?: true | undefined;
  /** True for a JavaScript variable or parameter, which hides an import of the same name. */
  readonly hidesImport?: true | undefined;
  /** The offset at which the declaring node ends. `readProgram` sets it. */
  readonly end?: number;
  /**
   * The offset at which the block around an assignment ends. All code between `end` and this offset runs
   * after the assignment.
   */
  readonly blockEnd?: number | undefined;
}

/** The offsets around a `+=` statement, or around the `if` that ends with it. */
export interface AppendFlow {
  readonly blockStart: number;
  /** All code between this offset and `start` runs before the statement. */
  readonly unchangedFrom: number;
  readonly start: number;
  /** The end of the `if`. Later code reads the variable with or without the suffix. */
  readonly optionalFrom: number | undefined;
}

export interface Parameter {
  /** The name of the function that declares the parameter. */
  readonly functionName: string;
  readonly index: number;
  /** True if the parameter receives all remaining arguments. */
  readonly isVariadic?: boolean;
  /** The number of arguments that a call of the function can have. It distinguishes overloads. */
  readonly argumentCount?: readonly [min: number, max: number] | undefined;
}

/**
 * An import, as in `import x as local from module`. If a language imports by qualified name, `module` is that
 * whole name.
 */
export interface Import {
  readonly module: string;
  /** The local name of the import. Undefined for a wildcard. */
  readonly local?: string | undefined;
  readonly binding?: ModuleBinding;
}

/** The part of a JavaScript module that an import names. `members` is empty for the whole module. */
export interface ModuleBinding {
  readonly specifier: string;
  readonly members: readonly string[];
  /** The function around a `require`. Without it, the import is visible in the whole file. */
  readonly scope?: Pick<Declaration, 'from' | 'to'> | undefined;
}

/** The name of the declaration for `module.exports = …`. */
export const assignedExports = 'module.exports';
/** The name of the declarations for `exports.name = …`. The value of each is a mapping. */
export const exportedProperties = 'exports.*';

export interface Program {
  /** The source text. A few language-independent searches run regular expressions on it. */
  readonly text: string;
  /**
   * The declared package or namespace, such as `demo.shop` in Java. In Go it is only the last part of the
   * path.
   */
  readonly package?: string | undefined;
  readonly imports: readonly Import[];
  readonly declarations: ReadonlyMap<string, readonly Declaration[]>;
  /** The calls, constructor calls and annotations, in source order. */
  readonly calls: readonly Call[];
  /** The offset of the innermost `if` or `switch` around each call that inserts into a collection. */
  readonly conditionOffsets: ReadonlyMap<Call, number>;
  /** The struct literals, which are mappings with a type. */
  readonly structs: readonly Mapping[];
  /** The topic names in the SQL strings of the program. */
  readonly sqlTopicNames?: readonly StringLiteral[];
}

/**
 * Creates `receiver.name(…)` for syntax that acts like a call. For example, `topics[kind] = "orders"` becomes
 * a `put`.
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

/**
 * Returns the last part of a qualified name: `Topics.ORDERS` → `ORDERS`. Returns undefined for other
 * expressions.
 */
export function simpleName(expression: Expression): string | undefined {
  return expression.kind === 'reference' || expression.kind === 'member' ? expression.name : undefined;
}

/**
 * Returns the property that a getter reads: `getTopicName` → `topicName`. Any other name is returned
 * unchanged.
 */
export function toPropertyName(getter: string): string {
  return getter.replace(/^[gG]et([A-Z])/, (_, letter: string) => letter.toLowerCase());
}

/**
 * Returns the value of a literal, or a qualified name such as `Topics.ORDERS`. Other expressions give an
 * empty string.
 */
export function expressionText(expression: Expression): string {
  if (expression.kind === 'text') return expression.value;
  if (expression.kind === 'reference') return expression.name;
  return expression.kind === 'member' ? `${expressionText(expression.object)}.${expression.name}` : '';
}

/** Returns the parts of a qualified name such as `Topics.ORDERS`, or undefined for other expressions. */
export function toNameChain(expression: Expression): readonly string[] | undefined {
  if (expression.kind === 'reference') return [expression.name];
  if (expression.kind !== 'member') return undefined;
  const object = toNameChain(expression.object);
  return object && [...object, expression.name];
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
