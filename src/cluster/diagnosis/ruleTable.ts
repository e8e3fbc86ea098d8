/** The table of all diagnosis rules. */
import type { Localizer } from '../../base/localizer.ts';
import type { Explanation, Finding, Rule } from './rule.ts';
import { blockedRebalance } from './rules/blockedRebalance.ts';
import { commitOffByOne } from './rules/commitOffByOne.ts';
import { duplicateInstanceId } from './rules/duplicateInstanceId.ts';
import { emptyAssignment } from './rules/emptyAssignment.ts';
import { failedConnector } from './rules/failedConnector.ts';
import { ignoredCommits } from './rules/ignoredCommits.ts';
import { missingSourceTopic } from './rules/missingSourceTopic.ts';
import { mixedFormats } from './rules/mixedFormats.ts';
import { mixedPartitioners } from './rules/mixedPartitioners.ts';
import { mixedSubscriptions } from './rules/mixedSubscriptions.ts';
import { neverCommits } from './rules/neverCommits.ts';
import { openTransaction } from './rules/openTransaction.ts';
import { pollTimeout } from './rules/pollTimeout.ts';
import { producerPerMessage } from './rules/producerPerMessage.ts';
import { rejectedRequests } from './rules/rejectedRequests.ts';
import { skippedMessages } from './rules/skippedMessages.ts';
import { stuckConsumer } from './rules/stuckConsumer.ts';
import { uncompactedWorkerTopic } from './rules/uncompactedWorkerTopic.ts';
import { unknownTopic } from './rules/unknownTopic.ts';
import { unreadableType } from './rules/unreadableType.ts';
import { unsupportedRequest } from './rules/unsupportedRequest.ts';

export const rules: readonly Rule[] = [
  skippedMessages,
  unknownTopic,
  mixedSubscriptions,
  stuckConsumer,
  pollTimeout,
  commitOffByOne,
  neverCommits,
  emptyAssignment,
  missingSourceTopic,
  blockedRebalance,
  duplicateInstanceId,
  ignoredCommits,
  mixedPartitioners,
  mixedFormats,
  producerPerMessage,
  rejectedRequests,
  unsupportedRequest,
  openTransaction,
  failedConnector,
  uncompactedWorkerTopic,
];

/** Includes the rules that need the workspace's code, and therefore do not run in a cluster. */
export const explainedRules: readonly Pick<Rule, 'id' | 'explain'>[] = [...rules, unreadableType];

/** A finding can come from a cluster with a newer version of Eddy, whose rule is unknown here. */
export function explainFinding(finding: Finding, l10n: Localizer): Explanation {
  const rule = explainedRules.find(({ id }) => id === finding.rule);
  if (rule !== undefined) return rule.explain(finding, l10n);
  const message = l10n.t('The cluster reports a problem of the rule {0}.', finding.rule);
  return { label: finding.rule, message, fix: l10n.t('Update Eddy to see the explanation.') };
}
