/**
 * Converts Scala syntax nodes to the expressions of `program.ts`. Declarations are read in
 * `scalaDeclarations.ts`.
 */

import { type Argument, createMethodCall, type Expression, simpleName } from '../../program.ts';
import {
  annotation,
  argumentList,
  arms,
  type BinaryOperator,
  binary,
  choice,
  concatOperator,
  conditional,
  construction,
  createCall,
  createElementAccess,
  createMember,
  createReference,
  createSyntax,
  equalsOperator,
  firstOf,
  identifier,
  inner,
  list,
  member,
  namedArgument,
  readIndexKey,
  toTrimmedLiteral,
} from '../../syntax/expressionReaders.ts';
import type { ReadExpression } from '../../syntax/languageSyntax.ts';
import { childAt, field, findChild, memoisePerFile, namedChildren, textAt } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import { scalaDeclarations } from './scalaDeclarations.ts';

const readArgumentList = argumentList('arguments', { assignment_expression: namedArgument('left', 'right') });

/** `topics ++ more`, `"orders" :: topics` */
const listConcatOperator: BinaryOperator = (items) => ({ kind: 'sequence', items });
const pairOperator: BinaryOperator = ([left, right], offset) =>
  createCall(createReference('Pair', offset), [{ value: left }, { value: right }], offset, 'new');
/** `topics += "orders"` */
const addOperator: BinaryOperator = ([topics, element], offset) =>
  createMethodCall(topics, 'add', [element], offset);

export const scalaSyntax = createSyntax({
  expressions: {
    'string interpolated_string': readString,
    interpolated_string_expression: inner(1),
    'interpolation parenthesized_expression ascription_expression return_expression postfix_expression':
      inner(0),
    'identifier type_identifier': identifier,
    'stable_identifier stable_type_identifier': member(0, -1),
    field_expression: readFieldExpression,
    generic_type: inner('type'),
    generic_function: inner('function'),
    'block indented_block': inner(-1),
    'lambda_expression colon_argument': choice(-1),
    tuple_expression: list,
    if_expression: conditional('consequence', 'alternative'),
    match_expression: arms('body', 'case_clause'),
    'case_clause try_expression': inner('body'),
    infix_expression: firstOf(
      binary({
        '+': concatOperator,
        '++ ::: :: :+ +:': listConcatOperator,
        '->': pairOperator,
        '==': equalsOperator,
        '+= ++=': addOperator,
      }),
      readInfixCall,
    ),
    call_expression: readCall,
    instance_expression: construction(0, readArgumentList),
    extends_clause: construction('type', readArgumentList),
    annotation: annotation('name', readArgumentList),
    assignment_expression: readAssignment,
  },
  declarations: scalaDeclarations,
});

/** Reads `stream to "orders"` as a method call. */
function readInfixCall(node: SyntaxNode, read: ReadExpression): Expression {
  const [left, right] = [read(field(node, 'left')), read(field(node, 'right'))];
  return createMethodCall(left, textAt(node, 'operator'), [right], node.startIndex);
}

/**
 * Reads a string. The grammar has nodes for interpolations such as `$kind` and `${kind.name}`, but none for
 * the text between them.
 */
function readString(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  if (findChild(node, 'escape_sequence') !== undefined) return undefined;
  const quotes = node.text.startsWith('"""') ? 3 : 1;
  const { length } = node.text;
  const parts: Expression[] = [];
  let from = quotes;
  for (const interpolation of namedChildren(node)) {
    const to = interpolation.startIndex - node.startIndex;
    if (to > from) parts.push(toTrimmedLiteral(node, from, length - to));
    parts.push(read(interpolation));
    from = interpolation.endIndex - node.startIndex;
  }
  if (parts.length === 0) return toTrimmedLiteral(node, quotes, quotes);
  if (from < length - quotes) parts.push(toTrimmedLiteral(node, from, quotes));
  return { kind: 'concatenation', parts };
}

