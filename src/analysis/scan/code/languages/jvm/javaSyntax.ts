/** Converts Java syntax nodes to the expressions and declarations of `program.ts`. */

import { annotationLookupCall, stringLikeType } from '../../callPatterns.ts';
import { type Expression, unknownValue } from '../../program.ts';
import { findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import {
  declareAssignment,
  declareEnumEntry,
  getArgumentCountRange,
  readOptional,
  readReturnValues,
} from '../../syntax/declarationReaders.ts';
import {
  annotation,
  argumentList,
  arms,
  binary,
  concatOperator,
  conditional,
  createCall,
  createChoice,
  createElementAccess,
  createReference,
  createSyntax,
  equalsOperator,
  firstOf,
  identifier,
  inner,
  list,
  literal,
  member,
  method,
  namedArgument,
  switchCase,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import {
  childAt,
  field,
  fields,
  findAncestor,
  findChild,
  namedChildren,
  textAt,
} from '../../syntax/nodes.ts';
import { ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import { readInjectedValue } from './injectedValue.ts';

const scopeFinder = new ScopeFinder({
  classes:
    'class_declaration interface_declaration enum_declaration record_declaration annotation_type_declaration',
  functions: 'method_declaration constructor_declaration lambda_expression',
  blocks: 'block for_statement enhanced_for_statement try_with_resources_statement program',
});

const annotationElementReaders = { element_value_pair: namedArgument('key', 'value') };
const readArguments = argumentList('arguments', annotationElementReaders);
const readAnnotationElements = argumentList((listNode) => listNode, annotationElementReaders);

export const javaSyntax = createSyntax({
  expressions: {
    string_literal: literal,
    'identifier type_identifier this super': identifier,
    field_access: member('object', 'field'),
    'scoped_identifier scoped_type_identifier method_reference': member(0, -1),
    'generic_type class_literal parenthesized_expression': inner(0),
    'expression_statement return_statement yield_statement': inner(0),
    'cast_expression array_creation_expression': inner('value'),
    'array_initializer element_value_array_initializer': list,
    ternary_expression: conditional('consequence', 'alternative'),
    switch_expression: arms('body', 'switch_rule'),
    lambda_expression: (node, read) => ({ kind: 'unknown', result: read(field(node, 'body')) }),
    switch_rule: inner(-1),
    binary_expression: binary({ '+': concatOperator, '==': equalsOperator }),
    switch_label: switchCase('switch_expression', 'condition', 0),
    assignment_expression: inner('right'),
    method_invocation: firstOf(readAnnotationLookup, method('object', 'name', readArguments)),
    object_creation_expression: readCreation,
    explicit_constructor_invocation: readConstructorCall,
    'annotation marker_annotation': annotation('name', readArguments),
    // Applying an annotation also counts as a constructor call, because the project may declare the
    // annotation type.
    annotation_argument_list: (node, read) =>
      createCall(
        read(field(node.parent, 'name')),
        readAnnotationElements(node, read),
        node.startIndex,
        'new',
      ),
  },
  declarations: {
    package_declaration: (node, collector) => collector.package(textAt(node, -1)),
    import_declaration: collectImport,
    'field_declaration constant_declaration local_variable_declaration': declareVariables,
    resource: (node, collector, read) =>
      collector.declare({
        name: textAt(node, 'name'),
        ...scopeFinder.enclosingScope(node),
        type: readType(node),
        value: readOptional(node, 'value', read),
      }),
    enhanced_for_statement: (node, collector, read) =>
      collector.declare({
        name: textAt(node, 'name'),
        ...toScopeRange(node),
        type: readType(node),
        value: createElementAccess(read(field(node, 'value')), node.startIndex),
      }),
    assignment_expression: declareAssignment(scopeFinder),
    formal_parameters: declareParameters,
    annotation_type_element_declaration: declareAnnotationElement,
    lambda_expression: declareLambdaParameters,
    enum_constant: declareEnumEntry(scopeFinder, 'name', readArguments),
    method_declaration: (node, collector, read) =>
      collector.declare({
        name: textAt(node, 'name'),
        ...scopeFinder.enclosingScope(node),
        type: readType(node),
        value: field(node, 'body') && readMethodResult(node, read),
        isFunction: true,
        isAbstract: field(node, 'body') === undefined,
      }),
  },
});

function readCreation(node: SyntaxNode, read: ReadExpression): Expression {
  const call = createCall(read(field(node, 'type')), readArguments(node, read), node.startIndex, 'new');
  return findChild(node, 'class_body') === undefined ? call : { ...call, hasBody: true };
}

function collectImport(node: SyntaxNode, collector: DeclarationCollector): void {
  const module = textAt(node, 0);
  collector.import({ module, local: findChild(node, 'asterisk') ? undefined : module.split('.').at(-1) });
}

function readType(node: SyntaxNode): string | undefined {
  const type = textAt(node, 'type');
  return type === 'var' ? undefined : type;
}

/**
 * Reads the result of a method only if it can contain a topic name, because inlining a method for each call
 * is expensive.
 */
function readMethodResult(methodNode: SyntaxNode, read: ReadExpression): Expression {
  const hasParameters = namedChildren(field(methodNode, 'parameters')).length > 0;
  if (hasParameters && !stringLikeType.test(textAt(methodNode, 'type'))) return unknownValue;
  return createChoice(readReturnValues(methodNode, 'return_statement', scopeFinder, read));
}

function declareVariables(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  for (const declarator of fields(node, 'declarator'))
    collector.declare({
      name: textAt(declarator, 'name'),
      ...scopeFinder.enclosingScope(node),
      type: readType(node),
      value: readInjectedValue(node, read) ?? readOptional(declarator, 'value', read),
    });
}

function declareParameters(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const functionNode = node.parent;
  if (functionNode === undefined) return;
  const owner = textAt(functionNode, 'name');
  const isMember =
    functionNode.type === 'record_declaration' || functionNode.type === 'constructor_declaration';
  const argumentCount = getArgumentCountRange(
    namedChildren(node).length,
    0,
    findChild(node, 'spread_parameter') !== undefined,
  );
  for (const [index, parameterNode] of namedChildren(node).entries())
    collector.declare({
      // The name of a varargs parameter such as `String... topics` is in a child node.
      name: textAt(findChild(parameterNode, 'variable_declarator') ?? parameterNode, 'name'),
      ...toScopeRange(functionNode),
      owner: isMember ? owner : undefined,
      type: textAt(parameterNode, 'type'),
      value: readInjectedValue(parameterNode, read),
      parameter: {
        functionName: owner,
        index,
        argumentCount,
        isVariadic: parameterNode.type === 'spread_parameter',
      },
    });
}

/**
 * Reads `super("orders")` and `this("orders")` as a constructor call of the superclass or of the class
 * itself.
 */
function readConstructorCall(node: SyntaxNode, read: ReadExpression): Expression {
  const classNode = findAncestor(node, scopeFinder.classes);
  const type =
    textAt(node, 'constructor') === 'this'
      ? childAt(classNode, 'name')
      : childAt(childAt(classNode, 'superclass'), 0);
  return createCall(read(type), readArguments(node, read), node.startIndex, 'new');
}

/** Reads `type.getAnnotation(SentTo.class)` as any instance of that annotation type. */
function readAnnotationLookup(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const isLookup = annotationLookupCall.test(textAt(node, 'name'));
  const type = isLookup ? findChild(field(node, 'arguments'), 'class_literal') : undefined;
  return type && createCall(read(type), [], node.startIndex, 'new');
}

/**
 * Declares an annotation element such as `String value();`. It gets its values from the uses of the
 * annotation.
 */
function declareAnnotationElement(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const scope = scopeFinder.enclosingScope(node);
  const { owner = '' } = scope;
  const symbolName = textAt(node, 'name');
  const parameter = { functionName: owner, index: symbolName === 'value' ? 0 : -1 };
  collector.declare({ name: symbolName, ...scope, value: readOptional(node, 'value', read), parameter });
  collector.declare({
    name: symbolName,
    ...scope,
    value: createReference(symbolName, node.startIndex),
    isFunction: true,
  });
}

/** Declares the parameters of a lambda, with the values that the enclosing call passes to them. */
function declareLambdaParameters(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const parameterList = field(node, 'parameters');
  const parameterNodes =
    parameterList?.type === 'identifier' ? [parameterList] : namedChildren(parameterList);
  for (const [index, parameterNode] of parameterNodes.entries()) {
    const value = getCallbackArgument(findEnclosingCall(node, read), index, parameterNodes.length);
    const symbolName =
      parameterNode.type === 'identifier' ? parameterNode.text : textAt(parameterNode, 'name');
    if (value !== undefined) collector.declare({ name: symbolName, ...toScopeRange(node), value });
  }
}
