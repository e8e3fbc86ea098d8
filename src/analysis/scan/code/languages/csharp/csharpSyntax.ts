/**
 * Converts C# syntax nodes to the expressions of `program.ts`. Declarations are read in
 * `csharpDeclarations.ts`.
 */

import { type Argument, anyElement, type Expression, type MappingEntry } from '../../program.ts';
import {
  argumentList,
  arms,
  binary,
  call,
  concatOperator,
  conditional,
  createCall,
  createChoice,
  createMember,
  createReference,
  createSyntax,
  eitherOperator,
  equalsOperator,
  firstOf,
  inner,
  list,
  literal,
  namedArgument,
  readIndexKey,
  toTrimmedLiteral,
} from '../../syntax/expressionReaders.ts';
import type { ReadExpression } from '../../syntax/languageSyntax.ts';
import { childAt, field, findAncestor, findChild, namedChildren, textAt } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import { csharpDeclarations } from './csharpDeclarations.ts';
import { findReturnedNodes, getAttributeClassName, isInitializer, readName } from './csharpNodes.ts';

const argumentReaders = {
  argument: namedArgument('name', -1),
  attribute_argument: (node: SyntaxNode, read: ReadExpression): readonly Argument[] => {
    // `[Consume(Topic = "orders")]`
    const property = findChild(node, 'assignment_expression');
    if (property === undefined) return namedArgument('name', -1)(node, read);
    return [{ name: textAt(property, 'left'), value: read(field(property, 'right')) }];
  },
};
const readArguments = argumentList(
  (node) => field(node, 'arguments') ?? findChild(node, 'argument_list'),
  argumentReaders,
);
const readAttributeArguments = argumentList((list) => list, argumentReaders);

export const csharpSyntax = createSyntax({
  expressions: {
    'string_literal raw_string_literal interpolated_string_expression': literal,
    verbatim_string_literal: (node) =>
      /"./s.test(node.text.slice(2)) ? undefined : toTrimmedLiteral(node, 2, 1),
    'identifier generic_name this base predefined_type': (node) =>
      createReference(readName(node), node.startIndex),
    qualified_name: (node, read) =>
      createMember(read(field(node, 'qualifier')), readName(field(node, 'name')), node.startIndex),
    member_access_expression: readMemberAccess,
    member_binding_expression: (node, read) => {
      const conditionalAccess = findAncestor(node, new Set(['conditional_access_expression']));
      return createMember(
        read(childAt(conditionalAccess, 'condition')),
        readName(field(node, 'name')),
        node.startIndex,
      );
    },
    element_access_expression: (node, read) =>
      createMember(
        read(field(node, 'expression')),
        readIndexKey(childAt(field(node, 'subscript'), 0), read),
        node.startIndex,
      ),
    'array_creation_expression implicit_array_creation_expression conditional_access_expression': inner(-1),
    'await_expression parenthesized_expression postfix_unary_expression return_statement': inner(-1),
    'arrow_expression_clause argument spread_element switch_expression_arm': inner(-1),
    // The braces are named nodes too, so the expression is the second child.
    interpolation: inner(1),
    // The grammar parses the spread `.. more` in a list as a range.
    range_expression: inner(0),
    cast_expression: (node, read) =>
      toAttributeInstance(field(node, 'type'), read) ?? read(field(node, 'value')),
    as_expression: (node, read) =>
      toAttributeInstance(field(node, 'right'), read) ?? read(field(node, 'left')),
    assignment_expression: inner('right'),
    lambda_expression: (node, read) => createChoice(findReturnedNodes(node).map(read)),
    'collection_expression element_binding_expression tuple_expression': list,
    initializer_expression: readInitializer,
    conditional_expression: conditional('consequence', 'alternative'),
    switch_expression: arms(undefined, 'switch_expression_arm'),
    binary_expression: binary({ '+': concatOperator, '??': eitherOperator, '==': equalsOperator }),
    invocation_expression: firstOf(readNameof, readAttributeLookup, call('function', readArguments)),
    object_creation_expression: (node, read) => readConstruction(node, field(node, 'type'), read),
    implicit_object_creation_expression: (node, read) => readConstruction(node, findTargetType(node), read),
    anonymous_object_creation_expression: readAnonymousObject,
    attribute: (node, read) => {
      const type = readName(field(node, 'name')).replace(/Attribute$/, '');
      const argumentList = findChild(node, 'attribute_argument_list');
      const values = argumentList === undefined ? [] : readAttributeArguments(argumentList, read);
      return createCall(createReference(type, node.startIndex), values, node.startIndex, 'annotation');
    },
    // Applying an attribute also counts as a constructor call, because the project may declare the attribute
    // class.
    attribute_argument_list: (node, read) => {
      const type = createReference(getAttributeClassName(node.parent), node.startIndex);
      return createCall(type, readAttributeArguments(node, read), node.startIndex, 'new');
    },
    'constructor_initializer primary_constructor_base_type': readConstructorInitializer,
  },
  declarations: csharpDeclarations,
});

