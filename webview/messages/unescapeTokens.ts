/** Decodes the printable escapes in located tokens. Each run becomes a token with its original offset. */
import { splitAtPrintableEscapes } from '../../src/base/text/printableEscapes.ts';
import type { Token } from './token.ts';
import type { ValueLine } from './valueLines.ts';

export function* unescapeTokens(lines: Iterable<ValueLine>): Generator<ValueLine> {
  for (const line of lines) yield { ...line, tokens: line.tokens.flatMap(unescapeToken) };
}

function unescapeToken(token: Token): readonly Token[] {
  const { start, kind, text } = token;
  if (start === undefined || kind === 'plain' || !text.includes('\\u')) return [token];
  return [...splitAtPrintableEscapes(text)]
    .filter((run) => run.text !== '')
    .map(({ offset, ...run }) => ({ ...token, ...run, start: start + offset }));
}
