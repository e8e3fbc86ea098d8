/** Retains the groups of a shared cluster, and reads those that are due. */
import { toWallTime } from '../../../../base/time/clock.ts';
import { isDeniedGroup } from '../../../../client/assessLists.ts';
import type { ClusterService } from '../../../../client/clusterService.ts';
import type { GroupState, ListedGroup } from '../../../../client/groups/groups.ts';
import type { GroupDetail } from '../../../../client/model.ts';
import { asLastKnown, type PolledGroup } from '../clusterSnapshot.ts';
import type { MergedDemand } from '../demand.ts';
import { type Candidate, getGroupListIntervalMs, type Round, selectDue } from './planner.ts';

type GroupService = Pick<ClusterService, 'polling' | 'describeGroup'>;

interface CachedGroup {
  listed: ListedGroup;
  group: PolledGroup;
  /** The last description. It is discarded when the group list contradicts it. */
  description?: GroupState | undefined;
  describedAt?: number;
  readAt?: number;
  storedAt?: number;
  /** The time at which a changed commit was last seen. */
  committedAt?: number;
  /** True if a list should have contained the group. It is now empty, deleted or on another coordinator. */
  isUnlisted?: boolean;
}

/** A consumer with `assign()` commits without being a member. Its group is active for this long. */
const activeAfterCommitMs = 5 * 60_000;
/** The assumed size of a group that has not been read. */
const assumedPartitionCount = 10;
/** Longer than the interval of full rounds, so that the rounds between them need no extra request. */
const maxDescriptionAgeMs = 40_000;
/** Limits the groups per round whose coordinator is looked up with separate requests. */
const maxLookups = 2;
const pendingFailure = { name: 'NOT_READ', message: 'The group has not been read yet.', retriable: true };

export class GroupCache {
  readonly #service: GroupService;
  readonly #entries = new Map<string, CachedGroup>();
  #listedAt = Number.NEGATIVE_INFINITY;

  constructor(service: GroupService) {
    this.#service = service;
  }

