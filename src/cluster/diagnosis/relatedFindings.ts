/** Selects and formats the findings that may explain why a test has failed. */
import { isObject } from '../../base/json/isObject.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { Finding } from './rule.ts';
import { explainFinding } from './ruleTable.ts';

const maxFindings = 3;

/** Returns one line for each of the first findings about the group or one of the topics. */
export function describeRelatedFindings(
  findings: readonly Finding[],
  { groupId, topics }: { readonly groupId?: string; readonly topics: readonly string[] },
  l10n: Localizer,
): readonly string[] {
  const isListed = (topic: unknown): boolean => typeof topic === 'string' && topics.includes(topic);
  return findings
    .filter(
      ({ subject, evidence }) =>
        (groupId !== undefined && subject.groupId === groupId) ||
        isListed(subject.topic) ||
        // The subject of a misspelt topic has the wrong name, and the test has the intended one.
        (isObject(evidence) && isListed(evidence.similarTopic)),
    )
    .slice(0, maxFindings)
    .map((finding) => {
      const { message, fix } = explainFinding(finding, l10n);
      return l10n.t('Possible cause ({0}): {1} {2}', finding.rule, message, fix);
    });
}
