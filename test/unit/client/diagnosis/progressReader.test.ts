/** Tests the progress of groups, message counts and group conditions on a cluster that is not Eddy. */
import assert from 'node:assert/strict';
import { waitForCondition } from '../../../../src/client/diagnosis/groupCondition.ts';
import { ProgressReader } from '../../../../src/client/diagnosis/progressReader.ts';
import { OtherKafka, orders } from './otherKafka.ts';

describe('ProgressReader on another Kafka', () => {
  it('does not count transaction markers', async () => {
    const kafka = new OtherKafka();
    const offsets = await kafka.offsets();
    assert.deepEqual(await kafka.reader.countMessages(offsets), [
      { ...orders, count: 4, isApproximate: false },
    ]);
    kafka.committed = 5;
    const expected = { status: 'caught-up', waiting: 0, isApproximate: false, isFine: true, fact: undefined };
    assert.deepEqual(await kafka.poll(), expected);
  });

  it('reports a commit that does not move, without claiming a delivery', async () => {
    const kafka = new OtherKafka();
    const reading = { status: 'reading', waiting: 4, isApproximate: false, isFine: false, fact: undefined };
    assert.deepEqual(await kafka.poll(), reading);
    assert.deepEqual(await kafka.poll(15_000), { ...reading, fact: 'oldMessage' });
    assert.deepEqual(await kafka.poll(60_000), {
      ...reading,
      status: 'not-committing',
      fact: 'slowOrBlocked',
    });
    assert.equal(kafka.readCount, 1);
  });

  it('does not call a group that commits every minute not committing, whenever `doctor` starts', async () => {
    const messages = Array.from({ length: 200 }, (_, offset) => offset);
    for (let start = 0; start < 60; start += 10) {
      const kafka = Object.assign(new OtherKafka(), { messages });
      for (let second = start; second <= start + 90; second += 2, kafka.now += 2_000) {
        const age = second % 60;
        Object.assign(kafka, { end: second + 1, committed: second - age, messageAgeMs: age * 1_000 });
        const { groups } = await kafka.reader.poll([await kafka.describeGroup()], {
          readsMessages: 'stalls',
        });
        assert.equal(groups[0]?.status, 'reading', `start ${start}, second ${second}`);
      }
    }
  });

  it('marks offsets that it cannot read as approximate, and does not blame the consumer for them', async () => {
    const kafka = Object.assign(new OtherKafka(), { isReadable: false, committed: 5 });
    await kafka.poll();
    const expected = { status: 'reading', waiting: 1, isApproximate: true, isFine: false, fact: undefined };
    assert.deepEqual(await kafka.poll(20_000), expected);
  });

  it('reads no messages for a group that advances', async () => {
    const kafka = Object.assign(new OtherKafka(), { committed: 6 });
    await kafka.poll();
    for (let poll = 0; poll < 3; poll++) {
      kafka.committed += 10;
      kafka.end = kafka.committed + 7;
      const expected = { status: 'reading', waiting: 7, isApproximate: true, isFine: true, fact: undefined };
      assert.deepEqual(await kafka.poll(5_000), expected);
    }
    assert.equal(kafka.readCount, 0);
  });

  it('counts only later messages for a group without a commit', async () => {
    const kafka = Object.assign(new OtherKafka(), { committed: undefined });
    const unknown = { status: 'reading', waiting: undefined, isApproximate: true, isFine: false };
    assert.deepEqual(await kafka.poll(), { ...unknown, fact: 'unknownStart' });
    Object.assign(kafka, { messages: [...kafka.messages, 6], end: 7 });
    await kafka.poll(5_000);
    const expected = { ...unknown, status: 'not-committing', waiting: 1, fact: 'notCommitted' };
    await kafka.poll(15_000);
    assert.deepEqual(await kafka.poll(60_000), expected);
  });

  for (const [state, status] of [
    ['Stable', 'unassigned'],
    ['Empty', 'stopped'],
  ] as const)
    it(`does not report lag 0 for a group that is ${status} and has never read a partition`, async () => {
      const unowned = { topic: 'orders', partition: 1, end: 0 };
      const kafka = Object.assign(new OtherKafka(), { state, committed: 6, unowned });
      assert.equal((await kafka.poll()).waiting, 0);
      unowned.end = 2;
      assert.partialDeepStrictEqual(await kafka.poll(), { status, waiting: undefined });
      kafka.committed = 0;
      assert.equal((await kafka.poll()).isApproximate, true);
    });

  it('reads no messages to estimate the progress', async () => {
    const kafka = new OtherKafka();
    const [group] = await kafka.reader.addProgress([await kafka.describeGroup()], { readsMessages: false });
    assert.deepEqual([group?.progress?.waiting, kafka.readCount], [6, 0]);
  });

  it('does not call a group without members stopped while its commits advance', async () => {
    const kafka = Object.assign(new OtherKafka(), { state: 'Empty' });
    // The consumer has not assigned this partition to itself.
    kafka.unowned = { topic: 'orders', partition: 1, end: 2 };
    const statuses: unknown[] = [];
    for (const committed of [0, 1, 6])
      statuses.push((await Object.assign(kafka, { committed }).poll(5_000)).status);
    assert.deepEqual(
      [...statuses, (await kafka.poll(60_000)).status],
      ['stopped', 'stopped', 'caught-up', 'stopped'],
    );
  });
});

describe('waitForCondition on another Kafka', () => {
  const profile = { id: 'x', name: 'x', bootstrapServers: [] };
  const check = (changes: Partial<OtherKafka>, isCaughtUp = true) => {
    const service = Object.assign(new OtherKafka(), changes, { profile });
    const options = { timeoutMs: 0, reader: new ProgressReader(service) };
    return waitForCondition(service, { groupId: 'billing', isCaughtUp }, options);
  };

  it('requires a stable group with partitions', async () => {
    assert.equal(await check({}, false), undefined);
    assert.match((await check({ state: 'Dead' })) ?? '', /does not exist/);
    assert.match((await check({ state: 'Reconciling' })) ?? '', /rebalance/);
    assert.match((await check({ hasPartition: false })) ?? '', /No partition/);
  });

  it('requires an owner for each subscribed partition in which messages wait', async () => {
    const group = { committed: 6, subscribedTopics: ['orders', 'refunds'] };
    for (const unowned of [
      { topic: 'orders', partition: 1, end: 2 },
      { topic: 'refunds', partition: 0, end: 2 },
    ]) {
      for (const item of [unowned, { ...unowned, committed: 1 }])
        assert.match(
          (await check({ ...group, unowned: item })) ?? '',
          /(?:orders-1|refunds-0): No member of the group reads/,
        );
      for (const change of [{ end: 0 }, { committed: 2 }, { topic: 'former', committed: 1 }])
        assert.equal(await check({ ...group, unowned: { ...unowned, ...change } }), undefined);
    }
  });

  it('requires a commit after the last message of each partition', async () => {
    assert.equal(await check({ committed: 5 }), undefined);
    assert.equal(await check({ committed: undefined, messages: [], end: 0 }), undefined);
    assert.match((await check({ committed: 1 })) ?? '', /orders-0 \(lag 3\)/);
    assert.match((await check({ committed: undefined })) ?? '', /lag unknown.*Kafka does not report/);
  });
});
