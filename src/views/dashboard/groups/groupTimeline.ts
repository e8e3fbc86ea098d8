/**
 * Builds a group's timeline from the embedded cluster's events. The timeline lists broker faults, restarts
 * and rebalances. Each rebalance has its old and new generation, and the members that joined or left.
 */

import { toClientId } from '../../../base/kafka/toClientId.ts';
import { shortClientId } from '../../../client/groups/members.ts';
import type { GroupEvent as CoordinatorEvent } from '../../../cluster/server/control.ts';
import type { GroupTimelineEvent } from '../../../services/clusters/embedded/clusterEvents.ts';
import { ProgramNames } from '../../../services/flow/programNames.ts';
import type { GroupEvent } from '../dashboardProtocol.ts';
import { mergeRestarts } from './findRestarts.ts';
import { listGroupRestarts } from './listGroupRestarts.ts';

export interface GroupTimeline {
  /** Sorted oldest first. */
  readonly events: readonly GroupEvent[];
  /** The latest generation, or null if none has been reported. */
  readonly generation: number | null;
  /** The start time of the rebalance in progress, or null if there is none. */
  readonly rebalancingSince: number | null;
}

type Rebalance = Extract<GroupEvent, { readonly kind: 'rebalance' }>;
type RebalanceReason = Rebalance['reason'];

/** Builds the timeline from the events of one group and of the brokers, sorted oldest first. */
export function buildGroupTimeline(
  entries: readonly GroupTimelineEvent[],
  programs = new ProgramNames(),
): GroupTimeline {
  const timeline = new TimelineBuilder(programs);
  for (const entry of entries) {
    if (entry.type === 'nodeAction')
      timeline.events.push({ at: entry.at, kind: 'fault', request: entry.request });
    else if (entry.type === 'clientHeld') {
      const { at, memberId = '', clientId, deadline } = entry;
      const name = programs.findMember(memberId) ?? shortClientId(clientId);
      timeline.events.push({ at, kind: 'held', name, deadline });
    } else timeline.add(entry.event);
  }
  const { events, generation, rebalancingSince } = timeline;
  return {
    events: mergeRestarts(events, listGroupRestarts(entries, programs)),
    generation,
    rebalancingSince,
  };
}

/** Retains the last timeline, because most polls bring neither an event nor a member. */
export class GroupTimelineCache {
  readonly #programs: ProgramNames;
  #entries: readonly GroupTimelineEvent[] = [];
  #memberRevision = 0;
  #timeline = buildGroupTimeline([]);

  constructor(programs: ProgramNames) {
    this.#programs = programs;
  }

  get(entries: readonly GroupTimelineEvent[]): GroupTimeline {
    const { memberRevision } = this.#programs;
    const hasSameEntries =
      entries.length === this.#entries.length &&
      entries.every((entry, index) => entry === this.#entries[index]);
    if (hasSameEntries && memberRevision === this.#memberRevision) return this.#timeline;
    this.#entries = entries;
    this.#memberRevision = memberRevision;
    this.#timeline = buildGroupTimeline(entries, this.#programs);
    return this.#timeline;
  }
}

class TimelineBuilder implements GroupTimeline {
  readonly events: GroupEvent[] = [];
  generation: number | null = null;
  rebalancingSince: number | null = null;
  /** The index in `events` of the rebalance that is waiting for its new generation. */
  #pendingIndex: number | undefined;
  #members: readonly string[] | undefined;
  readonly #programs: ProgramNames;

  constructor(programs: ProgramNames) {
    this.#programs = programs;
  }

  add(event: CoordinatorEvent): void {
    switch (event.type) {
      case 'rebalance':
        this.#startRebalance(event);
        break;
      case 'generation':
        this.#completeRebalance(event);
        break;
      case 'fastRejoin': {
        const { at, groupId, clientId, savedMs } = event;
        const name = this.#programs.findGroupClient(groupId, clientId) ?? shortClientId(clientId);
        this.events.push({ at, kind: 'fastRejoin', name, savedMs });
        break;
      }
      case 'stable':
        this.rebalancingSince = null;
        break;
      case 'removed':
        this.generation = null;
        this.rebalancingSince = null;
        this.#pendingIndex = undefined;
        this.#members = undefined;
    }
  }

  #startRebalance({
    at,
    generation,
    reason,
  }: Extract<CoordinatorEvent, { readonly type: 'rebalance' }>): void {
    this.generation ??= generation;
    this.rebalancingSince ??= at;
    this.#pendingIndex = this.events.length;
    this.events.push({
      at,
      kind: 'rebalance',
      from: generation,
      to: null,
      reason: this.#withNames(reason),
      joined: [],
      left: [],
    });
  }

  #completeRebalance({
    generation,
    memberIds,
  }: Extract<CoordinatorEvent, { readonly type: 'generation' }>): void {
    const previousMemberIds = this.#members;
    this.generation = generation;
    this.#members = memberIds;
    if (memberIds.length === 0) this.rebalancingSince = null;
    const pending = this.#pendingIndex === undefined ? undefined : this.events[this.#pendingIndex];
    if (this.#pendingIndex === undefined || pending?.kind !== 'rebalance') return;
    const completed: Rebalance = {
      ...pending,
      to: generation,
      joined:
        previousMemberIds === undefined && pending.from > 0
          ? []
          : this.#listNamesNotIn(memberIds, previousMemberIds ?? []),
      left: this.#listNamesNotIn(previousMemberIds ?? [], memberIds),
    };
    this.events[this.#pendingIndex] = completed;
    this.#pendingIndex = undefined;
  }

  /** Replaces the member IDs in a reason with names. */
  #withNames(reason: RebalanceReason): RebalanceReason {
    if ('memberId' in reason) return { ...reason, memberId: this.#getName(reason.memberId) };
    if (!('memberIds' in reason)) return reason;
    return { ...reason, memberIds: reason.memberIds.map((memberId) => this.#getName(memberId)) };
  }

  /** Returns the sorted names of the members that are not in `others`. */
  #listNamesNotIn(memberIds: readonly string[], others: readonly string[]): readonly string[] {
    return memberIds
      .filter((memberId) => !others.includes(memberId))
      .map((memberId) => this.#getName(memberId))
      .sort();
  }

  #getName(memberId: string): string {
    return this.#programs.findMember(memberId) ?? shortClientId(toClientId(memberId));
  }
}
