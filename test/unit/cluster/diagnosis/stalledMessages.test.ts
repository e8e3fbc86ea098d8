/** Tests which stalled messages a report has, their order, and the reads that they cause. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { Diagnoser } from '../../../../src/cluster/diagnosis/diagnoser.ts';
import { commitOffByOne } from '../../../../src/cluster/diagnosis/rules/commitOffByOne.ts';
import { stuckConsumer } from '../../../../src/cluster/diagnosis/rules/stuckConsumer.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from './fakeCluster.ts';

const orders = (partition = 0) => ({ topic: 'orders', partition });
const typed = { headers: [{ key: '__TypeId__', value: null }] };
const invalid = { value: Buffer.from('ping') };
const client = fakeClient('app', 'kafkajs');

/** Creates a group that has committed the first three messages of each partition. */
function setUp(partitionCount = 1) {
  const diagnoser = new Diagnoser([stuckConsumer, commitOffByOne]);
  const cluster = new FakeCluster(stuckConsumer);
  cluster.createTopic('refunds');
  cluster.createTopic('orders', partitionCount);
  const partitions = Array.from({ length: partitionCount }, (_, partition) => orders(partition));
  for (const partition of partitions) cluster.append(partition, typed, typed, typed);
  const offsets = partitions.map((partition) => ({ ...partition, offset: 3 }));
  cluster.groups = [
    fakeGroup('billing', [{ ...fakeMember('app', ...partitions), family: client.family }], offsets),
  ];
  const evaluate = () => diagnoser.evaluate(cluster, cluster.progress.update(cluster, cluster.groups));
  const run = (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      cluster.sendHeartbeats();
      cluster.observe({ type: 'fetchCompleted', client, delivered: [] });
      evaluate();
      cluster.now += 1_000;
    }
    return { findings: evaluate(), stalls: diagnoser.stalls };
  };
  const deliver = (partition: number) => {
    cluster.observe({ type: 'fetched', client, ...orders(partition), offset: 3 });
    cluster.observe({ type: 'fetchCompleted', client, delivered: [{ ...orders(partition), until: 4 }] });
  };
  return { cluster, diagnoser, run, deliver };
}

describe('Diagnoser.stalls', () => {
  it('starts with a received message, and then with the one that has waited longest', () => {
    const { cluster, run, deliver } = setUp(3);
    for (const partition of [1, 2, 0]) {
      cluster.append(orders(partition), {});
      run(2);
    }
    assert.deepEqual(
      run(20).stalls.map(({ partition }) => partition),
      [1, 2, 0],
    );
    deliver(2);
    assert.deepEqual(
      run(1).stalls.map(({ partition }) => partition),
      [2, 1, 0],
    );
  });

  it('describes a message from its 15th second, while a member owns its partition', () => {
    const { cluster, run } = setUp();
    cluster.append(orders(), {});
    assert.deepEqual(run(14).stalls, []);
    const outlier = { offset: 3, difference: { type: 'missingTypeHeader' } };
    const evidence = { durationMs: 15_000, hasCommitted: true, isLastMessage: true, outlier };
    assert.partialDeepStrictEqual(run(1).stalls, [
      { topicId: 'orders-id', offset: 3, clientId: 'app', evidence },
    ]);
    cluster.groups = cluster.groups.map(({ groupId, offsets }) => fakeGroup(groupId, [], offsets));
    assert.deepEqual(run(1).stalls, []);
  });

  it('has a difference as evidence only if the first message lacks the type header', () => {
    const { cluster, run } = setUp(2);
    cluster.append(orders(0), typed, {});
    cluster.append(orders(1), invalid);
    assert.deepEqual(
      run(15).stalls.map(({ evidence }) => evidence?.outlier),
      [undefined, undefined],
    );
  });

  it('has at most 50 messages', () => {
    const { cluster, run } = setUp(51);
    for (let partition = 0; partition < 51; partition++) cluster.append(orders(partition), typed);
    assert.equal(run(15).stalls.length, 50);
  });

  it('omits a member that is paused in a debugger, and does not count that time', () => {
    const { cluster, run } = setUp();
    cluster.append(orders(), {});
    assert.equal(run(15).stalls.length, 1);
    cluster.observe({ type: 'holdChanged', mode: 'debugger' });
    cluster.run(60);
    assert.deepEqual(run(0).stalls, []);
    cluster.observe({ type: 'holdChanged', mode: 'off' });
    assert.equal(run(1).stalls[0]?.evidence?.durationMs, 15_000);
  });

  for (const [kind, reportsFetches, quietSeconds] of [
    ['an embedded', true, 7],
    ['a remote', false, 14],
  ] as const) {
    it(`reads the messages of ${kind} cluster once, and not in the first ${quietSeconds} s`, () => {
      const { cluster, run } = setUp();
      const reads = mock.method(cluster, 'readMessages').mock;
      cluster.reportsFetches = reportsFetches;
      cluster.append(orders(), {});
      run(quietSeconds);
      assert.equal(reads.callCount(), 0);
      run(10);
      assert.equal(reads.callCount(), 1);
    });
  }

  it('waits until a read has returned the messages', () => {
    const { cluster, run } = setUp();
    const pending = mock.method(cluster, 'readMessages', () => undefined).mock;
    cluster.append(orders(), {});
    assert.deepEqual(run(15).stalls, []);
    pending.restore();
    assert.equal(run(1).stalls[0]?.evidence?.outlier?.offset, 3);
  });

  it('has no finding for the last message if the group committed before the cluster started', () => {
    const { cluster, run, deliver } = setUp();
    cluster.append(orders(), typed);
    deliver(0);
    cluster.observe({ type: 'fetched', client, ...orders(), offset: 4 });
    const { stalls, findings } = run(20);
    assert.deepEqual([stalls.length, findings], [1, []]);
  });

  it('omits a partition that has lost its leader, or whose first message is unknown', () => {
    for (const change of [
      { getRange: () => undefined },
      { countMessages: () => ({ count: 1, isApproximate: true }) },
    ]) {
      const { cluster, run } = setUp();
      cluster.append(orders(), {});
      assert.equal(run(15).stalls.length, 1);
      cluster.append(orders(), {});
      Object.assign(cluster, change);
      assert.deepEqual(run(1).stalls, []);
    }
  });
});

describe('a group with several stalled partitions', () => {
  it('has one finding for its retries, which names the unusual message', () => {
    const { cluster, run, deliver } = setUp(3);
    for (const [partition, message] of [typed, invalid, typed].entries())
      cluster.append(orders(partition), message);
    for (let retry = 0; retry < 5; retry++) {
      for (const partition of [0, 1, 2]) deliver(partition);
      run(4);
    }
    assert.deepEqual(
      run(0).findings.map(({ subject }) => subject.partition),
      [1],
    );
  });

  it('has one finding for commits that are too low, which counts the partitions', () => {
    const { cluster, diagnoser, run, deliver } = setUp(2);
    for (const partition of [0, 1]) {
      const source = { client, ...orders(partition) };
      cluster.append(source, typed);
      deliver(partition);
      cluster.observe({ type: 'fetched', ...source, offset: 4 });
      diagnoser.observe({ type: 'commitSent', at: cluster.now, groupId: 'billing', ...source, offset: 3 });
    }
    assert.deepEqual(
      run(20).findings.map(({ evidence }) => evidence),
      [{ committedOffset: 3, partitionCount: 2 }],
    );
  });
});
