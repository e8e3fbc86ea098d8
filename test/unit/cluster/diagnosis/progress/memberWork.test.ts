/** Tests one consumer of several partitions: its status, its rate and the advice for its backlog. */
// @slow

import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import { describePace } from '../../../../../src/cluster/diagnosis/progress/describePace.ts';
import { describeStatus } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { GroupProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import {
  findNotableMessage,
  needsAttention,
} from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { stuckConsumer } from '../../../../../src/cluster/diagnosis/rules/stuckConsumer.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';
import { readGroups, summarize } from '../summarizeGroup.ts';

const client = fakeClient('app');
const topic = 'orders';

class Backlog {
  readonly cluster = new FakeCluster(stuckConsumer);
  readonly #offsets: { readonly topic: string; readonly partition: number; offset: number }[];

  constructor(counts: readonly number[], { reportsFetches = true, keyCount = 50 } = {}) {
    this.#offsets = counts.map((_, partition) => ({ topic, partition, offset: 0 }));
    this.cluster.reportsFetches = reportsFetches;
    this.cluster.createTopic(topic, counts.length);
    this.cluster.groups = [fakeGroup('billing', [fakeMember('app', ...this.#offsets)], this.#offsets)];
    for (const [partition, count] of counts.entries()) this.publish(partition, count, keyCount);
  }

  assign(partitionsByClientId: Readonly<Record<string, readonly number[]>>): void {
    const members = Object.entries(partitionsByClientId).map(([clientId, partitions]) =>
      fakeMember(clientId, ...partitions.map((partition) => ({ topic, partition }))),
    );
    this.cluster.groups = [fakeGroup('billing', members, this.#offsets)];
  }

  /** Adds a member with a backlog in another topic. */
  addAuditor(lag: number): void {
    const audit = { topic: 'audit', partition: 0 };
    const { members } = this.cluster.groups[0] ?? assert.fail();
    this.cluster.createTopic(audit.topic, 1);
    for (let index = 0; index < lag; index++) this.cluster.append(audit, {});
    this.#offsets.push({ ...audit, offset: 0 });
    this.cluster.groups = [fakeGroup('billing', [...members, fakeMember('auditor', audit)], this.#offsets)];
  }

  replaceMember(memberId: string, family: ClientFamily): this {
    const member = { ...fakeMember('app', ...this.#offsets), memberId, family };
    this.cluster.groups = [fakeGroup('billing', [member], this.#offsets)];
    return this;
  }

  /** Publishes messages, which the consumer fetches immediately. With a `keyCount` of 0, they have no key. */
  publish(partition: number, count: number, keyCount = 50): this {
    const { cluster } = this;
    const offset = cluster.getRange({ topic, partition })?.end ?? 0;
    for (let index = 0; index < count; index++)
      cluster.append(
        { topic, partition },
        keyCount === 0 ? {} : { key: Buffer.from(`key-${index % keyCount}`) },
      );
    if (!cluster.reportsFetches || count === 0) return this;
    cluster.observe({ type: 'fetched', client, topic, partition, offset });
    cluster.observe({
      type: 'fetchCompleted',
      client,
      delivered: [{ topic, partition, until: offset + count }],
    });
    return this;
  }

  /** Fetches the waiting messages three more times. */
  retry(partition: number): GroupProgress {
    const { offset } = this.#offsets[partition] ?? assert.fail();
    const until = this.cluster.getRange({ topic, partition })?.end ?? 0;
    for (let attempt = 0; attempt < 3; attempt++) {
      this.cluster.observe({ type: 'fetched', client, topic, partition, offset });
      this.cluster.observe({ type: 'fetchCompleted', client, delivered: [{ topic, partition, until }] });
      this.wait(1);
    }
    return this.wait(0);
  }

  wait(seconds: number): GroupProgress {
    for (let second = 0; second < seconds; second++) {
      if (this.cluster.reportsFetches) this.cluster.sendHeartbeats();
      this.cluster.run(1);
    }
    return readGroups(this.cluster)[0] ?? assert.fail();
  }

  /** Commits `count` more messages after the given time. */
  process(partition: number, count: number, seconds: number): GroupProgress {
    this.wait(seconds);
    (this.#offsets[partition] ?? assert.fail()).offset += count;
    return this.wait(0);
  }
}

function showStatus(progress: GroupProgress): string {
  return (needsAttention(progress) ? '! ' : '') + describeStatus(progress, englishFormatter);
}

function showPace({ pace }: GroupProgress): string {
  return describePace(pace ?? assert.fail('no pace'), englishFormatter);
}

describe('A backlog with retries', () => {
  it('retains its estimate and advice during a short retry, and after it', () => {
    const backlog = new Backlog([1_000, 1_000]);
    for (let step = 0; step < 12; step++) backlog.process(step % 2, 20, 2);
    const samples = [backlog.retry(0), backlog.process(0, 20, 1)];
    assert.deepEqual(samples.map(showStatus), ['! retrying', '! committed after retries']);
    for (const sample of samples) assert.match(showPace(sample), /catches up in about .* More consumers/);
  });

  for (const owners of [{ app: [0, 1] }, { app: [0], other: [1] }])
    it(`has no estimate if a small partition is stuck (members: ${Object.keys(owners)})`, () => {
      const backlog = new Backlog([150, 2_000]);
      backlog.assign(owners);
      for (let step = 0; step < 12; step++) backlog.process(step % 2, 20, 2);
      for (let step = 0; step < 5; step++) {
        backlog.process(1, 20, 1);
        backlog.retry(0);
      }
      const { status, pace } = backlog.wait(0);
      assert.deepEqual([status, pace], ['retrying', undefined]);
    });
});

describe('A pace without an estimate', () => {
  it('rules out catching up only if messages arrive at least as fast as they are processed', () => {
    const pace = { arrivingPerSecond: 3.7, catchUpMs: undefined, advice: undefined };
    const show = (processedPerSecond: number): string =>
      describePace({ ...pace, processedPerSecond }, englishFormatter);
    assert.match(show(3.89), /arrive\. It catches up very slowly or not at all\.$/);
    assert.match(show(3.7), /arrive\. It does not catch up at this rate\.$/);
  });
});

for (const reportsFetches of [true, false])
  describe(`A member with a backlog on ${reportsFetches ? 'an Eddy' : 'another'} cluster`, () => {
    const start = (...counts: number[]): Backlog => new Backlog(counts, { reportsFetches });

    it('is slow or blocked before its first commit, and gets a warning after five minutes', () => {
      const backlog = start(40, 40, 40);
      assert.equal(showStatus(backlog.wait(15)), 'slow or blocked');
      assert.match(summarize(backlog.wait(0)), /^not-committing 120 A consumer has (received )?120 /);
      assert.equal(showStatus(backlog.wait(285)), '! slow or blocked');
      assert.equal(findNotableMessage(backlog.wait(0)), undefined);
    });

    it('is working between whole batches, until a batch takes twice as long', () => {
      const backlog = start(100, 100, 100);
      assert.equal(summarize(backlog.process(0, 100, 30)), 'reading ✓ 200');
      backlog.process(1, 100, 30);
      assert.equal(
        showPace(backlog.wait(10)),
        'Works through its backlog at 3.3 messages/s. It catches up in about 20 s. More consumers would help, up to 3, one per partition.',
      );
      assert.equal(summarize(backlog.wait(45)), 'reading ✓ 100');
      assert.equal(showStatus(backlog.wait(6)), 'slow or blocked');
      assert.equal(backlog.wait(0).pace, undefined);
    });

    it('is slow or blocked when its automatic commits end', () => {
      const backlog = start(200, 200);
      for (let step = 0; step < 8; step++) assert.ok(backlog.process(0, 15, 5).isFine);
      assert.equal(showStatus(backlog.wait(15)), 'slow or blocked');
    });

    it('is reported for a partition that it keeps skipping', () => {
      const backlog = start(0, 100);
      for (let step = 0; step < 8; step++) backlog.publish(0, 1).process(0, 1, 2);
      assert.match(summarize(backlog.wait(0)), /^not-committing 100 orders-1: /);
      assert.equal(backlog.publish(0, 1).wait(1).partitions[0]?.pace, undefined);
    });

    it('has a finding if it stops at an unusual message, while it works in another partition', () => {
      const backlog = start(1_000, 100);
      const [unusual] = backlog.cluster.readMessages({ topic, partition: 1 }, 20, 1);
      Object.assign(unusual ?? assert.fail(), { value: Buffer.from('plain text') });
      backlog.process(1, 20, 2);
      for (let step = 0; step < 4; step++) backlog.process(0, 10, 5);
      const label = reportsFetches ? 'stuck on a message' : 'slow or blocked';
      assert.partialDeepStrictEqual(backlog.cluster.run(), [{ label }]);
    });

    it('is still reported after a single commit in another partition', () => {
      const backlog = start(0, 1);
      backlog.wait(20);
      assert.equal(showStatus(backlog.publish(0, 1).process(0, 1, 1)), '! not committing');
    });

    for (const [family, seconds] of [
      ['java', 20],
      ['java', 280],
      ['kafkajs', 140],
    ] as const)
      it(`has a rate after a restart of ${family} that interrupts a batch of ${seconds} s`, () => {
        const backlog = start(400, 100, 100).replaceMember('first', family);
        backlog.wait(seconds);
        backlog.replaceMember('second', family).process(0, 5, 5);
        for (let step = 0; step < 65; step++) assert.equal(showStatus(backlog.process(0, 5, 5)), 'reading');
        assert.match(showPace(backlog.wait(0)), / at 1 message/);
      });

    for (const [family, seconds, count, expected] of [
      ['java', 300, 100, '! slow or blocked'],
      ['java', 20, 1, '! not committing'],
      ['kafkajs', 150, 100, 'slow or blocked'],
    ] as const)
      it(`inherits a stall of ${seconds} s from ${family}, although it commits elsewhere`, () => {
        const backlog = start(0, count).replaceMember('first', family);
        backlog.wait(seconds);
        backlog.replaceMember('second', family).publish(0, 100);
        for (let step = 0; step < 4; step++) backlog.process(0, 5, 5);
        assert.equal(showStatus(backlog.wait(0)), expected);
      });

    it('falls behind a faster producer, but not after one burst', () => {
      const backlog = start(100);
      for (let step = 0; step < 7; step++) backlog.process(0, 10, 5);
      assert.ok(backlog.publish(0, 200).process(0, 10, 5).isFine);
      for (let step = 0; step < 7; step++) backlog.publish(0, 20).process(0, 10, 5);
      assert.equal(showStatus(backlog.wait(0)), '! falling behind');
      assert.match(
        showPace(backlog.wait(0)),
        /2 messages\/s, while 4\/s arrive. It does not .* add partitions/,
      );
      assert.equal(findNotableMessage(backlog.wait(0)), undefined);
    });
  });

describe('An uneven burst for three consumers', () => {
  /** Each partition has 500 finished messages. Partition 1 is slow, and the others finish immediately. */
  function advise(counts: readonly number[], keyCount = 50, earlierCounts = [500, 500, 500]): string {
    const backlog = new Backlog(earlierCounts, { reportsFetches: false });
    backlog.assign({ a: [0], b: [1], c: [2] });
    for (const [partition, count] of earlierCounts.entries()) backlog.process(partition, count, 1);
    backlog.wait(5);
    for (const [partition, count] of counts.entries()) backlog.publish(partition, count, keyCount);
    for (const partition of [0, 2]) backlog.process(partition, counts[partition] ?? 0, 0);
    for (let step = 0; step < 5; step++) backlog.process(1, 10, 4);
    return showPace(backlog.wait(0)).replace(/^.* catches up in about [^.]+\. /, '');
  }

  for (const counts of [
    [0, 300, 0],
    [20, 300, 1],
  ])
    it(`names the partition that has received it, with ${counts}`, () => {
      assert.equal(
        advise(counts),
        'Most of the lag is in orders-1, which only one consumer can read. Make the consumer faster, or spread the messages more evenly.',
      );
    });

  it('names missing keys as the cause', () => {
    assert.match(advise([0, 300, 0], 0), /^Most of the lag is in orders-1.* no key\. Distinct keys spread/);
  });

  it('names the partition and the missing keys in a new topic', () => {
    const advice = advise([0, 300, 0], 0, [0, 0, 0]);
    assert.match(advice, /^Most of the lag is in orders-1.* has empty partitions.* no key\./);
  });

  it('does not advise more partitions if only one of them is idle', () => {
    assert.match(advise([300, 300, 0]), /^orders-1 has a backlog, while some partitions .* more evenly\.$/);
  });

  it('names the partition if it has few keys', () => {
    assert.match(advise([0, 300, 0], 2), /^Most of the lag is in orders-1.* too few keys/);
  });

  it('gives the owners of the small partitions the same advice', () => {
    const backlog = new Backlog([80, 1_000, 80], { reportsFetches: false });
    backlog.assign({ a: [0], b: [1], c: [2] });
    for (let step = 0; step < 15; step++) backlog.process(step % 3, 4, 2);
    const advice = backlog.wait(0).partitions.map(({ pace }) => pace?.advice);
    assert.partialDeepStrictEqual(advice, new Array(3).fill({ type: 'hotPartition', partition: 1 }));
  });

  it('does not name a partition that handles many messages without a backlog', () => {
    const backlog = new Backlog([20, 300, 0], { reportsFetches: false });
    backlog.assign({ a: [0], b: [1], c: [2] });
    for (let step = 0; step < 20; step++) {
      backlog.publish(0, 200).process(0, 200, 1);
      backlog.process(1, 4, 1);
    }
    assert.doesNotMatch(showPace(backlog.wait(0)), /orders-0/);
  });

  it('names no partition if all have a similar lag, although one has received most messages', () => {
    const backlog = new Backlog([190, 2_000, 190], { reportsFetches: false });
    backlog.assign({ a: [0], b: [1], c: [2] });
    for (let step = 0; step < 30; step++) backlog.process(step % 3, step % 3 === 1 ? 180 : 2, 1);
    assert.match(showPace(backlog.wait(0)), /or add partitions/);
  });

  it('does not claim most of the lag for a partition that the only consumer has almost finished', () => {
    for (const keyCount of [1, 50]) {
      const backlog = new Backlog([190, 2_000, 190], { keyCount, reportsFetches: false });
      backlog.assign({ a: [0, 1, 2] });
      for (let step = 0; step < 30; step++) backlog.process(step % 3, step % 3 === 1 ? 190 : 2, 5);
      assert.match(showPace(backlog.wait(0)), /More consumers would help/);
    }
  });

  for (const [name, keyCount, assignment, expected] of [
    ['a partition', 50, { a: [0, 1], b: [2] }, /orders-1 has most of its consumer's lag.* more evenly/],
    ['a key', 1, { a: [0], b: [1], c: [2] }, /One key in orders-1 has most of that partition's lag/],
  ] as const)
    it(`does not claim most of the lag for ${name} if another consumer has more`, () => {
      const backlog = new Backlog([140, 8_000, 1_600], { keyCount, reportsFetches: false });
      backlog.assign(assignment);
      for (const counts of [...new Array(10).fill([2, 700, 20]), ...new Array(20).fill([2, 10, 20])])
        for (const [partition, count] of counts.entries()) backlog.process(partition, count, 2);
      const advice = showPace(backlog.wait(0));
      assert.doesNotMatch(advice, /most of the lag/i);
      assert.match(advice, expected);
    });

  it('names the partition with most of the lag of its topic, although another topic has more', () => {
    const backlog = new Backlog([0, 8_000], { reportsFetches: false });
    backlog.addAuditor(1_000);
    for (const count of [...new Array(10).fill(700), ...new Array(20).fill(2)]) backlog.process(1, count, 6);
    const hot = backlog.wait(0).partitions.find((item) => item.topic === topic && item.partition === 1);
    assert.match(
      describePace(hot?.pace ?? assert.fail(), englishFormatter),
      /Most of the lag is in orders-1/,
    );
  });

  it('does not claim most of the lag for a partition if many small ones have more together', () => {
    const counts = [1_000, ...new Array<number>(15).fill(95)];
    const backlog = new Backlog(counts, { reportsFetches: false });
    backlog.assign(Object.fromEntries(counts.map((_, partition) => [`app-${partition}`, [partition]])));
    for (let step = 0; step < 8; step++)
      for (const partition of counts.keys()) backlog.process(partition, 2, partition === 0 ? 3 : 0);
    assert.match(showPace(backlog.wait(0)), /orders-0 has a backlog, while some partitions/);
  });

  it('names the partition whose offset was reset', () => {
    const backlog = new Backlog([500, 500, 500], { reportsFetches: false });
    backlog.assign({ a: [0], b: [1], c: [2] });
    for (const partition of [0, 1, 2]) backlog.process(partition, 500, 1);
    backlog.wait(5);
    backlog.process(1, -400, 1);
    for (let step = 0; step < 5; step++) backlog.process(1, 10, 4);
    assert.match(showPace(backlog.wait(0)), /Most of the lag is in orders-1/);
  });

  it('counts a partition that has finished its share as busy', () => {
    assert.match(advise([300, 300, 100]), /or add partitions/);
  });
});

describe('A backlog', () => {
  it('does not explain the wait in a partition that has stopped in the middle of a delivery', () => {
    const backlog = new Backlog([1_000, 100]);
    backlog.process(1, 10, 5);
    for (let step = 0; step < 4; step++) backlog.process(0, 10, 5);
    assert.match(summarize(backlog.wait(0)), /^not-committing 1050 orders-1: /);
  });

  it('that follows a single message has a rate after its first batch, and no arrivals', () => {
    const backlog = new Backlog([1]);
    backlog.wait(4);
    const { pace } = backlog.publish(0, 600).process(0, 500, 46);
    assert.partialDeepStrictEqual(pace, { processedPerSecond: 10, arrivingPerSecond: 0 });
  });

  it('stays slow or blocked if the member commits a much newer message elsewhere', () => {
    const backlog = new Backlog([0, 100]);
    backlog.wait(20);
    assert.equal(showStatus(backlog.publish(0, 1).process(0, 1, 1)), 'slow or blocked');
  });

  it('has no total rate while the rate of a member that is behind is unknown', () => {
    const getRate = (secondCount: number): number | undefined => {
      const backlog = new Backlog([300, secondCount], { reportsFetches: false });
      backlog.assign({ first: [0], second: [1] });
      backlog.process(0, 10, 5);
      return backlog.process(0, 10, 5).pace?.processedPerSecond;
    };
    assert.deepEqual([getRate(300), getRate(2)], [undefined, 2]);
  });

  it('in one partition is not helped by consumers, and with one key not by partitions either', () => {
    const advise = (keyCount: number) =>
      showPace(new Backlog([10, 300, 10], { keyCount }).process(1, 20, 10));
    assert.match(advise(1), /One key in orders-1/);
    assert.match(advise(2), /Most of the lag is in orders-1/);
  });

  for (const [name, counts, keyCount, assignment, expected] of [
    ['one key per consumer', [300, 300], 1, { a: [0], b: [1] }, /too few keys/],
    ['fewer keys than partitions', [300, 0, 300, 0], 1, { a: [0, 1], b: [2, 3] }, /too few keys/],
    ['two keys in one partition', [300, 0, 0], 2, { a: [0], b: [1], c: [2] }, /too few keys/],
    ['two keys and one consumer', [300, 0, 300, 0], 1, { a: [0, 1, 2, 3] }, /would help, up to 2,/],
    ['two keys at one of two consumers', [300, 300, 0, 0], 1, { a: [0, 1], b: [2, 3] }, /up to 4,/],
    ['two keys in every partition', [300, 300], 2, { a: [0], b: [1] }, /add partitions/],
    ['one large partition', [110, 1_000, 110], 50, { a: [0, 1, 2] }, /Most of the lag is in orders-1/],
    ['many keys', [300, 300], 50, { a: [0], b: [1] }, /add partitions/],
    ['unassigned new partitions', [300, 0], 50, { a: [0] }, /next metadata refresh/],
    ['assigned new partitions', [300, 0], 50, { a: [0], b: [1] }, /has empty partitions/],
  ] as const)
    it(`has advice for ${name}`, () => {
      const backlog = new Backlog(counts, { keyCount, reportsFetches: false });
      backlog.assign(assignment);
      for (let step = 0; step < 4; step++)
        for (const [partition, count] of counts.entries()) if (count > 0) backlog.process(partition, 10, 4);
      assert.match(showPace(backlog.wait(0)), expected);
    });

  it('with an unusual first message is a doubt, which a commit in another partition ends', () => {
    const backlog = new Backlog([100, 1]);
    const [first] = backlog.cluster.readMessages({ topic, partition: 1 }, 0, 1);
    Object.assign(first ?? assert.fail(), { value: Buffer.from('plain text') });
    backlog.publish(1, 99).wait(20);
    assert.partialDeepStrictEqual(backlog.cluster.run(), [{ label: 'slow or blocked' }]);
    backlog.process(0, 100, 10);
    backlog.wait(20);
    assert.deepEqual(backlog.cluster.run(), []);
  });
});