  /** Sorted by ID. */
  get groups(): readonly PolledGroup[] {
    return [...this.#entries.values()]
      .map(({ group }) => group)
      .sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
  }

  expireList(): void {
    this.#listedAt = Number.NEGATIVE_INFINITY;
  }

  /** Makes the denied groups due, like groups that have never been read. */
  expireDenied(): void {
    for (const entry of this.#entries.values()) if (isDeniedGroup(entry.group)) delete entry.readAt;
  }

  /** @throws {KafkaError} if no broker responds */
  async list(now: number): Promise<void> {
    const isComplete = now - this.#listedAt >= getGroupListIntervalMs(this.#entries.size);
    const groups = await this.#service.polling.listGroups(isComplete ? 'all' : 'active');
    if (isComplete) this.#listedAt = now;
    for (const entry of this.#entries.values()) entry.isUnlisted ||= isComplete || hasMembers(entry.group);
    for (const listed of groups) {
      const entry = this.#entries.get(listed.groupId) ?? { listed, group: toPendingGroup(listed) };
      // Before Kafka 2.6, the list has no states.
      const hasNewState = listed.state !== '' && listed.state !== entry.description?.state;
      if (hasNewState || listed.coordinator.id !== entry.description?.coordinator)
        entry.description = undefined;
      entry.listed = listed;
      entry.isUnlisted = false;
      this.#entries.set(listed.groupId, entry);
    }
  }

  /** Returns the groups whose commits were read. The caller adds their lag, and passes them to `store`. */
  async read(demand: MergedDemand, round: Round): Promise<readonly GroupState[]> {
    const candidates = [...this.#entries.values()].map((entry) => toCandidate(entry, demand, round.now));
    const due = selectDue(candidates, round).flatMap((groupId) => this.#entries.get(groupId) ?? []);
    if (due.length === 0) return [];
    for (const entry of due) {
      entry.readAt = round.now;
      if (!needsDescription(entry, round)) continue;
      entry.description = undefined;
      entry.describedAt = round.now;
    }
    const states = await this.#service.polling.describeGroups(
      due.map(({ listed, description }) => ({ ...listed, description })),
    );
    const statesById = new Map(states.map((state) => [state.groupId, state]));
    const described = due.flatMap((entry) => this.#apply(entry, statesById.get(entry.listed.groupId)) ?? []);
    if (round.kind === 'full') {
      const lost = due.filter(({ isUnlisted, listed }) => isUnlisted && this.#entries.has(listed.groupId));
      await Promise.all(lost.slice(0, maxLookups).map(({ listed }) => this.#removeIfDead(listed.groupId)));
    }
    return described;
  }

  store(group: GroupDetail, at: number): void {
    const entry = this.#entries.get(group.groupId);
    if (entry === undefined || at < (entry.storedAt ?? 0)) return;
    entry.storedAt = at;
    if (entry.group.failure === undefined && sumCommits(entry.group) !== sumCommits(group))
      entry.committedAt = at;
    // The group was described outside a round, so the cached members may be older.
    if (group.members !== entry.description?.members) entry.description = undefined;
    entry.group = { ...group, at: toWallTime(at) };
  }

  /** Returns the state if it is usable. */
  #apply(entry: CachedGroup, state: GroupState | undefined): GroupState | undefined {
    const { listed, group } = entry;
    if (state === undefined || state.state === 'Dead') {
      this.#entries.delete(listed.groupId);
      return undefined;
    }
    const { failure } = state;
    if (failure === undefined) {
      entry.description = state;
      entry.listed = { ...listed, state: state.state };
      entry.isUnlisted = false;
      return state;
    }
    entry.description = undefined;
    // The complete list has the new coordinator.
    if (failure.retriable) this.expireList();
    else if (entry.isUnlisted) this.#entries.delete(listed.groupId);
    if (failure.retriable && group.failure === undefined) entry.group = asLastKnown(group);
    else entry.group = { ...toPendingGroup(listed), isPending: false, failure };
    return undefined;
  }

  /** After an error, the group keeps its last known state. */
  async #removeIfDead(groupId: string): Promise<void> {
    const group = await this.#service.describeGroup(groupId).catch(() => undefined);
    if (group?.state === 'Dead') this.#entries.delete(groupId);
  }
}

function needsDescription(
  { description, describedAt = 0, isUnlisted }: CachedGroup,
  { kind, now }: Round,
): boolean {
  if (description === undefined || isUnlisted || kind === 'full') return true;
  return now - describedAt > maxDescriptionAgeMs;
}

function toCandidate(entry: CachedGroup, demand: MergedDemand, now: number): Candidate {
  const { groupId, isPending, partitions } = entry.group;
  const partitionCount = isPending ? assumedPartitionCount : partitions.length;
  return {
    name: groupId,
    tier: getTier(entry.group, demand),
    isActive: isActive(entry, now),
    readAt: entry.readAt,
    partitionCount,
  };
}

function getTier({ groupId, partitions }: GroupDetail, demand: MergedDemand): Candidate['tier'] {
  if (demand.openedGroups.has(groupId)) return 'opened';
  if (demand.screenGroups.has(groupId)) return 'visible';
  return partitions.some(({ topic }) => demand.openedTopics.has(topic)) ? 'visible' : 'idle';
}

function isActive({ listed, group, committedAt, isUnlisted }: CachedGroup, now: number): boolean {
  if (isUnlisted) return true;
  if (group.failure?.retriable === false) return false;
  if (group.lastKnown || hasMembers(listed) || hasMembers(group)) return true;
  return committedAt !== undefined && now - committedAt < activeAfterCommitMs;
}

function hasMembers({ state }: { readonly state: string }): boolean {
  return !['', 'Empty', 'Dead'].includes(state);
}

function sumCommits({ partitions }: GroupDetail): number {
  return partitions.reduce((sum, { committed = 0 }) => sum + committed, 0);
}

function toPendingGroup({ coordinator, ...listed }: ListedGroup): PolledGroup {
  const unknown = { protocol: '', members: [], partitions: [], failure: pendingFailure };
  return { ...listed, ...unknown, coordinator: coordinator.id, isPending: true };
}
