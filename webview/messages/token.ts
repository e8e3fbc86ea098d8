/** A piece of a message value with one syntax colour. */
export interface Token {
  readonly kind: 'key' | 'string' | 'number' | 'word' | 'plain';
  readonly text: string;
  /** The start offset in the value, for a JSON key or string. */
  readonly at?: number;
  /** The offset of this piece in the searched text. The spaces that formatting adds have none. */
  readonly start?: number | undefined;
  /** The key of the traceable field that this value or comma belongs to. */
  readonly field?: { readonly name: string; readonly at: number };
}
