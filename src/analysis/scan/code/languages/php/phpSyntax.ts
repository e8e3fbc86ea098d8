/**
 * Converts PHP syntax nodes to the expressions and declarations of `program.ts`. Variable names are stored
 * without `$`.
 */

import { selfReference } from '../../callPatterns.ts';
import { type Expression, simpleName } from '../../program.ts';
import { findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import {
  createOptionalChoice,
  keysAndValues,
  readOptional,
  readReturnValues,
} from '../../syntax/declarationReaders.ts';
import {
  annotation,
  argumentList,
  arms,
  binary,
  call,
  choice,
  concatOperator,
  construction,
  createChoice,
  createConditional,
  createMember,
  createReference,
  createSyntax,
  eitherOperator,
  element,
  equalsOperator,
  inner,
  literal,
  member,
  method,
  namedArgument,
  toEntry,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import { field, findChild, namedChildren, textAt } from '../../syntax/nodes.ts';
import { fileScope, ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

/**
 * In PHP, only arrow functions and `use` clauses capture outer variables. For simplicity, the scanner assumes
 * that every closure captures all outer variables.
 */
const scopeFinder = new ScopeFinder({
  classes: 'class_declaration enum_declaration interface_declaration trait_declaration',
  functions: 'method_declaration function_definition anonymous_function arrow_function',
  blocks: 'program',
});

const argumentReaders = { argument: namedArgument('name', -1) };
const readArguments = argumentList('arguments', argumentReaders);

export const phpSyntax = createSyntax({
  expressions: {
    'string encapsed_string': literal,
    'variable_name name relative_scope qualified_name': (node) =>
      createReference(toSimpleName(node.text), node.startIndex),
    'member_access_expression nullsafe_member_access_expression': member('object', 'name'),
    scoped_property_access_expression: (node, read) =>
      createMember(read(field(node, 'scope')), toSimpleName(textAt(node, 'name')), node.startIndex),
    class_constant_access_expression: member(0, 1),
    subscript_expression: element(0, 1),
    'parenthesized_expression expression_statement return_statement': inner(0),
    'variadic_unpacking clone_expression': inner(0),
    cast_expression: inner('value'),
    assignment_expression: inner('right'),
    array_creation_expression: readArray,
    // The short form `topic ?: "orders"` has no `body` node, so the condition is the first alternative.
    conditional_expression: (node, read) =>
      createConditional(
        [field(node, 'body') ?? field(node, 'condition'), field(node, 'alternative')].map(read),
      ),
    match_expression: arms('body', 'match_conditional_expression match_default_expression'),
    'match_conditional_expression match_default_expression': inner('return_expression'),
    binary_expression: binary({ '.': concatOperator, '?? ||': eitherOperator, '== ===': equalsOperator }),
    arrow_function: choice('body'),
    anonymous_function: readResult,
    function_call_expression: call('function', readArguments),
    'member_call_expression nullsafe_member_call_expression': method('object', 'name', readArguments),
    scoped_call_expression: method('scope', 'name', readArguments),
    object_creation_expression: construction(
      0,
      argumentList((node) => findChild(node, 'arguments'), argumentReaders),
    ),
    attribute: annotation(0, argumentList('parameters', argumentReaders)),
  },
  declarations: {
    namespace_definition: (node, collector) => collector.package(textAt(node, 'name')),
    namespace_use_clause: collectImport,
    qualified_name: (node, collector) => {
      // A fully qualified name counts as an import.
      if (node.parent?.type !== 'namespace_use_clause')
        collector.import({ module: node.text.replace(/^\\/, ''), local: toSimpleName(node.text) });
    },
    const_element: (node, collector, read) =>
      collector.declare({
        name: textAt(node, 0),
        ...scopeFinder.enclosingScope(node),
        value: readOptional(node, 1, read),
      }),
    property_element: declareProperty,
    enum_case: (node, collector, read) => {
      const scope = scopeFinder.enclosingScope(node);
      collector.declare({
        name: textAt(node, 'name'),
        ...scope,
        type: scope.owner,
        value: readOptional(node, 'value', read),
      });
    },
    'assignment_expression augmented_assignment_expression': declareAssignment,
    foreach_statement: declareLoopVariables,
    function_call_expression: declareDefine,
    'method_declaration function_definition': (node, collector, read) =>
      collector.declare({
        name: textAt(node, 'name'),
        ...scopeFinder.enclosingScope(node),
        type: field(node, 'return_type')?.text,
        value: field(node, 'body') && readResult(node, read),
        isFunction: true,
        isAbstract: field(node, 'body') === undefined,
      }),
    formal_parameters: declareParameters,
  },
});

/** Removes the namespace or the `$`: `\RdKafka\Producer` → `Producer`, `$producer` → `producer`. */
function toSimpleName(name: string): string {
  return name.replace(/^.*\\|^\$/, '');
}

/** Reads an array with keys as a mapping, and an array without keys as a list. */
function readArray(node: SyntaxNode, read: ReadExpression): Expression {
  const items = namedChildren(node)
    .filter(({ type }) => type === 'array_element_initializer')
    .map(namedChildren);
  if (items.every(({ length }) => length < 2))
    return { kind: 'sequence', items: items.map(([item]) => read(item)) };
  const entries = items.flatMap(([key, value]) =>
    key === undefined || value === undefined ? [] : [toEntry(key, read(value), read)],
  );
  return { kind: 'mapping', entries, offset: node.startIndex };
}

function readResult(node: SyntaxNode, read: ReadExpression): Expression {
  return createChoice(readReturnValues(node, 'return_statement', scopeFinder, read));
}

function collectImport(node: SyntaxNode, collector: DeclarationCollector): void {
  const group = node.parent?.type === 'namespace_use_group' ? node.parent.parent : undefined;
  const prefix = group === undefined ? '' : `${textAt(group, 0)}\\`;
  const importedName = textAt(node, 0);
  collector.import({
    module: prefix + importedName,
    local: field(node, 'alias')?.text ?? toSimpleName(importedName),
  });
}

function declareProperty(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const value = readOptional(node, 'default_value', read);
  const type = value === undefined ? field(node.parent, 'type')?.text : undefined;
  collector.declare({
    name: toSimpleName(textAt(node, 'name')),
    ...scopeFinder.enclosingScope(node),
    type,
    value,
  });
}

function declareAssignment(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const target = read(field(node, 'left'));
  const value = read(field(node, 'right'));
  if (target.kind === 'reference')
    collector.declare({ name: target.name, ...scopeFinder.enclosingScope(node), value });
  if (target.kind === 'member' && selfReference.test(simpleName(target.object) ?? ''))
    collector.declare({ name: target.name, ...scopeFinder.enclosingClass(node), value });
}

/** Handles `foreach ($topics as $topic)` and `foreach ($topics as $key => $topic)`. */
function declareLoopVariables(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const [list, target] = namedChildren(node);
  const [key, value] = target?.type === 'pair' ? namedChildren(target) : [undefined, target];
  const [keys, values] = keysAndValues(read(list), node.startIndex);
  const scope = scopeFinder.enclosingScope(node);
  if (value !== undefined) collector.declare({ name: toSimpleName(value.text), ...scope, value: values });
  if (key !== undefined) collector.declare({ name: toSimpleName(key.text), ...scope, value: keys });
}

/** Handles `define("TOPIC", "orders")`. */
function declareDefine(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const [nameArgument, value] = textAt(node, 'function') === 'define' ? readArguments(node, read) : [];
  if (nameArgument?.value.kind === 'text' && value !== undefined)
    collector.declare({ name: nameArgument.value.value, ...fileScope, value: value.value });
}

function declareParameters(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const functionNode = node.parent;
  if (functionNode === undefined) return;
  const classScope = scopeFinder.enclosingScope(functionNode);
  const declaredName = field(functionNode, 'name')?.text;
  const functionName = declaredName === '__construct' ? classScope.owner : declaredName;
  for (const [index, parameterNode] of namedChildren(node).entries()) {
    const declaration = {
      name: toSimpleName(textAt(parameterNode, 'name')),
      type: field(parameterNode, 'type')?.text,
      value: createOptionalChoice(
        readOptional(parameterNode, 'default_value', read),
        getCallbackArgument(findEnclosingCall(functionNode, read), index),
      ),
      parameter: functionName === undefined ? undefined : { functionName, index },
    };
    collector.declare({ ...declaration, ...toScopeRange(functionNode) });
    if (parameterNode.type === 'property_promotion_parameter')
      collector.declare({ ...declaration, ...classScope });
  }
}