/** Reads `options.Value.Topic` also as `options.Topic`, because `readType` unwraps `IOptions<T>` to `T`. */
function readMemberAccess(node: SyntaxNode, read: ReadExpression): Expression {
  const receiver = field(node, 'expression');
  const property = readName(field(node, 'name'));
  const directAccess = createMember(read(receiver), property, node.startIndex);
  const isOptionsValue =
    receiver?.type === 'member_access_expression' &&
    node.parent?.type !== 'invocation_expression' &&
    /^(?:Current)?Value$/.test(readName(field(receiver, 'name')));
  if (!isOptionsValue) return directAccess;
  return createChoice([
    directAccess,
    createMember(read(field(receiver, 'expression')), property, node.startIndex),
  ]);
}

/**
 * Reads `nameof(OrderPaid)` as a string. Its range covers the whole call, so that no quick fix replaces the
 * symbol with a topic name.
 */
function readNameof(node: SyntaxNode): Expression | undefined {
  const value = textAt(node, 'function') === 'nameof' ? /(\w+)\s*\)$/.exec(node.text)?.[1] : undefined;
  return value === undefined
    ? undefined
    : { kind: 'text', value, start: node.startIndex, end: node.endIndex };
}

/**
 * Creates an expression that represents any instance of an attribute class. Its property values come from
 * every use of the attribute in the program.
 */
function toAttributeInstance(type: SyntaxNode | undefined, read: ReadExpression): Expression | undefined {
  return type?.text.endsWith('Attribute') ? createCall(read(type), [], type.startIndex, 'new') : undefined;
}

/** Reads a reflection call such as `type.GetCustomAttributes(true).OfType<SentToAttribute>().Single()`. */
function readAttributeLookup(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const callee = field(node, 'function');
  const name = childAt(callee, 'name');
  if (/^(?:OfType|GetCustomAttributes?)$/.test(readName(name)))
    return toAttributeInstance(childAt(findChild(name, 'type_argument_list'), -1), read);
  if (!/^(?:Single|First|Last)(?:OrDefault)?$/.test(readName(name))) return undefined;
  const receiver = read(childAt(callee, 'expression'));
  return receiver.kind === 'call' && receiver.form === 'new' ? receiver : undefined;
}

/** Reads `new { Topic = "orders" }`. */
function readAnonymousObject(node: SyntaxNode, read: ReadExpression): Expression {
  const parts = namedChildren(node);
  const entries = parts.flatMap((value, index): readonly MappingEntry[] =>
    isInitializer(value) ? [{ key: parts[index - 1]?.text ?? '', value: read(value) }] : [],
  );
  return { kind: 'mapping', entries, offset: node.startIndex };
}

/**
 * Reads `new X(…) { Name = … }` as a constructor call with the properties as named arguments. For a
 * collection, or if the type is unknown, it returns only the contents of the initializer.
 */
