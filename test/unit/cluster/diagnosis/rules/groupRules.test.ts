/** Tests the rules about groups that receive no messages, and the code that runs all rules. */
import assert from 'node:assert/strict';
import { Diagnoser } from '../../../../../src/cluster/diagnosis/diagnoser.ts';
import type { Rule } from '../../../../../src/cluster/diagnosis/rule.ts';
import { mixedSubscriptions } from '../../../../../src/cluster/diagnosis/rules/mixedSubscriptions.ts';
import { openTransaction } from '../../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { skippedMessages } from '../../../../../src/cluster/diagnosis/rules/skippedMessages.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';

const orders = { topic: 'orders', partition: 0 };
const payments = { topic: 'payments', partition: 0 };

function createCluster<Evidence>(rule: Rule<Evidence>): FakeCluster<Evidence> {
  const cluster = new FakeCluster(rule);
  for (const partition of [orders, payments]) {
    cluster.createTopic(partition.topic);
    cluster.append(partition, {}, {}, {});
  }
  return cluster;
}

describe('skipped-messages', () => {
  function startGroup(groupId: string, fetchOffset: number, committed?: number) {
    const cluster = createCluster(skippedMessages);
    const client = fakeClient('kafkajs');
    cluster.groups = [fakeGroup(groupId, [fakeMember('kafkajs', orders)])];
    cluster.observe({ type: 'offsetRead', client, groupId, ...orders, offset: committed });
    cluster.observe({ type: 'fetched', client, ...orders, offset: fetchOffset });
    return cluster;
  }

  it('reports a new group that waits at the end, in the terms of its client', () => {
    const cluster = startGroup('billing', 3);
    assert.deepEqual(cluster.run(9), []);
    const [finding] = cluster.run(1);
    assert.match(
      `${finding?.message} ${finding?.fix}`,
      /billing .* end of orders.* up to 3\. .*fromBeginning/,
    );
  });

  it('ignores a group that starts at the beginning, resumes, or has a generated ID', () => {
    assert.deepEqual(startGroup('billing', 0).run(30), []);
    assert.deepEqual(startGroup('billing', 3, 3).run(30), []);
    for (const groupId of [
      'console-consumer-12',
      'live-3f2b8c1e-77aa-4d1c-9c1d-0242ac120002',
      'ui-1766745600',
    ])
      assert.deepEqual(startGroup(groupId, 3).run(30), []);
  });

  it('does not mistake the fetch of another group with the same client ID for the start', () => {
    const cluster = startGroup('billing', 3);
    cluster.observe({ type: 'fetched', client: fakeClient('kafkajs'), ...orders, offset: 0 });
    assert.deepEqual(cluster.run(30), []);
  });

  it('ignores a consumer that has read the messages, and requests its offsets before its first commit', () => {
    const cluster = startGroup('billing', 0);
    const client = fakeClient('kafkajs');
    cluster.observe({ type: 'fetchCompleted', client, delivered: [{ ...orders, until: 3 }] });
    cluster.observe({ type: 'offsetRead', client, groupId: 'billing', ...orders, offset: undefined });
    cluster.observe({ type: 'fetched', client, ...orders, offset: 3 });
    assert.deepEqual(cluster.run(30), []);
  });

  it('ignores a reply topic, whose old messages belong to earlier requests', () => {
    const cluster = createCluster(skippedMessages);
    const client = fakeClient('nestjs-consumer-client');
    const replies = { topic: 'orders.reply', partition: 0 };
    cluster.createTopic(replies.topic);
    cluster.append(replies, {});
    cluster.groups = [fakeGroup('mobile-client', [fakeMember(client.clientId, replies)])];
    cluster.observe({ type: 'offsetRead', client, groupId: 'mobile-client', ...replies, offset: undefined });
    cluster.observe({ type: 'fetched', client, ...replies, offset: 1 });
    assert.deepEqual(cluster.run(30), []);
  });

  it('ends when a message arrives or the offsets are reset', () => {
    const [receiving, reset] = [startGroup('billing', 3), startGroup('billing', 3)];
    assert.deepEqual([receiving.run(10).length, reset.run(10).length], [1, 1]);
    receiving.append(orders, {});
    reset.groups = [fakeGroup('billing', [fakeMember('kafkajs', orders)], [{ ...orders, offset: 0 }])];
    assert.deepEqual([receiving.run(), reset.run()], [[], []]);
  });

  it('counts the retained messages of each topic, and names the member that reads it', () => {
    const cluster = startGroup('billing', 3);
    const client = fakeClient('cashier');
    cluster.ranges.set('payments-0', { start: 1, end: 3, lastStable: 3 });
    cluster.groups = [fakeGroup('billing', [fakeMember('kafkajs', orders), fakeMember('cashier', payments)])];
    assert.equal(cluster.run(10).length, 1);
    cluster.observe({ type: 'offsetRead', client, groupId: 'billing', ...payments, offset: undefined });
    cluster.observe({ type: 'fetched', client, ...payments, offset: 3 });
    assert.deepEqual(
      cluster.run(10).map(({ subject, evidence }) => `${subject.clientId} ${evidence.skippedCount}`),
      ['kafkajs 3', 'cashier 2'],
    );
  });

  it('tracks the last ten groups of one client ID', () => {
    const cluster = createCluster(skippedMessages);
    const client = fakeClient('kafkajs');
    for (const groupId of 'abcdefghijk') {
      cluster.groups.push(fakeGroup(groupId, [fakeMember('kafkajs', orders)]));
      cluster.observe({ type: 'offsetRead', client, groupId, ...orders, offset: undefined });
    }
    cluster.observe({ type: 'fetched', client, ...orders, offset: 3 });
    assert.equal(
      cluster
        .run(10)
        .map(({ subject }) => subject.groupId)
        .join(''),
      'bcdefghijk',
    );
  });

  it('judges a restarted consumer by its latest start', () => {
    const cluster = startGroup('billing', 0);
    const client = fakeClient('kafkajs', 'kafkajs', 2);
    cluster.observe({ type: 'disconnected', client: fakeClient('kafkajs') });
    cluster.observe({ type: 'offsetRead', client, groupId: 'billing', ...orders, offset: undefined });
    cluster.observe({ type: 'fetched', client, ...orders, offset: 3 });
    assert.equal(cluster.run(10).length, 1);
  });

  it('ignores skipped offsets without a message, and a partition without a leader', () => {
    for (const change of [
      { readMessages: () => [] },
      { readMessages: () => undefined },
      { getRange: () => undefined },
    ]) {
      const cluster = startGroup('billing', 3);
      Object.assign(cluster, change);
      assert.deepEqual(cluster.run(10), []);
    }
  });

  it('lasts after a commit of the start offset, and while the client reads another topic', () => {
    const cluster = startGroup('billing', 3);
    const offsets = [
      { ...payments, offset: 0 },
      { ...orders, offset: 3 },
    ];
    cluster.groups = [fakeGroup('billing', [fakeMember('kafkajs', payments, orders)], offsets)];
    cluster.observe({ type: 'fetched', client: fakeClient('kafkajs'), ...payments, offset: 0 });
    assert.deepEqual(
      cluster.run(10).map(({ subject }) => `${subject.clientId} ${subject.topic}`),
      ['kafkajs orders'],
    );
  });
});

