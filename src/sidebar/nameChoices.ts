/**
 * What Create Topic offers for the name typed so far: the name itself, with what speaks against it, and the
 * better one. Pure. It blocks only what Kafka would refuse, and the convention when that is enforced.
 */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { Finding } from '../naming/convention.ts';
import { gapIn } from '../naming/legality.ts';
import { isDeparture } from '../naming/policy.ts';

export interface NameChoice {
  /** `take` goes on with the name, `edit` has the person complete it first, `refuse` does neither. */
  readonly action: 'take' | 'edit' | 'refuse';
  readonly name: string;
  /** A codicon's name. */
  readonly icon: string;
  readonly description: string;
  readonly detail: string | undefined;
}

export interface NameRules {
  /** Names that exist already. */
  readonly existing: readonly string[];
  /** A name that departs from the convention is refused, not only warned about. */
  readonly enforce: boolean;
  check(name: string, existing: readonly string[]): readonly Finding[];
}

export function nameChoices(
  input: string,
  rules: NameRules,
  l10n: FormattingLocalizer,
): readonly NameChoice[] {
  const name = input.trim();
  if (name === '') {
    return [];
  }
  if (rules.existing.includes(name)) {
    const description = l10n.t('already exists');
    return [{ action: 'refuse', name, icon: 'error', description, detail: undefined }];
  }
  if (gapIn(name) !== undefined) return [suggestedChoice(name, l10n)];
  const findings = rules.check(name, rules.existing);
  const blockingFinding = findings.find((finding) => finding.level !== 'convention');
  const violation = findings.find((finding) => finding.level === 'convention' && isDeparture(finding));
  const suggestions = suggestedChoices(findings, name, l10n);
  if (blockingFinding !== undefined) {
    return [rejectedChoice(name, blockingFinding, l10n.t('not a valid topic name'), l10n), ...suggestions];
  }
  if (violation === undefined) {
    const detail = findings[0] === undefined ? undefined : findingMessage(findings[0], l10n);
    return [
      { action: 'take', name, icon: 'pass', description: l10n.t('follows the naming convention'), detail },
    ];
  }
  if (rules.enforce) {
    return [
      ...suggestions,
      rejectedChoice(name, violation, l10n.t('not allowed by the naming convention'), l10n),
    ];
  }
  const description = l10n.t('create anyway');
  return [
    { action: 'take', name, icon: 'warning', description, detail: findingMessage(violation, l10n) },
    ...suggestions,
  ];
}

/** A finding in the user's language. */
export function findingMessage(finding: Finding, l10n: FormattingLocalizer): string {
  return l10n.t(finding.sentence.template, ...finding.sentence.values);
}

function rejectedChoice(
  name: string,
  finding: Finding,
  description: string,
  l10n: FormattingLocalizer,
): NameChoice {
  return { action: 'refuse', name, icon: 'error', description, detail: findingMessage(finding, l10n) };
}

function suggestedChoices(
  findings: readonly Finding[],
  input: string,
  l10n: FormattingLocalizer,
): readonly NameChoice[] {
  const suggestions = new Set(
    findings.flatMap(({ suggestion }) => (suggestion === undefined ? [] : [suggestion])),
  );
  suggestions.delete(input);
  return [...suggestions].map((name) => suggestedChoice(name, l10n));
}

function suggestedChoice(name: string, l10n: FormattingLocalizer): NameChoice {
  const isComplete = gapIn(name) === undefined;
  const description = isComplete
    ? l10n.t('suggested')
    : l10n.t('suggested: replace the text in angle brackets');
  return { action: isComplete ? 'take' : 'edit', name, icon: 'lightbulb', description, detail: undefined };
}
