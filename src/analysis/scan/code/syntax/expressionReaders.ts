/**
 * Building blocks for the syntax table of a language, which maps node types to expression readers:
 *
 *    'identifier this': identifier,
 *    field_access: member('object', 'field'),
 *    ternary_expression: conditional('consequence', 'alternative'),
 *
 * A construct that only one language has is read by a function in that language's file.
 */

import {
  type Argument,
  anyElement,
  type Call,
  type Expression,
  type MappingEntry,
  type MemberAccess,
  type Reference,
  type StringLiteral,
  spreadKey,
  unknownValue,
} from '../program.ts';
import type { LanguageSyntax, ReadExpression } from './languageSyntax.ts';
import {
  type ChildSelector,
  childAt,
  field,
  findAncestor,
  findChild,
  type NodeTypeList,
  namedChildren,
  splitNodeTypes,
  textAt,
} from './nodes.ts';
import type { SyntaxNode } from './syntaxNode.ts';

/** A table whose keys are node types. One key may list several types, separated by spaces. */
export type NodeTable<T> = Readonly<Record<string, T>>;

/** Converts a node to an expression. Its second parameter converts child nodes. */
export type ExpressionReader = LanguageSyntax['expression'];
/** Reports the declarations and imports of a node: `(node, collector, read) => collector.declare({ … })`. */
export type DeclarationReader = LanguageSyntax['declarations'];

export function createSyntax(tables: {
  readonly expressions: NodeTable<ExpressionReader>;
  readonly declarations: NodeTable<DeclarationReader>;
}): LanguageSyntax {
  const readers = byType(tables.expressions);
  const declarationReaders = byType(tables.declarations);
  return {
    expression: (node, read) => readers.get(node.type)?.(node, read),
    declarations: (node, collector, read) => declarationReaders.get(node.type)?.(node, collector, read),
  };
}

function byType<T>(table: NodeTable<T>): ReadonlyMap<string, T> {
  return new Map(
    Object.entries(table).flatMap(([types, value]) => splitNodeTypes(types).map((type) => [type, value])),
  );
}

/** Tries several readers, and returns the first result. */
export function firstOf(...readers: readonly ExpressionReader[]): ExpressionReader {
  return (node, readChild) => {
    for (const reader of readers) {
      const expression = reader(node, readChild);
      if (expression !== undefined) return expression;
    }
    return undefined;
  };
}

// Names and members

/** Reads an identifier, such as `topic` or `this`. */
export const identifier: ExpressionReader = (node) => createReference(node.text, node.startIndex);

/** Reads a node that has the value of its child: `(topic)`, `await topic`, `return topic`. */
export function inner(selector: ChildSelector): ExpressionReader {
  return (node, read) => read(childAt(node, selector));
}

/** Reads a member access: `Topics.ORDERS`, `Topics::ORDERS`, `$this->orders`. */
export function member(owner: ChildSelector, property: ChildSelector): ExpressionReader {
  return (node, read) => createMember(read(childAt(node, owner)), textAt(node, property), node.startIndex);
}

/** Reads `topics["created"]` or `topics[0]`. If the index is not a literal, any element can match. */
export function element(list: ChildSelector, index: ChildSelector): ExpressionReader {
  return (node, read) =>
    createMember(read(childAt(node, list)), readIndexKey(childAt(node, index), read), node.startIndex);
}

export function readIndexKey(index: SyntaxNode | undefined, read: ReadExpression): string {
  const key = read(index);
  if (key.kind === 'text') return key.value;
  return index !== undefined && /^-?\d+$/.test(index.text) ? index.text : anyElement;
}

// Literals

/** Reads a string literal, with its interpolations. A literal with escape sequences is not a topic name. */
export const literal: ExpressionReader = (node, read) => {
  const children = namedChildren(node).filter(({ type }) => !/_(?:start|end|encoding)$/.test(type));
  const isText = ({ type }: SyntaxNode) => /(?:content|fragment)$/.test(type);
  if (children.some(hasEscape)) return undefined;
  const parts = children.map((child) => (isText(child) ? toStringLiteral(child) : read(child)));
  const [first = toTrimmedLiteral(node, node.text.length - 1, 1), ...rest] = parts;
  return rest.length === 0 && first.kind === 'text' ? first : { kind: 'concatenation', parts };
};

/** Reads adjacent literals: `"orders." "created"`. */
export const concatenation: ExpressionReader = (node, read) => ({
  kind: 'concatenation',
  parts: namedChildren(node).map(read),
});

function hasEscape(node: SyntaxNode): boolean {
  return node.type === 'escape_sequence' || findChild(node, 'escape_sequence') !== undefined;
}

export function toStringLiteral(node: SyntaxNode): StringLiteral {
  return { kind: 'text', value: node.text, start: node.startIndex, end: node.endIndex };
}

