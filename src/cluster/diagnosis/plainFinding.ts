/** The form in which scripts and tests receive a finding. */
import { englishLocalizer } from '../../base/localizer.ts';
import type { Finding, Severity, Subject } from './rule.ts';
import { explainFinding } from './ruleTable.ts';

export interface PlainFinding extends Omit<Subject, 'role' | 'family' | 'missingTopics'> {
  readonly rule: string;
  readonly severity: Severity;
  readonly message: string;
  readonly fix: string;
  readonly evidence: unknown;
}

/** The texts are English. Fields without a value are omitted. */
export function toPlainFinding(finding: Finding): PlainFinding {
  const { rule, severity, subject, evidence } = finding;
  const { message, fix } = explainFinding(finding, englishLocalizer);
  const { groupId, topic, partition, offset, clientId } = subject;
  const location = Object.entries({ groupId, topic, partition, offset, clientId }).filter(
    ([, value]) => value !== undefined,
  );
  return { rule, severity, message, fix, ...Object.fromEntries(location), evidence };
}
