/**
 * How C# is read: its nodes as the expressions of `program.ts`. What it declares is `csharpDeclarations.ts`'
 * matter.
 */
import { notes } from './csharpDeclarations.ts';
import { attributeClass, isAssigned, nameOf, returnedBy } from './csharpNodes.ts';
import {
  arms,
  binary,
  call,
  callOf,
  choice,
  choiceOf,
  compared,
  either,
  firstOf,
  given,
  inner,
  joined,
  keyOf,
  labelled,
  list,
  literal,
  memberOf,
  reference,
  syntaxOf,
  textBetween,
} from './forms.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, named, part, textAt } from './nodes.ts';
import { type Argument, anyElement, type Entry, type Expression } from './program.ts';
import type { ReadExpression } from './readProgram.ts';

const arguments_ = {
  argument: labelled('name', -1),
  attribute_argument: (node: KnownNode, of: ReadExpression): readonly Argument[] => {
    // `[Consume(Topic = "orders")]`
    const property = childOf(node, 'assignment_expression');
    if (property === undefined) return labelled('name', -1)(node, of);
    return [{ name: textAt(property, 'left'), value: of(field(property, 'right')) }];
  },
};
const argumentsOf = given((node) => field(node, 'arguments') ?? childOf(node, 'argument_list'), arguments_);
const attributeArguments = given((list) => list, arguments_);

export const csharpSyntax = syntaxOf({
  expressions: {
    'string_literal raw_string_literal interpolated_string_expression': literal,
    verbatim_string_literal: (node) => (/"./s.test(node.text.slice(2)) ? undefined : textBetween(node, 2, 1)),
    'identifier generic_name this base predefined_type': (node) => reference(nameOf(node), node.startIndex),
    qualified_name: (node, of) =>
      memberOf(of(field(node, 'qualifier')), nameOf(field(node, 'name')), node.startIndex),
    member_access_expression: member,
    member_binding_expression: (node, of) => {
      const whole = around(node, new Set(['conditional_access_expression']));
      return memberOf(of(part(whole, 'condition')), nameOf(field(node, 'name')), node.startIndex);
    },
    element_access_expression: (node, of) =>
      memberOf(of(field(node, 'expression')), keyOf(part(field(node, 'subscript'), 0), of), node.startIndex),
    'array_creation_expression implicit_array_creation_expression conditional_access_expression': inner(-1),
    'await_expression parenthesized_expression postfix_unary_expression return_statement': inner(-1),
    'arrow_expression_clause argument spread_element switch_expression_arm': inner(-1),
    // Its braces are nodes, too.
    interpolation: inner(1),
    // `.. more` in a list
    range_expression: inner(0),
    cast_expression: (node, of) => attributeOf(field(node, 'type'), of) ?? of(field(node, 'value')),
    as_expression: (node, of) => attributeOf(field(node, 'right'), of) ?? of(field(node, 'left')),
    assignment_expression: inner('right'),
    lambda_expression: (node, of) => choiceOf(returnedBy(node).map(of)),
    'collection_expression element_binding_expression tuple_expression': list,
    initializer_expression: content,
    conditional_expression: choice('consequence', 'alternative'),
    switch_expression: arms(undefined, 'switch_expression_arm'),
    binary_expression: binary({ '+': joined, '??': either, '==': compared }),
    invocation_expression: firstOf(nameOfSymbol, reflected, call('function', argumentsOf)),
    object_creation_expression: (node, of) => made(node, field(node, 'type'), of),
    implicit_object_creation_expression: (node, of) => made(node, targetTypeOf(node), of),
    anonymous_object_creation_expression: anonymous,
    attribute: (node, of) => {
      const type = nameOf(field(node, 'name')).replace(/Attribute$/, '');
      const list_ = childOf(node, 'attribute_argument_list');
      const values = list_ === undefined ? [] : attributeArguments(list_, of);
      return callOf(reference(type, node.startIndex), values, node.startIndex, 'annotation');
    },
    // An attribute is an object, too, of the class that the program may have for it.
    attribute_argument_list: (node, of) => {
      const type = reference(attributeClass(node.parent), node.startIndex);
      return callOf(type, attributeArguments(node, of), node.startIndex, 'new');
    },
    'constructor_initializer primary_constructor_base_type': constructorAbove,
  },
  notes,
});

/**
 * `options.Value.Topic` is also `options.Topic`: what is written as the type of options is what they hold.
 */
function member(node: KnownNode, of: ReadExpression): Expression {
  const receiver = field(node, 'expression');
  const property = nameOf(field(node, 'name'));
  const direct = memberOf(of(receiver), property, node.startIndex);
  const isHolder =
    receiver?.type === 'member_access_expression' &&
    node.parent?.type !== 'invocation_expression' &&
    /^(?:Current)?Value$/.test(nameOf(field(receiver, 'name')));
  if (!isHolder) return direct;
  return choiceOf([direct, memberOf(of(field(receiver, 'expression')), property, node.startIndex)]);
}

/**
 * `nameof(OrderPaid)` is a text. It covers the whole call, so that no fix replaces the symbol by a topic
 * name.
 */
function nameOfSymbol(node: KnownNode): Expression | undefined {
  const value = textAt(node, 'function') === 'nameof' ? /(\w+)\s*\)$/.exec(node.text)?.[1] : undefined;
  return value === undefined
    ? undefined
    : { kind: 'text', value, start: node.startIndex, end: node.endIndex };
}

