/**
 * Detects values that are probably mistakes, such as invisible characters. They are hard to spot and make the
 * login fail.
 */
import type { ConfigFile } from './settings.ts';

/**
 * Normalizes a keyword such as `SASL_SSL`. It converts the text to upper case, replaces full-width characters
 * with ASCII, and removes quotes and a trailing period.
 */
export function normalizeKeyword(text: string): string {
  const plain = text.normalize('NFKC').toUpperCase();
  return plain.replaceAll(/^["'“”‘’\s]+|["'“”‘’\s.]+$/g, '');
}

export type ValueOddity = 'blank' | 'encoding' | 'invisible' | 'letters' | 'quotes';

/**
 * Returns what is suspicious about a user name or secret, if anything. Unlike keywords, these values are
 * never corrected.
 */
export function findOddity(value: string): ValueOddity | undefined {
  if (/[\u00a0\u00ad\u2000-\u200f\u2028-\u202f\u2060\u3000\ufeff]/.test(value)) return 'invisible';
  if (/^\s|\s$/.test(value)) return 'blank';
  return /^(".*"|'.*'|[“”„].*[“”]|[‘’‚].*[‘’])$/s.test(value) ? 'quotes' : undefined;
}

/**
 * Detects non-ASCII characters whose encoding is uncertain. Java always reads .properties files as
 * ISO-8859-1. Escapes such as `\u00e9` are unambiguous.
 */
export function findEncodingOddity(file: ConfigFile, value: string): 'encoding' | 'letters' | undefined {
  const letters = value.match(/[^\0-\x7f]/gu) ?? [];
  if (!letters.some((letter) => file.text.includes(letter))) return undefined;
  if (file.isFallback === true && file.encoding === 'utf8') return 'encoding';
  return /\.ya?ml$/i.test(file.name) || file.encoding === 'iso88591' ? undefined : 'letters';
}
