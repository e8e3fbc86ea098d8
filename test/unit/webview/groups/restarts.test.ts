/** Tests that a restart is one marker of the chart and one row of the timeline, and needs evidence. */
import assert from 'node:assert/strict';
import type { GroupMember } from '../../../../src/client/model.ts';
import type { GroupEvent, RebalanceReason } from '../../../../src/cluster/server/control.ts';
import type { GroupTimelineEvent } from '../../../../src/services/clusters/embedded/clusterEvents.ts';
import { ProgramNames } from '../../../../src/services/flow/programNames.ts';
import { buildGroupTimeline } from '../../../../src/views/dashboard/groups/groupTimeline.ts';
import { listGroupRestarts } from '../../../../src/views/dashboard/groups/listGroupRestarts.ts';
import { diffMembers, toMemberEvents } from '../../../../src/views/dashboard/groups/memberChanges.ts';
import { groupEventsByCause } from '../../../../webview/cluster/eventBlocks.ts';
import { toTimelineRows } from '../../../../webview/cluster/timelineRows.ts';
import { NumberFormatter } from '../../../../webview/format/format.ts';
import { summarizeGroupEvent } from '../../../../webview/groups/chartFlags.ts';
import { createInput } from '../../services/flow/flowSamples.ts';

const groupId = 'invoices';

interface Consumer {
  readonly clientId?: string;
  readonly pid?: number;
  readonly program?: string;
}

/** Emits the events of a group in which every change has its own generation. */
class GroupHistory {
  readonly #events: GroupEvent[] = [];
  readonly #programs = new ProgramNames();
  #memberIds: readonly string[] = [];
  #generation = 0;
  #now = 0;
  #shownFrom = 0;

  constructor(...consumers: readonly Consumer[]) {
    this.join(...consumers).wait(600_000);
    this.#shownFrom = this.#now;
  }

  wait(durationMs: number): this {
    this.#now += durationMs;
    return this;
  }

