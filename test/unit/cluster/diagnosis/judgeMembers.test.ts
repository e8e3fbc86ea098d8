/** Tests how the progress model distinguishes the ways in which a group stops reading a partition. */
import assert from 'node:assert/strict';
import type { GroupState } from '../../../../src/cluster/diagnosis/clusterState.ts';
import { listGroupRecords } from '../../../../src/cluster/diagnosis/history/groupRecord.ts';
import {
  findNotableMessage,
  needsAttention,
} from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { ConsumerScenario, orders } from './consumerScenario.ts';
import { fakeClient, fakeGroup, fakeMember } from './fakeCluster.ts';
import { readGroups, summarize } from './summarizeGroup.ts';

const groupId = 'payment';
const member = { groupId, memberId: 'app-1', client: fakeClient('app', 'java', 1) };

function createCaughtUp(): ConsumerScenario {
  const scenario = new ConsumerScenario('java').publish(1).commit(1).start().fetch(1);
  scenario.run(1);
  return scenario;
}

/** Returns the group's summary, after `!` if it needs attention. */
function show({ cluster }: ConsumerScenario): string {
  const [progress] = readGroups(cluster);
  return `${needsAttention(progress) ? '! ' : ''}${summarize(progress)}`;
}

function showAfter(scenario: ConsumerScenario, seconds: number): string {
  scenario.run(seconds, 'silent');
  return show(scenario);
}

function setMembers({ cluster }: ConsumerScenario, ...members: ReturnType<typeof fakeMember>[]): void {
  cluster.groups = [fakeGroup(groupId, members, cluster.groups[0]?.offsets)];
}

describe('A group without partitions', () => {
  const idle = fakeMember('idle');

  function listAttention(...groups: readonly GroupState[]): readonly boolean[] {
    const { cluster } = new ConsumerScenario('kafkajs');
    cluster.groups = [...groups];
    cluster.sendHeartbeats();
    return readGroups(cluster).map(needsAttention);
  }

  it('needs attention only if it has a subscription, as every streams group does', () => {
    const attention = listAttention(
      { ...fakeGroup('idle', [idle]), kind: 'consumer' },
      fakeGroup('waiting-client', [{ ...idle, subscription: ['missing'] }]),
      { ...fakeGroup('stream', [idle]), kind: 'streams' },
      { ...fakeGroup('mistyped', [{ ...idle, hasPattern: true }]), kind: 'consumer' },
    );
    assert.deepEqual(attention, [false, true, true, true]);
  });

  it('can have a pattern without matches in the classic protocol, unless it is the reply group of NestJS', () => {
    const attention = listAttention(
      fakeGroup('web-client', [{ ...idle, family: 'kafkajs' }]),
      fakeGroup('remote-client', [idle]),
      fakeGroup('billing', [{ ...idle, family: 'kafkajs' }]),
      fakeGroup('billing-server', [{ ...idle, family: 'kafkajs' }]),
      fakeGroup('java-client', [{ ...idle, family: 'java' }]),
    );
    assert.deepEqual(attention, [false, false, true, true, true]);
  });
});

