/** Reads the branches of `if`, `switch` and `when`, in one form for Java and Kotlin. */
import { childAt, namedChildren } from '../../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../../code/syntax/syntaxNode.ts';
import { type JvmCall, listCalls } from '../expressions.ts';

interface BranchSyntax {
  readonly node: SyntaxNode;
  /** The conditions or case labels. Empty for `else` and `default`. */
  readonly labels: readonly SyntaxNode[];
  readonly body: readonly SyntaxNode[];
}

export interface Choice {
  readonly subject?: SyntaxNode | undefined;
  readonly branches: readonly BranchSyntax[];
}

const bookkeepingPattern =
  /^(?:trace|debug|info|warn(?:ing)?|error|log\w*|print\w*|format|ack(?:nowledge)?|increment|\w*Exception)$/;

export function readChoice(node: SyntaxNode): Choice | undefined {
  const { type, named } = node;
  if (/^(?:if_statement|if_expression|ternary_expression)$/.test(type)) {
    const first = { node, labels: named.slice(0, 1), body: named.slice(1, 2) };
    const alternative = named[2];
    if (alternative === undefined) return { branches: [first] };
    const chained = alternative.type === type ? readChoice(alternative)?.branches : undefined;
    return { branches: [first, ...(chained ?? [{ node: alternative, labels: [], body: [alternative] }])] };
  }
  if (type === 'switch_expression') return { subject: named[0], branches: readCases(named[1]) };
  if (type !== 'when_expression') return undefined;
  const branches = named
    .filter((child) => child.type === 'when_entry')
    .map((entry) => ({ node: entry, labels: entry.named.slice(0, -1), body: entry.named.slice(-1) }));
  return { subject: named[0]?.type === 'when_subject' ? childAt(named[0], -1) : undefined, branches };
}

function readCases(block: SyntaxNode | undefined): readonly BranchSyntax[] {
  const branches: BranchSyntax[] = [];
  const labels: SyntaxNode[] = [];
  for (const node of namedChildren(block)) {
    labels.push(...node.named.filter(({ type }) => type === 'switch_label').flatMap(({ named }) => named));
    const body = node.named.filter(({ type }) => type !== 'switch_label');
    // A case without statements falls through to the next one.
    if (body.length > 0) branches.push({ node, labels: labels.splice(0), body });
  }
  // Java selects `default` last, wherever it is written.
  return branches.sort((a, b) => Number(a.labels.length === 0) - Number(b.labels.length === 0));
}

/** Returns true for a statement that does nothing with a value that none of its cases names. */
export function skipsOtherValues(node: SyntaxNode, branches: Choice['branches']): boolean {
  if (!/^(?:block|function_body)$/.test(node.parent?.type ?? '')) return false;
  if (branches.some(({ labels }) => labels.some(({ text }) => text.startsWith('!is ')))) return false;
  const following = namedChildren(node.parent).filter(({ id }) => id > node.id);
  const defaults = branches.filter(({ labels }) => labels.length === 0).flatMap(({ body }) => body);
  return !doesWork([...defaults, ...following]);
}

/** Returns true if a test for a type leads to code that handles this type, instead of skipping it. */
export function selectsType(test: SyntaxNode, ancestors: readonly SyntaxNode[]): boolean {
  if (test.type === 'as_expression') return test.children[1]?.text === 'as?';
  const choiceNode = ancestors.findLast(readChoice);
  const branches = (choiceNode && readChoice(choiceNode)?.branches) ?? [];
  const contains = (node: SyntaxNode) => node.startIndex <= test.startIndex && test.endIndex <= node.endIndex;
  const own = branches.find(({ labels }) => labels.some(contains));
  if (own === undefined || choiceNode === undefined) return false;
  let isNegated = test.children.some(({ text }) => text === '!is');
  for (let node = test.parent; node !== undefined && node.id !== choiceNode.id; node = node.parent)
    if (isNegation(node)) isNegated = !isNegated;
  const others = branches.filter((branch) => branch !== own).flatMap(({ body }) => body);
  const following = namedChildren(choiceNode.parent).filter(({ id }) => id > choiceNode.id);
  if (isNegated) return !doesWork(own.body) || doesWork(endsWithExit(own.body) ? following : others);
  // The branch diverts its type from the main handler, which follows it.
  if (endsWithExit(own.body) && doesWork(following.filter((node) => !testsType(node)))) return false;
  // A branch that only logs is the handler if no other code does more.
  const onlyLogs = own.body.flatMap(listCalls).length > 0 && !endsWithExit(own.body);
  return doesWork(own.body) || (onlyLogs && !doesWork([...others, ...following]));
}

