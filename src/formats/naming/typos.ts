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
const keyboardRows = ['qwertyuiop', 'asdfghjkl', 'zxcvbnm'];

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
  const differingIndexes = words.flatMap((word, index) => (word === others[index] ? [] : [index]));
  const [index] = differingIndexes;
  return (
    differingIndexes.length === 1 && index !== undefined && isTypo(words[index] ?? '', others[index] ?? '')
  );
}

export function lowerWords(name: string): readonly string[] {
  return splitWords(createNameSpan(name, 0)).map(({ text }) => text.toLowerCase());
}

/**
 * Returns true if a letter was doubled, dropped, swapped with the next one or replaced by an adjacent key.
 * The words must differ.
 */
function isTypo(a: string, b: string): boolean {
  const [shorter, longer] = a.length <= b.length ? [a, b] : [b, a];
  const isWord = shorter.length >= minWordLength && /^[a-z]+$/.test(a + b);
  if (!isWord || a[0] !== b[0] || isEnvironment(a) || isEnvironment(b)) return false;
  let index = 1;
  while (shorter[index] === longer[index]) index += 1;
  const letter = longer[index] ?? '';
  const isEnding = index === longer.length - 1 && inflectionEndings.includes(letter);
  if (shorter.length < longer.length) {
    return shorter.slice(index) === longer.slice(index + 1) && (!isEnding || letter === longer[index - 1]);
  }
  const other = shorter[index] ?? '';
  if (shorter.slice(index + 1) === longer.slice(index + 1)) {
    return areAdjacentKeys(letter, other) && !(isEnding && inflectionEndings.includes(other));
  }
  return (
    letter === shorter[index + 1] &&
    other === longer[index + 1] &&
    shorter.slice(index + 2) === longer.slice(index + 2)
  );
}

/** Returns true for adjacent keys. Each key also touches two in the row below, as `w` touches `a` and `s`. */
function areAdjacentKeys(a: string, b: string): boolean {
  const rowIndex = (letter: string) => keyboardRows.findIndex((row) => row.includes(letter));
  const [upper, lower] = rowIndex(a) <= rowIndex(b) ? [a, b] : [b, a];
  const columnDistance =
    (keyboardRows[rowIndex(upper)] ?? '').indexOf(upper) -
    (keyboardRows[rowIndex(lower)] ?? '').indexOf(lower);
  const rowDistance = rowIndex(lower) - rowIndex(upper);
  return rowDistance === 0
    ? Math.abs(columnDistance) === 1
    : rowDistance === 1 && (columnDistance === 0 || columnDistance === 1);
}
