/** Converts Kotlin syntax nodes to the expressions and declarations of `program.ts`. */

import { annotationLookupCall, extensionReceiver, mockCall } from '../../callPatterns.ts';
import {
  type Argument,
  createMethodCall,
  type Expression,
  simpleName,
  simpleTypeName,
} from '../../program.ts';
import { createPairAccess, findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import {
  declareAssignment,
  declareEnumEntry,
  getArgumentCountRange,
  readReturnValues,
} from '../../syntax/declarationReaders.ts';
import {
  arms,
  binary,
  choice,
  concatOperator,
  construction,
  createCall,
  createChoice,
  createConditional,
  createElementAccess,
  createMember,
  createReference,
  createSyntax,
  eitherOperator,
  equalsOperator,
  identifier,
  inner,
  list,
  member,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import {
  childAt,
  field,
  findAncestor,
  findChild,
  memoisePerFile,
  namedChildren,
  textAt,
} from '../../syntax/nodes.ts';
import { ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import { readInjectedValue } from './injectedValue.ts';
import { readKotlinString } from './readKotlinString.ts';

const scopeFinder = new ScopeFinder({
  classes: 'class_declaration object_declaration',
  functions: 'function_declaration secondary_constructor lambda_literal getter',
  blocks: 'block for_statement source_file',
});

/** The node types that can follow a declared name but are not its value. */
const nonValueTypes = new Set(['user_type', 'nullable_type', 'function_type', 'modifiers']);

export const kotlinSyntax = createSyntax({
  expressions: {
    'string_literal multiline_string_literal': readKotlinString,
    'identifier this_expression': identifier,
    user_type: (node) => createReference(namedChildren(node).findLast(isName)?.text ?? '', node.startIndex),
    navigation_expression: member(0, -1),
    call_expression: readCall,
    constructor_invocation: construction(0, readArguments),
    annotation: (node, read) => {
      const invocation = childAt(node, -1);
      const type = invocation?.type === 'constructor_invocation' ? childAt(invocation, 0) : invocation;
      return createCall(
        read(type),
        invocation === undefined ? [] : readArguments(invocation, read),
        node.startIndex,
        'annotation',
      );
    },
    collection_literal: list,
    callable_reference: inner(-1),
    'spread_expression parenthesized_expression unary_expression as_expression return_expression': inner(0),
    lambda_literal: choice(-1),
    'block annotated_lambda when_entry': inner(-1),
    index_expression: (node, read) => readIndexAccess(node, 'get', [], read),
    assignment: (node, read) => {
      const left = field(node, 'left');
      const isEntry = left?.type === 'index_expression';
      return isEntry ? readIndexAccess(left, 'put', [read(field(node, 'right'))], read) : undefined;
    },
    infix_expression: (node, read) => {
      const [left, operator, right] = namedChildren(node);
      if (operator?.text !== 'to') return undefined;
      const pairArguments = [{ value: read(left) }, { value: read(right) }];
      return createCall(createReference('Pair', node.startIndex), pairArguments, node.startIndex, 'new');
    },
    binary_expression: binary({ '+': concatOperator, '?:': eitherOperator, '==': equalsOperator }),
    if_expression: (node, read) => createConditional(namedChildren(node).slice(1).map(read)),
    when_expression: arms(undefined, 'when_entry'),
    try_expression: (node, read) => createChoice(namedChildren(node).map(read)),
  },
  declarations: {
    package_header: (node, collector) => collector.package(textAt(node, 0)),
    import: collectImport,
    property_declaration: declareProperty,
    for_statement: (node, collector, read) =>
      declareElementVariables(childAt(node, 0), node, read(childAt(node, 1)), collector),
    lambda_literal: declareLambdaParameters,
    assignment: declareAssignment(scopeFinder),
    class_parameters: declareClassParameters,
    function_value_parameters: declareParameters,
    enum_entry: declareEnumEntry(scopeFinder, 0, readArguments),
    function_declaration: declareFunction,
    object_declaration: declareObject,
  },
});

/** Reads `topics[kind]` as a call of `get`, and `topics[kind] = "orders"` as a call of `put`. */
function readIndexAccess(
  node: SyntaxNode,
  method: 'get' | 'put',
  value: readonly Expression[],
  read: ReadExpression,
): Expression {
  const [owner, ...keys] = namedChildren(node);
  return createMethodCall(read(owner), method, [...keys.map(read), ...value], node.startIndex);
}

/** Reads a call. A callee that starts with a capital letter is treated as a constructor. */
function readCall(node: SyntaxNode, read: ReadExpression): Expression {
  const target = read(childAt(node, 0));
  const method = simpleName(target) ?? '';
  const isBare = target.kind === 'reference' && !/^[A-Z]/.test(method);
  const receiver = isBare ? findImplicitReceiver(node, method) : undefined;
  const callee = receiver === undefined ? target : createMember(read(receiver), method, node.startIndex);
  const args = readArguments(node, read);
  if (mockCall.test(method) && args.length === 0) {
    const type = read(node.descendants(['user_type'])[0]);
    if (type.kind === 'reference') return createCall(type, [], node.startIndex, 'new');
  }
  if (annotationLookupCall.test(method)) {
    // `findAnnotation<SentTo>()`, `getAnnotation(SentTo::class.java)`
    const type = findChild(node, 'type_arguments')?.descendants(['user_type'])[0];
    const annotationType = type === undefined ? findRoot(args[0]?.value) : read(type);
    if (annotationType?.kind === 'reference') return createCall(annotationType, [], node.startIndex, 'new');
  }
  return createCall(callee, args, node.startIndex, /^[A-Z]/.test(method) ? 'new' : 'call');
}

/** Returns the start of a member chain, such as `SentTo` in `SentTo::class.java`. */
function findRoot(expression: Expression | undefined): Expression | undefined {
  return expression?.kind === 'member' ? findRoot(expression.object) : expression;
}

/**
 * Returns the implicit receiver of a call, such as `consumer` in `consumer.apply { subscribe(topics) }` or
 * `with(consumer) { … }`. Returns undefined if the file itself declares the called function.
 */
function findImplicitReceiver(call: SyntaxNode, method: string): SyntaxNode | undefined {
  for (
    let lambda = findAncestor(call, lambdas);
    lambda !== undefined;
    lambda = findAncestor(lambda, lambdas)
  ) {
    const receiver = findLambdaReceiver(lambda);
    if (receiver !== undefined) return getDeclaredFunctions(call).has(method) ? undefined : receiver;
  }
  return undefined;
}

const lambdas = new Set(['lambda_literal']);

/** Returns the node that `this` refers to in a lambda. */
function findLambdaReceiver(lambda: SyntaxNode): SyntaxNode | undefined {
  const scopeFunction =
    lambda.parent?.type === 'annotated_lambda' ? childAt(lambda.parent.parent, 0) : undefined;
  if (scopeFunction?.type === 'call_expression' && textAt(scopeFunction, 0) === 'with')
    return childAt(childAt(findChild(scopeFunction, 'value_arguments'), 0), 0);
  const isScope =
    scopeFunction?.type === 'navigation_expression' && /^(?:apply|run)$/.test(textAt(scopeFunction, -1));
  return isScope ? childAt(scopeFunction, 0) : undefined;
}

/** Returns the names of the functions that the file declares. */
const getDeclaredFunctions = memoisePerFile(
  (file) => new Set(file.descendants(['function_declaration']).map((child) => textAt(child, 'name'))),
);

function readArguments(node: SyntaxNode, read: ReadExpression): readonly Argument[] {
  return namedChildren(node).flatMap((child): readonly Argument[] => {
    if (child.type === 'annotated_lambda') return [{ value: read(child) }];
    if (child.type !== 'value_arguments') return [];
    return namedChildren(child).map((argument) => {
      const isNamed = argument.children.some(({ type }) => type === '=');
      return {
        name: isNamed ? textAt(argument, 0) : undefined,
        value: read(childAt(argument, isNamed ? 1 : 0)),
      };
    });
  });
}

function collectImport(node: SyntaxNode, collector: DeclarationCollector): void {
  const module = textAt(node, 0);
  const alias = childAt(node, 1)?.text;
  collector.import({
    module,
    local: node.text.endsWith('*') ? undefined : (alias ?? module.split('.').at(-1)),
  });
}

/** Declares the variable, or the destructured pair, that receives each element of a collection. */
function declareElementVariables(
  variable: SyntaxNode | undefined,
  scopeNode: SyntaxNode,
  elements: Expression,
  collector: DeclarationCollector,
): void {
  const offset = scopeNode.startIndex;
  if (variable?.type !== 'multi_variable_declaration') {
    collector.declare({
      name: readName(variable),
      ...toScopeRange(scopeNode),
      value: createElementAccess(elements, offset),
    });
    return;
  }
  for (const [index, component] of namedChildren(variable).entries())
    collector.declare({
      name: readName(component),
      ...toScopeRange(scopeNode),
      value: createPairAccess(elements, index, offset),
    });
}

/** Declares the parameters of a lambda, or `it`, with the values that the enclosing call passes to them. */
function declareLambdaParameters(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const call = findEnclosingCall(node, read);
  const parameterNodes = namedChildren(findChild(node, 'lambda_parameters'));
  const [first] = parameterNodes;
  if (first?.type === 'multi_variable_declaration') {
    if (call?.callee.kind === 'member' && getCallbackArgument(call, 0) !== undefined)
      declareElementVariables(first, node, call.callee.object, collector);
    return;
  }
  const names = first === undefined ? ['it'] : parameterNodes.map(readName);
  for (const [index, parameterName] of names.entries()) {
    const value = getCallbackArgument(call, index, names.length);
    if (value !== undefined) collector.declare({ name: parameterName, ...toScopeRange(node), value });
  }
}

function declareProperty(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const children = namedChildren(node);
  const nameIndex = children.findIndex(({ type }) => type === 'variable_declaration');
  const variable = children[nameIndex];
  if (variable === undefined) return;
  const initializer = children.slice(nameIndex + 1).find((child) => !nonValueTypes.has(child.type));
  collector.declare({
    name: readName(variable),
    ...scopeFinder.enclosingScope(node),
    type: readType(variable),
    value: readInjectedValue(node, read) ?? (initializer && readPropertyValue(initializer, read)),
    isAbstract: /\babstract\b/.test(findChild(node, 'modifiers')?.text ?? ''),
  });
}

/** Reads the value after a property's name: `= value`, `by lazy { value }` or `get() = value`. */
function readPropertyValue(node: SyntaxNode, read: ReadExpression): Expression {
  if (node.type === 'property_delegate') return read(childAt(node, 0));
  return read(node.type === 'getter' ? childAt(findChild(node, 'function_body'), 0) : node);
}

/** Declares the parameters of a primary constructor, which are also properties of the class. */
function declareClassParameters(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const scope = scopeFinder.enclosingClass(node);
  for (const [index, child] of namedChildren(node).entries()) {
    const children = namedChildren(child);
    const nameIndex = children.findIndex(isName);
    const defaultValue = children.slice(nameIndex + 1).find((child) => !nonValueTypes.has(child.type));
    collector.declare({
      name: children[nameIndex]?.text ?? '',
      ...scope,
      type: readType(child),
      value: readInjectedValue(child, read) ?? (defaultValue && read(defaultValue)),
      parameter: { functionName: scope.owner ?? '', index },
    });
  }
}

/**
 * Declares the parameters of a function. In this grammar, a default value is the next sibling of its
 * parameter.
 */
function declareParameters(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const functionNode = node.parent;
  if (functionNode === undefined) return;
  const count = namedChildren(node).filter(({ type }) => type === 'parameter').length;
  const optionalCount = node.children.filter(({ type }) => type === '=').length;
  // An overriding function inherits the default arguments from its interface, so the number of required
  // arguments is unknown.
  const hasUnknownArity =
    /\bvararg\s/.test(node.text) || /\boverride\b/.test(findChild(functionNode, 'modifiers')?.text ?? '');
  const argumentCount = hasUnknownArity ? undefined : getArgumentCountRange(count, optionalCount, false);
  let index = 0;
  for (const [position, child] of namedChildren(node).entries()) {
    if (child.type !== 'parameter') continue;
    const next = childAt(node, position + 1);
    const previous = namedChildren(node)[position - 1];
    const injected = previous && readInjectedValue(previous, read);
    const hasDefault = next !== undefined && !/^parameter/.test(next.type);
    collector.declare({
      name: textAt(child, 0),
      ...toScopeRange(functionNode),
      type: readType(child),
      value: injected ?? (hasDefault ? read(next) : undefined),
      parameter: { functionName: textAt(functionNode, 'name'), index, argumentCount },
    });
    index += 1;
  }
}

function declareFunction(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const body = childAt(findChild(node, 'function_body'), 0);
  const returnValues =
    body?.type === 'block' ? readReturnValues(node, 'return_expression', scopeFinder, read) : [read(body)];
  const nameNode = field(node, 'name');
  // The owner of an extension function is the type that it extends.
  const extendedType = namedChildren(node).find(
    ({ type, endIndex }) => type === 'user_type' && endIndex <= (nameNode?.startIndex ?? 0),
  );
  if (extendedType)
    collector.declare({ name: extensionReceiver, ...toScopeRange(node), type: extendedType.text });
  const scope = scopeFinder.enclosingScope(node);
  collector.declare({
    name: nameNode?.text ?? '',
    ...scope,
    owner: extendedType === undefined ? scope.owner : simpleTypeName(extendedType.text),
    type: namedChildren(node).find(
      ({ type, startIndex }) => nonValueTypes.has(type) && startIndex > (nameNode?.endIndex ?? 0),
    )?.text,
    value: body && createChoice(returnValues),
    isFunction: true,
    isAbstract: body === undefined,
  });
}

/** Declares `data object Letters : Topic("letters")` as a constructor call of its superclass. */
function declareObject(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const [invocation] =
    findChild(node, 'delegation_specifiers')?.descendants(['constructor_invocation']) ?? [];
  if (invocation !== undefined)
    collector.declare({
      name: textAt(node, 'name'),
      ...scopeFinder.enclosingScope(node),
      value: read(invocation),
    });
}

function isName({ type }: SyntaxNode): boolean {
  return type === 'identifier';
}

function readName(variable: SyntaxNode | undefined): string {
  return namedChildren(variable).find(isName)?.text ?? '';
}

function readType(node: SyntaxNode): string | undefined {
  return namedChildren(node).find(({ type }) => nonValueTypes.has(type) && type !== 'modifiers')?.text;
}
