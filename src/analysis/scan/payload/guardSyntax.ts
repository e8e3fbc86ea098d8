/** Recognises an `if` that can skip a message, in all languages. It evaluates nothing. */
import type { SyntaxNode } from '../code/syntax/syntaxNode.ts';

/** An operand of a guard's condition, without `&&`, `||` and negations. */
export interface GuardTest {
  readonly node: SyntaxNode;
  /** The result for which the listener can skip the message. */
  readonly skipsIf: boolean;
}

const callTypes = ['call', 'call_expression', 'invocation_expression', 'method_invocation'];
const blockPattern = /^(?:block|statement_block|statement_list)$/;
const bookkeepingPattern =
  /(?:\b|_)(?:[sz]?log(?:ger|ging|rus)?|zap|fmt|print\w*|console|errors|n?ack|acknowledge|commit\w*|mark(?:message|offset)|inc|increment|unmarshal)\b|(?:error|exception)$/i;
/** A function that returns another value computes a result, and skips nothing. */
const skipPattern =
  /^(?:continue|throw|raise)\b|^return(?:@\w+)?\s*(?:;|$|(?:nil|null|None|[Ff]alse|Task|fmt|errors)\b|[Ee]rr)/;

/** Returns no tests if the condition only selects between ways to handle the message. */
export function listGuardTests(condition: SyntaxNode): readonly GuardTest[] {
  const statement = condition.parent;
  if (statement === undefined || !/^if_(?:statement|expression)$/.test(statement.type)) return [];
  const [body, ...alternatives] = listStatements(statement).filter(({ id }) => id > condition.id);
  if (body === undefined) return [];
  if (!doesWork(body)) return endsWithSkip(body) ? splitCondition(condition, true) : [];
  if (alternatives.some(doesWork) || !isOnlyWork(statement)) return [];
  return splitCondition(condition, false);
}

function listStatements(block: SyntaxNode): readonly SyntaxNode[] {
  return block.named.filter(({ type }) => !type.endsWith('comment'));
}

function doesWork(node: SyntaxNode): boolean {
  return node
    .descendants(callTypes, new Set(callTypes))
    .some(({ text }) => !bookkeepingPattern.test(text.split('(', 1).join()));
}

function endsWithSkip(body: SyntaxNode): boolean {
  let last: SyntaxNode | undefined = body;
  while (last !== undefined && blockPattern.test(last.type)) last = listStatements(last).at(-1);
  return skipPattern.test(last?.text ?? '');
}

/** The assignments before the statement read and parse the message, so they do not count as work. */
function isOnlyWork(statement: SyntaxNode): boolean {
  const block = statement.parent;
  if (block === undefined || !blockPattern.test(block.type)) return false;
  const isPreparation = ({ id, type, named }: SyntaxNode): boolean =>
    id < statement.id && /declaration|assignment|^try_/.test(`${type} ${named[0]?.type}`);
  return block.named.every((other) => other === statement || isPreparation(other) || !doesWork(other));
}

function splitCondition(condition: SyntaxNode, skipsIf: boolean): readonly GuardTest[] {
  const tests: GuardTest[] = [];
  const pending: GuardTest[] = [{ node: condition, skipsIf }];
  for (const test of pending) {
    const { type, children, named } = test.node;
    if (/^(?:!|not)$/.test(children[0]?.type ?? ''))
      pending.push(...named.map((node) => ({ node, skipsIf: !test.skipsIf })));
    else if (type === 'parenthesized_expression' || /^(?:&&|\|\||and|or)$/.test(children[1]?.type ?? ''))
      pending.push(...named.map((node) => ({ ...test, node })));
    else tests.push(test);
  }
  return tests;
}
