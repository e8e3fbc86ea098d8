/**
 * Tracks the partitions in which a group has uncommitted messages and makes no progress. A stall alone is not
 * a mistake, because the consumer can be slow, paused or waiting for its next commit.
 */
import { BoundedMap } from '../../base/boundedMap.ts';
import {
  type ClusterState,
  formatPartition,
  type GroupState,
  type MemberState,
  type PartitionRange,
  type TopicPartition,
} from '../clusterState.ts';
import type { ClientActivity } from '../events.ts';
import { MemberIndex } from './memberIndex.ts';
import { findOutliers, type Outlier, readNeighbourhood } from './outlier.ts';
import { canHaveReceived, type Reader, ReaderIndex } from './readerIndex.ts';

/** The uncommitted messages of a stall. */
interface Backlog {
  /** The partition's last stable offset when the messages were read. */
  readonly end: number;
  /** The offset of the first message. Undefined if there are only markers and aborted messages. */
  readonly firstOffset: number | undefined;
  readonly hasOneMessage: boolean;
  /** The offset of the last delivery to a reader that has disconnected. */
  readonly finalOffset: number | undefined;
  /** The outliers around `firstOffset` and `finalOffset`. */
  readonly outliers: readonly Outlier[];
}

type Client = Pick<MemberState, 'memberId' | 'clientId' | 'family'>;

/** A group's progress in one partition, since its committed offset changed. */
interface Progress extends TopicPartition {
  readonly groupId: string;
  readonly committed: number | undefined;
  /** The partition's end when it was first observed. A group without an offset may have started there. */
  firstEnd?: number;
  /** The current owner, or the previous one. */
  client: Client;
  /** The time at which an evaluation first saw the current owner. */
  ownedSince?: number | undefined;
  /** The latest owner that has left the group and was replaced. */
  previousClient?: Client;
  /** The time at which a message was first waiting for an owner. */
  since?: number | undefined;
  /** The members at `since`. A rolling deployment replaces them, so their departure is not a restart. */
  initialMembers?: readonly MemberState[];
  /** The number of later members that received the partition and left. */
  restarts: number;
  restartedAt?: number;
  backlog?: Backlog | undefined;
}

export interface Stall extends Readonly<Progress> {
  readonly group: GroupState;
  readonly isOwned: boolean;
  readonly durationMs: number;
  readonly backlog: Backlog & { readonly firstOffset: number };
  /** Empty without client activity. */
  readonly readers: readonly Reader[];
}

const maxPartitions = 10_000;
/** Three times the default commit interval of clients. */
export const minStallMs = 15_000;
/** Groups that commit at the default interval never cause a read. */
const readAfterMs = 8_000;

export class StallIndex {
  readonly members = new MemberIndex();
  readonly readers = new ReaderIndex();
  readonly #progress = new BoundedMap<string, Progress>(maxPartitions);

  observe(activity: ClientActivity): void {
    this.members.observe(activity);
    this.readers.observe(activity);
    // A consumer that crashes immediately can join and leave between two evaluations.
    if (activity.type === 'offsetRead') {
      const memberId = this.members.findMemberId(activity.client, activity.groupId);
      if (memberId === undefined) return;
      const { groupId, offset: committed, client } = activity;
      const key = toKey(groupId, activity);
      const progress = this.#progress.get(key);
      const owner = { memberId, clientId: client.clientId, family: client.family };
      if (progress !== undefined && progress.committed === committed)
        this.#setOwner(progress, owner, activity.at);
      else this.#progress.set(key, createProgress(groupId, activity, committed, owner));
    }
  }

  /** Returns the stalls, except those of groups whose members exceed their poll interval. */
  update(state: ClusterState): readonly Stall[] {
    // Share groups commit no offsets, and the broker limits the deliveries of a message.
    const groups = new Map(
      state.groups.filter(({ kind }) => kind !== 'share').map((group) => [group.groupId, group]),
    );
    const owners = new Map<string, MemberState>();
    const offsets = new Map<string, number>();
    for (const { groupId, members, offsets: committed } of groups.values()) {
      for (const item of committed) offsets.set(toKey(groupId, item), item.offset);
      for (const member of members) {
        for (const partition of member.assignment) {
          const key = toKey(groupId, partition);
          owners.set(key, member);
          if (!this.#progress.has(key) && this.#progress.size < maxPartitions)
            this.#progress.set(key, createProgress(groupId, partition, offsets.get(key), member));
        }
      }
    }
    const evicted = new Set(this.members.listEvictions(state.now).map(({ groupId }) => groupId));
    return [...this.#progress].flatMap(([key, previous]) => {
      const group = groups.get(previous.groupId);
      const range = state.getRange(previous);
      if (group === undefined || range === undefined) {
        this.#progress.delete(key);
        return [];
      }
      const committed = offsets.get(key);
      const isCurrent = previous.committed === committed;
      const progress = isCurrent
        ? previous
        : createProgress(group.groupId, previous, committed, previous.client);
      if (!isCurrent) this.#progress.set(key, progress);
      const stall = this.#findStall(state, group, progress, owners.get(key), range);
      return stall === undefined || evicted.has(group.groupId) ? [] : [stall];
    });
  }

