/**
 * Records the files and the symbol lookups that a result depends on, so that the scanner can check whether a
 * cached result is still valid.
 */
import type { OutlineIndex } from './imports.ts';
import type { LanguageFamily } from './outline.ts';

/**
 * The prefix of a dependency key that identifies the content of a file. The keys of symbol lookups come from
 * `outlineKey`.
 */
export const fileKeyPrefix = '/';
/**
 * The key for a dependency on all source files of the project. It replaces the individual keys when there are
 * more than `maxKeys`.
 */
export const wholeProjectKey = '*';
/** The prefix of a key that has the arguments of `OutlineIndex.expandAlias`, on separate lines. */
export const aliasKeyPrefix = '@';
const maxKeys = 1_000;

/**
 * Returns the key for the files that declare a name. The empty name selects the files that re-export other
 * files.
 */
function outlineKey(family: LanguageFamily, name: string): string {
  return `${family} ${name}`;
}

export class Dependencies {
  readonly #keys = new Set<string>();
  /** The key sets that `addAll` has merged, each with its size at the time of the merge. */
  readonly #mergedSetSizes = new Map<ReadonlySet<string>, number>();

  /** A live view that grows with later lookups. */
  get keys(): ReadonlySet<string> {
    return this.#keys;
  }

  addFile(path: string): void {
    this.#add(fileKeyPrefix + path);
  }

  addAll(keys: ReadonlySet<string>): void {
    if (
      keys === this.#keys ||
      this.#keys.has(wholeProjectKey) ||
      this.#mergedSetSizes.get(keys) === keys.size
    )
      return;
    this.#mergedSetSizes.set(keys, keys.size);
    for (const key of keys) this.#add(key);
  }

  /** Wraps the outlines, so that each lookup is recorded. */
  withRecording(outlines: OutlineIndex): OutlineIndex {
    return {
      findDeclaring: (name, family) => {
        this.#add(outlineKey(family, name));
        return outlines.findDeclaring(name, family);
      },
      expandAlias: (specifier, importer) => {
        this.#add(`${aliasKeyPrefix}${specifier}\n${importer}`);
        return outlines.expandAlias(specifier, importer);
      },
      findReExporting: (family) => {
        this.#add(outlineKey(family, ''));
        return outlines.findReExporting(family);
      },
    };
  }

  #add(key: string): void {
    if (this.#keys.has(wholeProjectKey)) return;
    this.#keys.add(key);
    if (key !== wholeProjectKey && this.#keys.size <= maxKeys) return;
    this.#keys.clear();
    this.#keys.add(wholeProjectKey);
  }
}
