/**
 * Rewrites the parts of an ECMA-262 pattern that have another meaning in RE2, or none: `\s`, `.`, Unicode
 * properties, surrogate pairs and empty classes. `RE2JS.translateRegExp` handles the other escapes.
 */
import type { StepBudget } from './budget.ts';

const maxCodePoint = 0x10ffff;
const everyCharacter = formatRange(0, maxCodePoint);
const escapes = /\\u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|\\[pP]\{[\w=]+\}|\\Q.*?\\E|\\./gs;
const tokens = new RegExp(`${escapes.source}|\\[(?:\\\\.|[^\\\\\\]])*\\]|\\.`, 'gs');

/** The ranges of each class escape. The number of entries is limited, because Unicode defines the names. */
const rangesByEscape = new Map<string, string>();

export function toRe2Syntax(pattern: string, budget: StepBudget): string {
  const rangesOf = (classEscape: string): string | undefined => {
    // RE2 has the short names of the general categories, such as `\p{Lu}`.
    if (!/^\\([sS]|[pP]\{(?![CLMNPSZ][a-z]?\}).+)$/.test(classEscape)) return undefined;
    const ranges = rangesByEscape.get(classEscape) ?? scanRanges(classEscape, budget);
    budget.spend(ranges?.length ?? 0);
    return ranges;
  };
  // Java's validators accept the inline flag `(?s)`, and so does RE2.
  const isDotAll = /\(\?[a-z]*s/.test(pattern);
  return pattern.replace(tokens, (token) => {
    if (token === '.') return isDotAll ? token : String.raw`[^\n\r\x{2028}\x{2029}]`;
    if (token === '[]') return `[^${everyCharacter}]`;
    if (token === '[^]') return `[${everyCharacter}]`;
    if (token.startsWith('[')) {
      return token.replace(escapes, (item) =>
        item === '\\b' ? '\\x08' : (rangesOf(item) ?? joinPair(item)),
      );
    }
    const ranges = rangesOf(token);
    return ranges === undefined ? joinPair(token) : `[${ranges}]`;
  });
}

/** Turns an escaped surrogate pair into its character. Other tokens are returned unchanged. */
function joinPair(token: string): string {
  const halves = /^\\u([\da-f]{4})\\u([\da-f]{4})$/i.exec(token)?.slice(1);
  return halves ? String.fromCharCode(...halves.map((half) => Number.parseInt(half, 16))) : token;
}

/** Lists the code points that JavaScript matches with an escape. Returns undefined for an unknown name. */
function scanRanges(classEscape: string, budget: StepBudget): string | undefined {
  let matcher: RegExp;
  try {
    matcher = new RegExp(classEscape, 'u');
  } catch {
    return undefined;
  }
  // No white space exists above U+FFFF, so the common `\s` and `\S` need only a short scan.
  const last = /^\\s$/i.test(classEscape) ? 0xffff : maxCodePoint;
  budget.spend(last / 10);
  let ranges = '';
  let first: number | undefined;
  for (let codePoint = 0; codePoint <= last; codePoint++) {
    if (matcher.test(String.fromCodePoint(codePoint))) {
      first ??= codePoint;
    } else if (first !== undefined) {
      ranges += formatRange(first, codePoint - 1);
      first = undefined;
    }
  }
  if (first !== undefined) ranges += formatRange(first, maxCodePoint);
  rangesByEscape.set(classEscape, ranges);
  return ranges;
}

function formatRange(first: number, last: number): string {
  return `\\x{${first.toString(16)}}-\\x{${last.toString(16)}}`;
}
