/**
 * The one model of how consumer groups are doing. An Eddy cluster runs it with the activity of its clients.
 * For another cluster, Eddy's client runs it on polled offsets, and it then knows no positions or deliveries.
 */
import { BoundedMap } from '../../base/boundedMap.ts';
import {
  formatMember,
  formatPartition,
  type GroupState,
  listSubscribedTopics,
  type MemberState,
  type ProgressSource,
  type TopicPartition,
} from '../clusterState.ts';
import type { ClientActivity, CommitSent, OffsetRead } from '../events.ts';
import { type GroupProgress, type PartitionProgress, summarizeProgress } from './groupProgress.ts';
import { isOwnChangelog } from './isOwnChangelog.ts';
import { judgePartition, type Verdict } from './judgePartition.ts';
import { type Measurement, measurePartition, type PartitionView } from './measurePartition.ts';
import { MemberIndex } from './memberIndex.ts';
import { PartitionHistory } from './partitionHistory.ts';
import { ReaderIndex } from './readerIndex.ts';

/** A partition in which a message waits for a group, with the observations behind its progress. */
export interface WaitingPartition extends PartitionView {
  readonly measurement: Measurement;
}

/** The result of an update. */
export interface ConsumerState extends Pick<ProgressModel, 'members' | 'readers'> {
  readonly groups: readonly GroupProgress[];
  readonly waitingPartitions: readonly WaitingPartition[];
}

interface GroupHistory {
  readonly partitions: Map<string, PartitionHistory>;
  rebalancingSince?: number | undefined;
  /** The time of the latest removal of a member. */
  removedAt?: number;
  /** The client ID of the latest commit, which identifies a consumer that assigns its partitions itself. */
  committerId?: string;
}

const maxGroups = 20_000;
const maxManualCommitAgeMs = 30_000;
const rebalancingStates: ReadonlySet<string> = new Set([
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
]);

/** Returns true for the rebalancing states of all group protocols. */
export function isRebalancing(state: string): boolean {
  return rebalancingStates.has(state);
}

export class ProgressModel {
  readonly members = new MemberIndex();
  readonly readers = new ReaderIndex();
  readonly #groups = new BoundedMap<string, GroupHistory>(maxGroups);

