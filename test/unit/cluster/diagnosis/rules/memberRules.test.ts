/** Tests the rules and facts about how members join a group, and the healthy applications that look alike. */
import assert from 'node:assert/strict';
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import type { GroupState, MemberState } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import type { Rule } from '../../../../../src/cluster/diagnosis/rule.ts';
import { blockedRebalance } from '../../../../../src/cluster/diagnosis/rules/blockedRebalance.ts';
import { duplicateInstanceId } from '../../../../../src/cluster/diagnosis/rules/duplicateInstanceId.ts';
import { emptyAssignment } from '../../../../../src/cluster/diagnosis/rules/emptyAssignment.ts';
import { ignoredCommits } from '../../../../../src/cluster/diagnosis/rules/ignoredCommits.ts';
import { missingSourceTopic } from '../../../../../src/cluster/diagnosis/rules/missingSourceTopic.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';

const orders = { topic: 'orders', partition: 0 };
const groupId = 'billing';
const client = fakeClient('app', 'librdkafka');

/** A cluster with one group. Its first member sends heartbeats in `run`. */
class Scenario<Evidence> extends FakeCluster<Evidence> {
  client = client;

  constructor(rule: Rule<Evidence>, member: Partial<MemberState> = {}, group: Partial<GroupState> = {}) {
    super(rule);
    this.createTopic('orders');
    this.groups = [{ ...fakeGroup(groupId, [{ ...fakeMember('app', orders), ...member }]), ...group }];
  }

  heartbeat(): void {
    const memberId = this.groups[0]?.members[0]?.memberId;
    if (memberId !== undefined)
      this.observe({ type: 'memberActive', client: this.client, groupId, memberId });
  }

  /** Returns the messages of the last findings. */
  runAlive(seconds: number): string {
    for (let second = 0; second < seconds; second++) {
      this.heartbeat();
      this.run(1);
    }
    return this.run()
      .map(({ message }) => message)
      .join();
  }

  get groupProgress() {
    return this.progress.update(this, this.groups).groups[0];
  }
}

describe('empty-assignment', () => {
  function join(isTooEarly: boolean) {
    const cluster = new Scenario(emptyAssignment, { assignment: [] });
    const error = 'UNKNOWN_TOPIC_OR_PARTITION';
    if (isTooEarly) cluster.observe({ type: 'rejected', client, api: 'Metadata', error, topic: 'orders' });
    return cluster;
  }

  it('reports a group that joined too early once the topic has messages, until a member has a partition', () => {
    const cluster = join(true);
    assert.equal(cluster.runAlive(30), '');
    cluster.append(orders, {});
    assert.equal(cluster.runAlive(9), '');
    assert.match(cluster.runAlive(1), /billing joined before topic orders existed/);
    cluster.groups = [fakeGroup(groupId, [...(cluster.groups[0]?.members ?? []), fakeMember('b', orders)])];
    assert.equal(cluster.runAlive(1), '');
  });

  it('ignores an assignor that omits a topic that existed', () => {
    const cluster = join(false);
    cluster.append(orders, {});
    assert.equal(cluster.runAlive(30), '');
  });

  for (const [title, change, count] of [
    ['a topic that was being created', {}, 1],
    ['the error of another API', { api: 'Produce' }, 0],
    ['a denied topic', { error: 'TOPIC_AUTHORIZATION_FAILED' }, 0],
    ['the error of another client', { client: fakeClient('other') }, 0],
  ] as const) {
    it(`${count === 0 ? 'ignores' : 'reports'} ${title}`, () => {
      const cluster = join(false);
      cluster.topics = [];
      const error = 'LEADER_NOT_AVAILABLE';
      cluster.observe({ type: 'rejected', client, api: 'Metadata', error, topic: 'orders', ...change });
      cluster.createTopic('refunds');
      assert.deepEqual(cluster.run(10), []);
      cluster.createTopic('orders', 2);
      cluster.append({ ...orders, partition: 1 }, {});
      assert.equal(cluster.run(10).length, count);
      cluster.getRange = () => undefined;
      assert.deepEqual(cluster.run(), []);
    });
  }

  it('ignores a rebalance, the consumer protocol, mixed subscriptions and an empty group', () => {
    const members = [{ ...fakeMember('app'), subscription: ['orders'] }, fakeMember('other')];
    for (const change of [
      { state: 'PreparingRebalance' },
      { kind: 'consumer' },
      { members },
      { members: [] },
    ] as const) {
      const cluster = join(true);
      cluster.append(orders, {});
      cluster.groups = cluster.groups.map((group) => ({ ...group, ...change }));
      assert.deepEqual(cluster.run(10), []);
    }
  });
});