  #setOwner(progress: Progress, owner: Client, now: number, group?: GroupState): void {
    const { client, initialMembers } = progress;
    progress.client = owner;
    if (client.memberId === owner.memberId) return;
    progress.ownedSince = undefined;
    const isPrevious = ({ memberId }: Client) => memberId === client.memberId;
    const hasLeft = group ? !group.members.some(isPrevious) : this.members.hasLeft(client.memberId);
    if (hasLeft) progress.previousClient = client;
    if (!hasLeft || initialMembers === undefined || initialMembers.some(isPrevious)) return;
    progress.restarts++;
    progress.restartedAt = now;
  }

  #findStall(
    state: ClusterState,
    group: GroupState,
    progress: Progress,
    owner: MemberState | undefined,
    range: PartitionRange,
  ): Stall | undefined {
    // During a rebalance, the state can still list the assignment of the previous generation.
    if (owner !== undefined && group.state === 'Stable') this.#setOwner(progress, owner, state.now, group);
    progress.ownedSince = owner && (progress.ownedSince ?? state.now);
    progress.firstEnd ??= range.end;
    const { client, committed, firstEnd } = progress;
    const readers = this.readers.list(progress, client.clientId);
    // Without a committed offset, only the fetches reveal where the group starts.
    const position = Math.max(range.start, committed ?? readers.at(-1)?.firstOffset ?? firstEnd);
    const { backlog } = progress;
    const isObsolete = backlog && (backlog.firstOffset ?? Number.POSITIVE_INFINITY) < position;
    const isEmpty = backlog !== undefined && backlog.firstOffset === undefined;
    if (position >= range.lastStable || isObsolete || (isEmpty && backlog.end < range.lastStable)) {
      Object.assign(progress, {
        since: undefined,
        backlog: undefined,
        initialMembers: undefined,
        restarts: 0,
      });
      return undefined;
    }
    const hasReceived = readers.some((reader) => canHaveReceived(reader, position));
    if (progress.since === undefined && (owner !== undefined || hasReceived)) {
      progress.since = state.now;
      progress.initialMembers = group.members;
    }
    const durationMs = state.now - (progress.since ?? state.now);
    if (durationMs < readAfterMs) return undefined;
    const last = readers.at(-1);
    const finalOffset = last?.connection.isClosed ? last.delivery?.offset : backlog?.finalOffset;
    const hasGrown = backlog?.hasOneMessage && backlog.end !== range.lastStable;
    if (backlog === undefined || hasGrown || backlog.finalOffset !== finalOffset)
      progress.backlog = readBacklog(state, progress, { position, finalOffset, end: range.lastStable });
    const firstOffset = progress.backlog?.firstOffset;
    if (durationMs < minStallMs || progress.backlog === undefined || firstOffset === undefined)
      return undefined;
    const isOwned = owner !== undefined;
    return {
      ...progress,
      group,
      isOwned,
      durationMs,
      readers,
      backlog: { ...progress.backlog, firstOffset },
    };
  }
}

function createProgress(
  groupId: string,
  { topic, partition }: TopicPartition,
  committed: number | undefined,
  client: Client,
): Progress {
  return { groupId, topic, partition, committed, client, restarts: 0 };
}

function readBacklog(
  state: ClusterState,
  partition: TopicPartition,
  { position, finalOffset, end }: Pick<Backlog, 'finalOffset' | 'end'> & { readonly position: number },
): Backlog | undefined {
  const waiting = state.readMessages(partition, position, 2);
  if (waiting === undefined) return undefined;
  const firstOffset = waiting[0]?.offset;
  const centers =
    firstOffset === undefined ? [] : new Set([firstOffset, Math.max(firstOffset, finalOffset ?? 0)]);
  const outliers: Outlier[] = [];
  for (const center of centers) {
    const sample = readNeighbourhood(state, partition, center);
    if (sample === undefined) return undefined;
    outliers.push(
      ...findOutliers(
        sample.own.filter(({ offset }) => offset >= position),
        sample.all,
      ),
    );
  }
  return { end, firstOffset, finalOffset, hasOneMessage: waiting.length === 1, outliers };
}

export function toKey(groupId: string, partition: TopicPartition): string {
  return `${formatPartition(partition)} ${groupId}`;
}

/** Keeps the first item of each group, because a group's partitions usually share one cause. */
export function keepOnePerGroup<Item extends { readonly key: string }>(
  items: readonly Item[],
): readonly Item[] {
  const first = new Map<string, Item>();
  for (const item of items) if (!first.has(item.key)) first.set(item.key, item);
  return [...first.values()];
}
