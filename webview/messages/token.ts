/** A piece of a message value with one syntax colour. */
import { escapeLength } from '../../src/base/text/printableEscapes.ts';

export interface Token {
  readonly kind: 'key' | 'string' | 'number' | 'word' | 'plain';
  readonly text: string;
  /** The start offset in the value, for a JSON key or string. */
  readonly at?: number;
  /** The offset of this piece in the searched text. The spaces that formatting adds have none. */
  readonly start?: number | undefined;
  /** The key of the traceable field that this value or comma belongs to. */
  readonly field?: { readonly name: string; readonly at: number };
  /** True if every code unit of the text is an escape in the value. */
  readonly isUnescaped?: boolean;
}

/** Returns the length in the searched text of each code unit of the token. */
export function getUnitLength({ isUnescaped }: Token): number {
  return isUnescaped ? escapeLength : 1;
}
