/** Marks the fields that have buttons. It runs before wrapping, which can separate a value from its key. */
import { unescapePrintable } from '../../src/base/text/printableEscapes.ts';
import type { Token } from './token.ts';
import type { ValueLine } from './valueLines.ts';

export function* markFields(lines: Iterable<ValueLine>): Generator<ValueLine> {
  for (const line of lines) {
    let field: Token['field'];
    const tokens = line.tokens.map((token, index) => {
      // A comma belongs to the field before it.
      if (!token.text.startsWith(',')) field = toField(line.tokens[index - 2], token);
      return field === undefined ? token : { ...token, field };
    });
    yield { ...line, tokens };
  }
}

function toField(key: Token | undefined, value: Token): Token['field'] {
  if (key?.kind !== 'key' || key.at === undefined) return undefined;
  const isBoolean = value.text === 'true' || value.text === 'false';
  if (value.kind !== 'string' && value.kind !== 'number' && !isBoolean) return undefined;
  return { name: unescapePrintable(key.text), at: key.at };
}
