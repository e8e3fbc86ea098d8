/**
 * Proposes the convention that most existing topic names already follow. The command line and the editor both
 * use it. Candidates are inferred from the names, and then counted with the same check as the linter uses.
 */

import { isTestPath } from '../../base/files/projectPaths.ts';
import { getVerdict } from './check.ts';
import { defaultConvention, type NameContext, type NamingConvention } from './convention.ts';
import { isIgnored } from './ignored.ts';
import { inferTemplate, type TemplateKeys } from './inferTemplate.ts';
import type { UsedName } from './nameLinter.ts';
import { validateTopicName } from './validity.ts';

export interface ConventionProposal {
  readonly keys: TemplateKeys;
  /** The spelling, such as `kebab-case`, if the names have nothing else in common. */
  readonly style?: string;
  /** The names that follow the proposal, in alphabetical order. */
  readonly covered: readonly string[];
}

export interface ConventionSuggestion {
  /** The distinct names that the team chose, in alphabetical order. */
  readonly names: readonly string[];
  /** Undefined if the names have no common convention. */
  readonly proposal: ConventionProposal | undefined;
}

/** Fewer names than this can have the same form by chance. */
export const minCoveredNames = 3;

/** A more specific candidate is preferred if it covers this share of the names that the best one covers. */
const specificShare = 0.8;

/**
 * Spelling styles for names without common segments. Each style is proposed only if names use its word
 * breaks.
 */
const styles = [
  { style: 'kebab-case', pattern: '[a-z][a-z0-9]*(-[a-z0-9]+)*', wordBreak: /-/ },
  { style: 'snake_case', pattern: '[a-z][a-z0-9]*(_[a-z0-9]+)*', wordBreak: /_/ },
  { style: 'UPPER_SNAKE_CASE', pattern: '[A-Z][A-Z0-9]*(_[A-Z0-9]+)*', wordBreak: /_/ },
  { style: 'camelCase', pattern: '[a-z][a-zA-Z0-9]*', wordBreak: /[a-z][A-Z]/ },
  { style: 'PascalCase', pattern: '[A-Z][a-z][a-zA-Z0-9]*', wordBreak: /[a-z][A-Z]/ },
  { style: 'Dotted.PascalCase', pattern: '[A-Z][a-zA-Z0-9]*(\\.[A-Z][a-zA-Z0-9]*)*', wordBreak: /[a-z]\./ },
  { style: 'Hyphenated-PascalCase', pattern: '[A-Z][a-zA-Z0-9]*(-[A-Z][a-zA-Z0-9]*)*', wordBreak: /[a-z]-/ },
];

/**
 * Returns the most specific convention that more than half of the names follow. Names in documentation and
 * tests do not count, and neither do invalid, ignored and derived names.
 * @param base The current convention. Its `ignore` and `domains` stay in effect.
 */
export function suggestConvention(
  occurrences: readonly UsedName[],
  base: NamingConvention,
  contextOf: (name: string) => NameContext = () => ({}),
): ConventionSuggestion {
  const used = occurrences.filter(({ mention, path }) => !mention && !isTestPath(path));
  const names = [...new Set(used.map(({ name }) => name))].sort().filter((name) => {
    const context = contextOf(name);
    const isDerived = context.origin?.derivation !== undefined;
    return !isDerived && validateTopicName(name) === undefined && !isIgnored(name, base, context);
  });
  const propose = (keys: TemplateKeys): ConventionProposal => {
    const convention = { ...base, segments: {}, types: defaultConvention.types, ...keys };
    return {
      keys,
      covered: names.filter((name) => getVerdict(name, convention, contextOf(name)) === 'conforming'),
    };
  };
  const inferred = ['.', '-', '_'].flatMap((separator) => inferTemplate(names, separator) ?? []).map(propose);
  const spellings = styles.flatMap(({ style, pattern, wordBreak }) => {
    const proposal = propose({ template: '{name}', segments: { name: { pattern } } });
    const multiWordCount = proposal.covered.filter((name) => wordBreak.test(name)).length;
    return multiWordCount >= proposal.covered.length / 3 ? [{ ...proposal, style }] : [];
  });
  // The candidates, from the most specific to the least specific.
  const candidates: readonly ConventionProposal[] = [
    propose({ template: defaultConvention.template }),
    ...inferred.sort(byCoverage),
    ...spellings.sort(byCoverage),
  ].filter(({ covered }) => covered.length >= minCoveredNames && covered.length > names.length / 2);
  const maxCovered = Math.max(...candidates.map(({ covered }) => covered.length));
  return { names, proposal: candidates.find(({ covered }) => covered.length >= maxCovered * specificShare) };
}

function byCoverage(a: ConventionProposal, b: ConventionProposal): number {
  return b.covered.length - a.covered.length;
}
