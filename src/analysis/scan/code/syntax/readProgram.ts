/** Builds a `Program` in one traversal of a syntax tree, using the readers of its language. */

import { addTo } from '../../../../base/collections/multimap.ts';
import type { SyntaxTree } from '../../syntaxTree.ts';
import { addCall, putCall, selfReference } from '../callPatterns.ts';
import {
  type Call,
  createMethodCall,
  type Declaration,
  type Expression,
  type Import,
  type Mapping,
  type Program,
  simpleName,
  unknownValue,
  updatedValue,
} from '../program.ts';
import { expandFunctionReference } from './callbackArguments.ts';
import { findAppendFlow } from './findAppendFlow.ts';
import type { DeclarationCollector, LanguageSyntax, ReadExpression } from './languageSyntax.ts';
import { findAncestor } from './nodes.ts';
import { findSqlTopicNames } from './sqlStatements.ts';
import { pushReversed, SyntaxNode } from './syntaxNode.ts';

/**
 * Expressions that are nested more deeply than this occur only in generated code. They are skipped to prevent
 * a stack overflow.
 */
const maxExpressionDepth = 150;

export function readProgram(
  tree: SyntaxTree,
  { expression, declarations: readDeclarations }: LanguageSyntax,
): Program {
  const imports: Import[] = [];
  const declarations = new Map<string, Declaration[]>();
  const calls: Call[] = [];
  const conditionOffsets = new Map<Call, number>();
  const structs: Mapping[] = [];
  let packageName: string | undefined;
  let depth = 0;
  const read: ReadExpression = (node) => {
    if (node === undefined || depth > maxExpressionDepth) return unknownValue;
    if (node.expression !== undefined) return node.expression;
    depth += 1;
    node.expression = readScalar(node) ?? expression(node, read) ?? unknownValue;
    depth -= 1;
    return node.expression;
  };
  const file = new SyntaxNode(tree);
  let current = file;
  const collector: DeclarationCollector = {
    declare: (declared) => addTo(declarations, declared.name, completeDeclaration(declared, current)),
    assignMember: ({ object, name, offset }, value) => {
      // The literal in `writer.topic += "-x"` is only a part of the value.
      if (value.kind === 'text' && isUpdate(current)) return;
      calls.push(createMethodCall(object, `${name}=`, [value], offset));
    },
    import: (imported) => imports.push(imported),
    package: (name) => {
      packageName ??= name;
    },
  };
  // Visit the named nodes in source order, without recursion.
  const pending = [file];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    pushReversed(pending, node.named);
    current = node;
    readDeclarations(node, collector, read);
    if (isUpdate(node)) declareUpdate(node, collector, read);
    const value = read(node);
    if (value.kind === 'call' && value.offset === node.startIndex) {
      calls.push(value);
      const condition = isInsertion(value) ? findAncestor(node, conditionTypes) : undefined;
      if (condition !== undefined) conditionOffsets.set(value, condition.startIndex);
    }
    if (value.kind === 'mapping' && value.type !== undefined) structs.push(value);
  }
  return {
    ...(packageName === undefined ? {} : { package: packageName }),
    text: tree.text,
    imports,
    declarations,
    calls: [...new Set(calls)].flatMap((call) => [call, ...expandFunctionReference(call)]),
    conditionOffsets,
    structs: [...new Set(structs)],
    sqlTopicNames: findSqlTopicNames(file),
  };
}

const conditionTypes = new Set([
  ...['if', 'if_statement', 'if_expression', 'if_modifier', 'ternary_expression', 'binary_expression'],
  ...['switch_statement', 'switch_expression', 'when_expression', 'match_statement', 'match_expression'],
]);

function isInsertion({ callee }: Call): boolean {
  if (callee.kind !== 'member' || callee.object.kind === 'call') return false;
  return putCall.test(callee.name) || addCall.test(callee.name);
}

/** Giving all declarations the same object shape keeps the analysis fast. */
function completeDeclaration(declared: Declaration, node: SyntaxNode): Declaration {
  const replacesValue = declared.isAssignment && declared.value !== updatedValue;
  return {
    name: declared.name,
    from: declared.from,
    to: declared.to,
    owner: declared.owner,
    type: declared.type,
    value: declared.value,
    appended: declared.appended,
    appendFlow: declared.appendFlow,
    parameter: declared.parameter,
    overriddenBy: declared.overriddenBy,
    isFunction: declared.isFunction,
    isAbstract: declared.isAbstract,
    isAssignment: declared.isAssignment,
    hidesImport: declared.hidesImport,
    end: node.endIndex,
    blockEnd: replacesValue ? findBlockEnd(node) : undefined,
  };
}

/** The node types of all grammars that can be an integer with an optional sign. */
const integerTypes = new Set([
  ...['decimal_integer_literal', 'number_literal', 'integer_literal', 'int_literal', 'integer', 'number'],
  ...['unary_expression', 'unary_operator', 'prefix_unary_expression'],
]);

function readScalar(node: SyntaxNode): Expression | undefined {
  if (node.type === 'nil' || node.type === 'none') return { kind: 'unknown', isNull: true };
  if (!integerTypes.has(node.type)) return undefined;
  const digits = /^(0|-?[1-9][\d_]*)[lL]?$/.exec(node.text)?.[1];
  return digits === undefined ? undefined : { kind: 'unknown', integer: digits.replaceAll('_', '') };
}

const updateTypes = new Set([
  ...['update_expression', 'inc_statement', 'dec_statement', 'assignment_statement', 'assignment_expression'],
  ...['augmented_assignment', 'augmented_assignment_expression', 'compound_assignment_expr'],
  ...['assignment', 'operator_assignment'],
  ...['unary_expression', 'prefix_unary_expression', 'postfix_unary_expression'],
]);
const updateOperator = /^(?:\+\+|--|(?:[-+*/.%|]|\/\/|\*\*|<<|>>)=)$/;

function isUpdate(node: SyntaxNode): boolean {
  return updateTypes.has(node.type) && node.children.some(({ type }) => updateOperator.test(type));
}

/** Records `count++` and `topic.name += suffix`, so that the initial value is not the only value. */
function declareUpdate(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const target = read(unwrapOperand(node.named[0]));
  const appended = node.children.some(({ type }) => type === '+=')
    ? read(unwrapOperand(node.named.at(-1)))
    : undefined;
  const appendFlow = appended === undefined || appended.kind === 'unknown' ? undefined : findAppendFlow(node);
  const update = { from: node.startIndex, to: node.endIndex, value: updatedValue, appended, appendFlow };
  if (target.kind === 'member' && !selfReference.test(simpleName(target.object) ?? ''))
    collector.assignMember(target, unknownValue);
  else if (target.kind === 'member' || target.kind === 'reference')
    collector.declare({ name: target.name, ...update, isAssignment: true });
}

function unwrapOperand(operand: SyntaxNode | undefined): SyntaxNode | undefined {
  return operand?.type === 'expression_list' ? operand.named[0] : operand;
}

function findBlockEnd({ parent }: SyntaxNode): number | undefined {
  const block = parent?.type === 'expression_statement' ? parent.parent : parent;
  return /block|program|source_file|statement_list/.test(block?.type ?? '') ? block?.endIndex : undefined;
}