  observe(activity: ClientActivity): void {
    this.members.observe(activity);
    if (activity.type === 'offsetRead') {
      this.#addOffsetRead(activity);
      return;
    }
    this.readers.observe(activity);
    if (activity.type === 'memberRemoved') this.#getGroup(activity.groupId).removedAt = activity.at;
    else if (activity.type === 'commitSent') this.#addCommit(activity);
    else if (activity.type === 'topicDeleted') {
      for (const { partitions } of this.#groups.values())
        for (const [key, { topic }] of partitions) if (topic === activity.topic) partitions.delete(key);
    }
  }

  /** Measures the given groups. The history of other groups is retained. */
  update(source: ProgressSource, groups: readonly GroupState[]): ConsumerState {
    const waitingPartitions: WaitingPartition[] = [];
    const progress = groups.map((group) => this.#updateGroup(source, group, waitingPartitions));
    return { groups: progress, waitingPartitions, members: this.members, readers: this.readers };
  }

  /** Forgets the groups that no longer exist. */
  retain(groupIds: ReadonlySet<string>): void {
    for (const groupId of this.#groups.keys()) if (!groupIds.has(groupId)) this.#groups.delete(groupId);
  }

  /** Starts all waits again, because the clock has jumped or the cluster was disturbed. */
  restartWaits(): void {
    for (const { partitions } of this.#groups.values())
      for (const history of partitions.values()) history.wait = undefined;
  }

  #addCommit(activity: CommitSent): void {
    const { at, client, groupId, offset } = activity;
    const group = this.#getGroup(groupId);
    if (client.family !== 'eddy') group.committerId = client.clientId;
    const committer = client.family === 'eddy' ? undefined : client.connectionId;
    group.partitions.get(formatPartition(activity))?.commits.add(offset, at, committer);
  }

  /** A consumer that crashes immediately can join and leave between two updates. */
  #addOffsetRead(activity: OffsetRead): void {
    const { at, client, groupId, offset } = activity;
    const memberId = this.members.findMemberId(client, groupId);
    // Eddy's views read the offsets of all groups.
    if (memberId === undefined && client.family === 'eddy') return;
    this.readers.observe(activity);
    if (memberId === undefined) return;
    const history = this.#getPartition(groupId, activity, offset);
    history.setCommitted(offset, at);
    history.commits.add(offset, at);
    if (history.takeover?.memberId !== memberId) history.takeover = { memberId, at };
    const consumer = { memberId, clientId: client.clientId, family: client.family };
    history.setConsumer(consumer, at, (previousId) => this.members.hasLeft(previousId));
  }

  #updateGroup(
    source: ProgressSource,
    group: GroupState,
    waitingPartitions: WaitingPartition[],
  ): GroupProgress {
    const { groupId, members } = group;
    const history = this.#getGroup(groupId);
    history.rebalancingSince = isRebalancing(group.state)
      ? (history.rebalancingSince ?? source.now)
      : undefined;
    const views = this.#listViews(source, group);
    const partitions = [...views, ...listUnreadViews(source, group, views)].map((view): PartitionProgress => {
      const measurement = measurePartition(view);
      if (view.history.wait !== undefined) waitingPartitions.push({ ...view, measurement });
      const verdict = this.#checkConsumer(view, history) ?? judgePartition(view, measurement);
      return toPartitionProgress(view, measurement, verdict);
    });
    const progress = { groupId, ...summarizeProgress(partitions), partitions };
    const idleCount = members.filter(({ assignment }) => assignment.length === 0).length;
    if (partitions.length === 0 || (members.length > 0 && idleCount === members.length))
      return { ...progress, ...this.#judgeIdleGroup(group, history, source.now), subject: undefined };
    if (idleCount === 0 || progress.fact !== undefined) return progress;
    return { ...progress, fact: { type: 'idleMembers', count: idleCount, memberCount: members.length } };
  }

  /** Kafka Streams does not leave its group when it shuts down. */
  #judgeIdleGroup(group: GroupState, history: GroupHistory, now: number): Verdict {
    const stopTimes = group.members.flatMap(({ memberId }) => this.members.findStopTime(memberId, now) ?? []);
    if (stopTimes.length === 0 || stopTimes.length < group.members.length)
      return this.#judgeWithoutPartitions(group, history, now);
    return { status: 'stopped', isFine: false, fact: { type: 'disconnected', at: Math.max(...stopTimes) } };
  }

  /** Returns the partitions that have an owner or a commit, and those that have lost their owner. */
  #listViews(source: ProgressSource, group: GroupState): readonly PartitionView[] {
    const { groupId, members, state } = group;
    const { partitions, committerId } = this.#getGroup(groupId);
    const offsets = new Map(group.offsets.map((item) => [formatPartition(item), item]));
    const owners = new Map<string, MemberState>();
    for (const item of group.offsets) this.#getPartition(groupId, item, item.offset);
    for (const member of members) {
      for (const partition of member.assignment) {
        owners.set(formatPartition(partition), member);
        this.#getPartition(groupId, partition, undefined);
      }
    }
    const hasLeft = (memberId: string): boolean => !members.some((member) => member.memberId === memberId);
    const isSettled = members.length > 0 && !isRebalancing(state);
    const views: PartitionView[] = [];
    for (const [key, history] of partitions) {
      const [owner, offset] = [owners.get(key), offsets.get(key)];
      // A consumer that has left without a commit still has messages waiting, unless its offsets were
      // deleted.
      const isAbandoned =
        !isSettled && history.committed === undefined && source.getRange(history) !== undefined;
      if (
        (owner === undefined && offset === undefined && !isAbandoned) ||
        isOwnChangelog(group, history.topic)
      ) {
        partitions.delete(key);
        continue;
      }
      history.setCommitted(offset?.offset, source.now);
      if (history.commits.isEmpty) history.commits.add(history.committed, source.now);
      // During a rebalance, the state can still list the assignment of the previous generation.
      if (owner !== undefined && (isSettled || history.consumer === undefined))
        history.setConsumer(owner, source.now, hasLeft);
      history.ownedSince = owner && (history.ownedSince ?? source.now);
      const clientId = history.consumer?.clientId ?? committerId;
      const readers = clientId === undefined ? [] : this.readers.list(history, clientId, groupId);
      views.push({ source, group, history, owner, readers, reportedLag: offset?.lag });
    }
    return views;
  }

