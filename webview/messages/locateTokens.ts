/** Gives the tokens of pretty-printed JSON their offsets in the value, so that matches can be marked. */
import type { Token } from './token.ts';
import type { ValueLine } from './valueLines.ts';

/**
 * Pretty-printing changes only the spaces around punctuation. These become tokens without an offset.
 * @param toValueOffset converts an offset in `text`, whose fields can have another order than the value's
 */
export function* locateTokens(
  lines: Iterable<ValueLine>,
  text: string,
  toValueOffset: (offset: number) => number,
): Generator<ValueLine> {
  let position = 0;
  const locate = (token: Token): Token => {
    if (token.text.startsWith(' ')) return token;
    const start = text.indexOf(token.text, position);
    position = start + token.text.length;
    return { ...token, start: toValueOffset(start) };
  };
  for (const line of lines) yield { ...line, tokens: line.tokens.flatMap(splitSpaces).map(locate) };
}

function splitSpaces(token: Token): readonly Token[] {
  if (token.kind !== 'plain') return [token];
  return (token.text.match(/ +|[^ ]+/g) ?? []).map((text) => ({ ...token, text }));
}