/** Converts a node to a literal, without its first `before` and last `after` characters. */
export function toTrimmedLiteral(node: SyntaxNode, before: number, after: number): StringLiteral {
  const end = node.text.length - after;
  const value = node.text.slice(before, end);
  return { kind: 'text', value, start: node.startIndex + before, end: node.startIndex + end };
}

// Lists and mappings

/** Reads a list: `["orders", "payments"]`. */
export const list: ExpressionReader = (node, read) => ({
  kind: 'sequence',
  items: namedChildren(node).map(read),
});

/** Returns the entries that a node contributes to a mapping. */
export type EntriesReader = (node: SyntaxNode, read: ReadExpression) => readonly MappingEntry[];

/** Reads a mapping such as `{ orders: 3 }`. `parts` has a reader for each type of child. */
export function mapping(parts: NodeTable<EntriesReader>): ExpressionReader {
  const entries = createEntriesReader(parts);
  return (node, read) => ({ kind: 'mapping', entries: entries(node, read), offset: node.startIndex });
}

export function createEntriesReader(parts: NodeTable<EntriesReader>): EntriesReader {
  const byNodeType = byType(parts);
  return (node, read) =>
    namedChildren(node).flatMap((child) => byNodeType.get(child.type)?.(child, read) ?? []);
}

/** Reads an entry: `orders: 3`. */
export function entry(key: ChildSelector, value: ChildSelector): EntriesReader {
  return (node, read) => {
    const keyNode = childAt(node, key);
    return keyNode === undefined ? [] : [toEntry(keyNode, read(childAt(node, value)), read)];
  };
}

/** @param isFieldName true if a bare name is the key itself, and not a variable that contains it */
export function toEntry(
  key: SyntaxNode,
  value: Expression,
  read: ReadExpression,
  isFieldName = key.type === 'property_identifier' || key.parent?.type.endsWith('field_initializer'),
): MappingEntry {
  const expression = read(key);
  if (expression.kind === 'text') return { key: expression.value, keyLiteral: expression, value };
  return { key: key.text, computedKey: isFieldName ? undefined : expression, value };
}

/** Reads `...defaults`, which copies the entries of another mapping. */
export const spread: EntriesReader = (node, read) => {
  const source = read(childAt(node, 0));
  return source.kind === 'mapping'
    ? source.entries
    : [{ key: spreadKey, value: unknownValue, spread: source }];
};

// Calls

/** Reads the arguments of a call. */
export type ArgumentsReader = (call: SyntaxNode, read: ReadExpression) => readonly Argument[];

/**
 * Reads the argument list in a child of the call. `specialReaders` has the readers for arguments that are not
 * plain values.
 */
export function argumentList(
  selector: ChildSelector | ((call: SyntaxNode) => SyntaxNode | undefined),
  specialReaders: NodeTable<ArgumentsReader> = {},
): ArgumentsReader {
  const byNodeType = byType(specialReaders);
  return (node, read) => {
    const listNode = typeof selector === 'function' ? selector(node) : childAt(node, selector);
    return namedChildren(listNode).flatMap(
      (child) => byNodeType.get(child.type)?.(child, read) ?? [{ value: read(child) }],
    );
  };
}

/** Reads an argument that may have a name: `topics = "orders"`. */
export function namedArgument(label: ChildSelector, value: ChildSelector): ArgumentsReader {
  return (node, read) => [{ name: childAt(node, label)?.text, value: read(childAt(node, value)) }];
}

/** Reads mapping entries as named arguments: `topic: "orders"`, `**options`. */
export function entriesAsArguments(entries: EntriesReader): ArgumentsReader {
  return (node, read) => toArguments(entries(node, read));
}

function toArguments(entries: readonly MappingEntry[]): readonly Argument[] {
  return entries.map(({ key, value }) => ({ name: key, value }));
}

const values: ArgumentsReader = argumentList('arguments');

/** Reads a call whose callee is one child node: `send(topic)`, `producer.send(topic)`. */
export function call(callee: ChildSelector, readArguments = values): ExpressionReader {
  return (node, read) => createCall(read(childAt(node, callee)), readArguments(node, read), node.startIndex);
}

/** Reads a call whose optional receiver and method name are separate child nodes. */
export function method(
  receiver: ChildSelector,
  property: ChildSelector,
  readArguments = values,
): ExpressionReader {
  return (node, read) => {
    const receiverNode = childAt(node, receiver);
    const offset = node.startIndex;
    const methodName = textAt(node, property);
    const callee =
      receiverNode === undefined
        ? createReference(methodName, offset)
        : createMember(read(receiverNode), methodName, offset);
    return createCall(callee, readArguments(node, read), offset);
  };
}

