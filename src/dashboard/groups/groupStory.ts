/**
 * What the embedded cluster has told, as one group's story: its rebalances, each with the generations before
 * and after and who came and went, and what was done to brokers meanwhile. Pure.
 */

import { shortClientId } from '../../client/groups/members.ts';
import type { AboutGroup } from '../../clusters/embedded/clusterEvents.ts';
import type { GroupEvent as CoordinatorEvent } from '../../server/control.ts';
import type { GroupEvent } from '../panelProtocol.ts';

export interface GroupTimeline {
  /** Oldest first. */
  readonly events: readonly GroupEvent[];
  /** The newest; null when none has been told. */
  readonly generation: number | null;
  /** When the rebalance began that has not led to an assignment yet; null when there is none. */
  readonly rebalancingSince: number | null;
}

type Rebalance = Extract<GroupEvent, { readonly kind: 'rebalance' }>;
type RebalanceReason = Rebalance['reason'];

/** The story in what has been told about one group and about brokers, oldest first. */
export function buildGroupTimeline(entries: readonly AboutGroup[]): GroupTimeline {
  const timeline = new TimelineBuilder();
  for (const entry of entries) {
    if (entry.type === 'drill') timeline.events.push({ at: entry.at, kind: 'drill', request: entry.request });
    else timeline.add(entry.event);
  }
  return timeline;
}

class TimelineBuilder implements GroupTimeline {
  readonly events: GroupEvent[] = [];
  generation: number | null = null;
  rebalancingSince: number | null = null;
  /** Where in `events` the rebalance stands whose generation is awaited. */
  #pendingIndex: number | undefined;
  #members: readonly string[] | undefined;

  add(event: CoordinatorEvent): void {
    switch (event.type) {
      case 'rebalance':
        this.#startRebalance(event);
        break;
      case 'generation':
        this.#completeRebalance(event);
        break;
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
    const named = withClientIds(reason);
    this.events.push({
      at,
      kind: 'rebalance',
      from: generation,
      to: null,
      reason: named,
      joined: [],
      left: [],
    });
  }

  #completeRebalance({
    generation,
    memberIds,
  }: Extract<CoordinatorEvent, { readonly type: 'generation' }>): void {
    const before = this.#members;
    this.generation = generation;
    this.#members = memberIds;
    if (memberIds.length === 0) this.rebalancingSince = null;
    const pending = this.#pendingIndex === undefined ? undefined : this.events[this.#pendingIndex];
    if (this.#pendingIndex === undefined || pending?.kind !== 'rebalance') return;
    const completed: Rebalance = {
      ...pending,
      to: generation,
      joined: before === undefined && pending.from > 0 ? [] : listClientIdsNotIn(memberIds, before ?? []),
      left: listClientIdsNotIn(before ?? [], memberIds),
    };
    this.events[this.#pendingIndex] = completed;
    this.#pendingIndex = undefined;
  }
}

/** A reason with client ids in place of member ids. */
function withClientIds(reason: RebalanceReason): RebalanceReason {
  if ('memberId' in reason) return { ...reason, memberId: toClientId(reason.memberId) };
  return 'memberIds' in reason ? { ...reason, memberIds: reason.memberIds.map(toClientId) } : reason;
}

/** The client ids of those that are in the first list only, in order of name. */
function listClientIdsNotIn(members: readonly string[], others: readonly string[]): readonly string[] {
  return members
    .filter((member) => !others.includes(member))
    .map(toClientId)
    .sort();
}

/** A member id is the client id and a UUID, or 16 bytes in base 64. */
function toClientId(memberId: string): string {
  return shortClientId(memberId.replace(/-[0-9a-f]{8}-[0-9a-f-]{27}$|-[A-Za-z0-9_-]{22}$/, ''));
}
