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
import { childAt, field, findAncestor, findChild, namedChildren, textAt } from '../../syntax/nodes.ts';
import { ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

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
  export_statement: collectExport,
  call_expression: (node, collector) => {
    const module = getRequiredModule(node);
    if (module !== undefined) collector.import({ module });
  },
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

function collectImport(node: SyntaxNode, collector: DeclarationCollector): void {
  const clause = findChild(node, 'import_clause') ?? findChild(node, 'import_require_clause');
  const module = (field(node, 'source') ?? childAt(clause, 'source'))?.text.slice(1, -1) ?? '';
  collector.import({ module });
  for (const child of namedChildren(clause)) {
    if (child.type === 'identifier') collector.import({ module, local: child.text });
    if (child.type === 'namespace_import') collector.import({ module, local: textAt(child, 0) });
    for (const specifier of child.type === 'named_imports' ? namedChildren(child) : []) {
      const name = textAt(specifier, 'name');
      collector.import({ module: `${module}/${name}`, local: field(specifier, 'alias')?.text ?? name });
    }
  }
}

/** Records the default export, aliased exports, and re-exports from other files. */
function collectExport(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const module = field(node, 'source')?.text.slice(1, -1);
  const isDefault = node.children.some(({ type }) => type === 'default');
  const value = field(node, 'value') ?? childAt(field(node, 'declaration'), 'name');
  if (isDefault)
    collector.declare({ name: 'default', ...scopeFinder.enclosingScope(node), value: read(value) });
  const clause = findChild(node, 'export_clause');
  if (module !== undefined && clause === undefined)
    collector.import({ module, local: childAt(findChild(node, 'namespace_export'), 0)?.text });
  for (const specifier of namedChildren(clause)) {
    const name = textAt(specifier, 'name');
    const local = field(specifier, 'alias')?.text ?? name;
    if (module !== undefined) collector.import({ module: `${module}/${name}`, local });
    else if (local !== name)
      collector.declare({
        name: local,
        ...scopeFinder.enclosingScope(node),
        value: read(field(specifier, 'name')),
      });
  }
}

/** Returns the module of a `require`, of a dynamic import, or of a member of either. */
function getRequiredModule(node: SyntaxNode | undefined): string | undefined {
  if (node?.type === 'await_expression' || node?.type === 'parenthesized_expression')
    return getRequiredModule(namedChildren(node)[0]);
  if (node?.type === 'member_expression') {
    const module = getRequiredModule(field(node, 'object'));
    return module === undefined ? undefined : `${module}/${textAt(node, 'property')}`;
  }
  if (node?.type !== 'call_expression' || !/^(?:require|import)$/.test(textAt(node, 'function')))
    return undefined;
  const argument = childAt(field(node, 'arguments'), 0);
  return argument?.type === 'string' ? argument.text.slice(1, -1) : undefined;
}

function declareVariable(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const name = field(node, 'name');
  const value = field(node, 'value');
  const module = getRequiredModule(value);
  if (module === undefined) {
    const type = readTypeAnnotation(node) ?? inferNestClientType(value?.text ?? '');
    declarePattern(
      name,
      { ...scopeFinder.enclosingScope(node), type, ...readInitializer(value, read) },
      collector,
      read,
    );
    return;
  }
  if (name?.type === 'identifier') collector.import({ module, local: name.text });
  for (const specifier of name?.type === 'object_pattern' ? namedChildren(name) : []) {
    const key = field(specifier, 'key')?.text ?? specifier.text;
    collector.import({
      module: `${module}/${key}`,
      local: field(specifier, 'value')?.text ?? specifier.text,
    });
  }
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
  const exportName = getExportedName(left?.text ?? '');
  if (exportName !== undefined) {
    collector.declare({ name: exportName, ...scopeFinder.enclosingScope(node), value });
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

/** Returns `default` for `module.exports`, and `ORDERS` for `exports.ORDERS` or `module.exports.ORDERS`. */
function getExportedName(left: string): string | undefined {
  return left === 'module.exports' ? 'default' : /^(?:module\.)?exports\.(\w+)$/.exec(left)?.[1];
}

function declareParameters(
  nodes: readonly SyntaxNode[],
  functionNode: SyntaxNode | undefined,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  if (functionNode === undefined || !scopeFinder.functions.has(functionNode.type)) return;
  const declaredName = getFunctionName(functionNode);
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
function getFunctionName(functionNode: SyntaxNode): string | undefined {
  const ownName = field(functionNode, 'name')?.text;
  const parent = functionNode.parent;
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
      collector.declare({ name: pattern.text, ...declaration });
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
