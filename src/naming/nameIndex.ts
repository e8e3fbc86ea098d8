/**
 * Many names, so that those which bear upon one are found without looking at all: its twins in metrics, its
 * other versions, other spellings and typos. What is to be said of them is `check.ts`'s matter.
 */
import { addTo } from '../base/multimap.ts';
import { versionStem } from './neighbours.ts';
import { spelling } from './typos.ts';

/** Longer texts are no names, and would have many neighbours to look for. */
const longest = 250;
/** Of the polynomial that makes a number of a text. */
const base = 1_000_003;

/** Names of the same letters: shards, versions and other spellings, none of them a typo of another. */
interface Group {
  readonly names: Set<string>;
  /** Another group may hold neighbours of its names: only then they are worth an index. */
  hasCompany: boolean;
}

export class NameIndex {
  readonly #groups = new Map<string, Group>();
  /** The first group with each of the numbers that `editNumbers` gives for its letters. */
  readonly #firstGroups = new Map<number, Group>();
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
    const letters = lettersOf(name);
    const group = this.#groups.get(letters) ?? this.#newGroup(letters);
    if (group.names.has(name)) return;
    group.names.add(name);
    if (group.hasCompany) this.#index(name);
    addTo(this.#bySpelling, spelling(name), name);
    const stem = versionStem(name);
    if (stem !== undefined) {
      const known = this.#versions.get(stem);
      this.#versions.set(stem, known === undefined ? [name] : [...known, name].sort().slice(0, 2));
    }
  }

  /** All names that `check` may have a word about beside this one. Order does not change with the name. */
  near(name: string): readonly string[] {
    const near = new Set(this.#bySpelling.get(spelling(name)));
    for (const other of this.#versions.get(versionStem(name) ?? '') ?? []) near.add(other);
    const letters = lettersOf(name);
    if (this.#groups.get(letters)?.hasCompany ?? this.#meet(editNumbers(letters))) {
      for (const key of editsOf(name)) {
        for (const other of this.#byEdit.get(key) ?? []) if (lettersOf(other) !== letters) near.add(other);
      }
    }
    return [...near].sort();
  }

  #newGroup(letters: string): Group {
    const numbers = editNumbers(letters);
    const group: Group = { names: new Set(), hasCompany: this.#meet(numbers) };
    this.#groups.set(letters, group);
    for (const number of numbers) if (!this.#firstGroups.has(number)) this.#firstGroups.set(number, group);
    return group;
  }

  /**
   * Whether there are groups with one of the numbers; from now on their names can be found by their edits.
   */
  #meet(numbers: readonly number[]): boolean {
    const groups = numbers.flatMap((number) => this.#firstGroups.get(number) ?? []);
    for (const group of groups) {
      if (!group.hasCompany) for (const name of group.names) this.#index(name);
      group.hasCompany = true;
    }
    return groups.length > 0;
  }

  #index(name: string): void {
    for (const key of editsOf(name)) addTo(this.#byEdit, key, name);
  }
}

/** What shards, versions, dates and spellings of one name have in common. */
function lettersOf(name: string): string {
  return spelling(name).replace(/[\d#]+/g, '');
}

/**
 * A number for the letters of names, and one for what is left without each letter. Names one edit apart
 * have one in common, since their letters are at most one edit apart, too; others hardly ever have.
 */
function editNumbers(letters: string): readonly number[] {
  if (letters.length > longest) return [];
  let power = 1;
  let withoutFirst = 0;
  for (let index = 1; index < letters.length; index += 1) {
    withoutFirst = (withoutFirst + Math.imul(letters.charCodeAt(index), power)) | 0;
    power = Math.imul(power, base);
  }
  const whole = (letters.charCodeAt(0) + Math.imul(withoutFirst, base)) | 0;
  const numbers = [whole, withoutFirst];
  let without = withoutFirst;
  power = 1;
  for (let index = 1; index < letters.length; index += 1) {
    const moved = letters.charCodeAt(index - 1) - letters.charCodeAt(index);
    without = (without + Math.imul(moved, power)) | 0;
    numbers.push(without);
    power = Math.imul(power, base);
  }
  return numbers;
}

/** Two texts are one edit apart only if they become the same by leaving out at most one letter of each. */
function editsOf(name: string): ReadonlySet<string> {
  const text = spelling(name);
  if (text.length > longest) return new Set();
  const edits = new Set([text]);
  for (let index = 0; index < text.length; index += 1)
    edits.add(text.slice(0, index) + text.slice(index + 1));
  return edits;
}
