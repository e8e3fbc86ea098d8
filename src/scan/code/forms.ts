/**
 * What expressions look like in a syntax tree: the entries of a language's table, which says by the types of
 * its nodes what they stand for.
 *
 *     'identifier this': name,
 *     field_access: member('object', 'field'),
 *     ternary_expression: choice('consequence', 'alternative'),
 *
 * What only one language has is a function in its own table.
 */
import type { SyntaxNode } from './knownNode.ts';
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
import {
  type Argument,
  anyElement,
  type Call,
  type Expression,
  type MappingEntry,
  type MemberAccess,
  type Reference,
  type StringLiteral,
} from './program.ts';
import type { LanguageSyntax, ReadExpression } from './readProgram.ts';

/** By a type of node, or by several with blanks between them. */
export type NodeTable<T> = Readonly<Record<string, T>>;

/** What a node stands for; `of` reads those below it. */
export type ExpressionReader = LanguageSyntax['expression'];
/** What a node declares or imports: `(node, to, of) => to.declare({ … })`. */
export type DeclarationReader = LanguageSyntax['declarations'];

export function createSyntax(tables: {
  readonly expressions: NodeTable<ExpressionReader>;
  readonly declarations: NodeTable<DeclarationReader>;
}): LanguageSyntax {
  const readers = byType(tables.expressions);
  const notes = byType(tables.declarations);
  return {
    expression: (node, read) => readers.get(node.type)?.(node, read),
    declarations: (node, collector, read) => notes.get(node.type)?.(node, collector, read),
  };
}

function byType<T>(table: NodeTable<T>): ReadonlyMap<string, T> {
  return new Map(
    Object.entries(table).flatMap(([types, value]) => splitNodeTypes(types).map((type) => [type, value])),
  );
}

/** The first of several forms that the node has. */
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

/** `topic`, `this` */
export const identifier: ExpressionReader = (node) => createReference(node.text, node.startIndex);

/** What adds nothing to another expression: `(topic)`, `await topic`, `return topic`. */
export function inner(selector: ChildSelector): ExpressionReader {
  return (node, read) => read(childAt(node, selector));
}

/** `Topics.ORDERS`, `Topics::ORDERS`, `$this->orders` */
export function member(owner: ChildSelector, property: ChildSelector): ExpressionReader {
  return (node, read) => createMember(read(childAt(node, owner)), textAt(node, property), node.startIndex);
}

/** `topics["created"]`, `topics[0]`; with anything else any element may be meant. */
export function element(list: ChildSelector, index: ChildSelector): ExpressionReader {
  return (node, read) =>
    createMember(read(childAt(node, list)), readIndexKey(childAt(node, index), read), node.startIndex);
}

export function readIndexKey(index: SyntaxNode | undefined, read: ReadExpression): string {
  const key = read(index);
  if (key.kind === 'text') return key.value;
  return index !== undefined && /^\d+$/.test(index.text) ? index.text : anyElement;
}

// Literals

/** A literal: its text, or what it is put together from. One with escapes is no name. */
export const literal: ExpressionReader = (node, read) => {
  const children = namedChildren(node).filter(({ type }) => !/_(?:start|end|encoding)$/.test(type));
  const isText = ({ type }: SyntaxNode) => /(?:content|fragment)$/.test(type);
  if (children.some(hasEscape)) return undefined;
  const parts = children.map((child) => (isText(child) ? toStringLiteral(child) : read(child)));
  const [first = toTrimmedLiteral(node, node.text.length - 1, 1), ...rest] = parts;
  return rest.length === 0 && first.kind === 'text' ? first : { kind: 'joined', parts };
};

/** Literals one after the other: `"orders." "created"` */
export const concatenation: ExpressionReader = (node, read) => ({
  kind: 'joined',
  parts: namedChildren(node).map(read),
});

function hasEscape(node: SyntaxNode): boolean {
  return node.type === 'escape_sequence' || findChild(node, 'escape_sequence') !== undefined;
}

