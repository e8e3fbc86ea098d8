/**
 * An index that finds the names related to a topic name without a full scan: collisions, other versions,
 * other spellings and typos. `check.ts` turns them into findings.
 */
import { addTo } from '../../base/collections/multimap.ts';
import { versionStem } from './similarNames.ts';
import { normalizeSpelling } from './typos.ts';

/** Longer texts are not valid names, and would have too many variants to index. */
const maxLength = 250;
/** The base of the polynomial hash. */
const hashBase = 1_000_003;

/**
 * Names that have the same letters and differ only in digits, separators or case, such as shards and
 * versions. They are not typos of each other.
 */
interface NameGroup {
  readonly names: Set<string>;
  /**
   * True if another group may contain similar names. Only then are this group's names added to
   * `#byDeletionVariant`.
   */
  hasSimilarGroup: boolean;
}

export class NameIndex {
  readonly #groups = new Map<string, NameGroup>();
  /** The first group for each hash from `deletionHashes`. */
  readonly #firstGroups = new Map<number, NameGroup>();
  /**
   * Names by their spellings with one character deleted (see `deletionVariants`). Only groups with
   * `hasSimilarGroup` are included.
   */
  readonly #byDeletionVariant = new Map<string, string[]>();
  /** Names by normalized spelling. Colliding names also have the same spelling. */
  readonly #bySpelling = new Map<string, string[]>();
  /**
   * The first two versioned names in alphabetical order, by the name without its version. Two are enough,
   * because at least one of them differs from the queried name.
   */
  readonly #versions = new Map<string, readonly string[]>();

  add(name: string): void {
    const spelling = normalizeSpelling(name);
    const letters = letterKey(spelling);
    const group = this.#groups.get(letters) ?? this.#createGroup(letters);
    if (group.names.has(name)) return;
    group.names.add(name);
    if (group.hasSimilarGroup) this.#indexVariants(name);
    addTo(this.#bySpelling, spelling, name);
    const stem = versionStem(name);
    if (stem !== undefined) {
      const versions = this.#versions.get(stem);
      this.#versions.set(stem, versions === undefined ? [name] : [...versions, name].sort().slice(0, 2));
    }
  }

  /** Returns all names that may cause a finding for this one, in alphabetical order. */
  findRelated(name: string): readonly string[] {
    const spelling = normalizeSpelling(name);
    const related = new Set(this.#bySpelling.get(spelling));
    for (const other of this.#versions.get(versionStem(name) ?? '') ?? []) related.add(other);
    const letters = letterKey(spelling);
    if (this.#groups.get(letters)?.hasSimilarGroup ?? this.#indexSimilarGroups(deletionHashes(letters))) {
      for (const key of deletionVariants(name)) {
        for (const other of this.#byDeletionVariant.get(key) ?? [])
          if (letterKey(normalizeSpelling(other)) !== letters) related.add(other);
      }
    }
    return [...related].sort();
  }

  #createGroup(letters: string): NameGroup {
    const hashes = deletionHashes(letters);
    const group: NameGroup = { names: new Set(), hasSimilarGroup: this.#indexSimilarGroups(hashes) };
    this.#groups.set(letters, group);
    for (const hash of hashes) if (!this.#firstGroups.has(hash)) this.#firstGroups.set(hash, group);
    return group;
  }

  /** Indexes the names of all groups that have one of the hashes. Returns true if there is such a group. */
  #indexSimilarGroups(hashes: readonly number[]): boolean {
    const groups = hashes.flatMap((hash) => this.#firstGroups.get(hash) ?? []);
    for (const group of groups) {
      if (!group.hasSimilarGroup) for (const name of group.names) this.#indexVariants(name);
      group.hasSimilarGroup = true;
    }
    return groups.length > 0;
  }

  #indexVariants(name: string): void {
    for (const key of deletionVariants(name)) addTo(this.#byDeletionVariant, key, name);
  }
}

/**
 * Returns only the letters of a name. Names that differ only in digits, separators or case get the same key.
 */
function letterKey(normalizedSpelling: string): string {
  return normalizedSpelling.replace(/[\d#]+/g, '');
}

/**
 * Returns the hash of the text, and one hash for each variant of the text with one letter removed. Two texts
 * that are one edit apart always have a hash in common. Other texts almost never do.
 */
function deletionHashes(letters: string): readonly number[] {
  if (letters.length > maxLength) return [];
  let power = 1;
  let withoutFirst = 0;
  for (let index = 1; index < letters.length; index += 1) {
    withoutFirst = (withoutFirst + Math.imul(letters.charCodeAt(index), power)) | 0;
    power = Math.imul(power, hashBase);
  }
  const fullHash = (letters.charCodeAt(0) + Math.imul(withoutFirst, hashBase)) | 0;
  const hashes = [fullHash, withoutFirst];
  let withoutLetter = withoutFirst;
  power = 1;
  for (let index = 1; index < letters.length; index += 1) {
    const difference = letters.charCodeAt(index - 1) - letters.charCodeAt(index);
    withoutLetter = (withoutLetter + Math.imul(difference, power)) | 0;
    hashes.push(withoutLetter);
    power = Math.imul(power, hashBase);
  }
  return hashes;
}

/**
 * Returns the spelling and its variants with one character removed. Texts that are one edit apart always
 * share a variant.
 */
function deletionVariants(name: string): ReadonlySet<string> {
  const text = normalizeSpelling(name);
  if (text.length > maxLength) return new Set();
  const variants = new Set([text]);
  for (let index = 0; index < text.length; index += 1)
    variants.add(text.slice(0, index) + text.slice(index + 1));
  return variants;
}
