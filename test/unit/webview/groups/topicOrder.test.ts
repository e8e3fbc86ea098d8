/** Tests which topic of a group expands automatically while its problems change. */
import assert from 'node:assert/strict';
import type { TopicLagRow } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { getWorstTopic, placeTopics } from '../../../../webview/groups/topicOrder.ts';
import { clusterLifetime } from '../../../../webview/page/lifetime.ts';
import { sampleGroupTopicSnapshot } from '../fixtures/sampleData.ts';

const problems = {
  none: { warning: null, problemPartition: undefined },
  behind: { warning: 'falling behind', problemPartition: undefined },
  stuck: { warning: 'may be stuck', problemPartition: 1 },
};

/** Shows a snapshot with the given problem in each topic, and returns the worst topic. */
function show(problemByTopic: Readonly<Record<string, keyof typeof problems>>, lag = 0): string | undefined {
  const sample = sampleGroupTopicSnapshot();
  const fields = { lag, isApproximate: false, timeLagMs: 0, isOld: false, idleCount: 0 };
  const topicRows = Object.entries(problemByTopic).map(
    ([topic, problem]): TopicLagRow => ({ topic, ...fields, ...problems[problem] }),
  );
  const partitions = topicRows.flatMap(({ topic }) => sample.partitions.map((row) => ({ ...row, topic })));
  placeTopics({ ...sample, topicRows, partitions });
  return getWorstTopic();
}

describe('the worst topic of a group', () => {
  beforeEach(() => clusterLifetime.end());

  it('stays the same while a warning moves between the topics, until one is stuck', () => {
    assert.equal(show({ orders: 'none', payments: 'none' }), undefined);
    assert.equal(show({ orders: 'behind', payments: 'none' }), 'orders');
    assert.equal(show({ orders: 'none', payments: 'behind' }), 'orders');
    assert.equal(show({ orders: 'behind', payments: 'stuck' }), 'payments');
    assert.equal(show({ orders: 'stuck', payments: 'stuck' }), 'payments');
  });

  it('stays the topic that opened because of its lag, if it has the first warning', () => {
    assert.equal(show({ orders: 'none', payments: 'none' }, 5), 'orders');
    assert.equal(show({ orders: 'behind', payments: 'none' }, 5), 'orders');
    assert.equal(show({ orders: 'none', payments: 'behind' }, 5), 'orders');
  });

  it('changes to the next stuck topic after the first one has recovered', () => {
    assert.equal(show({ orders: 'stuck', payments: 'none' }), 'orders');
    assert.equal(show({ orders: 'none', payments: 'none' }), 'orders');
    assert.equal(show({ orders: 'none', payments: 'stuck' }), 'payments');
  });

  it('changes if the topic is no longer shown', () => {
    assert.equal(show({ orders: 'stuck', payments: 'none' }), 'orders');
    assert.equal(show({ refunds: 'none', payments: 'behind' }), 'payments');
  });
});
