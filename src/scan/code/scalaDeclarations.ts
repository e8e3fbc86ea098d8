/** What Scala declares and imports, as the declarations of `program.ts`. */
import { assignment, returned, written } from './declarations.ts';
import { choiceOf, elementOf, memberOf, type Note, type Table } from './forms.ts';
import { callWith, handedOver, partOfPair } from './handedOver.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, fields, named, part, textAt } from './nodes.ts';
import { extent, type Place, Places } from './places.ts';
import { type Expression, other } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

const places = new Places({
  classes: 'class_definition object_definition trait_definition enum_definition package_object',
  functions: 'function_definition lambda_expression',
  blocks: 'block indented_block for_expression case_clause instance_expression compilation_unit',
});

export const notes: Table<Note> = {
  package_clause: (node, to) => {
    // `package demo` and `package shop` below it are `demo.shop`.
    const clauses = named(node.parent).filter(({ type }) => type === 'package_clause');
    to.package(clauses.map((one) => textAt(one, 'name')).join('.'));
  },
  import_declaration: imported,
  'val_definition var_definition': (node, to, of) => {
    const value = of(field(node, 'value'));
    const half = (index: number) => memberOf(value, String(index), node.startIndex);
    const place = places.scopeOf(node);
    bound(field(node, 'pattern'), { place, type: field(node, 'type')?.text, value, half }, to);
  },
  'val_declaration var_declaration function_declaration': (node, to) => {
    const type = field(node, 'type') ?? field(node, 'return_type');
    to.declare({ name: textAt(node, 'name'), ...places.scopeOf(node), type: type?.text, isAbstract: true });
  },
  // The name of an argument is no variable.
  assignment_expression: (node, to, of) => {
    if (node.parent?.type !== 'arguments') assignment(places)(node, to, of);
  },
  function_definition: declareFunction,
  class_parameters: (node, to, of) => {
    // They are known in the class, and by it.
    const class_ = node.parent;
    if (class_ === undefined) return;
    const owner = textAt(class_, 'name');
    parameters([node], { ...extent(class_), owner }, owner, to, of);
  },
  'object_definition simple_enum_case full_enum_case': entry,
  'lambda_expression colon_argument': lambda,
  case_clause: matched,
  enumerator: (node, to, of) => {
    const list = of(part(node, 1));
    const loop = around(node, new Set(['for_expression'])) ?? node;
    const half = (index: number) => partOfPair(list, index, node.startIndex);
    // `copy = topic` is no loop.
    const isElement = node.children.some(({ type }) => type === '<-');
    const value = isElement ? elementOf(list, node.startIndex) : list;
    bound(part(node, 0), { place: extent(loop), value, half }, to);
  },
};

/** `import demo.{Topics, Names => N, _}` */
function imported(node: KnownNode, to: Notes): void {
  const home = fields(node, 'path').map(({ text }) => text);
  const selectors = childOf(node, 'namespace_selectors');
  const all = named(selectors ?? node).filter(({ type }) => selectors !== undefined || type !== 'identifier');
  if (all.length === 0) to.import({ module: home.join('.'), local: home.at(-1) });
  for (const one of all) {
    const isAll = one.type === 'namespace_wildcard';
    const said = field(one, 'name')?.text ?? one.text;
    const module = isAll ? home : [...home, said];
    to.import({ module: module.join('.'), local: isAll ? undefined : (field(one, 'alias')?.text ?? said) });
  }
}

interface Bound {
  readonly place: Place;
  readonly type?: string | undefined;
  readonly value: Expression | undefined;
  /** What the parts of a pair are. */
  readonly half: (index: number) => Expression | undefined;
}

/** Declares what a pattern binds: a name, or the halves of a pair. */
function bound(pattern: KnownNode | undefined, whole: Bound, to: Notes): void {
  const { place, type, value, half } = whole;
  switch (pattern?.type) {
    case 'identifier':
      to.declare({ name: pattern.text, ...place, type, value });
      break;
    case 'identifiers':
      for (const one of named(pattern)) bound(one, whole, to);
      break;
    case 'typed_pattern':
      bound(field(pattern, 'pattern'), { ...whole, type: textAt(pattern, 'type') }, to);
      break;
    case 'case_class_pattern':
      // `Some(topic)` is what the option holds.
      if (named(pattern).length === 2) bound(part(pattern, 1), whole, to);
      break;
    case 'tuple_pattern':
    case 'infix_pattern': {
      const halves = named(pattern).filter(({ type: kind }) => kind !== 'operator_identifier');
      for (const [index, one] of halves.entries())
        bound(one, { place, value: half(index), half: () => other }, to);
      break;
    }
  }
}

function declareFunction(node: KnownNode, to: Notes, of: ReadExpression): void {
  const name = textAt(node, 'name');
  const place = places.scopeOf(node);
  const value = choiceOf([of(field(node, 'body')), ...returned(node, 'return_expression', places, of)]);
  to.declare({ name, ...place, type: field(node, 'return_type')?.text, value, isFunction: true });
  // The grammar stores type parameters in the same field. They take no argument.
  const lists = fields(node, 'parameters').filter(({ type }) => type !== 'type_parameters');
  parameters(lists, extent(node), name, to, of);
}

/** A function may have several lists of them, which are counted as one. */
function parameters(
  lists: readonly KnownNode[],
  place: Place,
  function_: string,
  to: Notes,
  of: ReadExpression,
): void {
  for (const [index, one] of lists.flatMap(named).entries())
    to.declare({
      name: textAt(one, 'name'),
      ...place,
      type: textAt(one, 'type'),
      value: written(one, 'default_value', of),
      parameter: { of: function_, index },
    });
}

/**
 * `case object Orders extends Topic("orders")`, `case Orders extends Topic("orders")`: made by the class that
 * they extend.
 */
function entry(node: KnownNode, to: Notes, of: ReadExpression): void {
  const value = written(node, 'extend', of);
  const place = places.scopeOf(node);
  const type = node.type === 'object_definition' ? undefined : place.owner;
  if (value !== undefined) to.declare({ name: textAt(node, 'name'), ...place, type, value });
}

/**
 * What the call that the function is given to hands over. In curly brackets, all that follows is its body.
 */
function lambda(node: KnownNode, to: Notes, of: ReadExpression): void {
  const home = node.parent?.type === 'block' ? node.parent : node;
  const first = field(node, 'parameters') ?? field(node, 'lambda_start');
  const all = first?.type === 'bindings' ? named(first) : [first];
  for (const [index, one] of all.entries()) {
    const value = handedOver(callWith(home, of), index, all.length);
    const name = part(one, 'name') ?? one;
    if (name !== undefined)
      to.declare({ name: name.text, ...extent(home), type: part(one, 'type')?.text, value });
  }
}

/** `case Some(topic) => …` of a `match`, or of a function that a call is given. */
function matched(node: KnownNode, to: Notes, of: ReadExpression): void {
  const block = node.parent;
  const pattern = field(node, 'pattern');
  // `case Orders` compares with a constant.
  if (block === undefined || /^[A-Z]/.test(pattern?.text ?? '')) return;
  const match = block.parent?.type === 'match_expression' ? block.parent : undefined;
  const place = extent(node);
  if (match === undefined) {
    const call = callWith(block, of);
    bound(pattern, { place, value: handedOver(call, 0), half: (index) => handedOver(call, index, 2) }, to);
  } else {
    const value = of(field(match, 'value'));
    bound(pattern, { place, value, half: (index) => memberOf(value, String(index), node.startIndex) }, to);
  }
}
