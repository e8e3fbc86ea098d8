/** What `topics` says of a topic. */
import assert from 'node:assert/strict';
import { toTopicRow } from '../../../src/cli/topicsCommand.ts';
import type { TopicInfo } from '../../../src/client/model.ts';

describe('the line of a topic', () => {
  const partitions = [0, 1].map((partition) => ({ partition, replicas: [1, 2, 3] }));
  const topic = { name: 'orders', partitions } as unknown as TopicInfo;

  it('has the messages there can be, and is exact where there are none', () => {
    const line = { topic: 'orders', partitions: 2, replicas: 3 };
    assert.deepEqual(toTopicRow(topic, [3, 0]), { ...line, messages: 3, exact: false });
    assert.deepEqual(toTopicRow(topic, [0, 0]), { ...line, messages: 0, exact: true });
  });

  it('has no number that leaves a partition out', () => {
    const { messages, exact } = toTopicRow(topic, [3]);
    assert.deepEqual([messages, exact], [null, false]);
  });
});
