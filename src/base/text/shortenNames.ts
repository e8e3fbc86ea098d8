/** Shortens the names of one list, and keeps the words in which they differ. Pure. */

/** A word includes the separators that follow it. */
const wordBoundary = /(?<=[._\-/ ])(?![._\-/ ])|(?<=[a-z])(?=[A-Z])/;
/** The work can grow with the cube of a name's word count, and a group ID can have 32,767 characters. */
const maxWords = 24;
/** The type segment of a topic name. The domain precedes it. */
const typeWord = /^(?:event|cmd|command|log)\.$/;

interface SplitName {
  readonly name: string;
  readonly words: readonly string[];
  /** The indexes of the words that may be omitted, in the order of their omission. */
  readonly optional: number[];
}

/**
 * Returns the label of each name, such as `…order…created.v1`. The most common words are omitted first.
 * Different names get different labels, and no word is cut, even if a label then exceeds `maxLength`.
 */
export function shortenNames(names: Iterable<string>, maxLength: number): ReadonlyMap<string, string> {
  const splitNames = splitAll(names);
  for (;;) {
    const labels = new Map(splitNames.map((split) => [split.name, omitWords(split, maxLength)]));
    const byLabel = Map.groupBy(splitNames, (split) => labels.get(split.name));
    if (byLabel.size === labels.size) return labels;
    for (const alike of byLabel.values()) if (alike.length > 1) keepDifference(alike);
  }
}

function splitAll(names: Iterable<string>): readonly SplitName[] {
  const splitNames = [...new Set(names)].map((name) => ({ name, words: splitWords(name) }));
  const counts = new Map<string | undefined, number>();
  for (const { words } of splitNames) for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return splitNames.map(({ name, words }) => {
    const getCount = (index: number): number => counts.get(words[index]) ?? 0;
    // The last word is often only a version, so the rarest other word stays too.
    const commonFirst = [...words.keys()].slice(0, -1).sort((a, b) => getCount(b) - getCount(a));
    return { name, words, optional: commonFirst.slice(0, -1) };
  });
}

function splitWords(name: string): readonly string[] {
  const words = name.split(wordBoundary);
  if (words.length <= maxWords) return words;
  return [words.slice(0, -maxWords).join(''), ...words.slice(-maxWords)];
}

function omitWords(split: SplitName, maxLength: number): string {
  const { name, words, optional } = split;
  const shown = [...words];
  let label = name;
  for (const index of optional) {
    if (label.length <= maxLength) break;
    shown[index] = '…';
    label = toLabel(shown);
  }
  return listLabelsWithDomain(split, shown).find(({ length }) => length <= maxLength) ?? label;
}

/** Restores an omitted domain, either in the space that a long word has left, or in place of the type. */
function listLabelsWithDomain({ words, optional }: SplitName, shown: readonly string[]): readonly string[] {
  const typeIndex = words.findLastIndex(
    (word, index) => typeWord.test(word) && words[index - 1]?.endsWith('.'),
  );
  if (typeIndex === -1) return [];
  const start = words.slice(0, typeIndex - 1).findLastIndex((word) => word.endsWith('.')) + 1;
  if (!shown.slice(start, typeIndex).includes('…')) return [];
  const domain = words.slice(start, typeIndex);
  const withDomain = shown.toSpliced(start, domain.length, ...domain);
  if (!optional.includes(typeIndex)) return [toLabel(withDomain)];
  return [toLabel(withDomain), toLabel(withDomain.with(typeIndex, '…'))];
}

function toLabel(shown: readonly string[]): string {
  return shown.join('').replace(/[._\-/ ]?…+/g, '…');
}

/** Makes one more word of each name mandatory, so that repeated calls end with the full names. */
function keepDifference(alike: readonly SplitName[]): void {
  for (const { words, optional } of alike) {
    const position = optional.findLastIndex((index) =>
      alike.some((other) => other.words[index] !== words[index]),
    );
    optional.splice(position, 1);
  }
}
