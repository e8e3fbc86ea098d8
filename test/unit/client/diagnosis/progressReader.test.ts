/** Tests the progress of groups, message counts and group conditions on a cluster that is not Eddy. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { waitForCondition } from '../../../../src/client/diagnosis/groupCondition.ts';
import { ProgressReader } from '../../../../src/client/diagnosis/progressReader.ts';
import { localError } from '../../../../src/client/errors.ts';
import type { GroupDetail } from '../../../../src/client/model.ts';
import type { StoredRecord } from '../../../../src/messages/message.ts';

const orders = { topic: 'orders', partition: 0 };

/** One partition and one group. Offsets below `end` that are not in `messages` are markers. */
class OtherKafka {
  now = 1_700_000_000_000;
  messages: readonly number[] = [0, 1, 3, 4];
  end = 6;
  committed: number | undefined = 0;
  state = 'Stable';
  hasPartition = true;
  subscribedTopics = ['orders'];
  /** A partition that no member owns. */
  unowned: { topic: string; partition: number; end: number; committed?: number } | undefined;
  isReadable = true;
  readCount = 0;
  readonly admin = { describeOpenTransactions: async () => [] };
  readonly reader = new ProgressReader(this, () => this.now);

  async eddy() {
    return undefined;
  }

  async offsets(topics: readonly string[] = ['orders']) {
    return [{ ...orders, end: this.end }, ...(this.unowned ? [this.unowned] : [])]
      .filter(({ topic }) => topics.includes(topic))
      .map(({ topic, partition, end }) => ({ topic, partition, low: 0, high: end }));
  }

  async read(...[{ ranges }, handlers]: Parameters<ClusterService['read']>) {
    this.readCount++;
    const { offset: from = 0, until = 0 } = ranges[0] ?? {};
    const records = this.messages
      .filter((offset) => this.isReadable && offset >= from && offset < until)
      .map((offset) => ({ ...orders, offset, timestamp: this.now - 1_000, storedSize: 10 }) as StoredRecord);
    const done = new Promise(setImmediate).then(() => {
      if (!this.isReadable) handlers.onError(localError('CLOSED', 'Not authorized.'));
      void handlers.onRecords(records);
      handlers.onEnd?.(orders);
    });
    return { done, pause() {}, resume() {}, async close() {} };
  }

  async describeGroup(): Promise<GroupDetail> {
    const { state, committed, end, subscribedTopics, unowned } = this;
    const assignment = this.hasPartition ? [{ topic: 'orders', partitions: [0] }] : [];
    const members =
      state === 'Empty' ? [] : [{ memberId: 'a', clientId: 'app', host: '', assignment, subscribedTopics }];
    const owned = { ...orders, start: 0, end, committed, lag: undefined, removed: 0, memberId: 'a' };
    const partitions =
      unowned?.committed === undefined ? [owned] : [owned, { ...owned, ...unowned, memberId: undefined }];
    return {
      groupId: 'billing',
      state,
      protocolType: 'consumer',
      protocol: '',
      coordinator: 1,
      members,
      partitions,
    };
  }

  async poll(afterMs = 0) {
    this.now += afterMs;
    const [group] = await this.reader.addProgress([await this.describeGroup()]);
    const { status, waiting, isApproximate, isFine, fact } = group?.progress ?? {};
    return { status, waiting, isApproximate, isFine, fact: fact?.type };
  }
}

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
    assert.deepEqual(await kafka.poll(15_000), {
      ...reading,
      status: 'not-committing',
      fact: 'notCommitted',
    });
    assert.equal(kafka.readCount, 1);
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
    assert.deepEqual(await kafka.poll(15_000), expected);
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
  const check = (changes: Partial<OtherKafka>, isCaughtUp = true) => {
    const service = Object.assign(new OtherKafka(), changes);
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
