/**
 * Checks how the Messages view and `.kafka` consumers read transactions that KafkaJS writes to Apache Kafka.
 */
import assert from 'node:assert/strict';
import type { Transaction } from 'kafkajs';
import type { StoredRecord } from '../../../src/formats/messages/message.ts';
import { MessagesReader } from '../../../src/views/dashboard/messages/messagesReader.ts';
import { RecordStore } from '../../../src/views/dashboard/messages/recordStore.ts';
import { createTestTopic, openClient, read, text } from '../../conformance/eddy/clients.ts';
import { connectProducer } from '../../conformance/kafkajs/clients.ts';
import { cleanUp, eventually, unique } from '../../conformance/support.ts';

describe('a topic with transactions', () => {
  const clean = cleanUp();

  async function begin(topic: string, value: string): Promise<Transaction> {
    const transactionalId = unique('transaction');
    const producer = await connectProducer(clean, {
      transactionalId,
      idempotent: true,
      maxInFlightRequests: 1,
    });
    const transaction = await producer.transaction();
    await transaction.send({ topic, messages: [{ value: `${value} 1` }, { value: `${value} 2` }] });
    return transaction;
  }

  it('shows committed messages by default, and marks aborted and open ones when they are requested', async () => {
    const service = openClient(clean);
    const topic = await createTestTopic(clean, service, 1);
    await (await begin(topic, 'committed')).commit();
    await (await begin(topic, 'aborted')).abort();
    const open = await begin(topic, 'open');
    await service.produce([{ topic, key: undefined, value: Buffer.from('plain'), headers: [] }]);

    const show = async (uncommitted: boolean): Promise<() => readonly string[]> => {
      const store = new RecordStore({ records: 100, bytes: 1_000_000 }, undefined);
      const query = { topic, from: { kind: 'earliest' }, partitions: null, uncommitted } as const;
      const reader = new MessagesReader({
        service,
        query,
        partitions: [{ topic, partition: 0 }],
        store,
        onChange: () => undefined,
      });
      clean.defer(() => reader.cancel());
      await reader.run();
      await eventually('the end of the topic', () => reader.phase === 'live' || undefined);
      return () => store.list.all.map(formatRecord);
    };
    const committed = await show(false);
    const all = await show(true);
    const consumer = await read(clean, service, { topics: [topic], from: 'earliest' });
    await consumer.waitForCount(2);
    const committedValues = ['committed 1', 'committed 2'];
    assert.deepEqual(committed(), committedValues);
    assert.deepEqual(all(), [
      ...committedValues,
      'aborted 1: aborted',
      'aborted 2: aborted',
      'open 1: open',
      'open 2: open',
      'plain',
    ]);

    await open.commit();
    const later = [...committedValues, 'open 1', 'open 2', 'plain'];
    await eventually('the remaining messages', () => committed().length === later.length || undefined);
    await eventually('the end of the transaction', () => all().includes('open 1: committed') || undefined);
    await consumer.waitForCount(later.length);
    assert.deepEqual(committed(), later);
    assert.deepEqual(
      consumer.records.map(({ value }) => text(value)),
      later,
    );
  });
});

function formatRecord({ value, transaction }: StoredRecord): string {
  return transaction === undefined ? `${text(value)}` : `${text(value)}: ${transaction.outcome}`;
}
