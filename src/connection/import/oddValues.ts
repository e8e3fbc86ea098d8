/** Values that seldom are what somebody meant to write. Nobody sees it in them, and a login fails. Pure. */
import type { ConfigFile } from './settings.ts';

/**
 * A word out of a list, as it was meant: in quotes, in the full-width letters of an input method, with a
 * period behind it.
 */
export function normalizeKeyword(text: string): string {
  const plain = text.normalize('NFKC').toUpperCase();
  return plain.replaceAll(/^["'“”‘’\s]+|["'“”‘’\s.]+$/g, '');
}

export type ValueOddity = 'blank' | 'encoding' | 'invisible' | 'letters' | 'quotes';

/** Of a user name or a secret, which are taken as they are. */
export function findOddity(value: string): ValueOddity | undefined {
  if (/[\u00a0\u00ad\u2000-\u200f\u2028-\u202f\u2060\u3000\ufeff]/.test(value)) return 'invisible';
  if (/^\s|\s$/.test(value)) return 'blank';
  return /^(".*"|'.*'|[“”„].*[“”]|[‘’‚].*[‘’])$/s.test(value) ? 'quotes' : undefined;
}

/**
 * Whether the letters of a value depend on the file's encoding, and that is in doubt: Java takes .properties
 * files for ISO-8859-1, whatever they are. `\u00e9` is the same letter everywhere.
 */
export function findEncodingOddity(file: ConfigFile, value: string): 'encoding' | 'letters' | undefined {
  const letters = value.match(/[^\0-\x7f]/gu) ?? [];
  if (!letters.some((letter) => file.text.includes(letter))) return undefined;
  if (file.isGuessed === true) return 'encoding';
  return /\.ya?ml$/i.test(file.name) || file.encoding === 'iso88591' ? undefined : 'letters';
}
