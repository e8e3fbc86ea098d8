/** Tests the texts that precede the deletion of messages. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import {
  findPurgeObstacle,
  listPurgeWarnings,
  type PurgePlan,
} from '../../../../src/services/admin/purge.ts';

function createPlan(change: object = {}): PurgePlan {
  return { topic: { name: 'loans' }, omitted: [], isOnlyCompacted: false, ...change } as never;
}

describe('the preview of a purge', () => {
  it('names the partitions that keep their messages', () => {
    const omitted = [{ topic: 'loans', partition: 2 }];
    assert.match(listPurgeWarnings(createPlan({ omitted }), l10n).join(), /keep their messages: loans-2/);
    assert.doesNotMatch(listPurgeWarnings(createPlan(), l10n).join(), /unavailable/);
  });

  it('rejects only a compacted topic', () => {
    assert.match(
      findPurgeObstacle(createPlan({ isOnlyCompacted: true }), l10n) ?? '',
      /compacted topic loans/,
    );
    assert.equal(findPurgeObstacle(createPlan(), l10n), undefined);
  });
});