describe('The departure of a consumer', () => {
  it('is ordinary if a pending fetch completes after the leave', () => {
    const scenario = createCaughtUp().remove();
    scenario.run(1);
    assert.equal(showAfter(scenario.publish(1).fetch(1), 60), 'stopped 1 Its last member left at 1 s.');
  });

  it('needs attention after a second stop at one message, until the user skips the message', () => {
    const scenario = createCaughtUp().publish(2).fetch(1).stop();
    assert.match(showAfter(scenario, 1), /^stopped 2 .*It had received 2 messages, and did not commit them/);
    scenario.start().fetch(1).stop();
    assert.equal(
      showAfter(scenario, 600),
      '! stopped 2 Left the group at 2 s. It had received 2 messages, and did not commit them.',
    );
    assert.deepEqual(findNotableMessage(readGroups(scenario.cluster)[0]), { ...orders, offset: 1 });
    assert.equal(showAfter(scenario.commit(2), 1), 'stopped 1 Its last member left at 2 s.');
  });

  it('does not need attention long after a delivery', () => {
    const scenario = createCaughtUp().publish(1).fetch(1);
    scenario.run(60);
    assert.match(
      showAfter(scenario.stop(), 1),
      /^stopped 1 .*Left the group at 61 s\. It had received offset 1,/,
    );
  });

  it('remains a kill after the session timeout', () => {
    const scenario = createCaughtUp().kill();
    scenario.run(45, 'silent');
    const note = 'Disconnected without leaving the group. Its last heartbeat was at 0 s.';
    assert.equal(showAfter(scenario.remove('sessionTimeout'), 600), `stopped 0 ${note}`);
    assert.equal(showAfter(scenario.publish(1), 1), `! stopped 1 ${note}`);
    assert.match(showAfter(scenario.start().fetch(1).commit(2).stop(), 1), /^stopped 0 Its last member left/);
  });

  it('is silence and then a timeout for a frozen process, even if it is killed later', () => {
    const scenario = createCaughtUp();
    assert.equal(showAfter(scenario, 11), '! caught-up 0 Is connected, but has sent no heartbeat since 0 s.');
    assert.equal(
      showAfter(scenario.remove('sessionTimeout').kill(), 600),
      '! stopped 0 Stayed connected, but was silent until its session timed out. Its last heartbeat was at 0 s.',
    );
  });

  it('is not suspected while a consumer with rare heartbeats fetches', () => {
    const scenario = createCaughtUp();
    scenario.run(20, 'silent');
    assert.equal(show(scenario.fetch(1)), 'caught-up ✓ 0');
  });

  it('names the poll timeout that the client reports', () => {
    const scenario = createCaughtUp().remove('left', 'consumer poll timeout has expired.');
    assert.match(showAfter(scenario, 1), /^! stopped 0 Left at 1 s, because it exceeded max\.poll/);
  });

  it('is a rebalance timeout only if the member is still connected', () => {
    assert.equal(
      showAfter(createCaughtUp().remove('rebalanceTimeout'), 600),
      '! stopped 0 Was removed at 1 s, because it did not complete a rebalance in time.',
    );
    assert.match(showAfter(createCaughtUp().kill().remove('rebalanceTimeout'), 1), /Disconnected without/);
  });

  it('is a removal if another client requests it', () => {
    const scenario = createCaughtUp().publish(1).fetch(1);
    scenario.cluster.observe({ type: 'leaveSent', ...member, client: fakeClient('admin', 'java', 9) });
    assert.match(showAfter(scenario.remove(), 1), /^stopped 1 .*Was removed from the group at 1 s/);
  });

  it('is known during a rebalance, when the coordinator reports no removal', () => {
    const [left, killed, frozen] = [createCaughtUp(), createCaughtUp().kill(), createCaughtUp()];
    left.cluster.observe({ type: 'leaveSent', ...member });
    for (const scenario of [left.kill(), killed, frozen]) {
      scenario.run(10, 'silent');
      setMembers(scenario);
    }
    assert.match(show(left), /Its last member left/);
    assert.match(show(killed), /Disconnected without leaving/);
    assert.match(show(frozen), /session timed out/);
  });

  it('is a leave for a static member that keeps its partitions', () => {
    const scenario = createCaughtUp();
    scenario.cluster.observe({ type: 'leaveSent', ...member });
    assert.equal(showAfter(scenario.kill(), 20), 'stopped 0 Left the group at 1 s.');
    scenario.cluster.groups = scenario.cluster.groups.map((group) => ({ ...group, state: 'Reconciling' }));
    assert.equal(show(scenario), 'stopped 0 Left the group at 1 s.');
    assert.equal(showAfter(scenario.remove('sessionTimeout'), 1), 'stopped 0 Its last member left at 1 s.');
  });
});

describe('A topic to which no member subscribes', () => {
  const other = fakeMember('other', { topic: 'refunds', partition: 0 });

  function joinOther({ cluster }: ConsumerScenario): void {
    cluster.createTopic('refunds');
    const client = fakeClient('other', 'java', 7);
    cluster.observe({ type: 'memberActive', groupId, memberId: other.memberId, client });
  }

  function listGroupsOfNewMessage({ cluster: { progress, groups } }: ConsumerScenario): readonly string[] {
    const records = listGroupRecords(orders, progress, groups);
    return records.flatMap((record) => record.read(9, false)?.group ?? []);
  }

  it('does not count after the application was replaced', () => {
    const scenario = createCaughtUp().publish(3).fetch(1).stop();
    scenario.run(5);
    joinOther(scenario);
    setMembers(scenario, other);
    assert.equal(show(scenario), 'caught-up ✓ 0');
    const old = readGroups(scenario.cluster)[0]?.partitions[0];
    assert.partialDeepStrictEqual(old, { status: 'unassigned', waiting: 3, fact: { type: 'unsubscribed' } });
    assert.equal(needsAttention(old), false);
    assert.deepEqual(listGroupsOfNewMessage(scenario), []);
  });

  it('still counts if its listener has failed, and another listener of the group continues', () => {
    const scenario = new ConsumerScenario('java').publish(1).start();
    joinOther(scenario);
    setMembers(scenario.fetch(0).stop(), other);
    assert.match(show(scenario), /^! unassigned 1 orders-0: Left the group .* had received offset 0/);
    assert.deepEqual(listGroupsOfNewMessage(scenario), [groupId]);
  });
});

describe('A consumer that assigns its partitions itself, in a group that had a member', () => {
  it('has its own status from its first fetch', () => {
    const scenario = createCaughtUp().stop();
    const client = fakeClient('worker', 'java', 5);
    scenario.run(1);
    scenario.cluster.observe({ type: 'offsetRead', client, groupId, ...orders, offset: 1 });
    assert.match(show(scenario), /^stopped 0 Its last member left/);
    scenario.cluster.observe({ type: 'fetched', client, ...orders, offset: 1 });
    assert.equal(show(scenario), 'caught-up ✓ 0');
    scenario.cluster.observe({ type: 'disconnected', client });
    assert.equal(show(scenario), 'stopped 0 Has no members.');
  });

  it('is recognized on another Kafka by two commits', () => {
    const scenario = Object.assign(new ConsumerScenario('java'), { isRemote: true });
    scenario.publish(4).start().commit(1).run(1);
    scenario.commit(2).stop().run(1);
    assert.match(showAfter(scenario.commit(3), 1), /^stopped/);
    assert.equal(showAfter(scenario.commit(4), 1), 'caught-up ✓ 0');
  });
});
