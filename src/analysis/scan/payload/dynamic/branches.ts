/** Reads `if`, `switch` and `match` statements in TypeScript and Python as one list of branches. */

import { findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { handlesMessage, type TypeBranch } from './branchTypes.ts';
import type { Dialect } from './dialect.ts';
import { isConjunction, listChildren, readAlternatives, readItems, unwrap } from './expressions.ts';

/** A test whether the subject equals one of the values. */
export interface Comparison {
  readonly subject: SyntaxNode;
  readonly values: readonly SyntaxNode[];
  readonly isNegated: boolean;
}

export interface Branch {
  /** Undefined for the default branch. */
  readonly condition: SyntaxNode | undefined;
  readonly comparison: Comparison | undefined;
  readonly body: readonly SyntaxNode[];
}

export function readBranches(node: SyntaxNode): readonly Branch[] | undefined {
  if (node.type === 'if_statement') return [node, ...node.fields('alternative')].map(readIfBranch);
  if (node.type === 'switch_statement') return readCases(node.field('value'), node.field('body'));
  if (node.type === 'match_statement') return readCases(node.named[0], node.field('body'));
  return undefined;
}

/** Returns true if the statements end with a jump out of the code that handles the message. */
export function endsWithExit(body: readonly SyntaxNode[]): boolean {
  return /^(?:return|continue|throw|raise)_statement$/.test(findLastStatement(body)?.type ?? '');
}

/**
 * Returns true if the branch of a helper returns a substitute for a missing value, so that its caller
 * continues. A substitute is a number, or any other value if the helper otherwise returns the tested value.
 */
export function returnsDefault({ condition, body }: Branch, helper: SyntaxNode, dialect: Dialect): boolean {
  const absent = condition && readAbsenceTest(condition);
  const substitute = readReturnedValue(body);
  if (!absent || !substitute || /^(?:null|undefined|None|[Ff]alse)$/.test(substitute.text)) return false;
  if (typeof dialect.readConstant(substitute) === 'number') return true;
  const result = readReturnedValue(helper.fields('body'));
  if (result === undefined) return false;
  return [result, ...result.descendants([absent.type])].some(({ text }) => text === absent.text);
}

/** Returns undefined if the branch does not show that the listener handles the compared values. */
export function classifyBranch({ condition, comparison, body }: Branch): TypeBranch['style'] | undefined {
  if (condition === comparison?.subject) return 'case';
  const skipsMessage = endsWithExit(body) && !handlesMessage(body);
  if (comparison?.isNegated) return skipsMessage ? 'guard' : undefined;
  return skipsMessage ? undefined : 'if';
}

/** Returns the `x` of `!x`, `not x`, `x is None` and `x == null`. */
export function readAbsenceTest(condition: SyntaxNode): SyntaxNode | undefined {
  const test = unwrap(condition);
  if (test.type === 'not_operator' || textAt(test, 'operator') === '!') return test.field('argument');
  return /(?: is None|[^!=]===? ?(?:null|undefined))$/.test(test.text) ? test.named[0] : undefined;
}

/** Returns the value of the `return` with which the statements end. */
function readReturnedValue(body: readonly SyntaxNode[]): SyntaxNode | undefined {
  const last = findLastStatement(body);
  return last?.type === 'return_statement' ? listChildren(last)[0] : undefined;
}

function findLastStatement(body: readonly SyntaxNode[]): SyntaxNode | undefined {
  const last = body.at(-1);
  const isBlock = last?.type === 'block' || last?.type === 'statement_block';
  return isBlock ? findLastStatement(listChildren(last)) : last;
}

function readIfBranch(clause: SyntaxNode): Branch {
  const condition = clause.field('condition');
  const consequence = clause.field('consequence');
  const body = consequence ? [consequence] : listChildren(clause);
  return { condition, comparison: condition && readComparison(condition), body };
}

function readComparison(condition: SyntaxNode): Comparison | undefined {
  const test = unwrap(condition);
  const [left, right] = listChildren(test);
  if (left === undefined || right === undefined) return undefined;
  // The other operand of a conjunction is taken to be true.
  if (isConjunction(test))
    return [left, right].map(readComparison).find((comparison) => comparison?.isNegated === false);
  if (readAlternatives(test) !== undefined) {
    const [first, second] = [readComparison(left), readComparison(right)];
    if (!first || first.subject.text !== second?.subject.text || first.isNegated || second.isNegated)
      return undefined;
    return { ...first, values: [...first.values, ...second.values] };
  }
  const operator = test.text
    .slice(left.endIndex - test.startIndex, right.startIndex - test.startIndex)
    .trim();
  if (!/^(?:[=!]==?|(?:not )?in)$/.test(operator)) return undefined;
  const values = operator.endsWith('in') ? readItems(right) : [right];
  return values && { subject: left, values, isNegated: /^(?:!|not)/.test(operator) };
}

function readCases(subject: SyntaxNode | undefined, block: SyntaxNode | undefined): readonly Branch[] {
  const branches: Branch[] = [];
  let values: SyntaxNode[] = [];
  for (const clause of listChildren(block)) {
    const pattern = findChild(clause, 'case_pattern')?.named[0];
    const labels = pattern?.type === 'union_pattern' ? pattern.named : [pattern ?? clause.field('value')];
    const own = labels.filter((label) => label !== undefined);
    const body = [...clause.fields('body'), ...clause.fields('consequence')];
    values = [...values, ...own];
    // An empty case falls through to the next one.
    if (body.length === 0) continue;
    const comparison = subject && own.length > 0 ? { subject, values, isNegated: false } : undefined;
    branches.push({ condition: comparison?.subject, comparison, body });
    values = [];
  }
  return branches;
}
