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
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, named, type Part, part, type TypeList, textAt, typesIn } from './nodes.ts';
import {
  type Argument,
  anyElement,
  type Call,
  type Entry,
  type Expression,
  type Member,
  type Reference,
  type Text,
} from './program.ts';
import type { ReadExpression, Syntax } from './readProgram.ts';

/** By a type of node, or by several with blanks between them. */
export type Table<T> = Readonly<Record<string, T>>;

/** What a node stands for; `of` reads those below it. */
export type Form = Syntax['expression'];
/** What a node declares or imports: `(node, to, of) => to.declare({ … })`. */
export type Note = Syntax['note'];

export function syntaxOf(tables: { readonly expressions: Table<Form>; readonly notes: Table<Note> }): Syntax {
  const forms = byType(tables.expressions);
  const notes = byType(tables.notes);
  return {
    expression: (node, of) => forms.get(node.type)?.(node, of),
    note: (node, to, of) => notes.get(node.type)?.(node, to, of),
  };
}

function byType<T>(table: Table<T>): ReadonlyMap<string, T> {
  return new Map(Object.entries(table).flatMap(([types, one]) => typesIn(types).map((type) => [type, one])));
}

/** The first of several forms that the node has. */
export function firstOf(...forms: readonly Form[]): Form {
  return (node, of) => {
    for (const form of forms) {
      const read = form(node, of);
      if (read !== undefined) return read;
    }
    return undefined;
  };
}

// Names and members

/** `topic`, `this` */
export const name: Form = (node) => reference(node.text, node.startIndex);

/** What adds nothing to another expression: `(topic)`, `await topic`, `return topic`. */
export function inner(which: Part): Form {
  return (node, of) => of(part(node, which));
}

/** `Topics.ORDERS`, `Topics::ORDERS`, `$this->orders` */
export function member(owner: Part, property: Part): Form {
  return (node, of) => memberOf(of(part(node, owner)), textAt(node, property), node.startIndex);
}

/** `topics["created"]`, `topics[0]`; with anything else any element may be meant. */
export function element(list: Part, index: Part): Form {
  return (node, of) => memberOf(of(part(node, list)), keyOf(part(node, index), of), node.startIndex);
}

export function keyOf(index: KnownNode | undefined, of: ReadExpression): string {
  const key = of(index);
  if (key.kind === 'text') return key.value;
  return index !== undefined && /^\d+$/.test(index.text) ? index.text : anyElement;
}

// Literals

/** A literal: its text, or what it is put together from. One with escapes is no name. */
export const literal: Form = (node, of) => {
  const inside = named(node).filter(({ type }) => !/_(?:start|end|encoding)$/.test(type));
  const isText = ({ type }: KnownNode) => /(?:content|fragment)$/.test(type);
  if (inside.some(hasEscape)) return undefined;
  const parts = inside.map((one) => (isText(one) ? textOf(one) : of(one)));
  const [only = textBetween(node, node.text.length - 1, 1), ...more] = parts;
  return more.length === 0 && only.kind === 'text' ? only : { kind: 'joined', parts };
};

/** Literals one after the other: `"orders." "created"` */
export const concatenation: Form = (node, of) => ({ kind: 'joined', parts: named(node).map(of) });

function hasEscape(node: KnownNode): boolean {
  return node.type === 'escape_sequence' || childOf(node, 'escape_sequence') !== undefined;
}

export function textOf(node: KnownNode): Text {
  return { kind: 'text', value: node.text, start: node.startIndex, end: node.endIndex };
}

/** The text of a node without so many characters before and after it. */
export function textBetween(node: KnownNode, before: number, after: number): Text {
  const end = node.text.length - after;
  const value = node.text.slice(before, end);
  return { kind: 'text', value, start: node.startIndex + before, end: node.startIndex + end };
}

// Lists and mappings

/** `["orders", "payments"]` */
export const list: Form = (node, of) => ({ kind: 'sequence', items: named(node).map(of) });

/** What a node says of a mapping. */
export type Entries = (node: KnownNode, of: ReadExpression) => readonly Entry[];

/** `{ orders: 3 }`, with what each kind of thing in it adds. */
export function mapping(parts: Table<Entries>): Form {
  const entries = entriesOf(parts);
  return (node, of) => ({ kind: 'mapping', entries: entries(node, of), at: node.startIndex });
}

export function entriesOf(parts: Table<Entries>): Entries {
  const known = byType(parts);
  return (node, of) => named(node).flatMap((one) => known.get(one.type)?.(one, of) ?? []);
}

/** `orders: 3` */
export function entry(key: Part, value: Part): Entries {
  return (node, of) => {
    const said = part(node, key);
    return said === undefined ? [] : [entryOf(said, of(part(node, value)), of)];
  };
}

export function entryOf(key: KnownNode, value: Expression, of: ReadExpression): Entry {
  const text = of(key);
  return text.kind === 'text' ? { key: text.value, text, value } : { key: key.text, value };
}

/** `...defaults`: what is in another mapping. */
export const spread: Entries = (node, of) => {
  const whole = of(part(node, 0));
  return whole.kind === 'mapping' ? whole.entries : [];
};