export function toStringLiteral(node: SyntaxNode): StringLiteral {
  return { kind: 'text', value: node.text, start: node.startIndex, end: node.endIndex };
}

/** The text of a node without so many characters before and after it. */
export function toTrimmedLiteral(node: SyntaxNode, before: number, after: number): StringLiteral {
  const end = node.text.length - after;
  const value = node.text.slice(before, end);
  return { kind: 'text', value, start: node.startIndex + before, end: node.startIndex + end };
}

// Lists and mappings

/** `["orders", "payments"]` */
export const list: ExpressionReader = (node, read) => ({
  kind: 'sequence',
  items: namedChildren(node).map(read),
});

/** What a node says of a mapping. */
export type EntriesReader = (node: SyntaxNode, read: ReadExpression) => readonly MappingEntry[];

/** `{ orders: 3 }`, with what each kind of thing in it adds. */
export function mapping(parts: NodeTable<EntriesReader>): ExpressionReader {
  const entries = createEntriesReader(parts);
  return (node, read) => ({ kind: 'mapping', entries: entries(node, read), offset: node.startIndex });
}

export function createEntriesReader(parts: NodeTable<EntriesReader>): EntriesReader {
  const byNodeType = byType(parts);
  return (node, read) =>
    namedChildren(node).flatMap((child) => byNodeType.get(child.type)?.(child, read) ?? []);
}

/** `orders: 3` */
export function entry(key: ChildSelector, value: ChildSelector): EntriesReader {
  return (node, read) => {
    const keyNode = childAt(node, key);
    return keyNode === undefined ? [] : [toEntry(keyNode, read(childAt(node, value)), read)];
  };
}

export function toEntry(key: SyntaxNode, value: Expression, read: ReadExpression): MappingEntry {
  const keyLiteral = read(key);
  return keyLiteral.kind === 'text' ? { key: keyLiteral.value, keyLiteral, value } : { key: key.text, value };
}

/** `...defaults`: what is in another mapping. */
export const spread: EntriesReader = (node, read) => {
  const source = read(childAt(node, 0));
  return source.kind === 'mapping' ? source.entries : [];
};

// Calls

/** How the arguments of a call are read. */
export type ArgumentsReader = (call: SyntaxNode, read: ReadExpression) => readonly Argument[];

/** The arguments in a part of the call; the table has those that are more than a value. */
export function argumentList(
  selector: ChildSelector | ((call: SyntaxNode) => SyntaxNode | undefined),
  special: NodeTable<ArgumentsReader> = {},
): ArgumentsReader {
  const byNodeType = byType(special);
  return (node, read) => {
    const listNode = typeof selector === 'function' ? selector(node) : childAt(node, selector);
    return namedChildren(listNode).flatMap(
      (child) => byNodeType.get(child.type)?.(child, read) ?? [{ value: read(child) }],
    );
  };
}

/** `topics = "orders"`, or a value alone. */
export function namedArgument(label: ChildSelector, value: ChildSelector): ArgumentsReader {
  return (node, read) => [{ name: childAt(node, label)?.text, value: read(childAt(node, value)) }];
}

/** What a mapping says, as named arguments: `topic: "orders"`, `**options`. */
export function entriesAsArguments(entries: EntriesReader): ArgumentsReader {
  return (node, read) => toArguments(entries(node, read));
}

function toArguments(entries: readonly MappingEntry[]): readonly Argument[] {
  return entries.map(({ key, value }) => ({ name: key, value }));
}

const values: ArgumentsReader = argumentList('arguments');

/** `send(topic)`, `producer.send(topic)` where what is called is one part. */
export function call(callee: ChildSelector, readArguments = values): ExpressionReader {
  return (node, read) => createCall(read(childAt(node, callee)), readArguments(node, read), node.startIndex);
}