describe('missing-source-topic', () => {
  function join(...topics: string[]) {
    const cluster = new Scenario(missingSourceTopic, { assignment: [] });
    cluster.observe({ type: 'streamsJoined', client, groupId, topics });
    cluster.heartbeat();
    return cluster;
  }

  it('outlasts the application, until the topics exist', () => {
    const cluster = join('orders', 'refunds', 'billing-input', 'billing-counts-repartition');
    cluster.observe({ type: 'disconnected', client });
    assert.deepEqual(cluster.run(10)[0]?.subject.missingTopics, ['billing-input', 'refunds']);
    assert.equal(cluster.groupProgress?.status, 'stopped');
    cluster.groups = [fakeGroup(groupId, [])];
    cluster.createTopic('refunds');
    assert.match(cluster.runAlive(120), /has stopped.*: billing-input\.$/);
    cluster.createTopic('billing-input');
    assert.equal(cluster.runAlive(1), '');
  });

  it('ignores internal topics, and a topic that a test deletes afterwards', () => {
    const cluster = join('orders', 'billing-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic');
    cluster.topics = [];
    cluster.observe({ type: 'topicDeleted', topic: 'orders' });
    assert.equal(cluster.runAlive(10), '');
  });

  it('waits for the topics of a streams group', () => {
    const cluster = new Scenario(missingSourceTopic, { subscription: ['refunds'] }, { kind: 'streams' });
    assert.equal(cluster.runAlive(4), '');
    assert.match(cluster.runAlive(1), /cannot run.*refunds/);
  });

  it('starts after the assignment, lasts through a new join, and ends when the group is deleted', () => {
    const cluster = new Scenario(missingSourceTopic);
    const { groups } = cluster;
    const joined = { type: 'streamsJoined', client, groupId, topics: ['refunds'] } as const;
    cluster.observe(joined);
    assert.deepEqual(cluster.run(10), []);
    cluster.heartbeat();
    cluster.observe(joined);
    cluster.observe({ type: 'topicDeleted', topic: 'orders' });
    assert.equal(cluster.run()[0]?.subject.topic, 'refunds');
    cluster.groups = [fakeGroup('other', [])];
    assert.deepEqual(cluster.run(), []);
    cluster.groups = groups;
    assert.deepEqual(cluster.run(), []);
  });

  it("reports the repartition topic of another application, but not Kafka's own topics", () => {
    const [problem] = join('__consumer_offsets', 'stats-repartition', 'stats-repartition').run();
    assert.deepEqual(problem?.evidence, { missingTopics: ['stats-repartition'], hasStopped: false });
  });

  it('lists at most 20 topics', () => {
    assert.equal(join(...'abcdefghijklmnopqrstuvwxyz').run()[0]?.evidence.missingTopics.length, 20);
  });

  it('ignores an ordinary consumer that waits for its topic', () => {
    assert.equal(new Scenario(missingSourceTopic, { subscription: ['refunds'] }).runAlive(10), '');
  });
});

