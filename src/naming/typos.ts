/**
 * Whether two names are likely to be meant as one: a slip of the hand, or another way to write the same
 * words. Words that differ on purpose, such as `create` and `created`, `order` and `orders`, `prod` and
 * `prd`, are no typos.
 */
import { isEnvironment } from './environments.ts';
import { createNameSpan, splitWords } from './words.ts';

/** In shorter words one letter more or less makes another word as often as a typo. */
const minWordLength = 5;
/** One of these at the end of a word inflects it: `created`, `orders`, `publisher`, `taken`, `delivery`. */
const inflectionEndings = 'dsreny';
const keyboard = ['qwertyuiop', 'asdfghjkl', 'zxcvbnm'];

/** What is left of a name without case and separators, but for those between digits: `1-2` is not `12`. */
export function normalizeSpelling(name: string): string {
  return name
    .toLowerCase()
    .replace(/(\d)[._-]+(?=\d)/g, '$1#')
    .replace(/[._-]/g, '');
}

/** True when the names have the same words but for one, and that is mistyped in one of them. */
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
 * For two different words: a letter doubled, dropped, swapped with the next or replaced by that of a key
 * beside it.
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

/** Each key touches two of the row below: `w` touches `a` and `s`. */
function areAdjacentKeys(a: string, b: string): boolean {
  const rowIndex = (letter: string) => keyboard.findIndex((row) => row.includes(letter));
  const [upper, lower] = rowIndex(a) <= rowIndex(b) ? [a, b] : [b, a];
  const columns =
    (keyboard[rowIndex(upper)] ?? '').indexOf(upper) - (keyboard[rowIndex(lower)] ?? '').indexOf(lower);
  const rows = rowIndex(lower) - rowIndex(upper);
  return rows === 0 ? Math.abs(columns) === 1 : rows === 1 && (columns === 0 || columns === 1);
}
