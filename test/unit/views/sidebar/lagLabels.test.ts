/** Tests the labels for the progress of a group. */
import assert from 'node:assert/strict';
import { describeGroupFacts } from '../../../../src/client/diagnosis/describeGroupFacts.ts';
import type { GroupPartition } from '../../../../src/client/model.ts';
import type { PartitionProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { toStatusText } from '../../../../src/views/dashboard/groups/statusText.ts';
import {
  noteText,
  progressIcon,
  progressRowTexts,
  progressTooltipLines,
} from '../../../../src/views/sidebar/lagLabels.ts';
import { createProgress, l10n, orders, retrying } from './support.ts';

function offsets(change: Partial<GroupPartition>): readonly GroupPartition[] {
  const defaults = { start: 0, end: 1001, committed: 1000, lag: 1, removed: 0, memberId: undefined };
  return [{ topic: orders, partition: 1, ...defaults, ...change }];
}

const rowText = (change: Partial<PartitionProgress>, partitions = offsets({})) =>
  progressRowTexts(createProgress(change), partitions, l10n).join(' · ');
const tooltip = (change: Partial<PartitionProgress>, partitions = offsets({})) =>
  progressTooltipLines(createProgress(change), partitions, l10n).join('\n');

describe('lag labels', () => {
  it('marks a lag that is approximate or unknown', () => {
    assert.equal(rowText({ isApproximate: true }), 'lag ~3 · reading');
    assert.match(tooltip({ waiting: undefined }), /approximate/);
    assert.deepEqual(progressRowTexts(undefined, [], l10n), ['lag unknown']);
  });

  it('rounds the age of the oldest message and the number of retries', () => {
    assert.deepEqual(
      [9_999, 47_000, 135_000, 3 * 3_600_000, 80 * 3_600_000].map(
        (oldestAgeMs) => /time lag (\d+ \w+)/.exec(rowText({ oldestAgeMs }))?.[1],
      ),
      [undefined, '40 s', '2 min', '3 h', '3 d'],
    );
    const fact = { type: 'redelivered', offset: 0, count: 4_321, at: 0 } as const;
    assert.match(
      noteText(createProgress({ ...retrying, fact }), l10n) ?? '',
      /offset 0 repeatedly \(1,000\+ times\)/,
    );
  });

  for (const [status, type, label] of [
    ['caught-up', 'redeliveredAndCommitted', 'committed after retries'],
    ['reading', 'redelivered', 'received again'],
    ['retrying', 'redelivered', 'retrying'],
  ] as const)
    it(`shows "${label}" in the tree, the dashboard and the command line`, () => {
      const change = { status, isFine: false, fact: { type, offset: 17, count: 2, at: 0 } };
      const group = { ...createProgress(change), groupId: 'billing' };
      assert.equal(rowText(change), `${label} · lag 3`);
      assert.equal(toStatusText(group, l10n).label, label);
      assert.equal(describeGroupFacts([group], l10n)[0]?.split('.')[0], `Group "billing": ${label}, lag 3`);
    });

  it('keeps the fact of a caught-up partition while another partition is being read', () => {
    const fact = { type: 'startedLate', offset: 2, count: 2 } as const;
    const group = createProgress({ status: 'caught-up', waiting: 0, fact });
    assert.match(noteText(group, l10n) ?? '', /^Partition 1: Started at offset 2/);
    assert.match(describeGroupFacts([group], l10n).join(), /reading, lag 2\. .*Started at offset 2/);
  });

  it('names the blocked partition before the dead letters of a group', () => {
    const group = { ...createProgress(retrying), groupId: 'billing' };
    const [plain] = describeGroupFacts([group], l10n);
    const [line] = describeGroupFacts([group], l10n, new Map([['billing', ['1 dead letter.']]]));
    assert.match(plain ?? '', /offset \d+/);
    assert.equal(line, `${plain} 1 dead letter.`);
  });

  it('shows a check mark for a backlog only if the group catches up', () => {
    const marks = [60_000, undefined].map((catchUpMs) => {
      const pace = {
        processedPerSecond: 10,
        arrivingPerSecond: catchUpMs ? 5 : 12,
        catchUpMs,
        advice: undefined,
      };
      const group = { ...createProgress(), pace };
      return [progressIcon(group).icon, toStatusText(group, l10n).isFine];
    });
    assert.deepEqual(marks, [
      ['pass', true],
      ['circle-large-outline', false],
    ]);
  });

  it('warns about a group that has committed past a retried message', () => {
    const fact = { type: 'redeliveredAndCommitted', offset: 17, count: 10, at: 0 } as const;
    assert.equal(rowText({ isFine: false, fact }), 'committed after retries · lag 3');
    assert.ok(needsAttention(createProgress({ isFine: false, fact })));
  });

  it("explains a difference from Kafka's lag, unless a commit between two requests has caused it", () => {
    assert.equal(tooltip({}), '');
    assert.match(tooltip({ waiting: 0 }), /^Kafka's tools show lag 1\./);
    assert.equal(tooltip({ waiting: 0, from: 1001 }), '');
    assert.match(tooltip({}, offsets({ committed: undefined, lag: undefined })), /no lag without a commit/);
  });

  it('explains removed messages and offsets beyond the end', () => {
    const partitions = [...offsets({ removed: 50 }), ...offsets({ committed: 5000, lag: undefined })];
    assert.equal(
      rowText({}, partitions),
      'lag 3 · unread messages removed: 50 · offset beyond the end · reading',
    );
    assert.deepEqual(tooltip({}, partitions).split('\n'), [
      'Messages removed before they were read: 50.',
      'Partition 1: committed offset 5000 is beyond the end, 1001.',
      'auto.offset.reset determines where its consumers continue.',
    ]);
  });
});