describe('blocked-rebalance', () => {
  const block = (member: Partial<MemberState> = {}) =>
    new Scenario(blockedRebalance, { isAwaited: true, ...member }, { state: 'PreparingRebalance' });

  it('names the member, first in a fact and then in a finding', () => {
    const cluster = block();
    assert.equal(cluster.runAlive(19), '');
    assert.partialDeepStrictEqual(cluster.groupProgress?.fact, { type: 'rebalancing', member: 'app-1' });
    assert.match(cluster.runAlive(1), /waited 20 s for member app-1/);
  });

  it('does not count the time in a debugger', () => {
    const cluster = block();
    cluster.observe({ type: 'holdChanged', mode: 'debugger' });
    assert.equal(cluster.runAlive(60), '');
    cluster.observe({ type: 'holdChanged', mode: 'off' });
    assert.equal(cluster.runAlive(10), '');
    assert.match(cluster.runAlive(20), /for member app-1/);
  });

  it('ignores a member without heartbeats, and a worker of Kafka Connect', () => {
    const cluster = block();
    cluster.heartbeat();
    assert.deepEqual(cluster.run(40), []);
    assert.equal(block({ subscription: [], assignment: [] }).runAlive(40), '');
  });

  it('ignores a member that has joined, and measures each rebalance separately', () => {
    const cluster = block();
    const { groups } = cluster;
    cluster.runAlive(15);
    cluster.groups = block({ isAwaited: false }).groups;
    assert.equal(cluster.runAlive(25), '');
    cluster.groups = groups;
    assert.equal(cluster.runAlive(15), '');
  });

  it('names the client of a member that subscribes to a pattern with the consumer protocol', () => {
    const member = { isAwaited: true, memberId: 'x7Qa', subscription: [] };
    assert.match(
      new Scenario(blockedRebalance, member, { kind: 'consumer' }).runAlive(20),
      /member app \(x7Qa\),/,
    );
  });
});

describe('duplicate-instance-id', () => {
  function reject(error: 'FENCED_INSTANCE_ID' | 'UNRELEASED_INSTANCE_ID', count: number, exits: boolean) {
    const cluster = new Scenario(duplicateInstanceId, { instanceId: 'worker' });
    cluster.heartbeat();
    for (let index = 0; index < count; index++) {
      const other = fakeClient('app', 'java', index + 2);
      cluster.observe({
        type: 'rejected',
        client: other,
        api: 'Heartbeat',
        error,
        groupId,
        instanceId: 'worker',
      });
      if (exits) cluster.observe({ type: 'disconnected', client: other });
    }
    return cluster;
  }

  it('reports a fenced consumer that keeps running or restarting, but not an overlapping restart', () => {
    assert.match(reject('FENCED_INSTANCE_ID', 1, false).runAlive(10), /instance ID worker/);
    assert.match(reject('FENCED_INSTANCE_ID', 3, true).runAlive(1), /instance ID worker/);
    assert.equal(reject('FENCED_INSTANCE_ID', 3, true).runAlive(60), '');
    assert.equal(reject('FENCED_INSTANCE_ID', 1, true).runAlive(20), '');
  });

  it('reports an unreleased ID only if its member is still running', () => {
    assert.match(reject('UNRELEASED_INSTANCE_ID', 1, true).runAlive(10), /UNRELEASED_INSTANCE_ID/);
    assert.deepEqual(reject('UNRELEASED_INSTANCE_ID', 1, false).run(20), []);
  });

  const fenced = {
    type: 'rejected',
    api: 'Heartbeat',
    error: 'FENCED_INSTANCE_ID',
    groupId,
    instanceId: 'worker',
  } as const;

  it('waits 10 s for a replaced process, and lasts while the rejected one is connected', () => {
    for (const error of ['FENCED_INSTANCE_ID', 'UNRELEASED_INSTANCE_ID'] as const) {
      const cluster = reject(error, 1, false);
      for (let retry = 0; retry < 3; retry++) {
        cluster.observe({ ...fenced, error, client: fakeClient('app', 'java', 2) });
        assert.equal(cluster.runAlive(3), '');
      }
      cluster.observe({ type: 'disconnected', client: fakeClient('app', 'java', 9) });
      assert.match(cluster.runAlive(1), /instance ID worker/);
      assert.match(cluster.runAlive(70), /instance ID worker/);
    }
  });

  it('waits again after a second restart, and names the latest rejected client', () => {
    const cluster = reject('FENCED_INSTANCE_ID', 1, true);
    cluster.runAlive(30);
    cluster.observe({ ...fenced, client: fakeClient('second', 'java', 3) });
    assert.equal(cluster.runAlive(9), '');
    assert.equal(cluster.run(1)[0]?.subject.clientId, 'second');
  });

  it('ends for an unreleased ID when a new member gets it, but not for members that fence each other', () => {
    for (const [error, count] of [
      ['UNRELEASED_INSTANCE_ID', 0],
      ['FENCED_INSTANCE_ID', 1],
    ] as const) {
      const cluster = reject(error, 1, false);
      cluster.runAlive(10);
      const members = [fakeMember('other'), { ...fakeMember('next'), instanceId: 'worker' }];
      cluster.groups = [fakeGroup('audit', []), fakeGroup(groupId, members)];
      cluster.sendHeartbeats();
      assert.equal(cluster.run().length, count);
    }
  });

  it('forgets a conflict when no member has the ID', () => {
    for (const others of [[], [fakeGroup(groupId, [fakeMember('app')])]]) {
      const cluster = reject('FENCED_INSTANCE_ID', 3, false);
      const { groups } = cluster;
      cluster.groups = others;
      assert.equal(cluster.runAlive(1), '');
      cluster.groups = groups;
      assert.equal(cluster.runAlive(1), '');
    }
  });

  it('ignores other errors, and a request without an instance ID', () => {
    for (const change of [{ error: 'REBALANCE_IN_PROGRESS' }, { instanceId: undefined }] as const) {
      const rejection = { ...fenced, client, ...change };
      const cluster = new Scenario(duplicateInstanceId, { instanceId: rejection.instanceId });
      cluster.observe(rejection);
      assert.equal(cluster.runAlive(10), '');
    }
  });
});