// Calls

/** How the arguments of a call are read. */
export type Given = (call: KnownNode, of: ReadExpression) => readonly Argument[];

/** The arguments in a part of the call; the table has those that are more than a value. */
export function given(
  where: Part | ((call: KnownNode) => KnownNode | undefined),
  special: Table<Given> = {},
): Given {
  const known = byType(special);
  return (node, of) => {
    const all = typeof where === 'function' ? where(node) : part(node, where);
    return named(all).flatMap((one) => known.get(one.type)?.(one, of) ?? [{ value: of(one) }]);
  };
}

/** `topics = "orders"`, or a value alone. */
export function labelled(label: Part, value: Part): Given {
  return (node, of) => [{ name: part(node, label)?.text, value: of(part(node, value)) }];
}

/** What a mapping says, as named arguments: `topic: "orders"`, `**options`. */
export function byKey(entries: Entries): Given {
  return (node, of) => argumentsBy(entries(node, of));
}

function argumentsBy(entries: readonly Entry[]): readonly Argument[] {
  return entries.map(({ key, value }) => ({ name: key, value }));
}

const values: Given = given('arguments');

/** `send(topic)`, `producer.send(topic)` where what is called is one part. */
export function call(callee: Part, read = values): Form {
  return (node, of) => callOf(of(part(node, callee)), read(node, of), node.startIndex);
}

/** The same where the receiver, if any, and the name of the method are two parts. */
export function method(receiver: Part, property: Part, read = values): Form {
  return (node, of) => {
    const on = part(node, receiver);
    const at = node.startIndex;
    const called = textAt(node, property);
    const callee = on === undefined ? reference(called, at) : memberOf(of(on), called, at);
    return callOf(callee, read(node, of), at);
  };
}

/** `new ProducerRecord(topic)` */
export function construction(type: Part, read = values): Form {
  return (node, of) => callOf(of(part(node, type)), read(node, of), node.startIndex, 'new');
}

/** `@KafkaListener(topics = "orders")` */
export function annotation(type: Part, read = values): Form {
  return (node, of) => callOf(of(part(node, type)), read(node, of), node.startIndex, 'annotation');
}

// One of several, and put together

/** `isNew ? "created" : "changed"`, and the one result of a lambda, which is no function by itself. */
export function choice(...options: readonly Part[]): Form {
  return (node, of) => choiceOf(options.map((one) => of(part(node, one))));
}

/** The arms of a `switch` or `match`, which are of these types and stand in a part of it. */
export function arms(where: Part | undefined, types: string): Form {
  const known = new Set(typesIn(types));
  return (node, of) => {
    const body = where === undefined ? node : part(node, where);
    return choiceOf(
      named(body)
        .filter(({ type }) => known.has(type))
        .map(of),
    );
  };
}

/** What an operator makes of its two sides; nothing is known of those that a table leaves out. */
export function binary(operators: Table<Operator>): Form {
  const known = byType(operators);
  return (node, of) => {
    const operator = known.get(textAt(node, 'operator'));
    return operator?.([of(field(node, 'left')), of(field(node, 'right'))], node.startIndex);
  };
}

export type Operator = (sides: readonly [left: Expression, right: Expression], at: number) => Expression;

/** `"orders." + region`, `topics + ["orders"]` */
export const joined: Operator = (sides) =>
  sides.some(({ kind }) => kind === 'sequence')
    ? { kind: 'sequence', items: sides }
    : { kind: 'joined', parts: sides };

/** `topic ?? "orders"` */
export const either: Operator = (sides) => choiceOf(sides);

/** `isOn && topic` */
export const right: Operator = ([, value]) => value;

/** `"orders.%s" % region` is a call of `format` by another name. */
export const formatted: Operator = ([template, fill], at) => {
  const values = fill.kind === 'sequence' ? fill.items : [fill];
  const all = fill.kind === 'mapping' ? argumentsBy(fill.entries) : values.map((value) => ({ value }));
  return callOf(memberOf(template, 'format', at), all, at);
};

/** `record.topic == "orders"` is a call by another name. */
export const compared: Operator = ([left, value], at) => callOf(memberOf(left, '==', at), [{ value }], at);

/** `switch (topic) { case "orders": … }` compares as often as it has cases. */
export function caseOf(switches: TypeList, subject: Part, value: Part): Form {
  const types = new Set(typesIn(switches));
  return (node, of) =>
    compared([of(part(around(node, types), subject)), of(part(node, value))], node.startIndex);
}

// The expressions themselves

export function reference(said: string, at: number): Reference {
  return { kind: 'reference', name: said, at };
}

export function memberOf(of: Expression, property: string, at: number): Member {
  return { kind: 'member', of, name: property, at };
}

/** What a loop takes out of a list. */
export function elementOf(of: Expression, at: number): Member {
  return memberOf(of, anyElement, at);
}

export function callOf(
  callee: Expression,
  arguments_: readonly Argument[],
  at: number,
  form: Call['form'] = 'call',
): Call {
  return { kind: 'call', form, callee, arguments: arguments_, at };
}

export function choiceOf(options: readonly Expression[]): Expression {
  return { kind: 'choice', options };
}
