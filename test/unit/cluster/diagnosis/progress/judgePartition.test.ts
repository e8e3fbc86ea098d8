/** Tests the lag, status and note of a running consumer in unusual states of its partition. */
import assert from 'node:assert/strict';
import type { PartitionProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { ConsumerScenario, orders } from '../consumerScenario.ts';
import { repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';
import { readGroups, summarizeAfter } from '../summarizeGroup.ts';

function start(messageCount: number): ConsumerScenario {
  return new ConsumerScenario('java').publish(messageCount).start();
}

function startRemote(messageCount: number): ConsumerScenario {
  return Object.assign(new ConsumerScenario('java'), { isRemote: true }).publish(messageCount).start();
}

function readPartition(scenario: ConsumerScenario): PartitionProgress {
  scenario.run(0);
  return readGroups(scenario.cluster)[0]?.partitions[0] ?? assert.fail('no partition');
}

/** Lets time pass with a single update, and returns the summary. */
function jump(scenario: ConsumerScenario, seconds: number): string {
  scenario.run(0);
  scenario.cluster.now += (seconds - 1) * 1_000;
  return summarizeAfter(scenario, 1);
}

function setRange({ cluster }: ConsumerScenario, first: number, end: number, lastStable = end): void {
  cluster.ranges.set('orders-0', { start: first, end, lastStable });
}

describe('The retries of a group', () => {
  it('no longer count after an offset reset', () => {
    const scenario = start(1).fetch(0, 0, 0).commit(1);
    assert.match(summarizeAfter(scenario, 1), /repeatedly \(3 times\)/);
    assert.equal(summarizeAfter(scenario.stop().commit(0).start(), 1), 'reading 1');
    assert.match(summarizeAfter(scenario.fetch(0), 1), /^reading 1 orders-0: Received offset 0 at 2 s/);
  });

  it('become a stall when they end without a commit', () => {
    const scenario = start(1).fetch(0, 0, 0);
    assert.match(jump(scenario, 20), /^retrying 1/);
    assert.match(jump(scenario, 1), /^not-committing 1 .*repeatedly/);
  });

  it('are not a stall within the commit interval of Kafka Streams', () => {
    const scenario = Object.assign(start(1).fetch(0, 0, 0), { kind: 'streams' });
    assert.match(jump(scenario, 21), /^reading 1 .*repeatedly/);
  });

  it('of a committed message do not make the next one a retry', () => {
    assert.match(jump(start(2).fetch(0, 0, 0).commit(1), 1), /^reading 1 .*then committed past it/);
  });

  it('are limited to the latest ten, also if the latest one has a low offset', () => {
    const scenario = start(2).fetch(0);
    repeat(40, (index) => {
      scenario.publish(1).fetch(index + 2, index + 2, index + 2);
      scenario.cluster.now++;
    });
    const { redeliveries } = readPartition(scenario.fetch(1, 1));
    assert.deepEqual(
      redeliveries.map(({ offset }) => offset),
      [33, 34, 35, 36, 37, 38, 39, 40, 41, 1],
    );
  });

  it('name the first message that the latest timeout has repeated', () => {
    const scenario = start(0);
    for (const offset of [0, 2]) {
      scenario
        .publish(2)
        .fetch(offset, offset + 2)
        .remove('sessionTimeout')
        .join()
        .fetch(offset);
      assert.doesNotMatch(jump(scenario.commit(offset), 1), new RegExp(`offset ${offset} again`));
      assert.match(jump(scenario.commit(offset + 2), 1), new RegExp(`offset ${offset} again`));
    }
  });

  for (const [offset, expected] of [
    [0, /^retrying 2/],
    [1, /^not-committing 2 A consumer has 2 waiting messages/],
  ] as const) {
    it(`count with a shared client ID only for an overdue next message (offset ${offset})`, () => {
      const scenario = start(2).commit(0);
      new PlayedConnection(scenario).readOffset('audit').fetch(0, 2);
      new PlayedConnection(scenario).fetch(0, 2).fetch(offset, 2).fetch(offset, 2);
      assert.doesNotMatch(jump(scenario, 14), /Received/);
      assert.match(jump(scenario, 1), expected);
    });
  }

  it('do not follow from single deliveries to three groups with one client ID', () => {
    const scenario = start(1);
    for (const groupId of ['audit', 'billing', 'shipping'])
      new PlayedConnection(scenario).readOffset(groupId).fetch(0, 1);
    assert.match(jump(scenario, 15), /^not-committing 1 .*Has not committed offset 0/);
    assert.equal(readPartition(scenario).position, 1);
  });
});

describe('A consumer that starts after the commit', () => {
  const restart = (): ConsumerScenario => new ConsumerScenario('java').publish(5).commit(1).start();
  const note = 'orders-0: Started at offset 4 instead of the committed offset 1. Skipped messages: 3.';

  it('is reported for five minutes after it has committed', () => {
    const scenario = restart().fetch(4);
    assert.equal(jump(scenario, 15), `not-committing 4 ${note}`);
    assert.equal(jump(scenario.commit(5), 285), `caught-up 0 ${note}`);
    assert.equal(jump(scenario, 1), 'caught-up ✓ 0');
  });

  it('has not skipped the messages that an earlier connection has received', () => {
    const scenario = restart();
    new PlayedConnection(scenario).fetch(1, 3).close();
    assert.match(jump(scenario.fetch(4), 1), /Skipped messages: 1\./);
  });

  const exceptions: Record<string, (scenario: ConsumerScenario) => unknown> = {
    'it moves back to the commit': (scenario) => scenario.fetch(4, 1),
    'its connection has closed': (scenario) => new PlayedConnection(scenario).fetch(4).close(),
    'the messages were deleted': (scenario) => setRange(scenario.fetch(4), 4, 5),
    'the fetch can belong to another group': (scenario) =>
      repeat(2, (index) => new PlayedConnection(scenario).readOffset('audit', 1).fetch(3 + index)),
    'the fetch is older than the owner': (scenario) => {
      jump(scenario.fetch(4), 6);
      scenario.remove().join();
    },
  };
  for (const [condition, play] of Object.entries(exceptions)) {
    it(`is not reported if ${condition}`, () => {
      const scenario = restart();
      play(scenario);
      assert.doesNotMatch(jump(scenario, 1), /Skipped/);
    });
  }
});

describe('The lag of a partition', () => {
  it('is unknown for a commit beyond the end, until the consumer fetches inside the log', () => {
    const scenario = start(2);
    scenario.run(0);
    assert.equal(
      jump(scenario.publish(1).commit(9).fetch(9), 1),
      'reading ? orders-0: Has committed offset 9, but the partition ends at 3.',
    );
    assert.equal(readPartition(scenario.fetch(1)).waiting, 2);
  });

  it('counts from the log start or the later position if the commit has expired', () => {
    const scenario = start(6).commit(1);
    setRange(scenario, 3, 6);
    assert.partialDeepStrictEqual(readPartition(scenario), {
      from: 3,
      next: 3,
      waiting: 3,
      isApproximate: false,
    });
    assert.equal(readPartition(scenario.fetch(2)).from, 3);
    scenario.stop().run(1);
    assert.equal(readPartition(scenario.start().fetch(5)).from, 5);
    assert.equal(readPartition(scenario.commit(3)).from, 3);
  });

  it('counts from the start of the current owner, although the previous one is still connected', () => {
    const scenario = start(3).fetch(0);
    scenario.remove().run(1);
    assert.partialDeepStrictEqual(readPartition(scenario.publish(2).start().fetch(5)), {
      from: 5,
      position: 5,
    });
    scenario.stop().run(1);
    assert.equal(readPartition(scenario.start()).position, 3);
  });

  it('has the position of the connection with the latest fetch or response', () => {
    const scenario = start(9);
    const first = new PlayedConnection(scenario).fetch(0, 1);
    const second = new PlayedConnection(scenario).fetch(1, 2);
    scenario.run(1);
    first.fetch(3);
    assert.equal(readPartition(scenario).position, 3);
    scenario.run(1);
    second.receive(4);
    assert.equal(readPartition(scenario).position, 4);
  });

  it('is a lower bound on another Kafka without a commit, unless the partition was empty', () => {
    const [late, early] = [startRemote(2), startRemote(0)];
    assert.match(jump(late, 1), /^reading \? .*Kafka does not report where a consumer reads/);
    early.run(1);
    assert.partialDeepStrictEqual(readPartition(late.publish(1)), { waiting: 1, isApproximate: true });
    assert.partialDeepStrictEqual(readPartition(early.publish(1)), { waiting: 1, isApproximate: false });
  });

  it('includes an open transaction for a read_uncommitted consumer', () => {
    const scenario = start(6).commit(1);
    setRange(scenario, 0, 6, 2);
    assert.partialDeepStrictEqual(readPartition(scenario.fetch(1)), { waiting: 4, isApproximate: true });
    assert.partialDeepStrictEqual(readPartition(scenario.fetch(6)), { waiting: 5, isApproximate: true });
    assert.equal(readPartition(scenario.commit(4)).waiting, 2);
    assert.equal(jump(scenario.commit(6), 20), 'reading ✓ 0');
  });

  it('belongs to a stopped group as soon as the process has exited', () => {
    const scenario = start(5).commit(0);
    scenario.run(1);
    scenario.cluster.now += 700;
    assert.partialDeepStrictEqual(readGroups(scenario.exit().cluster), [
      { status: 'stopped', waiting: 5, fact: { type: 'disconnected', exitDelayMs: 1_700 } },
    ]);
  });

  it('is the reported one for a share group, which never has an overdue commit', () => {
    const scenario = Object.assign(start(5).commit(0), { kind: 'share' });
    assert.match(jump(scenario, 60), /^reading 5 .*cannot see whether the consumers/);
    const { cluster } = scenario;
    cluster.groups = cluster.groups.map((group) => ({
      ...group,
      offsets: [{ ...orders, offset: 0, lag: 2 }],
    }));
    assert.partialDeepStrictEqual(readGroups(cluster), [{ waiting: 2, isApproximate: false }]);
    cluster.topics = [];
    assert.match(jump(scenario, 1), /^reading \? .*no leader/);
  });

  it('is fine for a share group only after an acknowledgement, and not after an expired lock', () => {
    const scenario = Object.assign(startRemote(10).commit(0), { kind: 'share' });
    scenario.run(0);
    const { cluster } = scenario;
    const isFineAt = (offset: number, lag: number, end: number): boolean | undefined => {
      cluster.now += 600_000;
      setRange(scenario, 0, end);
      cluster.groups = cluster.groups.map((group) => ({ ...group, offsets: [{ ...orders, offset, lag }] }));
      return readGroups(cluster)[0]?.isFine;
    };
    assert.equal(isFineAt(0, 10, 10), false);
    assert.equal(isFineAt(0, 6, 10), true, 'an acknowledgement changes only the lag');
    assert.equal(isFineAt(4, 6, 10), false, 'an expired lock stores the start offset');
    assert.equal(isFineAt(4, 8, 13), false, 'a message arrives between the two requests');
    assert.equal(isFineAt(6, 12, 20), true, 'the group works while its lag grows');
    assert.equal(isFineAt(0, 20, 20), false, 'the offsets are reset');
    assert.equal(isFineAt(1, 28, 30), true, 'the group works after the reset');
  });

  it('has no age without a timestamp, and no negative age', () => {
    const { now } = start(0).cluster;
    const progress = [now - 20_000, now + 1_000, -1].map((timestamp) =>
      readPartition(startRemote(0).publish(1, { timestamp }).commit(0)),
    );
    assert.deepEqual(
      progress.map(({ oldestAgeMs }) => oldestAgeMs),
      [20_000, 0, undefined],
    );
    assert.deepEqual(
      progress.map(({ fact }) => fact?.type),
      ['oldMessage', undefined, undefined],
    );
  });
});

describe('The wait of a group', () => {
  it('starts again with each open transaction, and names the oldest one of the partition', () => {
    const scenario = start(0).commit(0);
    setRange(scenario, 0, 2, 0);
    assert.match(jump(scenario, 10), /^waiting-for-transaction 1 .*since 0 s or longer/);
    setRange(scenario, 0, 2, 1);
    assert.equal(jump(scenario, 9), 'reading ✓ 0');
    const other = { ...orders, partition: 1 };
    scenario.cluster.openTransactions = [
      { transactionalId: 'newer', startedAt: 3, partitions: [orders] },
      { transactionalId: 'older', startedAt: 2, partitions: [other, orders] },
      { transactionalId: 'unrelated', startedAt: 1, partitions: [other] },
    ];
    assert.match(jump(scenario, 1), /the transaction of older/);
    setRange(scenario, 0, 2);
    assert.equal(jump(scenario, 1), 'caught-up ✓ 0');
  });

  it('starts again if retention deletes the waiting message', () => {
    const scenario = startRemote(3).commit(0);
    assert.match(jump(scenario, 15), /^not-committing/);
    setRange(scenario, 1, 3);
    assert.match(jump(scenario, 14), /^reading/);
  });

  for (const [method, remainingSeconds] of [
    ['restartWaits', 15],
    ['suspendWaits', 5],
  ] as const) {
    it(`lasts another ${remainingSeconds} s after ${method}`, () => {
      const scenario = startRemote(1).commit(0);
      jump(scenario, 10);
      scenario.cluster.progress[method]();
      scenario.cluster.now += 60_000;
      assert.match(jump(scenario, remainingSeconds - 1), /^reading/);
      assert.match(jump(scenario, 1), /^not-committing/);
    });
  }

  it('is forgotten only with its own topic or group', () => {
    const scenario = startRemote(1).commit(0);
    const { cluster } = scenario;
    jump(scenario, 15);
    cluster.observe({ type: 'topicDeleted', topic: 'refunds' });
    cluster.progress.retain(new Set(['payment']));
    assert.match(jump(scenario, 1), /^not-committing/);
    cluster.observe({ type: 'topicDeleted', topic: 'orders' });
    assert.match(jump(scenario, 14), /^reading/);
    cluster.progress.retain(new Set());
    assert.match(jump(scenario, 14), /^reading/);
  });

  it('is no longer overdue after a commit while the partition is offline', () => {
    const scenario = start(2).commit(0);
    jump(scenario, 15);
    scenario.cluster.topics = [];
    assert.match(jump(scenario.commit(1), 1), /^reading \? .*no leader/);
  });

  it('is not a stall for a few unread offsets, which can be transaction markers', () => {
    const scenario = startRemote(11).commit(0);
    scenario.cluster.countMessages = (_, offset) => ({ count: 11 - offset, isApproximate: true });
    assert.match(jump(scenario, 15), /^not-committing 11/);
    assert.equal(jump(scenario.commit(1), 60), 'reading 10');
  });

  it('is overdue on another Kafka after twice the observed commit interval', () => {
    const scenario = startRemote(3).commit(0);
    jump(scenario, 20);
    assert.equal(jump(scenario.commit(1), 39), 'reading ✓ 2');
    assert.match(jump(scenario, 1), /^not-committing/);
  });

  it('has a fixed limit on a cluster that reports fetches', () => {
    const scenario = start(3).commit(0);
    jump(scenario, 40);
    assert.equal(jump(scenario.publish(9).commit(1), 1), 'reading ✓ 11');
    assert.match(jump(scenario, 14), /^not-committing/);
  });

  for (const event of ['an offset reset', 'a stop']) {
    it(`is no longer a growing lag after ${event}`, () => {
      const scenario = startRemote(3).commit(0);
      for (const offset of [0, 1, 2]) jump(scenario.publish(9).commit(offset), 10);
      assert.match(jump(scenario.publish(9).commit(3), 1), /^reading 36 .*growing since 10 s/);
      if (event === 'a stop') scenario.stop().run(1);
      else scenario.commit(0);
      assert.doesNotMatch(jump(scenario.start(), 1), /growing/);
    });
  }
});
