/**
 * Converts Rust syntax nodes to the expressions of `program.ts`. Declarations are read in
 * `rustDeclarations.ts`.
 */

import { type Expression, simpleName } from '../../program.ts';
import {
  argumentList,
  arms,
  binary,
  choice,
  concatOperator,
  conditional,
  createCall,
  createEntriesReader,
  createReference,
  createSyntax,
  element,
  entry,
  equalsOperator,
  identifier,
  inner,
  list,
  literal,
  member,
} from '../../syntax/expressionReaders.ts';
import type { ReadExpression } from '../../syntax/languageSyntax.ts';
import { childAt, field, textAt } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import { findSelfType, findTailExpression, rustDeclarations } from './rustDeclarations.ts';
import { readMacro, readTokenTree } from './rustTokens.ts';

/** Reads `self` and `Self` as a reference to the enclosing type. */
const readSelf = (node: SyntaxNode) => createReference(findSelfType(node) ?? node.text, node.startIndex);

export const rustSyntax = createSyntax({
  expressions: {
    // Byte strings and C strings are not topic names.
    'string_literal raw_string_literal': (node, read) =>
      /^[bc]/.test(node.text) ? undefined : literal(node, read),
    self: readSelf,
    'identifier type_identifier field_identifier': (node, read) =>
      node.text === 'Self' ? readSelf(node) : identifier(node, read),
    generic_type: inner('type'),
    generic_function: inner('function'),
    'scoped_identifier scoped_type_identifier': member('path', 'name'),
    field_expression: member('value', 'field'),
    index_expression: element(0, 1),
    'array_expression tuple_expression': list,
    'reference_expression type_cast_expression': inner('value'),
    'parenthesized_expression try_expression await_expression return_expression unary_expression': inner(-1),
    'else_clause async_block unsafe_block': inner(-1),
    closure_expression: choice('body'),
    block: (node, read) => read(findTailExpression(node)),
    if_expression: conditional('consequence', 'alternative'),
    match_expression: arms('body', 'match_arm'),
    match_arm: inner('value'),
    binary_expression: binary({ '+': concatOperator, '==': equalsOperator }),
    call_expression: readCall,
    struct_expression: readStruct,
    macro_invocation: readMacro,
    token_tree: readTokenTree,
  },
  declarations: rustDeclarations,
});

const readArguments = argumentList('arguments');

function readCall(node: SyntaxNode, read: ReadExpression): Expression {
  const createdType = findCreatedType(field(node, 'function'));
  if (createdType !== undefined) return createCall(read(createdType), [], node.startIndex, 'new');
  const callee = read(field(node, 'function'));
  const args = readArguments(node, read);
  const [first] = args;
  return first !== undefined && isSmartPointer(callee)
    ? first.value
    : createCall(callee, args, node.startIndex);
}

/** Returns the type argument of a factory call such as `config.create::<StreamConsumer>()`. */
function findCreatedType(callee: SyntaxNode | undefined): SyntaxNode | undefined {
  const isFactory = /^create(?:_with_context)?$/.test(textAt(childAt(callee, 'function'), 'field'));
  return isFactory ? childAt(childAt(callee, 'type_arguments'), -1) : undefined;
}

/**
 * Returns true for wrappers that have the value of their argument: `Lazy::new(|| …)`, `Arc::new(…)`,
 * `Cow::Borrowed(…)`.
 */
function isSmartPointer(callee: Expression): boolean {
  return (
    callee.kind === 'member' &&
    /^(?:new|from|Borrowed|Owned|from_static|from_static_str|from_string)$/.test(callee.name) &&
    /^(?:Lazy|LazyLock|LazyCell|Arc|Rc|Box|Cow|StrBytes|SmolStr|ArcStr|HashSet|BTreeSet)$/.test(
      simpleName(callee.object) ?? '',
    )
  );
}

const readFields = createEntriesReader({
  field_initializer: entry('field', 'value'),
  shorthand_field_initializer: entry(0, 0),
});

/** Reads `Settings { topic: "orders" }`. */
function readStruct(node: SyntaxNode, read: ReadExpression): Expression {
  const body = field(node, 'body');
  const typeName = textAt(node, 'name');
  const type = typeName === 'Self' ? findSelfType(node) : typeName;
  return {
    kind: 'mapping',
    type,
    entries: body === undefined ? [] : readFields(body, read),
    offset: node.startIndex,
  };
}
