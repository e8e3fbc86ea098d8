/** Tests how the timeline groups events by cause, and how it describes them. */
import assert from 'node:assert/strict';
import { ClusterEvents } from '../../../../src/services/clusters/embedded/clusterEvents.ts';
import type { ClusterEvent } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { buildGroupTimeline } from '../../../../src/views/dashboard/groups/groupTimeline.ts';
import { describeEvent } from '../../../../webview/cluster/describeEvent.ts';
import { groupEventsByCause } from '../../../../webview/cluster/eventBlocks.ts';
import { findEventTarget } from '../../../../webview/cluster/eventTarget.ts';
import { toTimelineRows } from '../../../../webview/cluster/timelineRows.ts';
import { NumberFormatter } from '../../../../webview/format/format.ts';

const kill = { type: 'nodeAction', at: 0, request: { type: 'killNode', nodeId: 1 } } as const;
const elected = { type: 'controller', at: 600, nodeId: 2, before: 1 } as const;
const fenced = { type: 'fenced', at: 1_100, nodeId: 1, why: 'heartbeatTimeout' } as const;
const leader = {
  type: 'leader',
  at: 1_110,
  leader: 2,
  before: 1,
  why: 'heartbeatTimeout',
  partitions: ['a-0', 'a-1'],
} as const;
const rebalance = (at: number, groupId: string, generation: number) =>
  ({
    type: 'group',
    at,
    event: {
      type: 'rebalance',
      at,
      groupId,
      generation,
      reason: { type: 'memberJoined', memberId: 'app-1', groupInstanceId: null, clientReason: null },
    },
  }) as const;
const stable = (at: number, groupId: string, generation: number) =>
  ({ type: 'group', at, event: { type: 'stable', at, groupId, generation } }) as const;
const joined = (at: number, memberIds: readonly string[]): ClusterEvent => ({
  type: 'group',
  at,
  event: {
    type: 'generation',
    at,
    groupId: 'a',
    generation: 2,
    protocolName: 'range',
    leaderId: null,
    memberIds,
    removedMemberIds: [],
  },
});

function formatRows(...events: readonly ClusterEvent[]): string {
  return groupEventsByCause(events)
    .flatMap((block) => toTimelineRows(block, new NumberFormatter('en')))
    .map(({ what, why, detail }) => `${what}; ${why}; ${detail}`)
    .join('\n');
}

function groupTimes(events: readonly ClusterEvent[]): unknown {
  return groupEventsByCause(events).map(({ cause, consequences }) => [
    cause.at,
    ...consequences.map(({ at }) => at),
  ]);
}

