/**
 * Deleting records with KafkaJS. A consumer that reads from the beginning starts after the deleted records.
 */
import assert from 'node:assert/strict';
import type { KafkaJSDeleteTopicRecordsErrorTopic } from 'kafkajs';
import { cleanUp, errorNames, expectFailure } from '../support.ts';
import { connectAdmin, connectProducer, createTopic, readAll, texts } from './clients.ts';

describe('KafkaJS admin: records', () => {
  const clean = cleanUp();

  async function topicWithRecords() {
    const topic = await createTopic(clean);
    const producer = await connectProducer(clean);
    const values = ['a', 'b', 'c', 'd'];
    await producer.send({ topic, messages: values.map((value) => ({ value })) });
    const admin = await connectAdmin(clean);
    // Loads the metadata, because the client looks up leaders only in its cache.
    await admin.fetchTopicOffsets(topic);
    return { topic, admin };
  }

  it('deletes the records before an offset', async () => {
    const { topic, admin } = await topicWithRecords();
    await admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '3' }] });
    const [offsets] = await admin.fetchTopicOffsets(topic);
    assert.deepEqual([offsets?.low, offsets?.high], ['3', '4']);
    assert.deepEqual(texts(await readAll(clean, topic, 1)), ['d']);
  });

  it('deletes all records with offset -1', async () => {
    const { topic, admin } = await topicWithRecords();
    await admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '-1' }] });
    const [offsets] = await admin.fetchTopicOffsets(topic);
    assert.deepEqual([offsets?.low, offsets?.high], ['4', '4']);
  });

  it('rejects an offset beyond the end', async () => {
    const { topic, admin } = await topicWithRecords();
    const deletion = admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '9' }] });
    const failure = await expectFailure(deletion);
    // The client retries before it fails, and then wraps the error.
    const { partitions = [] } = (failure.cause ?? failure) as Partial<KafkaJSDeleteTopicRecordsErrorTopic>;
    assert.ok(errorNames(partitions[0]?.error).includes('OFFSET_OUT_OF_RANGE'), String(failure));
  });
});
