/**
 * Uses a text search to decide which library rules can apply to a file. A search is a hundred times faster
 * than parsing. Searching only for "Kafka" is not enough: in a repository of Kafka tools, every file contains
 * that word, but few files contain a topic name.
 */
import type { LibraryRule } from './rules.ts';

/**
 * Matches the text that follows a function name in a call: arguments, type arguments, a block or a string.
 * Also matches the `as` of an aliased import.
 */
const afterCalledName = String.raw`\s*(?:\((?!\s*\))|[{<'":\[!?]|as\b)`;

interface RuleGroup {
  readonly receiver: RegExp | undefined;
  readonly library: RegExp | undefined;
  readonly calls: RegExp;
}

export class RulePrefilter {
  readonly #groups: readonly RuleGroup[];

  constructor(rules: readonly LibraryRule[]) {
    const groups = new Map<string, Omit<RuleGroup, 'calls'> & { readonly words: string[] }>();
    for (const { form, name, on, hint = on, library } of rules) {
      const key = `${hint} ${library}`;
      const group = groups.get(key) ?? { receiver: hint && wordPattern(hint), library, words: [] };
      groups.set(key, group);
      // An assignment to a member is read as a call of `member=`.
      const word = name.source.replace(/(?<![=(|:])=\$$/, '$');
      const suffix = word === name.source ? afterCalledName : String.raw`\s*=(?!=)`;
      group.words.push(toWordPattern(word) + (form === 'struct' ? '' : suffix));
    }
    this.#groups = Array.from(groups.values(), ({ words, ...group }) => ({
      ...group,
      calls: new RegExp(words.join('|')),
    }));
  }

  /**
   * Yields patterns for the calls in the text that a rule may match.
   * @param modules the modules that the text imports, if they are known
   */
  *findCallPatterns(text: string, modules?: readonly string[]): Generator<RegExp> {
    for (const { receiver, library, calls } of this.#groups) {
      if (library !== undefined && modules?.some((module) => library.test(module)) === false) continue;
      if ((receiver?.test(text) ?? true) && calls.test(text)) yield calls;
    }
  }
}

/**
 * Converts a pattern for a name or type so that it matches anywhere in a text. Returns undefined if it has a
 * negative lookahead.
 */
export function wordPattern({ source, flags }: RegExp): RegExp | undefined {
  return source.includes('(?!') ? undefined : new RegExp(toWordPattern(source), flags);
}

/** Converts a pattern for a whole name into a pattern for a word in a text. */
function toWordPattern(source: string): string {
  return `(?:${source.replace(/(?<![[\\])\^/g, String.raw`(?<![\w$])`).replace(/(?<!\\)\$(?![\w\]])/g, String.raw`(?![\w$])`)})`;
}
