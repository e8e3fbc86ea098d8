/** Converts Ruby syntax nodes to the expressions and declarations of `program.ts`. */

import { type Argument, type Expression, type MappingEntry, unknownValue } from '../../program.ts';
import { findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import { readOptional, readReturnValues } from '../../syntax/declarationReaders.ts';
import {
  argumentList,
  arms,
  binary,
  concatenation,
  concatOperator,
  conditional,
  createCall,
  createChoice,
  createMember,
  createReference,
  createSyntax,
  eitherOperator,
  element,
  entriesAsArguments,
  equalsOperator,
  formatOperator,
  identifier,
  inner,
  list,
  literal,
  mapping,
  spread,
  toEntry,
  toStringLiteral,
  toTrimmedLiteral,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import { field, namedChildren, textAt } from '../../syntax/nodes.ts';
import { ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

const scopeFinder = new ScopeFinder({
  classes: 'class module',
  functions: 'method singleton_method',
  blocks: 'block do_block lambda program',
  getClassName: (classNode) => textAt(classNode, 'name').split('::').at(-1),
});

export const rubySyntax = createSyntax({
  expressions: {
    'string delimited_symbol': literal,
    chained_string: concatenation,
    simple_symbol: (node) => toTrimmedLiteral(node, 1, 0),
    'bare_string bare_symbol': toStringLiteral,
    'identifier constant instance_variable class_variable global_variable self': identifier,
    scope_resolution: (node, read) => {
      const scope = field(node, 'scope');
      const symbolName = textAt(node, 'name');
      const offset = node.startIndex;
      return scope === undefined
        ? createReference(symbolName, offset)
        : createMember(read(scope), symbolName, offset);
    },
    element_reference: element('object', 1),
    'array string_array symbol_array right_assignment_list': list,
    hash: mapping({ pair: readPair }),
    'splat_argument return argument_list interpolation': inner(0),
    'assignment operator_assignment': inner('right'),
    'block_argument lambda block do_block when': inner('body'),
    // The last expression is the value.
    'then else begin parenthesized_statements body_statement block_body': inner(-1),
    'conditional if unless elsif': conditional('consequence', 'alternative'),
    case: arms(undefined, 'when else'),
    binary: binary({
      '+': concatOperator,
      '%': formatOperator,
      '|| or': eitherOperator,
      '==': equalsOperator,
    }),
    'call super': readCall,
  },
  declarations: {
    constant: (node, collector) => {
      // Bundler loads gems without an explicit `require`, so a reference to a constant is the only sign that
      // the file uses a library.
      if (!isDeclared(node)) collector.import({ module: node.text, local: node.text });
    },
    'assignment operator_assignment': declareAssignment,
    'method singleton_method': declareMethod,
    'block do_block': declareBlockParameters,
    call: collectFromCall,
  },
});

/** Reads a hash entry. The shorthand `topic:` refers to the variable of that name. */
function readPair(node: SyntaxNode, read: ReadExpression): readonly MappingEntry[] {
  const key = field(node, 'key');
  if (key === undefined) return [];
  const {
    key: symbolName,
    keyLiteral,
    computedKey,
  } = toEntry(key, unknownValue, read, key.type === 'hash_key_symbol');
  return [
    {
      key: symbolName,
      keyLiteral,
      computedKey,
      value: readOptional(node, 'value', read) ?? createReference(symbolName, node.startIndex),
    },
  ];
}

function readCall(node: SyntaxNode, read: ReadExpression): Expression {
  const offset = node.startIndex;
  const receiver = field(node, 'receiver');
  const methodName = field(node, 'method')?.text ?? node.type;
  if (receiver === undefined)
    return createCall(createReference(methodName, offset), readArguments(node, read), offset);
  return methodName === 'new'
    ? createCall(read(receiver), readArguments(node, read), offset, 'new')
    : createCall(createMember(read(receiver), methodName, offset), readArguments(node, read), offset);
}

/** Methods whose result contains the value of their block. */
const blockValueCall = /^(?:fetch|map|flat_map|collect|filter_map)$/;

const readArgumentList = argumentList('arguments', {
  pair: entriesAsArguments(readPair),
  hash_splat_argument: entriesAsArguments(spread),
});

function readArguments(node: SyntaxNode, read: ReadExpression): readonly Argument[] {
  const block = blockValueCall.test(textAt(node, 'method')) ? readOptional(node, 'block', read) : undefined;
  return [...readArgumentList(node, read), ...(block === undefined ? [] : [{ value: block }])];
}

/**
 * Returns true for a constant that is being declared, or that is nested in another one, such as `Kafka` in
 * `Shop::Kafka`.
 */
function isDeclared(node: SyntaxNode): boolean {
  const parent = node.parent;
  if (parent === undefined) return false;
  if (scopeFinder.classes.has(parent.type)) return true;
  if (parent.type === 'assignment') return field(parent, 'left')?.id === node.id;
  const isQualified = parent.type === 'scope_resolution' && field(parent, 'scope') !== undefined;
  return isQualified && field(parent, 'name')?.id === node.id;
}

function declareAssignment(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const left = field(node, 'left');
  const value = read(field(node, 'right'));
  if (left === undefined) return;
  if (left.type === 'left_assignment_list') {
    for (const [index, child] of namedChildren(left).entries()) {
      const element = createMember(value, String(index), node.startIndex);
      collector.declare({ name: child.text, ...scopeFinder.enclosingScope(node), value: element });
    }
  } else if (left.type.endsWith('variable')) {
    collector.declare({ name: left.text, ...scopeFinder.enclosingClass(node), value });
  } else if (left.type === 'identifier' || left.type === 'constant') {
    collector.declare({ name: left.text, ...scopeFinder.enclosingScope(node), value });
  }
}

function declareMethod(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const symbolName = textAt(node, 'name');
  const scope = scopeFinder.enclosingClass(node);
  const value = createChoice([
    ...readReturnValues(node, 'return', scopeFinder, read),
    read(field(node, 'body')),
  ]);
  collector.declare({ name: symbolName, ...scope, value, isFunction: true });
  const functionName = symbolName === 'initialize' ? (scope.owner ?? symbolName) : symbolName;
  for (const [index, child] of namedChildren(field(node, 'parameters')).entries())
    collector.declare({
      name: (field(child, 'name') ?? child).text,
      ...toScopeRange(node),
      value: readOptional(child, 'value', read),
      parameter: { functionName, index },
    });
}

/**
 * Declares the parameters of a block, with the values that a call such as `topics.each { |topic| … }` passes
 * to them.
 */
function declareBlockParameters(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const call = findEnclosingCall(node, read);
  // If a block on a hash has two parameters, they are the key and the value. On a list, they are the element
  // and an index or accumulator.
  const isOnHash = call?.callee.kind === 'member' && call.callee.object.kind === 'mapping';
  for (const [index, child] of namedChildren(field(node, 'parameters')).entries()) {
    const value = index === (isOnHash ? 1 : 0) ? getCallbackArgument(call, 0) : undefined;
    collector.declare({ name: (field(child, 'name') ?? child).text, ...toScopeRange(node), value });
  }
}

/** Handles `require "kafka"`, `attr_reader :topic`, and RSpec's `let(:topic) { … }`. */
function collectFromCall(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const methodName = textAt(node, 'method');
  const args = namedChildren(field(node, 'arguments'));
  const [first] = args;
  if (/^attr_(?:reader|accessor)$/.test(methodName))
    for (const child of args) {
      const attribute = child.text.slice(1);
      const value = createReference(`@${attribute}`, node.startIndex);
      collector.declare({ name: attribute, ...scopeFinder.enclosingClass(node), value });
    }
  // `require_relative "kafka/client"`
  const required = /^require/.test(methodName) ? read(first) : unknownValue;
  if (required.kind === 'text') collector.import({ module: required.value });
  const block = field(node, 'block');
  if (/^let!?$/.test(methodName) && block !== undefined && first?.type === 'simple_symbol')
    collector.declare({ name: first.text.slice(1), ...scopeFinder.enclosingScope(node), value: read(block) });
}