/** The same where the receiver, if any, and the name of the method are two parts. */
export function method(
  receiver: ChildSelector,
  property: ChildSelector,
  readArguments = values,
): ExpressionReader {
  return (node, read) => {
    const receiverNode = childAt(node, receiver);
    const at = node.startIndex;
    const methodName = textAt(node, property);
    const callee =
      receiverNode === undefined
        ? createReference(methodName, at)
        : createMember(read(receiverNode), methodName, at);
    return createCall(callee, readArguments(node, read), at);
  };
}

/** `new ProducerRecord(topic)` */
export function construction(type: ChildSelector, readArguments = values): ExpressionReader {
  return (node, read) =>
    createCall(read(childAt(node, type)), readArguments(node, read), node.startIndex, 'new');
}

/** `@KafkaListener(topics = "orders")` */
export function annotation(type: ChildSelector, readArguments = values): ExpressionReader {
  return (node, read) =>
    createCall(read(childAt(node, type)), readArguments(node, read), node.startIndex, 'annotation');
}

// One of several, and put together

/** `isNew ? "created" : "changed"`, and the one result of a lambda, which is no function by itself. */
export function choice(...options: readonly ChildSelector[]): ExpressionReader {
  return (node, read) => createChoice(options.map((selector) => read(childAt(node, selector))));
}

/** The arms of a `switch` or `match`, which are of these types and stand in a part of it. */
export function arms(selector: ChildSelector | undefined, types: string): ExpressionReader {
  const byNodeType = new Set(splitNodeTypes(types));
  return (node, read) => {
    const body = selector === undefined ? node : childAt(node, selector);
    return createChoice(
      namedChildren(body)
        .filter(({ type }) => byNodeType.has(type))
        .map(read),
    );
  };
}

/** What an operator makes of its two sides; nothing is known of those that a table leaves out. */
export function binary(operators: NodeTable<BinaryOperator>): ExpressionReader {
  const byNodeType = byType(operators);
  return (node, read) => {
    const operator = byNodeType.get(textAt(node, 'operator'));
    return operator?.([read(field(node, 'left')), read(field(node, 'right'))], node.startIndex);
  };
}

export type BinaryOperator = (
  operands: readonly [left: Expression, right: Expression],
  at: number,
) => Expression;

/** `"orders." + region`, `topics + ["orders"]` */
export const concatOperator: BinaryOperator = (operands) =>
  operands.some(({ kind }) => kind === 'sequence')
    ? { kind: 'sequence', items: operands }
    : { kind: 'joined', parts: operands };

/** `topic ?? "orders"` */
export const eitherOperator: BinaryOperator = (operands) => createChoice(operands);

/** `isOn && topic` */
export const rightOperator: BinaryOperator = ([, value]) => value;

/** `"orders.%s" % region` is a call of `format` by another name. */
export const formatOperator: BinaryOperator = ([template, fill], at) => {
  const values = fill.kind === 'sequence' ? fill.items : [fill];
  const args = fill.kind === 'mapping' ? toArguments(fill.entries) : values.map((value) => ({ value }));
  return createCall(createMember(template, 'format', at), args, at);
};

/** `record.topic == "orders"` is a call by another name. */
export const equalsOperator: BinaryOperator = ([left, value], at) =>
  createCall(createMember(left, '==', at), [{ value }], at);

/** `switch (topic) { case "orders": … }` compares as often as it has cases. */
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

// The expressions themselves

export function createReference(symbolName: string, offset: number): Reference {
  return { kind: 'reference', name: symbolName, offset };
}

export function createMember(object: Expression, property: string, offset: number): MemberAccess {
  return { kind: 'member', object, name: property, offset };
}

/** What a loop takes out of a list. */
export function createElementAccess(collection: Expression, at: number): MemberAccess {
  return createMember(collection, anyElement, at);
}

export function createCall(
  callee: Expression,
  args: readonly Argument[],
  offset: number,
  reader: Call['form'] = 'call',
): Call {
  return { kind: 'call', form: reader, callee, arguments: args, offset };
}

export function createChoice(options: readonly Expression[]): Expression {
  return { kind: 'choice', options };
}
