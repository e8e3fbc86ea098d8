/** Reads the declarations and imports of a C# file. */

import { simpleTypeName, unknownValue } from '../../program.ts';
import { findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import {
  createOptionalChoice,
  getArgumentCountRange,
  keysAndValues,
} from '../../syntax/declarationReaders.ts';
import {
  createChoice,
  createMember,
  type DeclarationReader,
  type NodeTable,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import { field, findAncestor, findChild, namedChildren, textAt } from '../../syntax/nodes.ts';
import { fileScope, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import {
  findBody,
  findInitializer,
  findReturnedNodes,
  getAttributeClassName,
  readName,
  readType,
  scopeFinder,
} from './csharpNodes.ts';

export const csharpDeclarations: NodeTable<DeclarationReader> = {
  using_directive: (node, collector) =>
    collector.import({ module: textAt(node, -1), local: field(node, 'name')?.text }),
  'file_scoped_namespace_declaration namespace_declaration': (node, collector) => {
    const module = textAt(node, 'name');
    collector.package(module);
    // The file's own namespace is visible without an import.
    collector.import({ module });
  },
  'qualified_name generic_name attribute identifier': importKafkaSymbol,
  variable_declaration: declareVariables,
  property_declaration: declareProperty,
  assignment_expression: declareAssignment,
  foreach_statement: declareLoopVariables,
  parameter_list: (node, collector, read) =>
    declareParameters(namedChildren(node), node.parent, collector, read),
  implicit_parameter: (node, collector, read) => declareParameters([node], node.parent, collector, read),
  attribute_argument_list: (node, collector, read) => {
    // `[SentTo(Topic = "orders")]` sets a property.
    const attribute = read(node);
    for (const { name, value } of attribute.kind === 'call' ? attribute.arguments : [])
      if (name !== undefined)
        collector.declare({ name, ...fileScope, owner: getAttributeClassName(node.parent), value });
  },
  'method_declaration local_function_statement': (node, collector, read) =>
    collector.declare({
      name: readName(field(node, 'name')),
      ...scopeFinder.enclosingScope(node),
      owner: getExtendedType(node) ?? scopeFinder.enclosingScope(node).owner,
      type: readType(field(node, 'returns') ?? field(node, 'type')),
      value: findBody(node) && createChoice(findReturnedNodes(node).map(read)),
      isFunction: true,
      isAbstract: findBody(node) === undefined,
    }),
};

/**
 * Treats a type, attribute or method with "Kafka" in its name as an import, because a global `using` may be
 * in another file.
 */
function importKafkaSymbol(node: SyntaxNode, collector: DeclarationCollector): void {
  const { type, text, parent } = node;
  if (parent === undefined || !/kafka/i.test(text)) return;
  const isType = field(parent, 'type')?.id === node.id || parent.type === 'base_list';
  const isMethod =
    parent.type === 'member_access_expression' && parent.parent?.type === 'invocation_expression';
  if (type !== 'identifier' || isType || isMethod) collector.import({ module: text.replace(/[<(].*$/s, '') });
}

function declareVariables(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  for (const child of namedChildren(node).filter(({ type }) => type === 'variable_declarator')) {
    const value = findInitializer(child);
    collector.declare({
      name: textAt(child, 'name'),
      ...scopeFinder.enclosingScope(node),
      type: readType(field(node, 'type')),
      value: value && read(value),
    });
  }
}

function declareProperty(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const value = field(node, 'value');
  const values =
    value === undefined ? namedChildren(field(node, 'accessors')).flatMap(findReturnedNodes) : [value];
  collector.declare({
    name: textAt(node, 'name'),
    ...scopeFinder.enclosingClass(node),
    type: readType(field(node, 'type')),
    value: createOptionalChoice(...values.map(read)),
    isAbstract: namedChildren(node).some(({ type, text }) => type === 'modifier' && text === 'abstract'),
  });
}

/**
 * Records the assignment `name = …` as an additional possible value of a class member or a local variable.
 */
function declareAssignment(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const left = field(node, 'left');
  const value = read(field(node, 'right'));
  if (left === undefined || node.parent?.type === 'initializer_expression') return;
  if (left.type === 'member_access_expression' && textAt(left, 'expression') === 'this') {
    collector.declare({ name: readName(field(left, 'name')), ...scopeFinder.enclosingClass(node), value });
  } else if (left.type === 'member_access_expression') {
    collector.assignMember(
      createMember(read(field(left, 'expression')), readName(field(left, 'name')), left.startIndex),
      value,
    );
  } else if (left.type === 'element_access_expression') {
    const target = read(left);
    if (target.kind === 'member') collector.assignMember(target, unknownValue);
  } else if (left.type === 'identifier') {
    const scope = isMember(node, left.text)
      ? scopeFinder.enclosingClass(node)
      : scopeFinder.enclosingFunction(node);
    collector.declare({ name: left.text, ...scope, value });
  }
}

function isMember(node: SyntaxNode, name: string): boolean {
  const classNode = findAncestor(node, scopeFinder.classes);
  return namedChildren(classNode && field(classNode, 'body')).some((child) => {
    if (child.type === 'property_declaration') return textAt(child, 'name') === name;
    const fieldDeclaration =
      child.type === 'field_declaration' ? findChild(child, 'variable_declaration') : undefined;
    return namedChildren(fieldDeclaration).some((variable) => textAt(variable, 'name') === name);
  });
}

/** Handles `foreach (var topic in topics)` and `foreach (var (topic, handler) in handlers)`. */
function declareLoopVariables(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const left = field(node, 'left');
  const [keys, values] = keysAndValues(read(field(node, 'right')), node.startIndex);
  const isPair = left?.type === 'tuple_pattern';
  collector.declare({
    name: isPair ? textAt(left, 0) : (left?.text ?? ''),
    ...toScopeRange(node),
    value: isPair ? keys : values,
  });
  if (isPair) collector.declare({ name: textAt(left, 1), ...toScopeRange(node), value: values });
}

/**
 * Returns the type that an extension method extends, such as `IServiceCollection` for
 * `AddBus(this IServiceCollection services)`.
 */
function getExtendedType(method: SyntaxNode): string | undefined {
  const first = namedChildren(field(method, 'parameters'))[0];
  return first?.text.startsWith('this ') === true ? simpleTypeName(textAt(first, 'type')) : undefined;
}

function declareParameters(
  nodes: readonly SyntaxNode[],
  functionNode: SyntaxNode | undefined,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  if (functionNode === undefined) return;
  const isLambda = functionNode.type === 'lambda_expression';
  const functionName = readName(field(functionNode, 'name'));
  // Callers do not pass the `this` parameter of an extension method as an argument.
  const receiverCount = getExtendedType(functionNode) === undefined ? 0 : 1;
  const parameterNodes = nodes.filter(({ type }) => type === 'parameter');
  const optionalCount = parameterNodes.filter((child) => findInitializer(child) !== undefined).length;
  const isVariadic = /\bparams\s/.test(nodes[0]?.parent?.text ?? '');
  const argumentCount = isVariadic
    ? undefined
    : getArgumentCountRange(parameterNodes.length - receiverCount, optionalCount, false);
  for (const [index, child] of nodes.entries()) {
    const defaultValue = findInitializer(child);
    const declaration = {
      name: child.type === 'implicit_parameter' ? child.text : textAt(child, 'name'),
      ...toScopeRange(functionNode),
      type: readType(field(child, 'type')),
      value:
        defaultValue === undefined
          ? getCallbackArgument(findEnclosingCall(functionNode, read), index)
          : read(defaultValue),
      parameter: isLambda ? undefined : { functionName, index: index - receiverCount, argumentCount },
    };
    collector.declare(declaration);
    // The parameters of a C# `record` are also its properties.
    if (scopeFinder.classes.has(functionNode.type))
      collector.declare({ ...declaration, owner: functionName });
  }
}
