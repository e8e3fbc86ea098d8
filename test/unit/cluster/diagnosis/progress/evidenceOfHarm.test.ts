/** Tests that restarts, outages and long batches cause no warning, and that similar faults still do. */
import assert from 'node:assert/strict';
import { listGroupRecords } from '../../../../../src/cluster/diagnosis/history/groupRecord.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { ConsumerScenario, orders } from '../consumerScenario.ts';
import { fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';
import { PlayedConnection } from '../playedConnection.ts';
import { readGroups, summarizeAfter } from '../summarizeGroup.ts';

const client = fakeClient('app', 'java', 1);

function receive(count: number): ConsumerScenario {
  return new ConsumerScenario('java').publish(count).commit(0).start().fetch(0);
}

/** Returns the group's summary, after `!` if it needs attention. */
function showAfter(...args: Parameters<typeof summarizeAfter>): string {
  const summary = summarizeAfter(...args);
  return needsAttention(readGroups(args[0].cluster)[0]) ? `! ${summary}` : summary;
}

describe('A consumer that stops', () => {
  it('names only a message that is its single uncommitted one', () => {
    assert.match(showAfter(receive(3).commit(3).stop(), 1), /^stopped 0 Its last member left/);
    assert.match(showAfter(receive(3).commit(2).stop(), 1), /^stopped 1 orders-0: .*received offset 2/);
    assert.match(showAfter(receive(3).commit(1).stop(), 1), /^stopped 2 Left .*received 2 messages/);
  });

  it('needs attention after retries or a rejected commit', () => {
    assert.match(showAfter(receive(1).fetch(0, 0).stop(), 1), /^! stopped/);
    const rejected = receive(1);
    rejected.cluster.observe({ type: 'commitSent', client, groupId: 'payment', ...orders, offset: 1 });
    assert.match(showAfter(rejected.stop(), 1), /^! stopped/);
  });

  it('needs no attention if it makes progress between its stops', () => {
    const scenario = receive(9).commit(1).stop();
    scenario.run(1);
    scenario.start().fetch(1).run(1);
    assert.match(showAfter(scenario.commit(2).stop(), 1), /^stopped 7/);
  });

  it('is not blamed for a connection that a broker has closed', () => {
    const scenario = receive(1);
    scenario.cluster.observe({ type: 'disconnected', client, isClosedByBroker: true });
    assert.match(showAfter(scenario.remove('sessionTimeout'), 1), /Did not return after a broker closed/);
  });

  it('is only silent while a Java client keeps its other connections', () => {
    const scenario = receive(1).commit(1);
    const fetcher = new PlayedConnection(scenario).fetch(1);
    scenario.run(2);
    assert.match(showAfter(scenario.kill(), 12, 'silent'), /Is connected, but has sent no heartbeat/);
    fetcher.close();
    assert.match(showAfter(scenario, 1, 'silent'), /^! stopped 0 Disconnected/);
  });
});

describe('Kafka Streams, which never leaves its group,', () => {
  const clientId = 'payment-StreamThread-1-consumer';
  const cases = [
    ['shuts down with a fetched message', 'closed', [0], undefined, /^stopped .*Shut down\./],
    ['commits a part of a batch and shuts down', 'closed', [0, 2], 1, /^stopped .*Shut down\./],
    ['fails in a batch', 'closed', [0, 2], undefined, /^! stopped .*without a final commit/],
    ['is killed just after a commit', 'open', [0], 1, /^! stopped .*Disconnected without leaving/],
    ['commits and ends, in an old version', undefined, [0], 1, /^stopped .*Both look the same/],
    [
      'ends without a commit, in an old version',
      undefined,
      [0],
      undefined,
      /^! stopped .*Both look the same/,
    ],
  ] as const;

  for (const [title, state, fetchOffsets, committed, expected] of cases) {
    it(`gets one verdict in its status and its history if it ${title}`, () => {
      const scenario = Object.assign(new ConsumerScenario('java'), { clientId });
      scenario.commit(0).start().run(5);
      scenario.publish(2).fetch(...fetchOffsets);
      if (committed !== undefined) scenario.commit(committed);
      if (state !== undefined)
        scenario.cluster.observe({ type: 'fetchSessionChanged', client: { ...client, clientId }, state });
      const status = showAfter(scenario.kill(), 10, 'silent');
      assert.match(status, expected);
      assert.match(showAfter(scenario.remove('sessionTimeout').publish(1), 1), expected);
      scenario.start().fetch(committed ?? 0);
      const [record] = listGroupRecords(orders, scenario.cluster.progress, scenario.cluster.groups);
      assert.equal(record?.read(1, false)?.isExceptional, status.startsWith('!'));
    });
  }
});

describe('The wait for a commit', () => {
  it('starts again with a new member', () => {
    const scenario = receive(1).kill();
    scenario.run(30, 'silent');
    assert.match(showAfter(scenario.remove('sessionTimeout').start().fetch(0), 14), /^reading/);
    assert.match(showAfter(scenario, 2), /^! not-committing/);
  });

  it('stays reported if more messages follow a single one', () => {
    const scenario = receive(1);
    assert.match(showAfter(scenario, 15, 'blocked'), /^! not-committing 1 .*offset 0/);
    assert.match(showAfter(scenario.publish(5).fetch(1), 15, 'blocked'), /^! not-committing 6 .*offset 0/);
  });

  it('continues after a poll timeout, and has a finding when the next consumer also times out', () => {
    const scenario = receive(80);
    scenario.run(50, 'blocked');
    scenario.remove('left', 'consumer poll timeout has expired.').start().fetch(0);
    assert.match(showAfter(scenario, 50, 'blocked'), /^! not-committing 80 .*max.poll.interval.ms at 50 s/);
    assert.deepEqual([...scenario.reported], []);
    const [finding] = scenario.remove('left', 'consumer poll timeout has expired.').run(1);
    assert.match(finding?.message ?? '', /^2 consumers of group payment have timed out one after another/);
    assert.deepEqual(scenario.kill().run(1), []);
  });

  it('continues in a crash loop', () => {
    const scenario = receive(1);
    for (let restart = 0; restart < 6; restart++) scenario.stop().start().run(5);
    assert.match(showAfter(scenario, 1), /^! not-committing/);
  });

  it('excludes the time after a broker has closed the connection', () => {
    const scenario = receive(1);
    scenario.cluster.observe({ type: 'disconnected', client, isClosedByBroker: true });
    assert.match(showAfter(scenario, 25, 'silent'), /^reading 1 Has not reconnected yet/);
    assert.match(showAfter(scenario, 1), /^reading 1 .*Received offset 0/);
  });
});

describe('A partition that its owner releases in a cooperative rebalance', () => {
  it('is rebalancing for a minute, and then unassigned', () => {
    const scenario = receive(1);
    scenario.run(1);
    const { cluster } = scenario;
    cluster.createTopic('refunds');
    const previous = { ...fakeMember('app', { topic: 'refunds', partition: 0 }), memberId: 'app-1' };
    const members = [previous, fakeMember('other')].map((member) => ({
      ...member,
      subscription: ['orders'],
    }));
    cluster.groups = [fakeGroup('payment', members, cluster.groups[0]?.offsets)];
    assert.equal(readGroups(cluster)[0]?.status, 'rebalancing');
    cluster.run(61);
    assert.equal(readGroups(cluster)[0]?.status, 'unassigned');
  });
});

describe('A Java consumer that keeps polling without a commit', () => {
  it('has finished its batch, unless it belongs to Kafka Streams', () => {
    assert.match(showAfter(receive(60).fetch(60), 15), /^! not-committing 60 .*offset 0/);
    const streams = Object.assign(receive(60).fetch(60), { kind: 'streams' });
    assert.match(showAfter(streams, 40), /^not-committing 60 .*slow batch/);
  });
});

describe('A consumer in a long batch', () => {
  function work(scenario: ConsumerScenario, seconds: number, topic = 'labels', clientId = 'app'): string {
    const batch = { topic, partition: 0, messageCount: 1, sizeBytes: 1, acks: 1, producerId: -1 };
    for (let elapsed = 0; elapsed < seconds; elapsed += 10) {
      scenario.cluster.observe({ type: 'batchSent', client: fakeClient(clientId, 'java', 9), ...batch });
      scenario.run(10);
    }
    return showAfter(scenario, 0);
  }

  it('is reading while it publishes', () => {
    const scenario = receive(60);
    assert.equal(
      work(scenario, 30),
      'reading 60 Has not committed yet, but its application published at 20 s.',
    );
    assert.match(showAfter(scenario, 5), /^not-committing 60 .*slow batch/);
  });

  it('is not excused by input, dead letters or another client', () => {
    for (const [topic, clientId] of [['orders'], ['orders-dlt'], ['labels', 'other']])
      assert.match(work(receive(60), 30, topic, clientId), /^not-committing 60 .*slow batch/);
  });

  it('is not excused for longer than its messages can take', () => {
    assert.match(work(receive(1), 20), /^! not-committing/);
    assert.match(work(receive(60), 310), /^! not-committing/);
  });

  it('is reading after a restart, which does not extend the five minutes', () => {
    const scenario = receive(60);
    work(scenario, 200);
    assert.match(work(scenario.stop().start().fetch(0), 90), /^reading/);
    assert.match(work(scenario, 20), /^! not-committing/);
  });

  it('is not called stuck on an unusual first message while it publishes', () => {
    const scenario = new ConsumerScenario('java').commit(0).poison().publish(60).start().fetch(0);
    work(scenario, 40);
    assert.partialDeepStrictEqual(scenario.cluster.run(), [{ label: 'slow or blocked' }]);
  });

  it('is not excused after a poll timeout', () => {
    const scenario = receive(60);
    work(scenario, 50);
    scenario.remove('left', 'consumer poll timeout has expired.').start().fetch(0);
    assert.match(work(scenario, 30), /^! not-committing 60 .*max.poll.interval.ms/);
  });

  it('is identified by its process instead of its client ID', () => {
    for (const [clientId, id, expected] of [
      ['producer-1', 1, /^reading/],
      ['app', 2, /^not-committing 60 .*slow batch/],
    ] as const) {
      const scenario = receive(60);
      const producer = fakeClient(clientId, 'java', 9);
      scenario.cluster.observe({ type: 'processFound', client, process: { id: 1, pid: 1 } });
      scenario.cluster.observe({ type: 'processFound', client: producer, process: { id, pid: id } });
      assert.match(work(scenario, 30, 'labels', clientId), expected);
    }
  });
});
