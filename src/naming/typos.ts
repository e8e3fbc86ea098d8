/**
 * Detects names that probably mean the same topic, because of a typo or a different spelling of the same
 * words. Deliberate differences, such as `create` and `created`, `order` and `orders`, or `prod` and `prd`,
 * are not typos.
 */
import { isEnvironment } from './environments.ts';
import { createNameSpan, splitWords } from './words.ts';

/** In shorter words, a one-letter difference is as likely to be another word as a typo. */
const minWordLength = 5;
/** Final letters that inflect a word: `created`, `orders`, `publisher`, `taken`, `delivery`. */
const inflectionEndings = 'dsreny';
const keyboard = ['qwertyuiop', 'asdfghjkl', 'zxcvbnm'];

/** Lowercases a name and removes its separators, except between digits, because `1-2` differs from `12`. */
export function normalizeSpelling(name: string): string {
  return name
    .toLowerCase()
    .replace(/(\d)[._-]+(?=\d)/g, '$1#')
    .replace(/[._-]/g, '');
}

/** Returns true if the names differ in exactly one word, and that difference is a typo. */
export function differByTypo(a: string, b: string): boolean {
  const words = lowerWords(a);
  const others = lowerWords(b);
  if (words.length !== others.length) return false;
  const different = words.flatMap((word, index) => (word === others[index] ? [] : [index]));
  const [at] = different;
  return different.length === 1 && at !== undefined && isTypo(words[at] ?? '', others[at] ?? '');
}

function lowerWords(name: string): readonly string[] {
  return splitWords(createNameSpan(name, 0)).map(({ text }) => text.toLowerCase());
}

/**
 * Returns true if a letter was doubled, dropped, swapped with the next one or replaced by an adjacent key.
 * The words must differ.
 */
function isTypo(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a];
  const isWord = short.length >= minWordLength && /^[a-z]+$/.test(a + b);
  if (!isWord || a[0] !== b[0] || isEnvironment(a) || isEnvironment(b)) return false;
  let at = 1;
  while (short[at] === long[at]) at += 1;
  const letter = long[at] ?? '';
  const isEnding = at === long.length - 1 && inflectionEndings.includes(letter);
  if (short.length < long.length) {
    return short.slice(at) === long.slice(at + 1) && (!isEnding || letter === long[at - 1]);
  }
  const other = short[at] ?? '';
  if (short.slice(at + 1) === long.slice(at + 1)) {
    return areAdjacentKeys(letter, other) && !(isEnding && inflectionEndings.includes(other));
  }
  return letter === short[at + 1] && other === long[at + 1] && short.slice(at + 2) === long.slice(at + 2);
}

/** Returns true for adjacent keys. Each key also touches two in the row below, as `w` touches `a` and `s`. */
function areAdjacentKeys(a: string, b: string): boolean {
  const rowIndex = (letter: string) => keyboard.findIndex((row) => row.includes(letter));
  const [upper, lower] = rowIndex(a) <= rowIndex(b) ? [a, b] : [b, a];
  const columns =
    (keyboard[rowIndex(upper)] ?? '').indexOf(upper) - (keyboard[rowIndex(lower)] ?? '').indexOf(lower);
  const rows = rowIndex(lower) - rowIndex(upper);
  return rows === 0 ? Math.abs(columns) === 1 : rows === 1 && (columns === 0 || columns === 1);
}
