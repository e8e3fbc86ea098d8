/** Describing logs and deleting records with @platformatic/kafka. */
import assert from 'node:assert/strict';
import { cleanUp, errorNames, eventually, expectFailure } from '../support.ts';
import { bytes, createTopic, openAdmin, openProducer, readAll, texts } from './clients.ts';

describe('@platformatic/kafka admin: logs', () => {
  const clean = cleanUp();

  async function topicWithRecords(): Promise<string> {
    const topic = await createTopic(clean);
    const values = ['a', 'b', 'c', 'd'];
    const messages = values.map((value) => ({ topic, partition: 0, value: bytes(value) }));
    await openProducer(clean).send({ messages });
    return topic;
  }

  it('deletes the records before an offset, and returns the new low watermark', async () => {
    const topic = await topicWithRecords();
    const partitions = [{ partition: 0, offset: 3n }];
    const admin = openAdmin(clean);
    // The metadata may name a leader before that broker has become the leader.
    const deleted = await eventually('the records are deleted', () =>
      admin.deleteRecords({ topics: [{ name: topic, partitions }] }),
    );
    assert.deepEqual(deleted, [{ name: topic, partitions: [{ partition: 0, lowWatermark: 3n }] }]);
    assert.deepEqual(texts(await readAll(clean, topic, 1)), ['d']);
  });

  it('fails to delete records beyond the end', async () => {
    const topic = await topicWithRecords();
    const partitions = [{ partition: 0, offset: 9n }];
    const deletion = openAdmin(clean).deleteRecords({ topics: [{ name: topic, partitions }] });
    assert.ok(errorNames(await expectFailure(deletion)).includes('OFFSET_OUT_OF_RANGE'));
  });

  it('describes the log of every replica', async () => {
    const topic = await topicWithRecords();
    const sizes = await eventually('three equal logs', async () => {
      const topics = [{ name: topic, partitions: [0] }];
      const described = await openAdmin(clean).describeLogDirs({ topics });
      const replicas = described.flatMap(({ results }) =>
        results.flatMap((result) => result.topics.flatMap(({ partitions }) => partitions)),
      );
      const replicaSizes = replicas.map(({ partitionSize }) => partitionSize);
      return replicaSizes.length === 3 && new Set(replicaSizes).size === 1 ? replicaSizes : undefined;
    });
    assert.ok((sizes[0] ?? 0n) > 60n);
  });
});
