/** Tests the rows that `eddy topics` prints. */
import assert from 'node:assert/strict';
import { toTopicRow } from '../../../../src/cli/admin/topicsCommand.ts';
import type { TopicInfo } from '../../../../src/client/model.ts';

describe('toTopicRow', () => {
  const partitions = [0, 1].map((partition) => ({ partition, replicas: [1, 2, 3] }));
  const topic = { name: 'orders', partitions } as unknown as TopicInfo;

  const count = (messageCount: number, isApproximate = false) => ({
    topic: 'orders',
    partition: 0,
    count: messageCount,
    isApproximate,
  });

  it('adds the counts of the partitions, and is exact only if each count is', () => {
    const line = { topic: 'orders', partitions: 2, replicas: 3, messages: 5 };
    assert.deepEqual(toTopicRow(topic, [count(3), count(2)]), { ...line, exact: true });
    assert.deepEqual(toTopicRow(topic, [count(3), count(2, true)]), { ...line, exact: false });
  });

  it('omits the message count if the count of a partition is missing', () => {
    const { messages, exact } = toTopicRow(topic, [count(3)]);
    assert.deepEqual([messages, exact], [null, false]);
  });
});
