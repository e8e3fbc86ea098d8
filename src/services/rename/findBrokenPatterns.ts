/** Finds the regular expressions, prefixes and suffixes that match an old name, but not its new name. */
import type { Renames, RenameText, RenameWarning } from './renamePlan.ts';

type NameTest = (name: string) => boolean;

/** A file with a pattern contains one of these texts. Most omit the first letter, whose case varies. */
export const patternMarkers: readonly string[] = [
  'attern',
  'PATTERN',
  'egex',
  'REGEX',
  'RegExp',
  'ubscribe',
  '.*',
  '.+',
  '/^',
  '"^',
  "'^",
  'tartsWith',
  'startswith',
  'ndsWith',
  'endswith',
  'HasPrefix',
  'HasSuffix',
];

const maxLineLength = 5_000;
/** Each quantifier or alternative multiplies the time that a failing match can take. */
const maxRepetitions = 3;
const maxBranches = 10;
const patternContext = /topic|subscribe|pattern|regex|destination|whitelist|--include/i;
/** A string, a regular expression literal or an unquoted value of a setting. */
const candidateText = /(?:\(\?[:=]|\{\d+,?\d*\}|[\w.*+?|^$\\()[\]-])+/g;
const patternSyntax = /[*+?|^[]|\\[.dw]/;
const affixCall = /(?:(startswith|hasprefix)|endswith|hassuffix)\([^"'`]{0,80}["'`]([\w.-]+)["'`]/gi;

export function findBrokenPatterns(
  { root, path, text }: RenameText,
  renames: Renames,
): readonly RenameWarning[] {
  if (!/topic|subscribe|kafka/i.test(text + path)) return [];
  const lines = text.split('\n');
  const warnings: RenameWarning[] = [];
  for (const [line, content] of lines.entries()) {
    if (content.length > maxLineLength) continue;
    // A formatter or YAML can put the value on the line after its key.
    if (!patternContext.test(content) && !patternContext.test(lines[line - 1] ?? '')) continue;
    for (const matches of [...readPatterns(content), ...readAffixes(content)]) {
      const broken = [...renames].find(([oldName, newName]) => matches(oldName) && !matches(newName));
      if (broken !== undefined)
        warnings.push({ kind: 'pattern', root, path, line, name: broken[0], newName: broken[1] });
    }
  }
  return warnings;
}

function readPatterns(line: string): readonly NameTest[] {
  if (!patternSyntax.test(line)) return [];
  return [...line.matchAll(candidateText)].flatMap(({ 0: candidate, index }) => {
    if (!patternSyntax.test(candidate)) return [];
    // Java must match the whole name. JavaScript literals and librdkafka's `^` patterns can match a part.
    const isPartial = line[index - 1] === '/' || candidate.startsWith('^');
    // A trailing backslash escapes the closing quote of a nested string.
    return compilePattern(candidate.replace(/\\+/g, '\\').replace(/\\$/, ''), isPartial) ?? [];
  });
}

/** A pattern counts only for a name that contains one of its words. Otherwise, `[a-z-]+` would count too. */
function compilePattern(source: string, isPartial: boolean): NameTest | undefined {
  const literals = source.replace(/\\\w|\[[^\]]*\]/g, ' ').match(/[\w-]{2,}/g) ?? [];
  const hasLiteral = (name: string): boolean => literals.some((literal) => name.includes(literal));
  if (mayBeSlow(source)) {
    const prefix = /^\^?([\w-]+)/.exec(source)?.[1];
    return prefix === undefined ? hasLiteral : (name) => name.startsWith(prefix);
  }
  try {
    const pattern = new RegExp(isPartial ? source : `^(?:${source})$`);
    return (name) => hasLiteral(name) && pattern.test(name);
  } catch {
    // Most candidates are pieces of code, and not regular expressions.
    return undefined;
  }
}

function mayBeSlow(source: string): boolean {
  const repetitionCount = source.match(/[*+{]/g)?.length ?? 0;
  const branchCount = source.match(/[?|]/g)?.length ?? 0;
  return /\)[*+{]/.test(source) || repetitionCount > maxRepetitions || branchCount > maxBranches;
}

function readAffixes(line: string): readonly NameTest[] {
  return [...line.matchAll(affixCall)].map(([, prefixCall, affix = '']): NameTest => {
    if (prefixCall === undefined) return (name) => name.endsWith(affix);
    return (name) => name.startsWith(affix);
  });
}
