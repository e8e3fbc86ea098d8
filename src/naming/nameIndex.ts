/**
 * Many names, so that those which bear upon one are found without looking at all: its twins in metrics, its
 * other versions, other spellings and typos. What is to be said of them is `check.ts`'s matter.
 */
import { addTo } from '../base/multimap.ts';
import { versionStem } from './neighbours.ts';
import { normalizeSpelling } from './typos.ts';

/** Longer texts are no names, and would have many neighbours to look for. */
const maxLength = 250;
/** Of the polynomial that makes a number of a text. */
const hashBase = 1_000_003;

/** Names of the same letters: shards, versions and other spellings, none of them a typo of another. */
interface NameGroup {
  readonly names: Set<string>;
  /** Another group may hold neighbours of its names: only then they are worth an index. */
  hasSimilarGroup: boolean;
}

export class NameIndex {
  readonly #groups = new Map<string, NameGroup>();
  /** The first group with each of the numbers that `deletionHashes` gives for its letters. */
  readonly #firstGroups = new Map<number, NameGroup>();
  /** Names of groups in company by what one edit may leave of them. */
  readonly #byEdit = new Map<string, string[]>();
  /** Names that are one in metrics are of one spelling, too. */
  readonly #bySpelling = new Map<string, string[]>();
  /**
   * The first two of a name's versions, in the order of names: one of them is another than any name in
   * question.
   */
  readonly #versions = new Map<string, readonly string[]>();

  add(name: string): void {
    const letters = letterKey(name);
    const group = this.#groups.get(letters) ?? this.#newGroup(letters);
    if (group.names.has(name)) return;
    group.names.add(name);
    if (group.hasSimilarGroup) this.#index(name);
    addTo(this.#bySpelling, normalizeSpelling(name), name);
    const stem = versionStem(name);
    if (stem !== undefined) {
      const versions = this.#versions.get(stem);
      this.#versions.set(stem, versions === undefined ? [name] : [...versions, name].sort().slice(0, 2));
    }
  }

  /** All names that `check` may have a word about beside this one. Order does not change with the name. */
  findRelated(name: string): readonly string[] {
    const related = new Set(this.#bySpelling.get(normalizeSpelling(name)));
    for (const other of this.#versions.get(versionStem(name) ?? '') ?? []) related.add(other);
    const letters = letterKey(name);
    if (this.#groups.get(letters)?.hasSimilarGroup ?? this.#activateSimilarGroups(deletionHashes(letters))) {
      for (const key of deletionVariants(name)) {
        for (const other of this.#byEdit.get(key) ?? []) if (letterKey(other) !== letters) related.add(other);
      }
    }
    return [...related].sort();
  }

  #newGroup(letters: string): NameGroup {
    const hashes = deletionHashes(letters);
    const group: NameGroup = { names: new Set(), hasSimilarGroup: this.#activateSimilarGroups(hashes) };
    this.#groups.set(letters, group);
    for (const hash of hashes) if (!this.#firstGroups.has(hash)) this.#firstGroups.set(hash, group);
    return group;
  }

  /**
   * Whether there are groups with one of the numbers; from now on their names can be found by their edits.
   */
  #activateSimilarGroups(hashes: readonly number[]): boolean {
    const groups = hashes.flatMap((hash) => this.#firstGroups.get(hash) ?? []);
    for (const group of groups) {
      if (!group.hasSimilarGroup) for (const name of group.names) this.#index(name);
      group.hasSimilarGroup = true;
    }
    return groups.length > 0;
  }

  #index(name: string): void {
    for (const key of deletionVariants(name)) addTo(this.#byEdit, key, name);
  }
}

/** What shards, versions, dates and spellings of one name have in common. */
function letterKey(name: string): string {
  return normalizeSpelling(name).replace(/[\d#]+/g, '');
}

/**
 * A number for the letters of names, and one for what is left without each letter. Names one edit apart
 * have one in common, since their letters are at most one edit apart, too; others hardly ever have.
 */
function deletionHashes(letters: string): readonly number[] {
  if (letters.length > maxLength) return [];
  let power = 1;
  let withoutFirst = 0;
  for (let index = 1; index < letters.length; index += 1) {
    withoutFirst = (withoutFirst + Math.imul(letters.charCodeAt(index), power)) | 0;
    power = Math.imul(power, hashBase);
  }
  const whole = (letters.charCodeAt(0) + Math.imul(withoutFirst, hashBase)) | 0;
  const hashes = [whole, withoutFirst];
  let without = withoutFirst;
  power = 1;
  for (let index = 1; index < letters.length; index += 1) {
    const difference = letters.charCodeAt(index - 1) - letters.charCodeAt(index);
    without = (without + Math.imul(difference, power)) | 0;
    hashes.push(without);
    power = Math.imul(power, hashBase);
  }
  return hashes;
}

/** Two texts are one edit apart only if they become the same by leaving out at most one letter of each. */
function deletionVariants(name: string): ReadonlySet<string> {
  const text = normalizeSpelling(name);
  if (text.length > maxLength) return new Set();
  const edits = new Set([text]);
  for (let index = 0; index < text.length; index += 1)
    edits.add(text.slice(0, index) + text.slice(index + 1));
  return edits;
}
