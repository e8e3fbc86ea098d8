/**
 * KafkaJS transactions: atomic visibility, transactional offset commits, and fencing of the previous
 * producer.
 */
import assert from 'node:assert/strict';
import type { Admin, Producer, Transaction } from 'kafkajs';
import { cleanUp, eventually, expectFailure, unique } from '../support.ts';
import { connectAdmin, connectProducer, createTopic, readAll, texts } from './clients.ts';

describe('KafkaJS transactions', () => {
  const clean = cleanUp();

  const connect = (transactionalId: string): Promise<Producer> =>
    connectProducer(clean, { transactionalId, idempotent: true, maxInFlightRequests: 1 });

  it('are visible in full after a commit, and not at all after an abort', async () => {
    const [orders, payments] = [await createTopic(clean, 2), await createTopic(clean)];
    const producer = await connect(unique('t'));
    const aborted = await producer.transaction();
    await aborted.send({ topic: payments, messages: [{ value: 'never' }] });
    await aborted.abort();
    const committed = await producer.transaction();
    await committed.send({
      topic: orders,
      messages: [
        { value: 'a', partition: 0 },
        { value: 'b', partition: 1 },
      ],
    });
    await committed.send({ topic: payments, messages: [{ value: 'c' }] });
    await committed.commit();
    assert.deepEqual(texts(await readAll(clean, orders, 2)).toSorted(), ['a', 'b']);
    assert.deepEqual(texts(await readAll(clean, payments, 1)), ['c']);
  });

  it('commit group offsets atomically', async () => {
    const topic = await createTopic(clean);
    const groupId = unique('g');
    const admin = await connectAdmin(clean);
    const offset = async (): Promise<string | undefined> =>
      (await admin.fetchOffsets({ groupId, topics: [topic] }))[0]?.partitions[0]?.offset;
    const producer = await connect(unique('t'));
    const offsets = (to: string) => ({
      consumerGroupId: groupId,
      topics: [{ topic, partitions: [{ partition: 0, offset: to }] }],
    });
    const aborted = await producer.transaction();
    await aborted.sendOffsets(offsets('7'));
    await aborted.abort();
    assert.equal(await offset(), '-1');
    const committed = await producer.transaction();
    // Kafka rejects the request while it is still completing the previous transaction, and KafkaJS does not
    // retry.
    await eventually('the next transaction', () =>
      committed.sendOffsets(offsets('5')).then(
        () => true,
        () => undefined,
      ),
    );
    assert.equal(await offset(), '-1');
    await committed.commit();
    await eventually('the committed offset', async () => ((await offset()) === '5' ? true : undefined));
  });

  describe('that commit after a later change of their offsets', () => {
    let [topic, groupId] = ['', ''];
    let admin: Admin;

    const readOffsets = async (): Promise<readonly string[]> => {
      const [{ partitions } = { partitions: [] }] = await admin.fetchOffsets({ groupId, topics: [topic] });
      return partitions.toSorted((a, b) => a.partition - b.partition).map(({ offset }) => offset);
    };

    async function sendOffsets(offsets: Readonly<Record<number, string>>): Promise<Transaction> {
      const transaction = await (await connect(unique('t'))).transaction();
      const partitions = Object.entries(offsets).map(([key, offset]) => ({ partition: Number(key), offset }));
      await transaction.sendOffsets({ consumerGroupId: groupId, topics: [{ topic, partitions }] });
      return transaction;
    }

    /** The marker is written after the response. The offset of partition 1 shows that it has arrived. */
    async function commit(transaction: Transaction, secondOffset: string): Promise<string | undefined> {
      await transaction.commit();
      return await eventually('the marker', async () => {
        const [first, second] = await readOffsets();
        return second === secondOffset ? first : undefined;
      });
    }

    const reset = (offset: string): Promise<void> =>
      admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset }] });

    beforeEach(async () => {
      [topic, groupId] = [await createTopic(clean, 2), unique('g')];
      admin = await connectAdmin(clean);
    });

    it('keep a reset', async () => {
      const transaction = await sendOffsets({ 0: '9', 1: '1' });
      await reset('2');
      assert.equal(await commit(transaction, '1'), '2');
    });

    it('keep the offset of a later transaction', async () => {
      const earlier = await sendOffsets({ 0: '9', 1: '1' });
      const later = await sendOffsets({ 0: '4' });
      await later.commit();
      await eventually('the later offset', async () => (await readOffsets())[0] === '4' || undefined);
      assert.equal(await commit(earlier, '1'), '4');
    });

    it('do not restore the offsets of a deleted group', async () => {
      await reset('2');
      const transaction = await sendOffsets({ 0: '9', 1: '8' });
      await admin.deleteGroups([groupId]);
      const partitions = [{ partition: 1, offset: '1' }];
      await transaction.sendOffsets({ consumerGroupId: groupId, topics: [{ topic, partitions }] });
      assert.equal(await commit(transaction, '1'), '-1');
    });
  });

  it('are aborted when another producer takes over the transactional ID', async () => {
    const topic = await createTopic(clean);
    const id = unique('t');
    const old = await connect(id);
    const open = await old.transaction();
    await open.send({ topic, messages: [{ value: 'lost' }] });
    const next = await connect(id);
    const transaction = await next.transaction();
    await transaction.send({ topic, messages: [{ value: 'kept' }] });
    await transaction.commit();
    await expectFailure(open.commit());
    assert.deepEqual(texts(await readAll(clean, topic, 1)), ['kept']);
  });
});
