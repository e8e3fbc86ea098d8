/** Reads the declarations and imports of a Scala file. */

import { type Expression, unknownValue } from '../../program.ts';
import { createPairAccess, findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import { declareAssignment, readOptional, readReturnValues } from '../../syntax/declarationReaders.ts';
import {
  createChoice,
  createElementAccess,
  createMember,
  type DeclarationReader,
  type NodeTable,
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
import { ScopeFinder, type ScopeRange, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

const scopeFinder = new ScopeFinder({
  classes: 'class_definition object_definition trait_definition enum_definition package_object',
  functions: 'function_definition lambda_expression',
  blocks: 'block indented_block for_expression case_clause instance_expression compilation_unit',
});

export const scalaDeclarations: NodeTable<DeclarationReader> = {
  package_clause: (node, collector) => {
    // `package demo` followed by `package shop` means `demo.shop`.
    const clauses = namedChildren(node.parent).filter(({ type }) => type === 'package_clause');
    collector.package(clauses.map((child) => textAt(child, 'name')).join('.'));
  },
  import_declaration: collectImports,
  'val_definition var_definition': (node, collector, read) => {
    const value = read(field(node, 'value'));
    const getPairPart = (index: number) => createMember(value, String(index), node.startIndex);
    const scope = scopeFinder.enclosingScope(node);
    declarePattern(
      field(node, 'pattern'),
      { scope, type: field(node, 'type')?.text, value, getPairPart },
      collector,
    );
  },
  'val_declaration var_declaration function_declaration': (node, collector) => {
    const type = field(node, 'type') ?? field(node, 'return_type');
    collector.declare({
      name: textAt(node, 'name'),
      ...scopeFinder.enclosingScope(node),
      type: type?.text,
      isAbstract: true,
    });
  },
  // A named argument is not an assignment.
  assignment_expression: (node, collector, read) => {
    if (node.parent?.type !== 'arguments') declareAssignment(scopeFinder)(node, collector, read);
  },
  function_definition: declareFunction,
  class_parameters: (node, collector, read) => {
    // Class parameters are visible in the class, and are also its members.
    const classNode = node.parent;
    if (classNode === undefined) return;
    const owner = textAt(classNode, 'name');
    declareParameters([node], { ...toScopeRange(classNode), owner }, owner, collector, read);
  },
  'object_definition simple_enum_case full_enum_case': declareEnumEntry,
  'lambda_expression colon_argument': declareLambdaParameters,
  case_clause: declareCaseVariables,
  enumerator: (node, collector, read) => {
    const list = read(childAt(node, 1));
    const loop = findAncestor(node, new Set(['for_expression'])) ?? node;
    const getPairPart = (index: number) => createPairAccess(list, index, node.startIndex);
    // In a `for` expression, `topic <- topics` iterates over a list, but `copy = topic` only defines a
    // variable.
    const isElement = node.children.some(({ type }) => type === '<-');
    const value = isElement ? createElementAccess(list, node.startIndex) : list;
    declarePattern(childAt(node, 0), { scope: toScopeRange(loop), value, getPairPart }, collector);
  },
};

/** Handles `import demo.{Topics, Names => N, _}`. */
function collectImports(node: SyntaxNode, collector: DeclarationCollector): void {
  const packagePath = fields(node, 'path').map(({ text }) => text);
  const selectors = findChild(node, 'namespace_selectors');
  const nodes = namedChildren(selectors ?? node).filter(
    ({ type }) => selectors !== undefined || type !== 'identifier',
  );
  if (nodes.length === 0) collector.import({ module: packagePath.join('.'), local: packagePath.at(-1) });
  for (const child of nodes) {
    const isWildcard = child.type === 'namespace_wildcard';
    const importedName = field(child, 'name')?.text ?? child.text;
    const module = isWildcard ? packagePath : [...packagePath, importedName];
    collector.import({
      module: module.join('.'),
      local: isWildcard ? undefined : (field(child, 'alias')?.text ?? importedName),
    });
  }
}

interface PatternBinding {
  readonly scope: ScopeRange;
  readonly type?: string | undefined;
  readonly value: Expression | undefined;
  /** Returns the first (0) or second (1) value of a pair. */
  readonly getPairPart: (index: number) => Expression | undefined;
}

/** Declares the variables of a pattern, which is a name or a pair of patterns. */
function declarePattern(
  pattern: SyntaxNode | undefined,
  binding: PatternBinding,
  collector: DeclarationCollector,
): void {
  const { scope, type, value, getPairPart } = binding;
  switch (pattern?.type) {
    case 'identifier':
      collector.declare({ name: pattern.text, ...scope, type, value });
      break;
    case 'identifiers':
      for (const child of namedChildren(pattern)) declarePattern(child, binding, collector);
      break;
    case 'typed_pattern':
      declarePattern(field(pattern, 'pattern'), { ...binding, type: textAt(pattern, 'type') }, collector);
      break;
    case 'case_class_pattern':
      // `Some(topic)` binds the content of the option.
      if (namedChildren(pattern).length === 2) declarePattern(childAt(pattern, 1), binding, collector);
      break;
    case 'tuple_pattern':
    case 'infix_pattern': {
      const pairPatterns = namedChildren(pattern).filter(({ type: kind }) => kind !== 'operator_identifier');
      for (const [index, child] of pairPatterns.entries())
        declarePattern(
          child,
          { scope, value: getPairPart(index), getPairPart: () => unknownValue },
          collector,
        );
      break;
    }
  }
}

function declareFunction(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const name = textAt(node, 'name');
  const scope = scopeFinder.enclosingScope(node);
  const value = createChoice([
    read(field(node, 'body')),
    ...readReturnValues(node, 'return_expression', scopeFinder, read),
  ]);
  collector.declare({ name, ...scope, type: field(node, 'return_type')?.text, value, isFunction: true });
  // The grammar also stores type parameters in the `parameters` field. Skip them, because they do not
  // correspond to arguments.
  const lists = fields(node, 'parameters').filter(({ type }) => type !== 'type_parameters');
  declareParameters(lists, toScopeRange(node), name, collector, read);
}

/**
 * Declares the parameters of a function. If there are several parameter lists, the numbering continues across
 * them.
 */
function declareParameters(
  lists: readonly SyntaxNode[],
  scope: ScopeRange,
  functionName: string,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  for (const [index, child] of lists.flatMap(namedChildren).entries())
    collector.declare({
      name: textAt(child, 'name'),
      ...scope,
      type: textAt(child, 'type'),
      value: readOptional(child, 'default_value', read),
      parameter: { functionName, index },
    });
}

/**
 * Declares `case object Orders extends Topic("orders")` or `case Orders extends Topic("orders")` as a
 * constructor call of the superclass.
 */
function declareEnumEntry(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const value = readOptional(node, 'extend', read);
  const scope = scopeFinder.enclosingScope(node);
  const type = node.type === 'object_definition' ? undefined : scope.owner;
  if (value !== undefined) collector.declare({ name: textAt(node, 'name'), ...scope, type, value });
}

/**
 * Declares the parameters of a lambda, with the values that the enclosing call passes to them. If the lambda
 * is in braces, its body is the rest of that block.
 */
function declareLambdaParameters(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const scopeNode = node.parent?.type === 'block' ? node.parent : node;
  const first = field(node, 'parameters') ?? field(node, 'lambda_start');
  const nodes = first?.type === 'bindings' ? namedChildren(first) : [first];
  for (const [index, child] of nodes.entries()) {
    const value = getCallbackArgument(findEnclosingCall(scopeNode, read), index, nodes.length);
    const name = childAt(child, 'name') ?? child;
    if (name !== undefined)
      collector.declare({
        name: name.text,
        ...toScopeRange(scopeNode),
        type: childAt(child, 'type')?.text,
        value,
      });
  }
}

/**
 * Declares the variables of `case Some(topic) => …` in a `match`, or in a function that is passed to a call.
 */
function declareCaseVariables(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const block = node.parent;
  const pattern = field(node, 'pattern');
  // `case Orders` compares with a constant.
  if (block === undefined || /^[A-Z]/.test(pattern?.text ?? '')) return;
  const match = block.parent?.type === 'match_expression' ? block.parent : undefined;
  const scope = toScopeRange(node);
  if (match === undefined) {
    const call = findEnclosingCall(block, read);
    declarePattern(
      pattern,
      {
        scope,
        value: getCallbackArgument(call, 0),
        getPairPart: (index) => getCallbackArgument(call, index, 2),
      },
      collector,
    );
  } else {
    const value = read(field(match, 'value'));
    declarePattern(
      pattern,
      { scope, value, getPairPart: (index) => createMember(value, String(index), node.startIndex) },
      collector,
    );
  }
}