/**
 * Methods without parentheses that return their receiver's value unchanged. `parameterlessMethod` below
 * matches other methods without parentheses that affect a topic name.
 */
const identityMethod =
  /^(?:as(?:Java|Scala)\w*|to(?:Seq|Vector|IndexedSeq|Iterable|Buffer|Map|Nel|NonEmpty\w*|Chunk)|iterator|get|some|pure)$/;
const parameterlessMethod =
  /^(?:trim|to(?:String|List|Set|Array|LowerCase|UpperCase)|capitalize|strip\w+|size|length|keys|keySet|values|distinct|sorted|reverse)$/;

function readFieldExpression(node: SyntaxNode, read: ReadExpression): Expression {
  const owner = read(field(node, 'value'));
  const memberName = textAt(node, 'field');
  const offset = node.startIndex;
  const isCalled = childAt(node.parent, 'function')?.id === node.id;
  if (!isCalled && identityMethod.test(memberName)) return owner;
  if (!isCalled && parameterlessMethod.test(memberName))
    return createMethodCall(owner, memberName, [], offset);
  return memberName === 'head' ? createElementAccess(owner, offset) : createMember(owner, memberName, offset);
}

const collectionFactory =
  /^(?:List|Seq|Set|Vector|Array|IndexedSeq|Iterable|Iterator|LazyList|Chunk|(?:List|Array)?Buffer|\w+Set|NonEmpty\w+)$/;
const wrapperFactory = /^(?:Option|Some|Right|Success|Try|IO|ZIO|Value|successful|succeed|pure)$/;

function readCall(node: SyntaxNode, read: ReadExpression): Expression {
  const callee = read(field(node, 'function'));
  const args = readArguments(node, read);
  const offset = node.startIndex;
  // `stream("orders")(consumed)` is one call with two argument lists.
  if (callee.kind === 'call')
    return createCall(callee.callee, [...callee.arguments, ...args], offset, callee.form);
  const memberName = simpleName(callee) ?? '';
  if (getCollectionNames(node).has(memberName))
    return createMember(callee, readIndexKey(childAt(field(node, 'arguments'), 0), read), offset);
  // `NonEmptyList.of("orders")`
  const isFactory = callee.kind === 'member' && /^(?:of|one|apply|single|fromIterable)$/.test(memberName);
  const typeName = isFactory ? (simpleName(callee.object) ?? '') : memberName;
  if (collectionFactory.test(typeName)) return { kind: 'sequence', items: args.map(({ value }) => value) };
  if (wrapperFactory.test(memberName) && args[0] !== undefined) return args[0].value;
  return createCall(callee, args, offset, /^[A-Z]/.test(memberName) ? 'new' : 'call');
}

/**
 * Returns the names of the lists and maps in the file. For these, `topics("created")` is an element access
 * and not a call.
 */
const getCollectionNames = memoisePerFile((file) => {
  const collections = file.descendants(['val_definition']).filter((definition) => {
    const factory = textAt(field(definition, 'value'), 'function').split(/[.[]/).at(0) ?? '';
    return /^(?:\w*Map|List|(?:Indexed)?Seq|Vector|Array)$/.test(factory);
  });
  return new Set(collections.map((definition) => textAt(definition, 'pattern')));
});

/** Reads the arguments in parentheses, or a block that is the only argument. */
function readArguments(node: SyntaxNode, read: ReadExpression): readonly Argument[] {
  const listNode = field(node, 'arguments');
  return listNode === undefined || listNode.type === 'arguments'
    ? readArgumentList(node, read)
    : [{ value: read(listNode) }];
}

/** Reads an assignment. `topics("created") = "orders"` becomes a call of `put`. */
function readAssignment(node: SyntaxNode, read: ReadExpression): Expression {
  const left = field(node, 'left');
  const value = read(field(node, 'right'));
  if (left?.type !== 'call_expression') return value;
  const key = read(childAt(field(left, 'arguments'), 0));
  return createMethodCall(read(field(left, 'function')), 'put', [key, value], node.startIndex);
}
