/**
 * Builds the choices that Create Topic shows while the user types: the typed name with any problem, and
 * suggested corrections. A name is blocked only if Kafka would reject it, or if it violates an enforced
 * naming convention.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { NamingFinding } from '../../formats/naming/convention.ts';
import { isViolation } from '../../formats/naming/policy.ts';
import { findPlaceholder } from '../../formats/naming/validity.ts';

export interface NameChoice {
  /**
   * `take` accepts the name, `edit` lets the user fill in its placeholders first, and `refuse` rejects it.
   */
  readonly action: 'take' | 'edit' | 'refuse';
  readonly name: string;
  /** The name of a codicon. */
  readonly icon: string;
  readonly description: string;
  readonly detail: string | undefined;
}

export interface NameRules {
  /** The names of the existing topics. */
  readonly existing: readonly string[];
  /** If true, a name that violates the convention is rejected. Otherwise it only gets a warning. */
  readonly enforce: boolean;
  check(name: string, existing: readonly string[]): readonly NamingFinding[];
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
  if (findPlaceholder(name) !== undefined) return [suggestedChoice(name, l10n)];
  const findings = rules.check(name, rules.existing);
  const blockingFinding = findings.find((finding) => finding.level !== 'convention');
  const violation = findings.find((finding) => finding.level === 'convention' && isViolation(finding));
  const suggestions = [...existingChoices(findings, rules, l10n), ...suggestedChoices(findings, name, l10n)];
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

/** Returns the localized message of a finding. */
export function findingMessage(finding: NamingFinding, l10n: FormattingLocalizer): string {
  return l10n.t(finding.sentence.template, ...finding.sentence.values);
}

function rejectedChoice(
  name: string,
  finding: NamingFinding,
  description: string,
  l10n: FormattingLocalizer,
): NameChoice {
  return { action: 'refuse', name, icon: 'error', description, detail: findingMessage(finding, l10n) };
}

/** Offers the names that the workspace already uses, if their topics do not exist yet. */
function existingChoices(
  findings: readonly NamingFinding[],
  { existing }: NameRules,
  l10n: FormattingLocalizer,
): readonly NameChoice[] {
  const description = l10n.t('already used in the workspace');
  return [...new Set(findings.flatMap(({ existingName }) => existingName ?? []))]
    .filter((name) => !existing.includes(name))
    .map((name) => ({ action: 'take', name, icon: 'lightbulb', description, detail: undefined }));
}

function suggestedChoices(
  findings: readonly NamingFinding[],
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
  const isComplete = findPlaceholder(name) === undefined;
  const description = isComplete
    ? l10n.t('suggested')
    : l10n.t('suggested: replace the text in angle brackets');
  return { action: isComplete ? 'take' : 'edit', name, icon: 'lightbulb', description, detail: undefined };
}
