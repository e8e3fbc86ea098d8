/** Finds the key that a filter requires, so that a search can start in the partitions of that key. */
import { parseExpression } from '../expression.ts';
import { type CelNode, childNodes } from '../expressionTree.ts';
import type { MessageFilter } from '../filter.ts';

/** @param filter a valid filter */
export function findExactKey({ mode, text }: MessageFilter): string | undefined {
  return mode === 'expression' && text.trim() !== '' ? findInNode(parseExpression(text)) : undefined;
}

function findInNode(node: CelNode): string | undefined {
  const operands = childNodes(node.args);
  if (node.op === '&&') return operands.map(findInNode).find((key) => key !== undefined);
  if (node.op !== '==' || !operands.some(({ op, args }) => op === 'id' && args === 'key')) return undefined;
  const literal = operands.find(({ op }) => op === 'value')?.args;
  return typeof literal === 'string' || typeof literal === 'bigint' ? String(literal) : undefined;
}
