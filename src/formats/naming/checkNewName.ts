/** Checks the name of a new topic, for the forms of the editor and of the browser. */
import type { Localizer } from '../../base/localizer.ts';
import { checkTopicName } from './check.ts';
import type { NameContext, NamingConvention, NamingFinding } from './convention.ts';
import { NameIndex } from './nameIndex.ts';
import { isViolation } from './policy.ts';
import { findPlaceholder } from './validity.ts';

/** The index of each topic list. It is undefined after the first check, for which a scan is cheaper. */
const indexes = new WeakMap<readonly string[], { readonly length: number; index?: NameIndex }>();

/** Names in the baseline are exempt from the convention. They existed when the convention was adopted. */
export function checkNewName(
  name: string,
  convention: NamingConvention,
  context: NameContext,
  baseline: ReadonlySet<string> | undefined,
): readonly NamingFinding[] {
  const existing = findCandidates(name, context.existing ?? []);
  const findings = checkTopicName(name, convention, { ...context, existing });
  return baseline?.has(name) ? omitConventionFindings(findings) : findings;
}

/** Returns the topics to compare with. The tree checks a thousand names against the same list. */
function findCandidates(name: string, topics: readonly string[]): readonly string[] {
  const cached = indexes.get(topics);
  // A caller that creates several topics appends each one to its list.
  if (cached?.length !== topics.length) {
    indexes.set(topics, { length: topics.length });
    return topics;
  }
  if (cached.index === undefined) {
    cached.index = new NameIndex();
    for (const topic of topics) cached.index.add(topic);
  }
  return cached.index.findRelated(name);
}

/** Keeps only the findings for which Kafka itself rejects a name. */
export function omitConventionFindings(findings: readonly NamingFinding[]): readonly NamingFinding[] {
  return findings.filter(({ level }) => level !== 'convention');
}

/**
 * Returns the reason why the topic must not be created. As in Kafka, illegal names and collisions are always
 * rejected. Convention violations are rejected only if the convention is enforced.
 */
export function explainRejectedName(
  findings: readonly NamingFinding[],
  isEnforced: boolean,
  l10n: Localizer,
): string | undefined {
  const blocking = findings.find(
    (finding) => finding.level !== 'convention' || (isEnforced && isViolation(finding)),
  );
  return blocking && localize(blocking, l10n);
}

/** Returns undefined if there is nothing to report. A name that still has a placeholder is not checked. */
export function summarizeViolations(name: string, findings: readonly NamingFinding[], l10n: Localizer) {
  const violations = findings.filter(isViolation);
  if (name === '' || violations.length === 0 || findPlaceholder(name) !== undefined) return undefined;
  const suggestion = violations.find((finding) => finding.suggestion !== undefined)?.suggestion;
  const existingName = violations.find((finding) => finding.existingName !== undefined)?.existingName;
  return {
    blocking: violations.some((finding) => finding.level !== 'convention'),
    messages: violations.map((finding) => localize(finding, l10n)),
    suggestion: suggestion ?? null,
    placeholder: findPlaceholder(suggestion ?? '') ?? null,
    ...(existingName === undefined ? {} : { existingName }),
  };
}

function localize({ sentence }: NamingFinding, l10n: Localizer): string {
  return l10n.t(sentence.template, ...sentence.values);
}
