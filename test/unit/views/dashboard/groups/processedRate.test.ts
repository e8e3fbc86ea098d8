import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { PartitionProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import {
  buildGroupTopicSnapshot,
  createLagSample,
} from '../../../../../src/views/dashboard/groups/groupTopicSnapshot.ts';
import { LagHistory } from '../../../../../src/views/dashboard/groups/lagHistory.ts';
import { detail, sampleGroupTopicSnapshot, topic } from '../../../webview/fixtures/sampleData.ts';
import { withProgress } from '../withProgress.ts';

/** Returns the rates of the group and of its first consumer, from a snapshot without new chart points. */
function getRatesWithoutCommit(status: PartitionProgress['status']): readonly unknown[] {
  const group = withProgress(detail, { status });
  const history = new LagHistory();
  for (const at of [0, 1_000]) history.add(createLagSample(group, topic, new Map(), at));
  const { processedPerSecond, consumers } = buildGroupTopicSnapshot({
    l10n: englishFormatter,
    detail: group,
    shownTopics: [topic],
    history,
    isLagRecorded: true,
    events: [],
    generation: null,
    rebalancingSince: null,
    practice: new Map(),
    since: 1_000,
  });
  return [processedPerSecond, consumers[0]?.perSecond];
}

describe('the rate of processed messages', () => {
  it('is unknown while a reading consumer has yet to commit its batch', () => {
    assert.deepEqual(getRatesWithoutCommit('reading'), [null, null]);
  });

  it('is zero for a consumer that is idle or stuck', () => {
    assert.deepEqual(getRatesWithoutCommit('caught-up'), [0, 0]);
    assert.deepEqual(getRatesWithoutCommit('not-committing'), [0, 0]);
  });

  it("is the sum of the consumers' rates", () => {
    const { processedPerSecond, consumers } = sampleGroupTopicSnapshot();
    const sum = consumers.reduce((total, { perSecond }) => total + (perSecond ?? 0), 0);
    assert.deepEqual([processedPerSecond?.toFixed(1), sum.toFixed(1)], ['83.4', '83.4']);
  });
});