/** An attribute of the class, whichever: what it holds is what the program's attributes say. */
function attributeOf(type: KnownNode | undefined, of: ReadExpression): Expression | undefined {
  return type?.text.endsWith('Attribute') ? callOf(of(type), [], type.startIndex, 'new') : undefined;
}

/** `type.GetCustomAttributes(true).OfType<SentToAttribute>().Single()` */
function reflected(node: KnownNode, of: ReadExpression): Expression | undefined {
  const callee = field(node, 'function');
  const name = part(callee, 'name');
  if (/^(?:OfType|GetCustomAttributes?)$/.test(nameOf(name)))
    return attributeOf(part(childOf(name, 'type_argument_list'), -1), of);
  if (!/^(?:Single|First|Last)(?:OrDefault)?$/.test(nameOf(name))) return undefined;
  const one = of(part(callee, 'expression'));
  return one.kind === 'call' && one.form === 'new' ? one : undefined;
}

/** `new { Topic = "orders" }` */
function anonymous(node: KnownNode, of: ReadExpression): Expression {
  const parts = named(node);
  const entries = parts.flatMap((value, index): readonly Entry[] =>
    isAssigned(value) ? [{ key: parts[index - 1]?.text ?? '', value: of(value) }] : [],
  );
  return { kind: 'mapping', entries, at: node.startIndex };
}

/**
 * `new X(…) { Name = … }` is a construction with the properties as named arguments; a list or a dictionary is
 * what is in it; without a type there is nothing but the properties.
 */
function made(node: KnownNode, type: KnownNode | undefined, of: ReadExpression): Expression | undefined {
  const initializer = field(node, 'initializer') ?? childOf(node, 'initializer_expression');
  const inside = initializer && content(initializer, of);
  const entries = inside?.kind === 'mapping' ? inside.entries : [];
  const isProperties = entries.length > 0 && entries.every(({ text }) => text === undefined);
  if (type === undefined || (inside !== undefined && !isProperties)) return inside;
  const properties = entries.map(({ key, value }): Argument => ({ name: key, value }));
  return callOf(of(type), [...argumentsOf(node, of), ...properties], node.startIndex, 'new');
}

/** What stands in braces: properties, the entries of a dictionary, or the elements of a list. */
function content(node: KnownNode, of: ReadExpression): Expression {
  const parts = named(node);
  const entries = parts.flatMap((one): readonly Entry[] => {
    if (one.type === 'initializer_expression' && named(one).length === 2)
      return [entryAt(of(part(one, 0)), of(part(one, 1)))];
    if (one.type !== 'assignment_expression') return [];
    const left = field(one, 'left');
    const value = of(field(one, 'right'));
    return [left?.type === 'identifier' ? { key: left.text, value } : entryAt(of(part(left, -1)), value)];
  });
  return entries.length === 0
    ? { kind: 'sequence', items: parts.map(of) }
    : { kind: 'mapping', entries, at: node.startIndex };
}

/** An entry of a dictionary always has a text, unlike a property. */
function entryAt(key: Expression, value: Expression): Entry {
  if (key.kind === 'text') return { key: key.value, text: key, value };
  return { key: anyElement, text: { kind: 'text', value: '', start: 0, end: 0 }, value };
}

const lists = new Set(['initializer_expression', 'element_binding_expression', 'collection_expression']);
const betweenTypeAndValue = new Set([...lists, 'argument', 'variable_declarator', 'equals_value_clause']);

/**
 * What `new("orders", 0)` makes: the type of the variable or property, or that of the elements of the list
 * around.
 */
function targetTypeOf(node: KnownNode): KnownNode | undefined {
  let isElement = false;
  for (let above = node.parent; above !== undefined; above = above.parent) {
    const type = field(above, 'type');
    if (type !== undefined) return isElement ? typeInside(type) : type;
    isElement ||= lists.has(above.type);
    if (!betweenTypeAndValue.has(above.type)) return undefined;
  }
  return undefined;
}

/** `List<TopicPartition>` and `TopicPartition[]` → `TopicPartition` */
function typeInside(type: KnownNode): KnownNode | undefined {
  if (type.type === 'array_type') return field(type, 'type');
  return part(type.descendants(['type_argument_list'])[0], -1);
}

/** `: base("orders")` makes an object of the class that this one is derived from. */
function constructorAbove(node: KnownNode, of: ReadExpression): Expression {
  const class_ = around(node, new Set(['class_declaration', 'record_declaration']));
  const isOwn = node.type === 'constructor_initializer' && node.children[1]?.type === 'this';
  const type = isOwn ? part(class_, 'name') : part(childOf(class_, 'base_list'), 0);
  return callOf(reference(nameOf(type), node.startIndex), argumentsOf(node, of), node.startIndex, 'new');
}