  /** Returns undefined if a consumer is running for the partition. */
  #checkConsumer(view: PartitionView, history: GroupHistory): Verdict | undefined {
    const { source, group, owner } = view;
    if (history.rebalancingSince !== undefined)
      return this.#judgeWithoutPartitions(group, history, source.now);
    if (group.members.length === 0)
      return hasManualConsumer(view) ? undefined : this.#judgeWithoutPartitions(group, history, source.now);
    if (owner === undefined) return { status: 'unassigned', isFine: false, fact: { type: 'noOwner' } };
    // A stored cluster restores its members. Those that have ended stay until their session expires.
    if (source.reportsFetches && this.members.isUnseen(owner.memberId))
      return { status: 'stopped', isFine: false, fact: { type: 'notConnected' } };
    const at = this.members.findStopTime(owner.memberId, source.now);
    return at === undefined
      ? undefined
      : { status: 'stopped', isFine: false, fact: { type: 'disconnected', at } };
  }

  #judgeWithoutPartitions(
    { members }: GroupState,
    { rebalancingSince, removedAt }: GroupHistory,
    now: number,
  ): Verdict {
    const isFine = false;
    if (rebalancingSince !== undefined) {
      const awaited = members.find(({ isAwaited }) => isAwaited);
      const member = awaited && formatMember(awaited);
      const isDisconnected = awaited !== undefined && this.members.hadStopped(awaited.memberId, now);
      return {
        status: 'rebalancing',
        isFine,
        fact: { type: 'rebalancing', at: rebalancingSince, member, isDisconnected },
      };
    }
    if (members.length === 0)
      return { status: 'stopped', isFine, fact: { type: 'noMembers', at: removedAt } };
    const topics = listSubscribedTopics({ members });
    return { status: 'unassigned', isFine, fact: { type: 'noPartitions', topics } };
  }

  #getGroup(groupId: string): GroupHistory {
    return this.#groups.getOrCreate(groupId, () => ({ partitions: new Map() }));
  }

  #getPartition(groupId: string, partition: TopicPartition, committed: number | undefined): PartitionHistory {
    const { partitions } = this.#getGroup(groupId);
    const key = formatPartition(partition);
    const history = partitions.get(key) ?? new PartitionHistory(groupId, partition, committed);
    partitions.set(key, history);
    return history;
  }
}

/**
 * Returns the partitions of the group's topics that `views` omits, unless they are known to be empty. They
 * have neither an owner nor a commit, so their lag depends on the `auto.offset.reset` of a future owner.
 */
function listUnreadViews(
  source: ProgressSource,
  group: GroupState,
  views: readonly PartitionView[],
): readonly PartitionView[] {
  const listed = new Set(views.map(({ history }) => formatPartition(history)));
  const unread: PartitionView[] = [];
  for (const topic of listExpectedTopics(group, views)) {
    const count = source.countPartitions(topic);
    for (let partition = 0; partition < count; partition++) {
      if (listed.has(formatPartition({ topic, partition }))) continue;
      const range = source.getRange({ topic, partition });
      if (range !== undefined && range.end <= range.start) continue;
      const history = new PartitionHistory(group.groupId, { topic, partition }, undefined);
      unread.push({ source, group, history, owner: undefined, readers: [], reportedLag: undefined });
    }
  }
  return unread;
}

/** Returns the topics of which the group should read every partition. */
function listExpectedTopics(group: GroupState, views: readonly PartitionView[]): Iterable<string> {
  if (isRebalancing(group.state)) return [];
  if (group.members.length > 0)
    return listSubscribedTopics(group).filter((topic) => !isOwnChangelog(group, topic));
  return views.some(hasManualConsumer) ? [] : new Set(views.map(({ history }) => history.topic));
}

/** A consumer that assigns its partitions itself commits for a group without being a member. */
function hasManualConsumer({ source, group, history, readers }: PartitionView): boolean {
  if (history.consumer !== undefined) return false;
  // A single change of the commit can be an offset reset.
  if (!source.reportsFetches) return source.now - (history.previousAdvancedAt ?? 0) <= maxManualCommitAgeMs;
  return readers.some(
    (reader) => reader.isFetching(source.now) && reader.connection.groupIds.includes(group.groupId),
  );
}

function toPartitionProgress(
  { source, history, owner }: PartitionView,
  { waiting, position, from, redeliveries }: Measurement,
  verdict: Verdict,
): PartitionProgress {
  const timestamp = waiting?.first?.timestamp ?? -1;
  return {
    topic: history.topic,
    partition: history.partition,
    ...verdict,
    waiting: waiting?.count,
    isApproximate: waiting?.isApproximate ?? false,
    oldestAgeMs: timestamp < 0 ? undefined : Math.max(0, source.now - timestamp),
    position,
    next: waiting?.first?.offset,
    from,
    isOwned: owner !== undefined,
    redeliveries,
  };
}