describe('timeline', () => {
  it('shows fast rejoin as a cause, with the time that Kafka would have waited', () => {
    const event = {
      type: 'fastRejoin',
      at: 9,
      groupId: 'billing',
      clientId: 'app',
      savedMs: 28_400,
    } as const;
    const removal = { type: 'group', at: 9, event } as const;
    assert.deepEqual(groupTimes([rebalance(1, 'billing', 1), removal]), [[9], [1]]);
    assert.partialDeepStrictEqual(describeEvent(removal), {
      what: 'billing: fast rejoin removed app',
      why: 'it closed its connections; Kafka would have waited 29 s longer',
    });
  });

  it('shows a paused client separately, with what Kafka would have done', () => {
    const held = {
      type: 'clientHeld',
      at: 9,
      id: 'billing',
      clientId: 'app',
      memberId: 'app-1',
      deadline: 'session',
    } as const;
    const transaction = { ...held, deadline: 'transaction' } as const;
    assert.deepEqual(groupTimes([kill, held, elected]), [[9], [0, 600]]);
    assert.partialDeepStrictEqual(describeEvent(held), {
      what: 'billing: app may be paused in a debugger',
      why: 'Kafka would have removed it after its session timeout',
    });
    assert.deepEqual([held, transaction].map(findEventTarget), [
      { view: 'groups', group: 'billing' },
      undefined,
    ]);
    const store = new ClusterEvents();
    store.add([held, transaction, { ...held, id: 'other' }], []);
    assert.deepEqual(buildGroupTimeline(store.getGroupEvents('billing')).events, [
      { at: 9, kind: 'held', name: 'app', deadline: 'session' },
    ]);
  });

  it('lists consequences in order under their cause, with the newest cause first', () => {
    const start = { ...kill, at: 60_000, request: { type: 'startNode', nodeId: 1 } } as const;
    assert.deepEqual(groupTimes([kill, elected, fenced, leader, start]), [[60_000], [0, 600, 1_100, 1_110]]);
  });

  it('does not attribute a much later event to an earlier cause', () => {
    assert.deepEqual(groupTimes([kill, { ...elected, at: 20_000 }]), [[20_000], [0]]);
    assert.deepEqual(groupTimes([kill, { ...elected, at: 5_000 }]), [[5_000], [0]], 'a gap of seconds');
  });

  it('groups the rebalances of each consumer group separately', () => {
    const events = [rebalance(0, 'a', 1), rebalance(10, 'b', 7), stable(20, 'a', 2), stable(30, 'b', 8)];
    assert.deepEqual(groupTimes(events), [
      [10, 30],
      [0, 20],
    ]);
  });

  it('shows a rebalance as one row, however long it takes', () => {
    const start = rebalance(0, 'a', 1);
    assert.equal(
      formatRows(start, joined(20, ['app-1']), stable(30, 'a', 2)),
      'a: rebalanced in 30 ms; app-1 joined; generation 2, members: 1, assignor range',
    );
    assert.match(formatRows(start, joined(300_000, ['app-1']), stable(300_010, 'a', 2)), /^a: rebalanced.*$/);
  });

  it('completes a rebalance without an assignment only if the group is empty', () => {
    assert.match(formatRows(rebalance(0, 'a', 1), joined(20, ['app-1'])), /^a: rebalance started.*$/);
    assert.match(formatRows(rebalance(0, 'a', 1), joined(20, [])), /^a: rebalanced in 20 ms.*members: 0.*$/);
  });

  it('links an event to its group or topic', () => {
    assert.deepEqual(findEventTarget(rebalance(0, 'billing', 1)), { view: 'groups', group: 'billing' });
    assert.deepEqual(findEventTarget({ ...leader, partitions: ['a-b-12'] }), {
      view: 'messages',
      topic: 'a-b',
    });
    const topic = { type: 'topic', at: 0, topic: 'a' } as const;
    assert.deepEqual(findEventTarget({ ...topic, change: 'created' }), { view: 'messages', topic: 'a' });
    const withoutTarget = [kill, fenced, elected, { ...topic, change: 'deleted' }] as const;
    for (const event of [...withoutTarget, { ...leader, partitions: ['__consumer_offsets-3'] }]) {
      assert.equal(findEventTarget(event), undefined);
    }
  });

  it('names and links a topic of the user instead of an internal topic', () => {
    const event = { ...leader, partitions: ['__consumer_offsets-3', '_schemas-0', 'orders-1'] };
    assert.match(describeEvent(event).what, /^orders-1 and 1 more /);
    assert.deepEqual(findEventTarget(event), { view: 'messages', topic: 'orders' });
  });

  it('counts internal partitions separately', () => {
    const internal = ['__consumer_offsets-3', '__transaction_state-0', '__share_group_state-10'];
    for (const [partitions, expected] of [
      [[...internal, 'a-0', 'b-0'], 'a-0 and 1 more (+3 internal)'],
      [[...internal, '__heartbeat-0'], '__heartbeat-0 (+3 internal)'],
      [internal, '3 internal partitions'],
      [['__consumer_offsets-3'], '__consumer_offsets-3'],
    ] as const) {
      assert.equal(describeEvent({ ...leader, partitions }).what, `${expected}: broker 2 is now the leader`);
    }
  });

  it('lists simultaneous changes with the topics of the user first, and the recovery last', () => {
    const internal = { ...leader, partitions: ['__consumer_offsets-3', '__consumer_offsets-4'] };
    const healthy = { type: 'healthy', at: leader.at } as const;
    assert.match(formatRows(internal, leader, healthy), /^a-0.*\n2 internal.*; __consumer_offsets\nAll/);
    assert.match(formatRows(internal, { ...leader, at: leader.at + 1 }), /^2 internal.*\na-0/);
  });

  it('describes each event and its reason', () => {
    const format = (event: ClusterEvent): string => {
      const { kind, what, why } = describeEvent(event);
      return [`${kind}: ${what}`, ...(why === '' ? [] : [why])].join('; ');
    };
    assert.equal(format(kill), 'Action: Broker 1 killed');
    assert.equal(format(elected), 'Election: Broker 2 is now the controller; previously broker 1');
    assert.equal(format(fenced), 'Broker: Broker 1 fenced; broker 1 sent no heartbeat in time');
    assert.equal(
      format(leader),
      'Leader: a-0 and 1 more: broker 2 is now the leader; broker 1 sent no heartbeat in time',
    );
    assert.equal(
      format({ ...leader, leader: 1, before: 2, why: 'preferred', partitions: ['a-0'] }),
      'Leader: a-0: broker 1 is now the leader; broker 1 is the preferred leader',
    );
    const created = { type: 'topic', at: 0, change: 'created', topic: 'a' } as const;
    assert.equal(format(created), 'Topic: a created');
    assert.equal(format({ ...created, client: 'shop-1' }), 'Topic: a created by client shop-1');
    assert.equal(format({ ...created, again: true }), 'Topic: a created again');
    assert.equal(
      format({ ...created, again: true, client: 'shop-1' }),
      'Topic: a created again by client shop-1',
    );
    assert.equal(
      format(rebalance(0, 'billing', 3)),
      'Rebalance: billing: rebalance started, generation 3 ends; app-1 joined',
    );
    for (const [effect, times, expected] of [
      [{ kind: 'error', error: 'NOT_COORDINATOR' }, undefined, 'JoinGroup returns NOT_COORDINATOR'],
      [{ kind: 'disconnect' }, 3, 'connection closed on JoinGroup, 3 times'],
      [{ kind: 'dropResponse' }, undefined, 'response to JoinGroup dropped'],
      [{ kind: 'delay', delayMs: 50 }, undefined, 'JoinGroup delayed by 50 ms'],
    ] as const) {
      const fault = { api: 'JoinGroup', effect, ...(times === undefined ? {} : { times }) } as const;
      const event: ClusterEvent = {
        type: 'nodeAction',
        at: 0,
        request: { type: 'injectFault', nodeId: 1, fault },
      };
      assert.equal(format(event), `Action: Fault injected into broker 1: ${expected}`);
    }
  });
});