describe('mixed-subscriptions', () => {
  const idle = { ...fakeMember('billing'), subscription: ['payments'] };

  it('reports partitions that no subscriber owns', () => {
    const cluster = createCluster(mixedSubscriptions);
    cluster.groups = [fakeGroup('shop', [fakeMember('shipping', orders), idle])];
    assert.deepEqual(cluster.run(19), []);
    assert.match(
      cluster.run(1)[0]?.message ?? '',
      /orders \(shipping\); payments \(billing\)\. No member reads payments-0\./,
    );
  });

  it('ignores different subscriptions whose partitions are all read', () => {
    const cluster = createCluster(mixedSubscriptions);
    cluster.groups = [fakeGroup('shop', [fakeMember('shipping', orders), fakeMember('billing', payments)])];
    assert.deepEqual(cluster.run(60), []);
  });

  it('ignores a rolling deployment', () => {
    const cluster = createCluster(mixedSubscriptions);
    for (const step of [1, 2, 3]) {
      cluster.groups = [fakeGroup('shop', [fakeMember(`shipping-${step}`, orders), idle])];
      assert.deepEqual(cluster.run(15), []);
    }
  });

  it('does not count a partition as read if its owner does not subscribe to it', () => {
    const cluster = createCluster(mixedSubscriptions);
    const owner = { ...fakeMember('shipping', orders, payments), subscription: ['orders'] };
    cluster.groups = [fakeGroup('shop', [owner, idle])];
    cluster.run(10);
    cluster.groups = [fakeGroup('shop', [idle, owner])];
    cluster.run(5);
    cluster.groups = [fakeGroup('shop', [owner, idle])];
    assert.partialDeepStrictEqual(cluster.run(5)[0]?.subject, { topic: 'payments', clientId: 'billing' });
  });

  const mixed = fakeGroup('shop', [fakeMember('shipping', orders), idle]);
  const subscribe = (...subscription: string[]) => ({ ...fakeMember(subscription.join()), subscription });
  for (const [title, change] of [
    ['a rebalance', { state: 'PreparingRebalance' }],
    ['a group whose partitions the broker assigns', { kind: 'consumer' }],
    ['equal subscriptions', { members: [subscribe('orders', 'payments'), subscribe('payments', 'orders')] }],
    ['an unread topic that is empty', { members: [fakeMember('shipping', orders), subscribe('refunds')] }],
  ] as const) {
    it(`ignores ${title}, and waits again afterwards`, () => {
      const cluster = createCluster(mixedSubscriptions);
      cluster.createTopic('refunds');
      for (const [group, seconds] of [
        [mixed, 19],
        [{ ...mixed, ...change }, 20],
        [mixed, 19],
      ] as const) {
        cluster.groups = [group];
        assert.deepEqual(cluster.run(seconds), []);
      }
    });
  }

  it('lists at most five subscriptions, topics and partitions', () => {
    const cluster = createCluster(mixedSubscriptions);
    const topics = [...'abcdef'];
    for (const topic of topics) {
      cluster.createTopic(topic);
      cluster.append({ topic, partition: 0 }, {});
    }
    cluster.groups = [
      fakeGroup('shop', [{ ...idle, subscription: topics }, ...topics.map((topic) => subscribe(topic))]),
    ];
    assert.match(cluster.run(20)[0]?.message ?? '', /: a, b, c, d, e \(billing\); .* d \(d\)\. .* e-0, …\.$/);
  });

  it('ignores an unread partition without a leader', () => {
    const cluster = createCluster(mixedSubscriptions);
    cluster.groups = [mixed];
    cluster.getRange = () => undefined;
    assert.deepEqual(cluster.run(20), []);
  });
});

