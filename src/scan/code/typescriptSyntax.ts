/** How TypeScript and JavaScript are read: their nodes as the expressions of `program.ts`. */
import {
  binary,
  call,
  caseOf,
  choice,
  compared,
  construction,
  either,
  element,
  entriesOf,
  entry,
  inner,
  joined,
  list,
  literal,
  member,
  name,
  right,
  spread,
  syntaxOf,
} from './forms.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, part } from './nodes.ts';
import { gives, notes, typeOf } from './typescriptDeclarations.ts';

const entriesIn = entriesOf({
  pair: entry('key', 'value'),
  shorthand_property_identifier: (node, of) => [{ key: node.text, value: of(node) }],
  spread_element: spread,
});

export const typescriptSyntax = syntaxOf({
  expressions: {
    'string template_string': literal,
    'identifier type_identifier shorthand_property_identifier this': name,
    super: (node, of) => (node.parent?.type === 'call_expression' ? of(classAbove(node)) : name(node, of)),
    member_expression: member('object', 'property'),
    subscript_expression: element('object', 'index'),
    'parenthesized_expression as_expression satisfies_expression non_null_expression': inner(0),
    'await_expression expression_statement return_statement': inner(0),
    'spread_element template_substitution computed_property_name': inner(0),
    type_assertion: inner(-1),
    array: list,
    object: (node, of) => ({
      kind: 'mapping',
      type: typeAround(node),
      entries: entriesIn(node, of),
      at: node.startIndex,
    }),
    ternary_expression: choice('consequence', 'alternative'),
    binary_expression: binary({ '+': joined, '?? ||': either, '&&': right, '== ===': compared }),
    switch_case: caseOf('switch_statement', 'value', 'value'),
    assignment_expression: inner('right'),
    'arrow_function function_expression': gives,
    call_expression: call('function'),
    new_expression: construction('constructor'),
  },
  notes,
});

/** `super(…)` makes an object of the class that this one extends. */
function classAbove(node: KnownNode): KnownNode | undefined {
  const heritage = childOf(around(node, classes), 'class_heritage');
  return part(childOf(heritage, 'extends_clause'), 'value');
}

const classes = new Set(['class_declaration', 'class', 'abstract_class_declaration']);

/** The type that an object literal is said to be of, by its variable, by `as` or by `satisfies`. */
function typeAround(node: KnownNode): string | undefined {
  const above = node.parent;
  switch (above?.type) {
    case 'as_expression':
    case 'satisfies_expression':
      return part(above, 1)?.text ?? typeAround(above);
    case 'array':
      return typeAround(above)?.replace(/\[\]$|^Array<(.*)>$/, '$1');
    case 'variable_declarator':
    case 'public_field_definition':
      return typeOf(above);
    default:
      return undefined;
  }
}
