/**
 * How PHP is read: its nodes as the expressions and declarations of `program.ts`. Variables go by their names
 * without `$`.
 */
import { isItself } from './callWords.ts';
import { anyOf, keysAndValues, returned, written } from './declarations.ts';
import {
  annotation,
  arms,
  binary,
  call,
  choice,
  choiceOf,
  compared,
  construction,
  either,
  element,
  entryOf,
  given,
  inner,
  joined,
  labelled,
  literal,
  member,
  memberOf,
  method,
  reference,
  syntaxOf,
} from './forms.ts';
import { callWith, handedOver } from './handedOver.ts';
import type { KnownNode } from './knownNode.ts';
import { childOf, field, named, textAt } from './nodes.ts';
import { extent, Places, wholeFile } from './places.ts';
import { type Expression, lastName } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

/** A closure sees what is around an arrow function, and what it is said to use: it sees all here. */
const places = new Places({
  classes: 'class_declaration enum_declaration interface_declaration trait_declaration',
  functions: 'method_declaration function_definition anonymous_function arrow_function',
  blocks: 'program',
});

const argument = { argument: labelled('name', -1) };
const argumentsOf = given('arguments', argument);

export const phpSyntax = syntaxOf({
  expressions: {
    'string encapsed_string': literal,
    'variable_name name relative_scope qualified_name': (node) => reference(bare(node.text), node.startIndex),
    'member_access_expression nullsafe_member_access_expression': member('object', 'name'),
    scoped_property_access_expression: (node, of) =>
      memberOf(of(field(node, 'scope')), bare(textAt(node, 'name')), node.startIndex),
    class_constant_access_expression: member(0, 1),
    subscript_expression: element(0, 1),
    'parenthesized_expression expression_statement return_statement': inner(0),
    'variadic_unpacking clone_expression': inner(0),
    cast_expression: inner('value'),
    assignment_expression: inner('right'),
    array_creation_expression: array,
    // `topic ?: "orders"` has no body.
    conditional_expression: (node, of) =>
      choiceOf([field(node, 'body') ?? field(node, 'condition'), field(node, 'alternative')].map(of)),
    match_expression: arms('body', 'match_conditional_expression match_default_expression'),
    'match_conditional_expression match_default_expression': inner('return_expression'),
    binary_expression: binary({ '.': joined, '?? ||': either, '== ===': compared }),
    arrow_function: choice('body'),
    anonymous_function: gives,
    function_call_expression: call('function', argumentsOf),
    'member_call_expression nullsafe_member_call_expression': method('object', 'name', argumentsOf),
    scoped_call_expression: method('scope', 'name', argumentsOf),
    object_creation_expression: construction(
      0,
      given((node) => childOf(node, 'arguments'), argument),
    ),
    attribute: annotation(0, given('parameters', argument)),
  },
  notes: {
    namespace_definition: (node, to) => to.package(textAt(node, 'name')),
    namespace_use_clause: imported,
    qualified_name: (node, to) => {
      // A name in full is used without being imported.
      if (node.parent?.type !== 'namespace_use_clause')
        to.import({ module: node.text.replace(/^\\/, ''), local: bare(node.text) });
    },
    const_element: (node, to, of) =>
      to.declare({ name: textAt(node, 0), ...places.scopeOf(node), value: written(node, 1, of) }),
    property_element: property,
    enum_case: (node, to, of) => {
      const place = places.scopeOf(node);
      to.declare({
        name: textAt(node, 'name'),
        ...place,
        type: place.owner,
        value: written(node, 'value', of),
      });
    },
    'assignment_expression augmented_assignment_expression': assigned,
    foreach_statement: loop,
    function_call_expression: defined,
    'method_declaration function_definition': (node, to, of) =>
      to.declare({
        name: textAt(node, 'name'),
        ...places.scopeOf(node),
        type: field(node, 'return_type')?.text,
        value: field(node, 'body') && gives(node, of),
        isFunction: true,
        isAbstract: field(node, 'body') === undefined,
      }),
    formal_parameters: parameters,
  },
});

/** `\RdKafka\Producer` and `$producer` by their last names. */
function bare(name: string): string {
  return name.replace(/^.*\\|^\$/, '');
}

/** An array with keys is a mapping, one without is a list. */
function array(node: KnownNode, of: ReadExpression): Expression {
  const items = named(node)
    .filter(({ type }) => type === 'array_element_initializer')
    .map(named);
  if (items.every(({ length }) => length < 2))
    return { kind: 'sequence', items: items.map(([item]) => of(item)) };
  const entries = items.flatMap(([key, value]) =>
    key === undefined || value === undefined ? [] : [entryOf(key, of(value), of)],
  );
  return { kind: 'mapping', entries, at: node.startIndex };
}

function gives(node: KnownNode, of: ReadExpression): Expression {
  return choiceOf(returned(node, 'return_statement', places, of));
}

function imported(node: KnownNode, to: Notes): void {
  const group = node.parent?.type === 'namespace_use_group' ? node.parent.parent : undefined;
  const prefix = group === undefined ? '' : `${textAt(group, 0)}\\`;
  const said = textAt(node, 0);
  to.import({ module: prefix + said, local: field(node, 'alias')?.text ?? bare(said) });
}

function property(node: KnownNode, to: Notes, of: ReadExpression): void {
  const value = written(node, 'default_value', of);
  const type = value === undefined ? field(node.parent, 'type')?.text : undefined;
  to.declare({ name: bare(textAt(node, 'name')), ...places.scopeOf(node), type, value });
}

function assigned(node: KnownNode, to: Notes, of: ReadExpression): void {
  const target = of(field(node, 'left'));
  const value = of(field(node, 'right'));
  if (target.kind === 'reference') to.declare({ name: target.name, ...places.scopeOf(node), value });
  if (target.kind === 'member' && isItself.test(lastName(target.of) ?? ''))
    to.declare({ name: target.name, ...places.classOf(node), value });
}

/** `foreach ($topics as $topic)`, `foreach ($topics as $key => $topic)` */
function loop(node: KnownNode, to: Notes, of: ReadExpression): void {
  const [list, target] = named(node);
  const [key, value] = target?.type === 'pair' ? named(target) : [undefined, target];
  const [keys, values] = keysAndValues(of(list), node.startIndex);
  const place = places.scopeOf(node);
  if (value !== undefined) to.declare({ name: bare(value.text), ...place, value: values });
  if (key !== undefined) to.declare({ name: bare(key.text), ...place, value: keys });
}

/** `define("TOPIC", "orders")` */
function defined(node: KnownNode, to: Notes, of: ReadExpression): void {
  const [said, value] = textAt(node, 'function') === 'define' ? argumentsOf(node, of) : [];
  if (said?.value.kind === 'text' && value !== undefined)
    to.declare({ name: said.value.value, ...wholeFile, value: value.value });
}

function parameters(node: KnownNode, to: Notes, of: ReadExpression): void {
  const function_ = node.parent;
  if (function_ === undefined) return;
  const class_ = places.scopeOf(function_);
  const said = field(function_, 'name')?.text;
  const called = said === '__construct' ? class_.owner : said;
  for (const [index, one] of named(node).entries()) {
    const declaration = {
      name: bare(textAt(one, 'name')),
      type: field(one, 'type')?.text,
      value: anyOf(written(one, 'default_value', of), handedOver(callWith(function_, of), index)),
      parameter: called === undefined ? undefined : { of: called, index },
    };
    to.declare({ ...declaration, ...extent(function_) });
    if (one.type === 'property_promotion_parameter') to.declare({ ...declaration, ...class_ });
  }
}