/** Reads a constructor call: `new ProducerRecord(topic)`. */
export function construction(type: ChildSelector, readArguments = values): ExpressionReader {
  return (node, read) =>
    createCall(read(childAt(node, type)), readArguments(node, read), node.startIndex, 'new');
}

/** Reads an annotation: `@KafkaListener(topics = "orders")`. */
export function annotation(type: ChildSelector, readArguments = values): ExpressionReader {
  return (node, read) =>
    createCall(read(childAt(node, type)), readArguments(node, read), node.startIndex, 'annotation');
}

// Choices and operators

/**
 * Reads alternatives, as in `isNew ? "created" : "changed"`. With a single option, it reads the result of a
 * lambda.
 */
export function choice(...options: readonly ChildSelector[]): ExpressionReader {
  return (node, read) => createChoice(options.map((selector) => read(childAt(node, selector))));
}

/**
 * Reads the branches of a `switch` or `match` as alternatives. `selector` selects the body, and `types` lists
 * the node types of the branches.
 */
export function arms(selector: ChildSelector | undefined, types: string): ExpressionReader {
  const armTypes = new Set(splitNodeTypes(types));
  return (node, read) => {
    const body = selector === undefined ? node : childAt(node, selector);
    return createChoice(
      namedChildren(body)
        .filter(({ type }) => armTypes.has(type))
        .map(read),
    );
  };
}

/** Reads a binary expression. An operator that is not in the table has an unknown value. */
export function binary(operators: NodeTable<BinaryOperator>): ExpressionReader {
  const byOperator = byType({ '*': multiplyOperator, ...operators });
  return (node, read) => {
    const operator = byOperator.get(textAt(node, 'operator'));
    return operator?.([read(field(node, 'left')), read(field(node, 'right'))], node.startIndex);
  };
}

export type BinaryOperator = (
  operands: readonly [left: Expression, right: Expression],
  offset: number,
) => Expression;

const multiplyOperator: BinaryOperator = (factors) => ({ kind: 'unknown', factors });

/** Concatenates strings or lists: `"orders." + region`, `topics + ["orders"]`. */
export const concatOperator: BinaryOperator = (operands) =>
  operands.some(({ kind }) => kind === 'sequence')
    ? { kind: 'sequence', items: operands }
    : { kind: 'concatenation', parts: operands };

/** Evaluates to either operand: `topic ?? "orders"`. */
export const eitherOperator: BinaryOperator = (operands) => createChoice(operands);

/** Evaluates to the right operand: `isOn && topic`. */
export const rightOperator: BinaryOperator = ([, value]) => value;

/** Converts `"orders.%s" % region` to a call of `format`. */
export const formatOperator: BinaryOperator = ([template, operand], offset) => {
  const values = operand.kind === 'sequence' ? operand.items : [operand];
  const args = operand.kind === 'mapping' ? toArguments(operand.entries) : values.map((value) => ({ value }));
  return createCall(createMember(template, 'format', offset), args, offset);
};

/** Converts `record.topic == "orders"` to a call of `==`. */
export const equalsOperator: BinaryOperator = ([left, value], offset) =>
  createCall(createMember(left, '==', offset), [{ value }], offset);

/** Converts each case of `switch (topic) { case "orders": … }` to a comparison. */
export function switchCase(
  switches: NodeTypeList,
  subject: ChildSelector,
  value: ChildSelector,
): ExpressionReader {
  const types = new Set(splitNodeTypes(switches));
  return (node, read) =>
    equalsOperator(
      [read(childAt(findAncestor(node, types), subject)), read(childAt(node, value))],
      node.startIndex,
    );
}

/** Like `choice`, for the branches of a condition. */
export function conditional(...branches: readonly ChildSelector[]): ExpressionReader {
  return (node, read) => createConditional(branches.map((selector) => read(childAt(node, selector))));
}

// Expression factories

export function createReference(symbolName: string, offset: number): Reference {
  return { kind: 'reference', name: symbolName, offset };
}

export function createMember(object: Expression, property: string, offset: number): MemberAccess {
  return { kind: 'member', object, name: property, offset };
}

/** Creates an access to any element of a collection, such as the value of a loop variable. */
export function createElementAccess(collection: Expression, offset: number): MemberAccess {
  return createMember(collection, anyElement, offset);
}

export function createCall(
  callee: Expression,
  args: readonly Argument[],
  offset: number,
  form: Call['form'] = 'call',
): Call {
  return { kind: 'call', form, callee, arguments: args, offset };
}

export function createConditional(options: readonly Expression[]): Expression {
  return { kind: 'choice', options, isConditional: true };
}

export function createChoice(options: readonly Expression[]): Expression {
  return { kind: 'choice', options };
}
