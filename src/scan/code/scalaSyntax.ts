/**
 * How Scala is read: its nodes as the expressions of `program.ts`. What it declares is
 * `scalaDeclarations.ts`' matter.
 */
import {
  annotation,
  arms,
  binary,
  callOf,
  choice,
  compared,
  construction,
  elementOf,
  firstOf,
  given,
  inner,
  joined,
  keyOf,
  labelled,
  list,
  member,
  memberOf,
  name,
  type Operator,
  reference,
  syntaxOf,
  textBetween,
} from './forms.ts';
import type { KnownNode } from './knownNode.ts';
import { childOf, field, named, part, perFile, textAt } from './nodes.ts';
import { type Argument, type Expression, lastName, methodCall } from './program.ts';
import type { ReadExpression } from './readProgram.ts';
import { notes } from './scalaDeclarations.ts';

const listed = given('arguments', { assignment_expression: labelled('left', 'right') });

/** `topics ++ more`, `"orders" :: topics` */
const together: Operator = (items) => ({ kind: 'sequence', items });
const pair: Operator = ([left, right], at) =>
  callOf(reference('Pair', at), [{ value: left }, { value: right }], at, 'new');
/** `topics += "orders"` */
const added: Operator = ([topics, more], at) => methodCall(topics, 'add', [more], at);

export const scalaSyntax = syntaxOf({
  expressions: {
    'string interpolated_string': text,
    interpolated_string_expression: inner(1),
    'interpolation parenthesized_expression ascription_expression return_expression postfix_expression':
      inner(0),
    'identifier type_identifier': name,
    'stable_identifier stable_type_identifier': member(0, -1),
    field_expression: property,
    generic_type: inner('type'),
    generic_function: inner('function'),
    'block indented_block': inner(-1),
    'lambda_expression colon_argument': choice(-1),
    tuple_expression: list,
    if_expression: choice('consequence', 'alternative'),
    match_expression: arms('body', 'case_clause'),
    'case_clause try_expression': inner('body'),
    infix_expression: firstOf(
      binary({ '+': joined, '++ ::: :: :+ +:': together, '->': pair, '==': compared, '+= ++=': added }),
      spoken,
    ),
    call_expression: called,
    instance_expression: construction(0, listed),
    extends_clause: construction('type', listed),
    annotation: annotation('name', listed),
    assignment_expression: assigned,
  },
  notes,
});

/** `stream to "orders"` is a call. */
function spoken(node: KnownNode, of: ReadExpression): Expression {
  const [left, right] = [of(field(node, 'left')), of(field(node, 'right'))];
  return methodCall(left, textAt(node, 'operator'), [right], node.startIndex);
}

/**
 * The grammar has nodes for the gaps in a text, `$kind` and `${kind.name}`, and none for what stands between
 * them.
 */
function text(node: KnownNode, of: ReadExpression): Expression | undefined {
  if (childOf(node, 'escape_sequence') !== undefined) return undefined;
  const quotes = node.text.startsWith('"""') ? 3 : 1;
  const { length } = node.text;
  const parts: Expression[] = [];
  let from = quotes;
  for (const gap of named(node)) {
    const to = gap.startIndex - node.startIndex;
    if (to > from) parts.push(textBetween(node, from, length - to));
    parts.push(of(gap));
    from = gap.endIndex - node.startIndex;
  }
  if (parts.length === 0) return textBetween(node, quotes, quotes);
  if (from < length - quotes) parts.push(textBetween(node, from, quotes));
  return { kind: 'joined', parts };
}

/**
 * Methods that are called without brackets, where they tell something of a name; the first ones give back the
 * same.
 */
const givesSame =
  /^(?:as(?:Java|Scala)\w*|to(?:Seq|Vector|IndexedSeq|Iterable|Buffer|Map|Nel|NonEmpty\w*|Chunk)|iterator|get|some|pure)$/;
const isMethod =
  /^(?:trim|to(?:String|List|Set|Array|LowerCase|UpperCase)|capitalize|strip\w+|size|length|keys|keySet|values|distinct|sorted|reverse)$/;

function property(node: KnownNode, of: ReadExpression): Expression {
  const owner = of(field(node, 'value'));
  const said = textAt(node, 'field');
  const at = node.startIndex;
  const isCalled = part(node.parent, 'function')?.id === node.id;
  if (!isCalled && givesSame.test(said)) return owner;
  if (!isCalled && isMethod.test(said)) return methodCall(owner, said, [], at);
  return said === 'head' ? elementOf(owner, at) : memberOf(owner, said, at);
}

const isCollection =
  /^(?:List|Seq|Set|Vector|Array|IndexedSeq|Iterable|Iterator|LazyList|Chunk|(?:List|Array)?Buffer|\w+Set|NonEmpty\w+)$/;
const isHolder = /^(?:Option|Some|Right|Success|Try|IO|ZIO|Value|successful|succeed|pure)$/;

function called(node: KnownNode, of: ReadExpression): Expression {
  const callee = of(field(node, 'function'));
  const all = argumentsOf(node, of);
  const at = node.startIndex;
  // `stream("orders")(consumed)` is one call with two lists of arguments.
  if (callee.kind === 'call') return callOf(callee.callee, [...callee.arguments, ...all], at, callee.form);
  const said = lastName(callee) ?? '';
  if (collectionsIn(node).has(said))
    return memberOf(callee, keyOf(part(field(node, 'arguments'), 0), of), at);
  // `NonEmptyList.of("orders")`
  const isMaker = callee.kind === 'member' && /^(?:of|one|apply|single|fromIterable)$/.test(said);
  const made = isMaker ? (lastName(callee.of) ?? '') : said;
  if (isCollection.test(made)) return { kind: 'sequence', items: all.map(({ value }) => value) };
  if (isHolder.test(said) && all[0] !== undefined) return all[0].value;
  return callOf(callee, all, at, /^[A-Z]/.test(said) ? 'new' : 'call');
}

/** The names of lists and maps in the file: `topics("created")` is what is in one at a key. */
const collectionsIn = perFile((file) => {
  const held = file.descendants(['val_definition']).filter((one) => {
    const maker = textAt(field(one, 'value'), 'function').split(/[.[]/).at(0) ?? '';
    return /^(?:\w*Map|List|(?:Indexed)?Seq|Vector|Array)$/.test(maker);
  });
  return new Set(held.map((one) => textAt(one, 'pattern')));
});

/** In round brackets, or a block that is the only argument. */
function argumentsOf(node: KnownNode, of: ReadExpression): readonly Argument[] {
  const all = field(node, 'arguments');
  return all === undefined || all.type === 'arguments' ? listed(node, of) : [{ value: of(all) }];
}

/** `topics("created") = "orders"` puts something into a map. */
function assigned(node: KnownNode, of: ReadExpression): Expression {
  const left = field(node, 'left');
  const value = of(field(node, 'right'));
  if (left?.type !== 'call_expression') return value;
  const key = of(part(field(left, 'arguments'), 0));
  return methodCall(of(field(left, 'function')), 'put', [key, value], node.startIndex);
}