function readConstruction(
  node: SyntaxNode,
  type: SyntaxNode | undefined,
  read: ReadExpression,
): Expression | undefined {
  const initializer = field(node, 'initializer') ?? findChild(node, 'initializer_expression');
  const initializerValue = initializer && readInitializer(initializer, read);
  const entries = initializerValue?.kind === 'mapping' ? initializerValue.entries : [];
  const hasOnlyProperties = entries.length > 0 && entries.every(({ keyLiteral }) => keyLiteral === undefined);
  if (type === undefined || (initializerValue !== undefined && !hasOnlyProperties)) return initializerValue;
  const properties = entries.map(({ key, value }): Argument => ({ name: key, value }));
  return createCall(read(type), [...readArguments(node, read), ...properties], node.startIndex, 'new');
}

/** Reads the properties, dictionary entries or list elements of an initializer. */
function readInitializer(node: SyntaxNode, read: ReadExpression): Expression {
  const parts = namedChildren(node);
  const entries = parts.flatMap((child): readonly MappingEntry[] => {
    if (child.type === 'initializer_expression' && namedChildren(child).length === 2)
      return [toDictionaryEntry(read(childAt(child, 0)), read(childAt(child, 1)))];
    if (child.type !== 'assignment_expression') return [];
    const left = field(child, 'left');
    const value = read(field(child, 'right'));
    return [
      left?.type === 'identifier'
        ? { key: left.text, value }
        : toDictionaryEntry(read(childAt(left, -1)), value),
    ];
  });
  return entries.length === 0
    ? { kind: 'sequence', items: parts.map(read) }
    : { kind: 'mapping', entries, offset: node.startIndex };
}

/** Creates a dictionary entry. Unlike a property, it always has a key literal. */
function toDictionaryEntry(key: Expression, value: Expression): MappingEntry {
  if (key.kind === 'text') return { key: key.value, keyLiteral: key, value };
  return { key: anyElement, keyLiteral: { kind: 'text', value: '', start: 0, end: 0 }, value };
}

const listNodeTypes = new Set([
  'initializer_expression',
  'element_binding_expression',
  'collection_expression',
]);
const nodesBetweenTypeAndValue = new Set([
  ...listNodeTypes,
  'argument',
  'variable_declarator',
  'equals_value_clause',
]);

/**
 * Returns the type that `new("orders", 0)` creates: the type of the variable or property, or the element type
 * of the enclosing list.
 */
function findTargetType(node: SyntaxNode): SyntaxNode | undefined {
  let isElement = false;
  for (let ancestor = node.parent; ancestor !== undefined; ancestor = ancestor.parent) {
    const type = field(ancestor, 'type');
    if (type !== undefined) return isElement ? findElementType(type) : type;
    isElement ||= listNodeTypes.has(ancestor.type);
    if (!nodesBetweenTypeAndValue.has(ancestor.type)) return undefined;
  }
  return undefined;
}

/** `List<TopicPartition>` and `TopicPartition[]` → `TopicPartition` */
function findElementType(type: SyntaxNode): SyntaxNode | undefined {
  if (type.type === 'array_type') return field(type, 'type');
  return childAt(type.descendants(['type_argument_list'])[0], -1);
}

/**
 * Reads `: base("orders")` and `: this("orders")` as a constructor call of the base class or of the class
 * itself.
 */
function readConstructorInitializer(node: SyntaxNode, read: ReadExpression): Expression {
  const classNode = findAncestor(node, new Set(['class_declaration', 'record_declaration']));
  const isThisCall = node.type === 'constructor_initializer' && node.children[1]?.type === 'this';
  const type = isThisCall ? childAt(classNode, 'name') : childAt(findChild(classNode, 'base_list'), 0);
  return createCall(
    createReference(readName(type), node.startIndex),
    readArguments(node, read),
    node.startIndex,
    'new',
  );
}
