/** Tests the rows that `eddy topics` prints. */
import assert from 'node:assert/strict';
import { toTopicRow } from '../../../../src/cli/admin/topicsCommand.ts';
import type { TopicInfo } from '../../../../src/client/model.ts';

describe('toTopicRow', () => {
  const partitions = [0, 1].map((partition) => ({ partition, replicas: [1, 2, 3] }));
  const topic = { name: 'orders', partitions } as unknown as TopicInfo;

  it('reports an upper bound of the message count, which is exact only for an empty topic', () => {
    const line = { topic: 'orders', partitions: 2, replicas: 3 };
    assert.deepEqual(toTopicRow(topic, [3, 0]), { ...line, messages: 3, exact: false });
    assert.deepEqual(toTopicRow(topic, [0, 0]), { ...line, messages: 0, exact: true });
  });

  it('omits the message count if the count of a partition is missing', () => {
    const { messages, exact } = toTopicRow(topic, [3]);
    assert.deepEqual([messages, exact], [null, false]);
  });
});
