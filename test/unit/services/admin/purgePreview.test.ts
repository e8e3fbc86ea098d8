/** Tests the texts that precede the deletion of messages. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import {
  findPurgeObstacle,
  limitPurge,
  listPurgeWarnings,
  type PurgePlan,
} from '../../../../src/services/admin/purge.ts';

function createPlan(change: object = {}): PurgePlan {
  return {
    topic: { name: 'loans' },
    ranges: [],
    commits: [],
    omitted: [],
    isOnlyCompacted: false,
    ...change,
  } as never;
}

describe('the preview of a purge', () => {
  it('names the partitions that keep their messages', () => {
    const omitted = [{ topic: 'loans', partition: 2 }];
    assert.match(listPurgeWarnings(createPlan({ omitted }), '', l10n).join(), /keep their messages: loans-2/);
    assert.doesNotMatch(listPurgeWarnings(createPlan(), '', l10n).join(), /unavailable/);
  });

  it('names each group once whose commit the selected range passes', () => {
    const ranges = [0, 1].map((partition) => ({ partition, low: 0, high: 5 }));
    const commits = [
      { groupId: 'audit', partition: 0, committed: 5 },
      { groupId: 'fines', partition: 0, committed: 2 },
      { groupId: 'fines', partition: 1, committed: 0 },
      { groupId: 'mail', partition: 0, committed: 4 },
    ];
    const plan = createPlan({ ranges, commits });
    const preview = (selected: PurgePlan): string => listPurgeWarnings(selected, 'Hint.', l10n).join();
    assert.match(preview(plan), /out of range: fines, mail\..*earliest offset.*Hint\.$/);
    assert.match(preview(limitPurge(plan, 0, 4)), /out of range: fines\./);
    assert.doesNotMatch(preview(limitPurge(plan, 0, 2)), /group|Hint/);
  });

  it('does not hide a named group behind many generated ones', () => {
    const generated = Array.from({ length: 60 }, (_, index) => `console-consumer-${index}`);
    const commits = [...generated, 'mail'].map((groupId) => ({ groupId, partition: 0, committed: 0 }));
    const plan = createPlan({ ranges: [{ partition: 0, low: 0, high: 1 }], commits });
    assert.match(listPurgeWarnings(plan, '', l10n).join(), /out of range: mail, .* and 51 more/);
  });

  it('counts the folded groups that the purge affects', () => {
    const commits = ['a', 'b', 'mail', 'c'].map((groupId, committed) => ({
      groupId,
      partition: 0,
      committed,
    }));
    const plan = createPlan({
      ranges: [{ partition: 0, low: 0, high: 3 }],
      commits,
      foldedGroupIds: new Set(['a', 'b', 'c']),
    });
    assert.match(listPurgeWarnings(plan, '', l10n).join(), /range: mail, 2 stopped temporary groups\./);
    assert.match(
      listPurgeWarnings(limitPurge(plan, 0, 1), '', l10n).join(),
      /range: 1 stopped temporary group\./,
    );
  });

  it('advises restoring the policy, and never changing that of an internal topic', () => {
    const explain = (name: string): string =>
      findPurgeObstacle(createPlan({ topic: { name }, isOnlyCompacted: true }), l10n) ?? '';
    assert.match(explain('loans'), /"compact,delete".*back to "compact"/);
    for (const name of ['__consumer_offsets', '_schemas', 'fines-totals-changelog']) {
      assert.match(explain(name), /internal topic/);
      assert.doesNotMatch(explain(name), /policy|tombstone/);
    }
  });

  it('rejects only a compacted topic', () => {
    assert.match(
      findPurgeObstacle(createPlan({ isOnlyCompacted: true }), l10n) ?? '',
      /compacted topic loans/,
    );
    assert.equal(findPurgeObstacle(createPlan(), l10n), undefined);
  });
});
