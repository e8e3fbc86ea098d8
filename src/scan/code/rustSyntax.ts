/**
 * How Rust is read: its nodes as the expressions of `program.ts`. What it declares is `rustDeclarations.ts`'
 * matter.
 */
import {
  arms,
  binary,
  callOf,
  choice,
  compared,
  element,
  entriesOf,
  entry,
  given,
  inner,
  joined,
  list,
  literal,
  member,
  name,
  reference,
  syntaxOf,
} from './forms.ts';
import type { KnownNode } from './knownNode.ts';
import { field, part, textAt } from './nodes.ts';
import { type Expression, lastName } from './program.ts';
import type { ReadExpression } from './readProgram.ts';
import { implementedBy, lastOf, notes } from './rustDeclarations.ts';
import { group, macro } from './rustTokens.ts';

/** The value itself, and its type, by the name of the type. */
const itself = (node: KnownNode) => reference(implementedBy(node) ?? node.text, node.startIndex);

export const rustSyntax = syntaxOf({
  expressions: {
    // Bytes are no text.
    'string_literal raw_string_literal': (node, of) =>
      /^[bc]/.test(node.text) ? undefined : literal(node, of),
    self: itself,
    'identifier type_identifier field_identifier': (node, of) =>
      node.text === 'Self' ? itself(node) : name(node, of),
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
    block: (node, of) => of(lastOf(node)),
    if_expression: choice('consequence', 'alternative'),
    match_expression: arms('body', 'match_arm'),
    match_arm: inner('value'),
    binary_expression: binary({ '+': joined, '==': compared }),
    call_expression: called,
    struct_expression: struct,
    macro_invocation: macro,
    token_tree: group,
  },
  notes,
});

const values = given('arguments');

function called(node: KnownNode, of: ReadExpression): Expression {
  const made = madeBy(field(node, 'function'));
  if (made !== undefined) return callOf(of(made), [], node.startIndex, 'new');
  const callee = of(field(node, 'function'));
  const all = values(node, of);
  const [first] = all;
  return first !== undefined && isHolder(callee) ? first.value : callOf(callee, all, node.startIndex);
}

/** `config.create::<StreamConsumer>()` makes what its type argument says. */
function madeBy(function_: KnownNode | undefined): KnownNode | undefined {
  const isMaker = /^create(?:_with_context)?$/.test(textAt(part(function_, 'function'), 'field'));
  return isMaker ? part(part(function_, 'type_arguments'), -1) : undefined;
}

/** `Lazy::new(|| …)`, `Arc::new(…)`, `Cow::Borrowed(…)` are what they hold. */
function isHolder(callee: Expression): boolean {
  return (
    callee.kind === 'member' &&
    /^(?:new|from|Borrowed|Owned|from_static|from_static_str|from_string)$/.test(callee.name) &&
    /^(?:Lazy|LazyLock|LazyCell|Arc|Rc|Box|Cow|StrBytes|SmolStr|ArcStr|HashSet|BTreeSet)$/.test(
      lastName(callee.of) ?? '',
    )
  );
}

const entriesIn = entriesOf({
  field_initializer: entry('field', 'value'),
  shorthand_field_initializer: entry(0, 0),
});

/** `Settings { topic: "orders" }` */
function struct(node: KnownNode, of: ReadExpression): Expression {
  const body = field(node, 'body');
  const said = textAt(node, 'name');
  const type = said === 'Self' ? implementedBy(node) : said;
  return {
    kind: 'mapping',
    type,
    entries: body === undefined ? [] : entriesIn(body, of),
    at: node.startIndex,
  };
}
