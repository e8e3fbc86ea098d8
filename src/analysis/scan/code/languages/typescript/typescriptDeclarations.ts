/** Reads the declarations and imports of a TypeScript or JavaScript file. */

import { selfReference } from '../../callPatterns.ts';
import { type Declaration, type Expression, simpleName, unknownValue } from '../../program.ts';
import { findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import { createOptionalChoice, readOptional, readReturnValues } from '../../syntax/declarationReaders.ts';
import {
  createChoice,
  createElementAccess,
  createMember,
  createReference,
  type DeclarationReader,
  type NodeTable,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import { field, findAncestor, findChild, namedChildren, textAt } from '../../syntax/nodes.ts';
import { ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import {
  collectExport,
  collectImport,
  collectModuleCall,
  declareExports,
  getExportedName,
  getRequiredBinding,
  importPattern,
} from './collectImportsAndExports.ts';

/** An object literal counts as a class, and is named after the variable that holds it. */
const scopeFinder = new ScopeFinder({
  classes: 'class_declaration class abstract_class_declaration enum_declaration object',
  functions:
    'function_declaration function_expression generator_function generator_function_declaration arrow_function method_definition',
  blocks: 'statement_block for_statement for_in_statement program',
  getClassName: (classNode) => field(classNode, 'name')?.text ?? field(classNode.parent, 'name')?.text,
});

const namedTypes = new Set(['interface_declaration', 'type_alias_declaration']);

export const typescriptDeclarations: NodeTable<DeclarationReader> = {
  import_statement: collectImport,
  export_statement: (node, collector, read) =>
    collectExport(node, scopeFinder.enclosingScope(node), collector, read),
  call_expression: collectModuleCall,
  member_expression: (node, collector) => {
    // NestJS selects Kafka with a constant and not with an import.
    if (node.text === 'Transport.KAFKA') collector.import({ module: '@nestjs/microservices/kafka' });
  },
  variable_declarator: declareVariable,
  'public_field_definition field_definition': declareProperty,
  enum_assignment: (node, collector, read) => {
    const scope = scopeFinder.enclosingClass(node);
    collector.declare({
      name: textAt(node, 'name').replace(/^["']|["']$/g, ''),
      ...scope,
      type: scope.owner,
      value: readOptional(node, 'value', read),
    });
  },
  assignment_expression: declareAssignment,
  for_in_statement: (node, collector, read) => {
    const value = createElementAccess(read(field(node, 'right')), node.startIndex);
    declarePattern(field(node, 'left'), { ...toScopeRange(node), value }, collector, read);
  },
  'method_definition function_declaration generator_function_declaration': (node, collector, read) =>
    collector.declare({
      name: textAt(node, 'name'),
      ...scopeFinder.enclosingScope(node),
      type: field(node, 'return_type')?.text.replace(/^:\s*/, ''),
      value: readFunctionResult(node, read),
      isFunction: true,
    }),
  // The members of an interface or an object type.
  property_signature: (node, collector) => {
    const type = findAncestor(node, namedTypes);
    if (type !== undefined)
      collector.declare({
        name: textAt(node, 'name'),
        from: node.startIndex,
        to: node.startIndex,
        owner: textAt(type, 'name'),
        type: readTypeAnnotation(node),
      });
  },
  formal_parameters: (node, collector, read) =>
    declareParameters(namedChildren(node), node.parent, collector, read),
  arrow_function: (node, collector, read) => {
    // `topic => …`
    const parameter = field(node, 'parameter');
    if (parameter !== undefined) declareParameters([parameter], node, collector, read);
  },
};

function declareVariable(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const name = field(node, 'name');
  const value = field(node, 'value');
  const binding = getRequiredBinding(value);
  if (binding !== undefined) {
    const functionNode = findAncestor(node, scopeFinder.functions);
    importPattern(name, { ...binding, scope: functionNode && toScopeRange(functionNode) }, collector);
    return;
  }
  const type = readTypeAnnotation(node) ?? inferNestClientType(value?.text ?? '');
  const declaration = { ...scopeFinder.enclosingScope(node), type, ...readInitializer(value, read) };
  declarePattern(name, declaration, collector, read);
}

function declareProperty(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const name = field(node, 'name') ?? field(node, 'property');
  const value = field(node, 'value');
  const type =
    inferNestClientType(node.text) ?? inferNestClientType(value?.text ?? '') ?? readTypeAnnotation(node);
  collector.declare({
    name: name?.text ?? '',
    ...scopeFinder.enclosingClass(node),
    type,
    ...readInitializer(value, read),
  });
}

function readInitializer(
  value: SyntaxNode | undefined,
  read: ReadExpression,
): Pick<Declaration, 'value' | 'isFunction'> {
  if (value === undefined) return {};
  return { value: read(value), isFunction: scopeFinder.functions.has(value.type) ? true : undefined };
}

/** Records `name = …` and `this.name = …` as another value of an existing symbol. */
function declareAssignment(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const left = field(node, 'left');
  const right = field(node, 'right');
  const target = read(left);
  const value = read(right);
  const exported = declareExports(target, {
    ...scopeFinder.enclosingScope(node),
    ...readInitializer(right, read),
  });
  if (exported.length > 0) {
    for (const declaration of exported) collector.declare(declaration);
  } else if (target.kind === 'member' && selfReference.test(simpleName(target.object) ?? '')) {
    const type = inferNestClientType(right?.text ?? '');
    collector.declare({ name: target.name, ...scopeFinder.enclosingClass(node), type, value });
  } else if (target.kind === 'member') {
    collector.assignMember(target, value);
  } else if (target.kind === 'reference') {
    collector.declare({
      name: target.name,
      ...scopeFinder.enclosingFunction(node),
      value,
      isAssignment: true,
    });
  }
}

function declareParameters(
  nodes: readonly SyntaxNode[],
  functionNode: SyntaxNode | undefined,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  if (functionNode === undefined || !scopeFinder.functions.has(functionNode.type)) return;
  const declaredName = getFunctionName(functionNode, read);
  const { owner } = scopeFinder.enclosingClass(functionNode);
  const isConstructor = declaredName === 'constructor';
  for (const [index, parameterNode] of nodes.entries()) {
    const isProperty =
      findChild(parameterNode, 'accessibility_modifier') !== undefined ||
      /^readonly\b/.test(parameterNode.text);
    const functionName = isConstructor ? owner : declaredName;
    const declaration = {
      ...toScopeRange(functionNode),
      owner: isProperty ? (owner ?? '') : undefined,
      type: inferNestClientType(parameterNode.text) ?? readTypeAnnotation(parameterNode),
      value: createOptionalChoice(
        readOptional(parameterNode, 'value', read),
        getCallbackArgument(findEnclosingCall(functionNode, read), index),
      ),
      parameter: functionName === undefined ? undefined : { functionName, index },
    };
    // In JavaScript, a parameter node has no `pattern` field, because the node is the pattern itself.
    const pattern = field(parameterNode, 'pattern') ?? parameterNode;
    if (pattern.type !== 'object_pattern') {
      declarePattern(pattern, declaration, collector, read);
      continue;
    }
    // A destructured parameter gets a synthetic name that cannot occur in the source.
    const value = createReference(`parameter ${parameterNode.startIndex}`, parameterNode.startIndex);
    collector.declare({ name: value.name, ...declaration });
    declarePattern(pattern, { ...toScopeRange(functionNode), value }, collector, read);
  }
}

/** Returns the name by which a function is called. */
function getFunctionName(functionNode: SyntaxNode, read: ReadExpression): string | undefined {
  const ownName = field(functionNode, 'name')?.text;
  const parent = functionNode.parent;
  if (parent?.type === 'assignment_expression')
    return getExportedName(read(field(parent, 'left'))) ?? ownName;
  if (ownName !== undefined || parent === undefined) return ownName;
  if (parent.type === 'pair') return field(parent, 'key')?.text;
  const isInitializer = parent.type === 'variable_declarator' || parent.type === 'public_field_definition';
  return isInitializer ? field(parent, 'name')?.text : undefined;
}

/** Declares the variables of a name or a destructuring pattern. */
function declarePattern(
  pattern: SyntaxNode | undefined,
  declaration: Omit<Declaration, 'name'>,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const { from, to: end, value } = declaration;
  const memberDeclaration = (name: string) => ({
    from,
    to: end,
    value: value === undefined ? unknownValue : createMember(value, name, pattern?.startIndex ?? 0),
  });
  switch (pattern?.type) {
    case 'identifier':
    case 'shorthand_property_identifier_pattern':
      collector.declare({ name: pattern.text, ...declaration, hidesImport: true });
      break;
    case 'object_pattern':
      for (const child of namedChildren(pattern)) {
        const key = field(child, 'key') ?? field(child, 'left') ?? child;
        declarePattern(field(child, 'value') ?? child, memberDeclaration(key.text), collector, read);
      }
      break;
    case 'array_pattern': {
      // The commas give the index, because a hole as in `[, second]` has no node.
      let index = 0;
      for (const child of pattern.children) {
        if (child.type === ',') index += 1;
        else declarePattern(child, memberDeclaration(String(index)), collector, read);
      }
      break;
    }
    case 'assignment_pattern':
    case 'object_assignment_pattern': {
      const valueOrDefault = createChoice([value ?? unknownValue, read(field(pattern, 'right'))]);
      declarePattern(field(pattern, 'left'), { ...declaration, value: valueOrDefault }, collector, read);
      break;
    }
  }
}

/** Reads the possible results of a function. */
export function readFunctionResult(node: SyntaxNode, read: ReadExpression): Expression {
  const body = field(node, 'body');
  const isBlock = body?.type === 'statement_block';
  return createChoice(isBlock ? readReturnValues(node, 'return_statement', scopeFinder, read) : [read(body)]);
}

/** Returns the type annotation of a declaration. */
export function readTypeAnnotation(node: SyntaxNode): string | undefined {
  return field(node, 'type')?.text.replace(/^[?!]?:\s*/, '') || undefined;
}

const kafkaTransport = /Transport\.KAFKA|@Inject\([^)]*kafka/i;
const clientProxy = /\bClientProxy\b|@Client\(|^ClientProxyFactory\.create\(/;
/** A longer text is a whole module, not the declaration of a client. */
const maxClientDeclarationLength = 1000;

/**
 * Returns `ClientKafka` if the text declares a NestJS client for Kafka. NestJS has one client type for all
 * messaging systems, so only a decorator or the factory's arguments indicate Kafka.
 */
function inferNestClientType(text: string): 'ClientKafka' | undefined {
  const isKafka =
    text.length < maxClientDeclarationLength && clientProxy.test(text) && kafkaTransport.test(text);
  return isKafka ? 'ClientKafka' : undefined;
}
