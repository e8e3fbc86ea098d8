import assert from 'node:assert/strict';
import type { ClusterEvent, GroupEvent } from '../../../../../src/cluster/server/control.ts';
import { ClusterEvents } from '../../../../../src/services/clusters/embedded/clusterEvents.ts';
import {
  buildGroupTimeline,
  type GroupTimeline,
} from '../../../../../src/views/dashboard/groups/groupTimeline.ts';

const groupId = 'billing';
const firstMember = 'app-1-3f0b7c52-8c1d-4c5e-9a57-0f6b2b9d1e11';
const secondMember = 'app-2-90aa1e02-77c1-4c0e-8a11-5d0b2b9d1e22';

function groupEvent(event: GroupEvent): ClusterEvent {
  return { type: 'group', at: event.at, event };
}

function rebalanceStarted(at: number, generation: number, memberId: string): ClusterEvent {
  const reason = { type: 'memberJoined', memberId, groupInstanceId: null, clientReason: null } as const;
  return groupEvent({ type: 'rebalance', at, groupId, generation, reason });
}

function generation(at: number, number: number, ...memberIds: readonly string[]): ClusterEvent {
  return groupEvent({
    type: 'generation',
    at,
    groupId,
    generation: number,
    protocolName: 'range',
    leaderId: memberIds[0] ?? null,
    memberIds,
    removedMemberIds: [],
  });
}

function stable(at: number, number: number): ClusterEvent {
  return groupEvent({ type: 'stable', at, groupId, generation: number });
}

/** Builds the timeline from a `ClusterEvents` store, as the group watcher does. */
function buildTimeline(events: readonly ClusterEvent[]): GroupTimeline {
  const store = new ClusterEvents();
  store.add(events, []);
  return buildGroupTimeline(store.getGroupEvents(groupId));
}

describe('buildGroupTimeline', () => {
  it('lists a member that fast rejoin removes during a rebalance', () => {
    const { events } = buildTimeline([
      rebalanceStarted(1, 1, secondMember),
      groupEvent({ type: 'fastRejoin', at: 2, groupId, clientId: 'app-1', savedMs: 29_000 }),
      generation(2, 2, secondMember),
    ]);
    assert.partialDeepStrictEqual(events, [
      { kind: 'rebalance', from: 1, to: 2 },
      { kind: 'fastRejoin', name: 'app-1', savedMs: 29_000 },
    ]);
  });

  it('lists each rebalance with its generations and the members that joined', () => {
    const events = [
      rebalanceStarted(1, 0, firstMember),
      generation(2, 1, firstMember),
      stable(3, 1),
      rebalanceStarted(5, 1, secondMember),
      generation(7, 2, firstMember, secondMember),
      stable(8, 2),
    ];
    const timeline = buildTimeline(events);
    assert.deepEqual(
      timeline.events.map(
        (event) => event.kind === 'rebalance' && [event.at, event.from, event.to, event.joined],
      ),
      [
        [1, 0, 1, ['app-1']],
        [5, 1, 2, ['app-2']],
      ],
    );
    assert.equal(timeline.generation, 2);
    assert.equal(timeline.rebalancingSince, null);
  });

  it('lists the members that left', () => {
    const left = groupEvent({
      type: 'rebalance',
      at: 5,
      groupId,
      generation: 2,
      reason: { type: 'sessionTimeout', memberId: secondMember },
    });
    const [event] = buildTimeline([
      generation(1, 2, firstMember, secondMember),
      left,
      generation(6, 3, firstMember),
    ]).events;
    assert.ok(event?.kind === 'rebalance');
    assert.deepEqual([event.from, event.to, event.left, event.joined], [2, 3, ['app-2'], []]);
  });

  it('reports a rebalance from its first trigger until the group is stable', () => {
    const events = [rebalanceStarted(5, 1, firstMember), rebalanceStarted(6, 1, secondMember)];
    assert.equal(buildTimeline(events).rebalancingSince, 5);
    assert.equal(buildTimeline([...events, generation(8, 2, firstMember, secondMember)]).rebalancingSince, 5);
    const done = [...events, generation(8, 2, firstMember, secondMember), stable(9, 2)];
    assert.equal(buildTimeline(done).rebalancingSince, null);
  });

  it('ends a rebalance as soon as the group is empty', () => {
    const timeline = buildTimeline([rebalanceStarted(5, 1, firstMember), generation(6, 2)]);
    assert.equal(timeline.rebalancingSince, null);
    assert.equal(timeline.generation, 2);
  });

  it('does not report members as joined if the previous generation is unknown', () => {
    const [event] = buildTimeline([
      rebalanceStarted(5, 7, secondMember),
      generation(6, 8, firstMember, secondMember),
    ]).events;
    assert.ok(event?.kind === 'rebalance');
    assert.deepEqual(event.joined, []);
  });

  it('includes broker faults, but no events of other groups or topics', () => {
    const fault = { type: 'nodeAction', at: 4, request: { type: 'killNode', nodeId: 2 } } as const;
    const other = groupEvent({ type: 'stable', at: 5, groupId: 'other', generation: 99 });
    const topic = { type: 'topic', at: 6, change: 'created', topic: 't' } as const;
    const timeline = buildTimeline([fault, other, topic]);
    assert.deepEqual(timeline.events, [{ at: 4, kind: 'fault', request: fault.request }]);
    assert.equal(timeline.generation, null);
  });

  it('resets the generation and members when the group is deleted', () => {
    const events = [
      generation(1, 4, firstMember),
      groupEvent({ type: 'removed', at: 2, groupId }),
      rebalanceStarted(3, 0, firstMember),
    ];
    const timeline = buildTimeline([...events, generation(4, 1, firstMember)]);
    assert.equal(timeline.generation, 1);
    assert.ok(timeline.events[0]?.kind === 'rebalance');
    assert.deepEqual(timeline.events[0].joined, ['app-1']);
  });
});