describe('ignored-commits', () => {
  /** The first process receives the messages before `received`, and commits 1. The second starts at 3. */
  function restart(family: ClientFamily, received: number) {
    const cluster = new Scenario(ignoredCommits, { family }, { offsets: [{ ...orders, offset: 1 }] });
    cluster.append(orders, {}, {}, {});
    cluster.observe({ type: 'fetched', client, ...orders, offset: 0 });
    cluster.observe({ type: 'fetchCompleted', client, delivered: [{ ...orders, until: received }] });
    cluster.runAlive(2);
    cluster.observe({ type: 'commitSent', client, groupId, ...orders, offset: 1 });
    cluster.observe({ type: 'disconnected', client });
    cluster.client = fakeClient('app', family, 2);
    cluster.observe({ type: 'fetched', client: cluster.client, ...orders, offset: 3 });
    return cluster;
  }

  it('reports skipped messages, also if the consumer commits past them before the next update', () => {
    const cluster = restart('platformatic', 1);
    cluster.now += 100;
    cluster.append(orders, {});
    cluster.observe({ type: 'commitSent', client: cluster.client, groupId, ...orders, offset: 4 });
    cluster.groups = cluster.groups.map((group) => ({ ...group, offsets: [{ ...orders, offset: 4 }] }));
    assert.match(cluster.runAlive(5), /committed offset 1 .* started at offset 3\..*: 2\./);
  });

  it('reports a seek in another library only as a fact', () => {
    const cluster = restart('java', 1);
    assert.equal(cluster.runAlive(20), '');
    assert.partialDeepStrictEqual(cluster.groupProgress?.fact, { type: 'skippedAhead', count: 2 });
  });

  it('ignores a consumer that continues from offsets that it stores elsewhere', () => {
    assert.equal(restart('platformatic', 3).runAlive(20), '');
  });

  it("waits 5 s for another group with the same client ID, and names the partition's owner", () => {
    const cluster = restart('platformatic', 1);
    assert.equal(cluster.runAlive(4), '');
    cluster.groups = cluster.groups.flatMap((group) => [
      fakeGroup('audit', []),
      { ...group, members: [fakeMember('idle'), ...group.members] },
    ]);
    cluster.sendHeartbeats();
    assert.equal(cluster.run(1)[0]?.subject.clientId, 'app');
  });
});

describe('consumers that assign their partitions', () => {
  function commitFrom(...connectionIds: number[]) {
    const cluster = new Scenario(ignoredCommits, {}, fakeGroup(groupId, [], [{ ...orders, offset: 0 }]));
    cluster.observe({ type: 'offsetRead', client, groupId, ...orders, offset: 0 });
    cluster.observe({ type: 'fetched', client, ...orders, offset: 0 });
    cluster.run();
    for (const id of connectionIds)
      cluster.observe({
        type: 'commitSent',
        client: fakeClient('app', 'java', id),
        groupId,
        ...orders,
        offset: 0,
      });
    return cluster.groupProgress?.fact?.type;
  }

  it('are reported as a fact if they commit one partition in turn, but not after restarts', () => {
    assert.equal(commitFrom(1, 2, 1), 'severalCommitters');
    assert.equal(commitFrom(1, 2, 3), undefined);
  });
});
