/** Extracts the literal texts that a match of an RE2 pattern must contain. */
import { findLongest, type SearchedText } from './textSearcher.ts';

/** Flags, POSIX classes, and escapes that are longer than two characters. */
const unsupportedSyntax = /\(\?[^:]|\[:|\\[\dxpPQE]/;
/** An escape, a character class, a counted repetition or a single character. */
const tokenPattern = /\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\{[\d,]+\}|./gsu;
const literalToken = /^(?:\\[^a-zA-Z]|[^.^$+*?()|])$/u;
const optionalRepetition = /^(?:[*?]|\{.+)$/;

/** Returns one text for each top-level alternative. An empty text means that nothing is known. */
export function findRegexLiterals(pattern: string, ignoresCase: boolean): readonly SearchedText[] {
  if (pattern.startsWith('(?i)')) return findRegexLiterals(pattern.slice('(?i)'.length), true);
  if (unsupportedSyntax.test(pattern)) return [{ text: '', ignoresCase }];
  const tokens = pattern.match(tokenPattern) ?? [];
  let runs = [''];
  const alternatives = [runs];
  let depth = 0;
  for (const [index, token] of tokens.entries()) {
    if (token === '(') depth++;
    if (token === ')') depth--;
    if (depth > 0) continue;
    if (token === '|') {
      runs = [''];
      alternatives.push(runs);
    } else if (literalToken.test(token) && !optionalRepetition.test(tokens[index + 1] ?? '')) {
      runs[runs.length - 1] += token.replace(/^\\/, '');
    } else {
      runs.push('');
    }
  }
  return alternatives.map((literals) => ({ text: findLongest(literals), ignoresCase }));
}
