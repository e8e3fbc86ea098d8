/** Groups shows a problem once, and never hides a status that describes another problem. */
import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type {
  GroupProgress,
  ProgressFact,
} from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import { blockedRebalance } from '../../../../src/cluster/diagnosis/rules/blockedRebalance.ts';
import { emptyAssignment } from '../../../../src/cluster/diagnosis/rules/emptyAssignment.ts';
import { ignoredCommits } from '../../../../src/cluster/diagnosis/rules/ignoredCommits.ts';
import { missingSourceTopic } from '../../../../src/cluster/diagnosis/rules/missingSourceTopic.ts';
import { mixedSubscriptions } from '../../../../src/cluster/diagnosis/rules/mixedSubscriptions.ts';
import { openTransaction } from '../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { skippedMessages } from '../../../../src/cluster/diagnosis/rules/skippedMessages.ts';
import { stuckConsumer } from '../../../../src/cluster/diagnosis/rules/stuckConsumer.ts';
import type { FindingRow, GroupTopicSnapshot } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { toHeadlineText } from '../../../../src/views/dashboard/groups/statusText.ts';
import { explainsStatus, rankFindings } from '../../../../webview/groups/describeGroup.ts';
import { sampleGroupTopicSnapshot } from '../fixtures/sampleData.ts';

const l10n = createFormattingLocalizer(englishLocalizer, 'en');
const partition = { topic: 'orders', partition: 0 };
const skip = { type: 'startedLate', offset: 9, count: 9, isInAddedPartition: true } as const;

function createSnapshot(fact: ProgressFact, subject?: GroupProgress['subject']): GroupTopicSnapshot {
  const progress = { ...summarizeProgress([]), groupId: 'billing', partitions: [], fact, subject };
  return { ...sampleGroupTopicSnapshot(), message: null, progress: toHeadlineText(progress, null, l10n) };
}

function createFinding(rule: string, location: Partial<FindingRow['subject']>): FindingRow {
  const subject = { ...location, role: 'consumer' } as const;
  return { id: rule, rule, subject, severity: 'warning', label: '', message: '', fix: '', actions: [] };
}

describe('rankFindings', () => {
  it('starts with an error, followed by the finding that explains the status', () => {
    const unrelated = createFinding(openTransaction.id, {});
    const explanation = createFinding(skippedMessages.id, {});
    const error = { ...createFinding(stuckConsumer.id, {}), severity: 'error' } as const;
    assert.deepEqual(rankFindings([unrelated, explanation, error], createSnapshot(skip)), [
      error,
      explanation,
      unrelated,
    ]);
  });
});

describe('explainsStatus', () => {
  for (const [{ id }, fact] of [
    [skippedMessages, skip],
    [ignoredCommits, { type: 'skippedAhead', offset: 9, committed: 2, count: 7, at: 0 }],
    [openTransaction, { type: 'transaction', transactionalId: 'shop', at: 0 }],
    [blockedRebalance, { type: 'rebalancing', at: 0 }],
    [emptyAssignment, { type: 'noPartitions', topics: ['orders'] }],
    [missingSourceTopic, { type: 'noPartitions', topics: ['orders'] }],
    [mixedSubscriptions, { type: 'noOwner' }],
  ] as const) {
    it(`lets ${id} replace only its own fact`, () => {
      const finding = createFinding(id, { topic: 'orders' });
      assert.ok(explainsStatus(finding, createSnapshot(fact)));
      assert.ok(!explainsStatus(finding, createSnapshot({ type: 'noLeader' })));
    });
  }

  it('retains a status about another topic', () => {
    const snapshot = createSnapshot(skip, partition);
    assert.ok(explainsStatus(createFinding(skippedMessages.id, { topic: 'orders' }), snapshot));
    assert.ok(!explainsStatus(createFinding(skippedMessages.id, { topic: 'payments' }), snapshot));
  });

  it('matches a finding about a message by its partition', () => {
    const message = { ...partition, offset: 4 };
    const snapshot = { ...createSnapshot({ type: 'notCommitted', offset: 4, at: 0 }), message };
    assert.ok(explainsStatus(createFinding(stuckConsumer.id, message), snapshot));
    assert.ok(!explainsStatus(createFinding(stuckConsumer.id, { ...message, partition: 1 }), snapshot));
  });
});
