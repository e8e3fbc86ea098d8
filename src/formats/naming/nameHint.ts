/** The partial knowledge about an unknown topic name. It rules out some of the known topics. */
import { joinWords } from './words.ts';

export type NameHint =
  /** A dead-letter or retry topic. */
  | { readonly kind: 'deadLetter' }
  /** The topic of a record that the code received. Other code must have published that record. */
  | { readonly kind: 'received' }
  /** The name contains all of these texts. */
  | { readonly kind: 'partial'; readonly parts: readonly string[] };

/** Returns true if a use with this hint may be the only publisher or listener of a topic. */
export function mayBeOnlyUse(hint: NameHint, topic: string): boolean {
  if (hint.kind === 'received') return false;
  return hint.kind === 'deadLetter'
    ? hasDeadLetterWord(topic)
    : hint.parts.every((part) => topic.includes(part));
}

export function hasDeadLetterWord(text: string): boolean {
  // Splitting into words is slow, and most names cannot match.
  if (!/dl[qt]|dead|retry/i.test(text)) return false;
  return /\b(?:dlq|dlt|dead ?letters?|retry)\b/i.test(joinWords(text, ' '));
}