function testsType(node: SyntaxNode): boolean {
  const tests = ['instanceof_expression', 'is_expression', 'type_pattern', 'record_pattern', 'type_test'];
  return node.descendants(tests).length > 0;
}

/** Returns true for a switch that returns a constant for every value, and thus accepts all of them. */
export function isLookupTable(node: SyntaxNode, branches: Choice['branches']): boolean {
  if (!/^(?:return_|function_body|variable_declarator|property_declaration)/.test(node.parent?.type ?? ''))
    return false;
  // A selected class defines the message's content.
  if (node.descendants(['class_literal']).length > 0) return false;
  return branches.every(({ labels, body }) => labels.length > 0 && body.flatMap(listCalls).length === 0);
}

/** Returns true for the start of a longer chain, such as `a.b` in `a.b()`. */
function continuesChain(node: SyntaxNode): boolean {
  return (
    /^(?:navigation|index|call)_expression$/.test(node.parent?.type ?? '') && node.parent?.named[0] === node
  );
}

/** The Kotlin grammar can apply the `!` of `!a.b()` to `a`, although it negates the whole chain. */
export function isNegation(node: SyntaxNode): boolean {
  if (continuesChain(node)) return false;
  let start = node;
  while (start.named[0] !== undefined && continuesChain(start.named[0])) start = start.named[0];
  return start.type === 'unary_expression' && start.children[0]?.type === '!';
}

export function endsWithExit(statements: readonly SyntaxNode[]): boolean {
  const last = statements.at(-1);
  if (last?.type === 'block') return endsWithExit(last.named);
  return /^(?:return|throw|continue)_/.test(last?.type ?? '') || last?.text === 'continue';
}

/** Returns true for a call that logs, counts, acknowledges or rejects a message. */
export function isBookkeeping({ name }: JvmCall): boolean {
  return bookkeepingPattern.test(name);
}

/** Returns false if the statements only skip or reject the message. */
export function doesWork(statements: readonly SyntaxNode[]): boolean {
  const calls = statements.flatMap(listCalls);
  const skipped = new Set(
    calls.filter(isBookkeeping).flatMap(({ node }) => listCalls(node).map((inner) => inner.node)),
  );
  return calls.some(({ node }) => !skipped.has(node));
}

/** Returns true if the code inside the node may not run, or may fail without failing the listener. */
export function isOptionalCode(node: SyntaxNode): boolean {
  if (/^(?:if|ternary|switch|when|binary|lambda|for|enhanced_for|while)_/.test(node.type)) return true;
  if (!node.type.startsWith('try_')) return false;
  const rethrows = (handler: SyntaxNode): boolean =>
    childAt(childAt(handler, -1), -1)?.type.startsWith('throw_') === true;
  return !node.named.filter(({ type }) => type.startsWith('catch_')).every(rethrows);
}

/** Returns true if a `return` with these ancestors may not run, although it is not in a branch. */
export function isOptionalReturn(ancestors: readonly SyntaxNode[]): boolean {
  const nearest = ancestors.findLast(isOptionalCode);
  return nearest !== undefined && readChoice(nearest) === undefined;
}