  join(...consumers: readonly Consumer[]): this {
    for (const { clientId = 'kafkajs', pid, program = 'billing.js' } of consumers) {
      const suffix = String(this.#generation).padStart(22, 'A');
      const memberId = `${clientId}-${suffix}`;
      const processes =
        pid === undefined
          ? []
          : [{ groupId, memberId, process: { id: pid, pid, program, folder: '/tools' } }];
      const group = { groupId, processes, members: [{ memberId: suffix, clientId, assignment: [] }] };
      this.#programs.update(createInput({}, { topics: {}, groups: [group] }));
      this.#memberIds = [...this.#memberIds, memberId];
      this.#rebalance({ type: 'memberJoined', memberId, groupInstanceId: null, clientReason: null });
    }
    return this;
  }

  /** Removes the oldest member. */
  leave(clientReason: string | null = null): this {
    return this.#rebalance({ type: 'memberLeft', memberIds: [this.#removeOldest()], clientReason });
  }

  lose(type: 'sessionTimeout' | 'disconnected'): this {
    if (type === 'disconnected') {
      this.#events.push({ type: 'fastRejoin', at: this.#now, groupId, clientId: 'kafkajs', savedMs: 9_000 });
    }
    return this.#rebalance({ type, memberId: this.#removeOldest() });
  }

  /** The rebalance waits for the session timeout of the old members, as it does without fast rejoin. */
  joinAfterKill(consumer: Consumer): this {
    this.#memberIds = [];
    this.join(consumer).wait(30_000);
    this.#events.push({ ...(this.#events.pop() ?? assert.fail()), at: this.#now });
    return this.wait(100);
  }

  explainLast(): string {
    const entries = this.#listEntries();
    const [block = assert.fail()] = groupEventsByCause(entries, listGroupRestarts(entries, this.#programs));
    return toTimelineRows(block, new NumberFormatter('en'))
      .map(({ what, why }) => `${what}; ${why}`)
      .join();
  }

  assertShows(...labels: readonly string[]): void {
    const entries = this.#listEntries();
    const markers = buildGroupTimeline(entries, this.#programs).events.filter(
      ({ at }) => at >= this.#shownFrom,
    );
    assert.deepEqual(markers.map(summarizeGroupEvent), labels);
    const blocks = groupEventsByCause(entries, listGroupRestarts(entries, this.#programs));
    const rowTimes = blocks.map(({ cause }) => cause.at).filter((at) => at >= this.#shownFrom);
    assert.deepEqual(
      rowTimes.toReversed(),
      markers.map(({ at }) => at),
    );
  }

  #listEntries(): readonly GroupTimelineEvent[] {
    return this.#events.map((event) => ({ type: 'group', at: event.at, event }));
  }

  #removeOldest(): string {
    const [oldest = '', ...others] = this.#memberIds;
    this.#memberIds = others;
    return oldest;
  }

  #rebalance(reason: RebalanceReason): this {
    const common = { at: this.#now, groupId };
    const result = { protocolName: null, leaderId: null, memberIds: this.#memberIds, removedMemberIds: [] };
    this.#events.push({ ...common, type: 'rebalance', generation: this.#generation++, reason });
    this.#events.push({ ...common, ...result, type: 'generation', generation: this.#generation });
    return this.wait(100);
  }
}

describe('restarts on the embedded cluster', () => {
  const listeners = [1, 2, 3].map((index) => ({ clientId: `consumer-invoices-${index}` }));
  const inProcess = (pid: number) => listeners.map((listener) => ({ ...listener, pid }));

  it('merges all rebalances of a process with several consumers, even if their number changes', () => {
    new GroupHistory(...inProcess(1))
      .leave()
      .leave()
      .leave()
      .wait(9_000)
      .join(...inProcess(2))
      .assertShows('billing restarted');
    new GroupHistory({ pid: 1 })
      .leave()
      .join(...inProcess(2))
      .assertShows('billing restarted');
  });

  it('merges a removal by fast rejoin before or after the join', () => {
    new GroupHistory({}).lose('disconnected').join({}).assertShows('kafkajs restarted');
    new GroupHistory({}).join({}).lose('disconnected').assertShows('kafkajs restarted');
  });

  it('includes the consumers that join after a slow rebalance, and reports the wait', () => {
    const history = new GroupHistory(...inProcess(1))
      .joinAfterKill({ pid: 2 })
      .wait(9_000)
      .join({ pid: 2 }, { pid: 2 });
    history.assertShows('billing restarted');
    assert.equal(history.explainLast(), 'invoices: billing restarted; the rebalance took 30 s');
  });

  it('explains how the previous process ended', () => {
    const explain = (history: GroupHistory) => history.join({ pid: 2 }).explainLast();
    assert.match(explain(new GroupHistory({ pid: 1 }).leave()), /; left the group at /);
    assert.match(explain(new GroupHistory({ pid: 1 }).lose('sessionTimeout')), /; timed out at /);
    assert.match(explain(new GroupHistory({ pid: 1 }).lose('disconnected')), /without leaving.+ 9 s longer/);
  });

  it('shows each restart of a crash loop', () => {
    new GroupHistory({})
      .lose('disconnected')
      .join({})
      .lose('disconnected')
      .join({})
      .assertShows('kafkajs restarted', 'kafkajs restarted');
  });

  it("uses the client's reason if the process is unknown", () => {
    const reason = 'the consumer unsubscribed from all topics';
    new GroupHistory(...listeners)
      .leave(reason)
      .leave(reason)
      .leave(reason)
      .join(...listeners)
      .assertShows('3 consumers restarted');
    new GroupHistory({}).leave('consumer poll timeout has expired.').join({}).assertShows('kafkajs rejoined');
  });

  it('reports no restart for a process that was already running', () => {
    new GroupHistory({ pid: 1 }).leave().join({ pid: 1 }).assertShows('billing rejoined');
    new GroupHistory({ pid: 1 }, { pid: 2 }).leave().join({ pid: 2 }).assertShows('billing rejoined');
  });

  it('keeps a session timeout visible unless a new process follows', () => {
    new GroupHistory({ pid: 1 }).lose('sessionTimeout').join({ pid: 2 }).assertShows('billing restarted');
    new GroupHistory({ pid: 1 })
      .lose('sessionTimeout')
      .join({ pid: 1 })
      .assertShows('billing sent no heartbeat within its session timeout', 'billing joined');
  });

  it('does not merge another program, a long stop or a practice consumer', () => {
    new GroupHistory({ pid: 1 })
      .leave()
      .join({ pid: 2, program: 'audit.js' })
      .assertShows('billing left', 'audit joined');
    new GroupHistory({ pid: 1 })
      .leave()
      .wait(60_000)
      .join({ pid: 2 })
      .assertShows('billing left', 'billing joined');
    const practice = { clientId: 'practice-1' };
    new GroupHistory(practice).leave().join(practice).assertShows('practice-1 left', 'practice-1 joined');
  });

  it('keeps a change in the number of instances visible', () => {
    new GroupHistory({ pid: 1 }).join({ pid: 2 }).leave().assertShows('billing joined', 'billing left');
    new GroupHistory({ pid: 1 })
      .leave()
      .join({ pid: 2 }, { pid: 3 })
      .assertShows('billing restarted', 'billing joined');
    new GroupHistory({ pid: 1 }, { pid: 2 })
      .leave()
      .leave()
      .join({ pid: 3 })
      .assertShows('billing left', 'billing restarted');
  });
});

describe('restarts on a remote cluster', () => {
  const assignment = [{ topic: 'orders', partitions: [0] }];
  const old: GroupMember = { memberId: 'a', clientId: 'app', host: 'host-1', assignment };
  const successor = { ...old, memberId: 'b' };

  function listLabels(...polls: readonly (readonly GroupMember[])[]): readonly string[] {
    const changes = polls.flatMap((members, index) =>
      diffMembers(polls[index - 1] ?? members, members, index * 5_000),
    );
    return toMemberEvents(changes, new ProgramNames()).map(summarizeGroupEvent);
  }

  it('shows one marker for a client that returns on the same host', () => {
    assert.deepEqual(listLabels([old], [successor]), ['app rejoined']);
    assert.deepEqual(listLabels([old], [], [successor]), ['app rejoined']);
    const rebalancing = [old, successor].map((member) => ({ ...member, assignment: [] }));
    assert.deepEqual(listLabels([old], rebalancing, [successor]), ['app rejoined']);
  });

  it('does not merge different instances', () => {
    assert.deepEqual(listLabels([old], [{ ...successor, host: 'host-2' }]), ['app left', 'app joined']);
    assert.deepEqual(listLabels([old], [old, successor], [successor]), ['app joined', 'app left']);
  });
});