describe('open-transaction', () => {
  it('does not count the time in a debugger', () => {
    const cluster = createCluster(openTransaction);
    const partition = { topic: 'orders', partition: 0 };
    cluster.ranges.set('orders-0', { start: 0, end: 1, lastStable: 0 });
    cluster.groups = [fakeGroup('payment', [fakeMember('app', partition)])];
    cluster.openTransactions = [
      { transactionalId: 'checkout', startedAt: cluster.now, partitions: [partition] },
    ];
    cluster.observe({ type: 'holdChanged', mode: 'debugger' });
    assert.deepEqual(cluster.run(60), []);
    cluster.observe({ type: 'holdChanged', mode: 'off' });
    assert.deepEqual(cluster.run(10), []);
    assert.equal(cluster.run(20).length, 1);
  });

  function openInHeldProcess() {
    const cluster = createCluster(openTransaction);
    const partition = { topic: 'orders', partition: 0 };
    const transactionalId = 'checkout';
    const client = fakeClient('checkout', 'java', 7);
    const process = { id: 1, pid: 100 };
    const batch = { ...partition, messageCount: 1, sizeBytes: 70, acks: -1, producerId: 1, transactionalId };
    const heartbeat = { type: 'memberActive', client, groupId: 'checkout', memberId: 'checkout-1' } as const;
    cluster.ranges.set('orders-0', { start: 0, end: 1, lastStable: 0 });
    cluster.groups = [fakeGroup('payment', [fakeMember('app', partition)])];
    cluster.openTransactions = [{ transactionalId, startedAt: cluster.now, partitions: [partition] }];
    cluster.observe({ type: 'processFound', client, process });
    cluster.observe({ type: 'processHoldChanged', process, isHeld: true });
    cluster.observe({ type: 'batchSent', client, ...batch });
    return { cluster, heartbeat, process };
  }

  it('mentions the debugger of a producer that has no heartbeats, while its process is held', () => {
    const { cluster, process } = openInHeldProcess();
    assert.match(cluster.run(21)[0]?.fix ?? '', /^A debugger may be attached.* Commit or abort/);
    cluster.observe({ type: 'processHoldChanged', process, isHeld: false });
    assert.match(cluster.run(5)[0]?.fix ?? '', /^Commit or abort/);
  });

  it('gives a paused process time to commit after its debugger detaches, but not after its exit', () => {
    const { cluster, heartbeat, process } = openInHeldProcess();
    cluster.observe(heartbeat);
    cluster.run(30);
    cluster.observe({ type: 'processHoldChanged', process, isHeld: false });
    assert.deepEqual(cluster.run(), []);
    cluster.observe({ type: 'processExited', process });
    assert.equal(cluster.run().length, 1);
  });

  it('reports a held process whose only consumer has closed', () => {
    const { cluster, heartbeat } = openInHeldProcess();
    cluster.observe(heartbeat);
    cluster.observe({ type: 'memberRemoved', groupId: 'checkout', memberId: 'checkout-1', cause: 'left' });
    assert.equal(cluster.run(21).length, 1);
  });

  it('does not count the pause of a held process', () => {
    const { cluster, heartbeat } = openInHeldProcess();
    cluster.observe(heartbeat);
    assert.deepEqual(cluster.run(60), []);
    for (const expected of [0, 0, 0, 1]) {
      cluster.observe(heartbeat);
      assert.equal(cluster.run(5).length, expected);
    }
  });

  function block(committed: number) {
    const cluster = createCluster(openTransaction);
    cluster.ranges.set('orders-0', { start: 0, end: 3, lastStable: 2 });
    cluster.openTransactions = ['checkout', 'refunds'].map((transactionalId, index) => ({
      transactionalId,
      startedAt: cluster.now + index,
      partitions: [orders],
    }));
    cluster.groups = [
      fakeGroup('billing', [fakeMember('billing', orders)], [{ ...orders, offset: committed }]),
    ];
    return cluster;
  }

  it('reports the oldest transaction that a group waits for, until it ends', () => {
    const cluster = block(2);
    assert.deepEqual(cluster.run(19), []);
    assert.deepEqual(
      cluster.run(2).map(({ evidence }) => evidence),
      [{ transactionalId: 'checkout', openSeconds: 21, lastStableOffset: 2 }],
    );
    cluster.openTransactions = [];
    assert.deepEqual(cluster.run(), []);
  });

  it('ignores a transaction whose readers have not reached it, or read uncommitted messages', () => {
    assert.deepEqual([block(0).run(30), block(3).run(30)], [[], []]);
  });

  it('reports a group that stops before a transaction marker, whatever the order of the transactions', () => {
    const cluster = block(1);
    cluster.openTransactions.reverse();
    assert.deepEqual(
      cluster.run(21).map(({ key }) => key),
      ['checkout'],
    );
  });

  it('reports a transaction once, although it blocks several partitions', () => {
    const cluster = block(2);
    cluster.ranges.set('payments-0', { start: 2, end: 3, lastStable: 2 });
    cluster.groups = [
      fakeGroup('audit', [fakeMember('idle'), fakeMember('audit', orders, payments)]),
      ...cluster.groups,
    ];
    cluster.openTransactions = [
      { transactionalId: 'checkout', startedAt: cluster.now, partitions: [payments, orders] },
    ];
    assert.deepEqual(
      cluster.run(20).map(({ subject }) => subject),
      [{ role: 'producer', groupId: 'audit', ...payments }],
    );
  });

  it('ignores a partition without a reader, without a leader, or without a message of the transaction', () => {
    const [stopped, offline, unwritten] = [block(2), block(2), block(2)];
    stopped.groups = [fakeGroup('billing', [], [{ ...orders, offset: 2 }])];
    offline.getRange = () => undefined;
    unwritten.ranges.clear();
    assert.deepEqual([stopped.run(21), offline.run(21), unwritten.run(21)], [[], [], []]);
  });
});

describe('Diagnoser', () => {
  it('keeps the time of a finding while it lasts, limits their number, and lists errors first', () => {
    const createRule = (id: string, severity: Rule['severity'], count: number): Rule => ({
      ...openTransaction,
      id,
      severity,
      createCheck: () => ({
        evaluate: () =>
          Array.from({ length: count }, (_, index) => ({
            key: `${index}`,
            subject: { role: 'consumer' },
            evidence: {},
          })),
      }),
    });
    const diagnoser = new Diagnoser([createRule('many', 'warning', 1_000), createRule('one', 'error', 1)]);
    const cluster = createCluster(openTransaction);
    const startedAt = cluster.now;
    diagnoser.evaluate(cluster, cluster.progress.update(cluster, []));
    cluster.now += 5_000;
    const findings = diagnoser.evaluate(cluster, cluster.progress.update(cluster, []));
    assert.deepEqual([findings.length, findings[0]?.rule, findings[0]?.since], [51, 'one', startedAt]);
  });
});
