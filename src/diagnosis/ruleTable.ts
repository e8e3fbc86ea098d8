/** The table of all diagnosis rules. */
import type { Localizer } from '../base/localizer.ts';
import type { Explanation, Finding, Rule } from './rule.ts';
import { consumerRules } from './rules/consumerRules.ts';
import { groupRules } from './rules/groupRules.ts';
import { producerRules } from './rules/producerRules.ts';

export const rules: readonly Rule[] = [...groupRules, ...consumerRules, ...producerRules];

/** A finding can come from a cluster with a newer version of Eddy, whose rule is unknown here. */
export function explainFinding(finding: Finding, l10n: Localizer): Explanation {
  const rule = rules.find(({ id }) => id === finding.rule);
  if (rule !== undefined) return rule.explain(finding, l10n);
  const message = l10n.t('The cluster reports a problem of the rule {0}.', finding.rule);
  return { label: finding.rule, message, fix: l10n.t('Update Eddy to see the explanation.') };
}
