/** Reads a Kotlin string literal with its interpolations. */

import type { Expression, StringLiteral } from '../../program.ts';
import { createReference } from '../../syntax/expressionReaders.ts';
import type { ReadExpression } from '../../syntax/languageSyntax.ts';
import { childAt, namedChildren } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

/** `\$` starts a Spring placeholder and is left unchanged. */
export function readKotlinString(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const quotes = node.type === 'string_literal' ? 1 : 3;
  const start = node.startIndex + quotes;
  const content = node.text.slice(quotes, -quotes);
  const interpolations = namedChildren(node).filter(({ type }) => type === 'interpolation');
  const parts: Expression[] = [];
  let literalStart = 0;
  const addLiteral = (end: number) => {
    if (end > literalStart) parts.push(createLiteral(content.slice(literalStart, end), start + literalStart));
  };
  for (const { 0: matchedText, 1: variableName, index } of content.matchAll(
    /(?<!\\)\$(?:\{[^}]*\}|([A-Za-z_]\w*))/g,
  )) {
    addLiteral(index);
    const interpolation = interpolations.find(({ startIndex }) => startIndex === start + index);
    parts.push(
      variableName === undefined
        ? read(childAt(interpolation, 0))
        : createReference(variableName, start + index + 1),
    );
    literalStart = index + matchedText.length;
  }
  if (parts.length === 0) return createLiteral(content, start);
  addLiteral(content.length);
  return { kind: 'concatenation', parts };
}

function createLiteral(value: string, start: number): StringLiteral {
  return { kind: 'text', value, start, end: start + value.length };
}
