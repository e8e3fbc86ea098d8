/** Converts TypeScript and JavaScript syntax nodes to the expressions of `program.ts`. */
import {
  binary,
  call,
  concatOperator,
  conditional,
  construction,
  createEntriesReader,
  createReference,
  createSyntax,
  eitherOperator,
  element,
  entry,
  equalsOperator,
  identifier,
  inner,
  list,
  literal,
  member,
  rightOperator,
  spread,
  switchCase,
} from '../../syntax/expressionReaders.ts';
import { childAt, findAncestor, findChild } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import { getRequiredName } from './collectImportsAndExports.ts';
import { readFunctionResult, readTypeAnnotation, typescriptDeclarations } from './typescriptDeclarations.ts';

const readCall = call('function');
const readEntries = createEntriesReader({
  pair: entry('key', 'value'),
  shorthand_property_identifier: (node, read) => [{ key: node.text, value: read(node) }],
  spread_element: spread,
});

export const typescriptSyntax = createSyntax({
  expressions: {
    'string template_string': literal,
    'identifier type_identifier shorthand_property_identifier this': identifier,
    super: (node, read) =>
      node.parent?.type === 'call_expression' ? read(findSuperclass(node)) : identifier(node, read),
    member_expression: member('object', 'property'),
    subscript_expression: element('object', 'index'),
    'parenthesized_expression as_expression satisfies_expression non_null_expression': inner(0),
    'await_expression expression_statement return_statement': inner(0),
    'spread_element template_substitution computed_property_name': inner(0),
    type_assertion: inner(-1),
    array: list,
    object: (node, read) => ({
      kind: 'mapping',
      type: findContextualType(node),
      entries: readEntries(node, read),
      offset: node.startIndex,
    }),
    ternary_expression: conditional('consequence', 'alternative'),
    binary_expression: binary({
      '+': concatOperator,
      '?? ||': eitherOperator,
      '&&': rightOperator,
      '== ===': equalsOperator,
    }),
    switch_case: switchCase('switch_statement', 'value', 'value'),
    assignment_expression: inner('right'),
    'arrow_function function_expression': readFunctionResult,
    call_expression: (node, read) => {
      const moduleName = getRequiredName(node);
      return moduleName === undefined ? readCall(node, read) : createReference(moduleName, node.startIndex);
    },
    new_expression: construction('constructor'),
  },
  declarations: typescriptDeclarations,
});

/** Returns the superclass, so that `super(…)` can be read as a call of its constructor. */
function findSuperclass(node: SyntaxNode): SyntaxNode | undefined {
  const heritage = findChild(findAncestor(node, classes), 'class_heritage');
  return childAt(findChild(heritage, 'extends_clause'), 'value');
}

const classes = new Set(['class_declaration', 'class', 'abstract_class_declaration']);

/** Returns the type of an object literal from its variable, from `as` or from `satisfies`. */
function findContextualType(node: SyntaxNode): string | undefined {
  const parent = node.parent;
  switch (parent?.type) {
    case 'as_expression':
    case 'satisfies_expression':
      return childAt(parent, 1)?.text ?? findContextualType(parent);
    case 'array':
      return findContextualType(parent)?.replace(/\[\]$|^Array<(.*)>$/, '$1');
    case 'variable_declarator':
    case 'public_field_definition':
      return readTypeAnnotation(parent);
    default:
      return undefined;
  }
}
