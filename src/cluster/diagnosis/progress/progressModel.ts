/**
 * The one model of how consumer groups are doing. An Eddy cluster runs it with the activity of its clients.
 * For another cluster, Eddy's client runs it on polled offsets, and it then knows no positions or deliveries.
 */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { formatPartition, type GroupState, type MemberState, type ProgressSource } from '../clusterState.ts';
import { ConnectionIndex } from '../connections/connectionIndex.ts';
import { OutputIndex } from '../connections/outputIndex.ts';
import type { ClientActivity, CommitSent, OffsetRead } from '../events.ts';
import { DeliveryHistory } from '../history/deliveryHistory.ts';
import { isElectionGroup } from '../isElectionGroup.ts';
import { CommitInterval } from './commitInterval.ts';
import { findGroupHold } from './findGroupHold.ts';
import { type GroupProgress, isUnsubscribed, type PartitionProgress } from './groupProgress.ts';
import { GroupWork } from './groupWork.ts';
import { isOwnChangelog } from './isOwnChangelog.ts';
import { isRebalancing } from './isRebalancing.ts';
import { judgeIdleGroup, judgeMembers } from './judgeMembers.ts';
import type { Verdict } from './judgePartition.ts';
import { judgePause } from './judgePause.ts';
import { listUnreadViews } from './listUnreadViews.ts';
import { findManualConsumer, hasManualConsumer } from './manualConsumer.ts';
import { markUnusedTopics } from './markUnusedTopics.ts';
import { type Measurement, measurePartition, type PartitionView } from './measurePartition.ts';
import { type Departure, MemberIndex } from './memberIndex.ts';
import { findCurrentTopics, type Membership } from './membership.ts';
import { PartitionHistory } from './partitionHistory.ts';
import { advanceLoadRounds } from './partitionLoads.ts';
import { type OwnerLister, ReaderIndex } from './readerIndex.ts';
import { SkipTracker } from './skipTracker.ts';
import { type GroupResult, StoppedGroupCache } from './stoppedGroupCache.ts';
import { summarizeProgress } from './summarizeProgress.ts';
import { toPartitionProgress } from './toPartitionProgress.ts';

/** A partition in which a message waits for a group, with the observations behind its progress. */
export interface WaitingPartition extends PartitionView {
  readonly measurement: Measurement;
}

/** The result of an update. */
export interface ConsumerState extends Pick<ProgressModel, 'members' | 'readers'> {
  /** An unchanged stopped group keeps its object, whose ages need `stopped.withCurrentAges`. */
  readonly groups: readonly GroupProgress[];
  readonly waitingPartitions: readonly WaitingPartition[];
}

export interface GroupHistory {
  readonly partitions: Map<string, PartitionHistory>;
  readonly commitInterval: CommitInterval;
  readonly skips: SkipTracker;
  /** Exists only while messages wait. */
  work?: GroupWork | undefined;
  rebalancingSince?: number | undefined;
  hasRebalanced?: boolean;
  emptySince?: number | undefined;
  /** The member that has sent the latest request. */
  lastMemberId?: string | undefined;
  /** The client ID of the latest commit, which identifies a consumer that assigns its partitions itself. */
  committerId?: string;
}

type Offsets = Map<PartitionHistory, GroupState['offsets'][number]>;

const maxGroups = 20_000;

export class ProgressModel {
  readonly connections = new ConnectionIndex();
  readonly members = new MemberIndex(this.connections);
  readonly readers: ReaderIndex;
  readonly deliveries: DeliveryHistory;
  readonly stopped: StoppedGroupCache = new StoppedGroupCache(this);
  readonly #outputs = new OutputIndex(this.connections);
  readonly #groups = new BoundedMap<string, GroupHistory>(maxGroups);

  constructor(deliveries = new DeliveryHistory(), listOwners: OwnerLister = () => []) {
    this.deliveries = deliveries;
    this.readers = new ReaderIndex(this.connections, deliveries, listOwners);
  }

  observe(activity: ClientActivity): void {
    this.stopped.observe(activity);
    this.connections.observe(activity);
    this.deliveries.observe(activity);
    this.members.observe(activity);
    if (activity.type === 'offsetRead') {
      this.#addOffsetRead(activity);
      return;
    }
    this.readers.observe(activity);
    if (activity.type === 'leaveSent' || activity.type === 'memberRemoved')
      this.#addTimeout(activity.memberId);
    if (activity.type === 'memberActive' || activity.type === 'leaveSent')
      this.#getGroup(activity.groupId).lastMemberId = activity.memberId;
    else if (activity.type === 'batchSent') this.#outputs.add(activity);
    else if (activity.type === 'commitSent') this.#addCommit(activity);
    else if (activity.type === 'topicDeleted') this.#deleteTopic(activity.topic);
  }

  /** Measures the given groups, except election groups. The history of other groups is retained. */
  update(source: ProgressSource, groups: readonly GroupState[]): ConsumerState {
    const waitingPartitions: WaitingPartition[] = [];
    const progress = groups
      .filter((group) => !isElectionGroup(group))
      .map((group) => {
        const result = this.stopped.find(source, group) ?? this.#measureGroup(source, group);
        for (const partition of result.waitingPartitions) waitingPartitions.push(partition);
        return result.progress;
      });
    return { groups: progress, waitingPartitions, members: this.members, readers: this.readers };
  }

  /** Returns true if a member has read the partition, and no update has found its topic unsubscribed. */
  expectsConsumer(groupId: string, partition: TopicPartition): boolean {
    return this.#groups.get(groupId)?.partitions.get(formatPartition(partition))?.consumer !== undefined;
  }

  /** Returns the offset after the messages that the group has skipped after a removal, or 0. */
  getSkipEnd(groupId: string, partition: TopicPartition): number {
    const skipped = this.#groups.get(groupId)?.partitions.get(formatPartition(partition))?.skipped;
    return skipped?.isAfterRemoval && skipped.count > 0 ? skipped.offset : 0;
  }

  /** A deleted group can be recreated before the next update. */
  removeGroup(groupId: string): void {
    this.deliveries.removeGroup(groupId);
    this.#groups.delete(groupId);
    this.stopped.delete(groupId);
  }

  /** Forgets the groups that no longer exist. */
  retain(groupIds: ReadonlySet<string>): void {
    for (const groupId of this.#groups.keys()) {
      if (groupIds.has(groupId)) continue;
      this.#groups.delete(groupId);
      this.stopped.delete(groupId);
    }
  }

  /** Starts all waits again, because the clock has jumped or the cluster was disturbed. */
  restartWaits(): void {
    this.stopped.clear();
    for (const { partitions } of this.#groups.values())
      for (const history of partitions.values()) history.wait = undefined;
  }

  /** Call it after a reset of the cluster. Otherwise the new seed messages would count as skipped. */
  forgetStarts(): void {
    for (const { partitions } of this.#groups.values())
      for (const history of partitions.values()) history.forgetStart();
  }

  /** Excludes the time between the last update and the next one from all waits. */
  suspendWaits(): void {
    for (const { partitions } of this.#groups.values())
      for (const { wait } of partitions.values()) if (wait !== undefined) wait.ownedAt = undefined;
  }

  #deleteTopic(deleted: string): void {
    for (const { partitions, skips } of this.#groups.values()) {
      skips.deleteTopic(deleted);
      for (const [key, { topic }] of partitions) if (topic === deleted) partitions.delete(key);
    }
  }

  #addTimeout(memberId: string): void {
    const timeout = this.members.findTimeout(memberId);
    if (timeout === undefined) return;
    for (const history of this.#getGroup(timeout.groupId).partitions.values()) history.addTimeout(timeout);
  }

  #addCommit(activity: CommitSent): void {
    const { at, client, groupId, offset } = activity;
    const group = this.#getGroup(groupId);
    if (client.family !== 'eddy') group.committerId = client.clientId;
    const committer = client.family === 'eddy' ? undefined : client.connectionId;
    const history = group.partitions.get(formatPartition(activity));
    if (history === undefined) return;
    history.commits.add(offset, at, committer);
    // KafkaJS commits -1 for a deliberate seek or reset to the end.
    if (offset === -1) history.forgetStart();
    if (this.members.findMemberId(client, groupId) !== undefined) return;
    history.nonMemberCommitAt = at;
    history.resumeOffset = undefined;
  }

  /** A consumer that crashes immediately can join and leave between two updates. */
  #addOffsetRead(activity: OffsetRead): void {
    const { at, client, groupId, offset } = activity;
    const memberId = this.members.findMemberId(client, groupId);
    // Eddy's views read the offsets of all groups.
    const isView = client.family === 'eddy' && this.connections.findMemberGroup(client.clientId) !== groupId;
    if (memberId === undefined && isView) return;
    this.stopped.delete(groupId);
    this.readers.observe(activity);
    this.deliveries.addOffsetRead(activity, memberId);
    if (memberId === undefined) {
      const known = this.#groups.get(groupId)?.partitions.get(formatPartition(activity));
      if (known !== undefined) known.nonMemberRead = { clientId: client.clientId, at };
      return;
    }
    const history = getHistory(this.#getGroup(groupId).partitions, groupId, activity, offset);
    history.setCommitted(offset, at);
    history.commits.add(offset, at);
    history.resumeOffset ??= offset;
    history.hasStartedWithoutCommit ||= offset === undefined;
    history.uncommittedReadAt = offset === undefined ? at : undefined;
    if (history.takeover?.memberId !== memberId) history.takeover = { memberId, at };
    const consumer = { memberId, clientId: client.clientId, family: client.family };
    history.setConsumer(consumer, at, (previousId) => this.members.hasLeft(previousId));
  }

  #measureGroup(source: ProgressSource, group: GroupState): GroupResult {
    const waitingPartitions: WaitingPartition[] = [];
    const measured = this.#updateGroup(source, group, waitingPartitions);
    const hold = findGroupHold(measured, group, this.members, source.now);
    const result = { progress: hold === undefined ? measured : { ...measured, hold }, waitingPartitions };
    this.stopped.set(source, group, this.#getGroup(group.groupId), result);
    return result;
  }

  #updateGroup(
    source: ProgressSource,
    group: GroupState,
    waitingPartitions: WaitingPartition[],
  ): GroupProgress {
    const { groupId, members } = group;
    const history = this.#getGroup(groupId);
    // Static members that have left keep their group in the state Reconciling (KIP-848).
    const haveAllLeft =
      members.length > 0 && members.every(({ memberId }) => this.members.findLeave(memberId) !== undefined);
    history.rebalancingSince =
      isRebalancing(group.state) && !haveAllLeft ? (history.rebalancingSince ?? source.now) : undefined;
    history.hasRebalanced ||= history.rebalancingSince !== undefined;
    history.emptySince = members.length === 0 ? (history.emptySince ?? source.now) : undefined;
    this.#adoptManualConsumers(source, history);
    history.skips.updateGroup(group, source.now);
    const views = this.#listViews(source, group);
    const unread = isRebalancing(group.state) ? [] : listUnreadViews(source, group, views);
    const measurements = [...views, ...unread].map((view) => ({
      view,
      measurement: measurePartition(view, this.members),
    }));
    const membership: Membership = {
      group,
      partitions: measurements,
      index: this.members,
      now: source.now,
      rebalancingSince: history.rebalancingSince,
      hasRebalanced: history.hasRebalanced,
      lastDeparture: this.#findLastDeparture(history, source.now),
      topics: views.every(({ owner }) => owner !== undefined) ? undefined : findCurrentTopics(group),
      advancedAt: views.reduce((latest, view) => Math.max(latest, view.history.advancedAt ?? 0), 0),
      nonMemberCommitAt: views.reduce((latest, view) => Math.max(latest, view.history.nonMemberCommitAt), 0),
      isManual: members.length === 0 && views.some(hasManualConsumer),
    };
    advanceLoadRounds(measurements);
    const hasWork = group.kind !== 'share' && views.some((view) => view.owner && view.history.wait);
    history.work = hasWork ? (history.work ?? new GroupWork()) : undefined;
    history.work?.update(measurements, source.now);
    const partitions: PartitionProgress[] = [];
    for (const { view, measurement } of measurements) {
      const verdict = judgePause(membership, view, judgeMembers(membership, view, measurement));
      recordVerdict(view.history, verdict);
      const recorder = this.deliveries.find(view.history)?.recorders.get(groupId);
      if (verdict.status === 'not-committing' && verdict.fact?.type === 'received')
        recorder?.markOverdue(verdict.fact.offset, source.now);
      if (isUnsubscribed(verdict)) {
        view.history.consumer = undefined;
        if (view.history.committed === undefined) continue;
      } else if (view.history.wait !== undefined)
        waitingPartitions.push(Object.assign(view, { measurement }));
      const measured = toPartitionProgress(view, measurement, verdict, recorder?.log);
      partitions.push(history.skips.markSkip(view, measurement, measured));
    }
    const marked = markUnusedTopics(partitions, measurements);
    const progress = Object.assign(summarizeProgress(marked), { groupId, partitions: marked });
    const idleCount = members.filter(({ assignment }) => assignment.length === 0).length;
    if (partitions.length === 0 || (members.length > 0 && idleCount === members.length))
      return { ...progress, ...judgeIdleGroup(membership), subject: undefined };
    if (idleCount === 0 || progress.fact !== undefined) return progress;
    return { ...progress, fact: { type: 'idleMembers', count: idleCount, memberCount: members.length } };
  }

  #findLastDeparture({ emptySince, lastMemberId }: GroupHistory, now: number): Departure | undefined {
    if (emptySince === undefined || lastMemberId === undefined) return undefined;
    return this.members.resolveDeparture(lastMemberId, now);
  }

  /** Replaces the former members of an empty group with the consumers that assign partitions themselves. */
  #adoptManualConsumers(source: ProgressSource, group: GroupHistory): void {
    const { emptySince, committerId } = group;
    if (emptySince === undefined) return;
    const endedAt = this.#findLastDeparture(group, source.now)?.endedAt ?? 0;
    for (const history of group.partitions.values()) {
      const manual = findManualConsumer(source, this.readers, history, { emptySince, endedAt, committerId });
      if (manual === undefined) continue;
      history.consumer = undefined;
      history.manualClientId = manual.clientId;
      group.lastMemberId = undefined;
    }
  }

  /** Returns the partitions that have an owner or a commit, and those that have lost their owner. */
  #listViews(source: ProgressSource, group: GroupState): readonly PartitionView[] {
    const { groupId, members, state } = group;
    const { partitions, committerId, commitInterval } = this.#getGroup(groupId);
    const offsets: Offsets = new Map();
    const owners = new Map<PartitionHistory, MemberState>();
    for (const item of group.offsets) offsets.set(getHistory(partitions, groupId, item, item.offset), item);
    for (const member of members)
      for (const item of member.assignment) owners.set(getHistory(partitions, groupId, item), member);
    learnCommitInterval(commitInterval, members, offsets, source.now);
    const hasLeft = (memberId: string): boolean => !members.some((member) => member.memberId === memberId);
    const isSettled = members.length > 0 && !isRebalancing(state);
    const views: PartitionView[] = [];
    for (const [key, history] of partitions) {
      const [owner, offset] = [owners.get(history), offsets.get(history)];
      // A consumer that has left without a commit still has messages waiting, unless its offsets were
      // deleted.
      const isAbandoned =
        (!isSettled || history.consumer !== undefined) &&
        owner === undefined &&
        history.committed === undefined &&
        source.getRange(history) !== undefined;
      if (
        (owner === undefined && offset === undefined && !isAbandoned) ||
        isOwnChangelog(group, history.topic)
      ) {
        partitions.delete(key);
        continue;
      }
      history.setCommitted(offset?.offset, source.now);
      if (offset?.lag !== undefined) history.setShareLag(offset.lag, source);
      commitInterval.isKnown ||= history.previousAdvancedAt !== undefined;
      if (history.commits.isEmpty) history.commits.add(history.committed, source.now);
      // During a rebalance, the state can still list the assignment of the previous generation.
      if (owner !== undefined && (isSettled || history.consumer === undefined))
        history.setConsumer(owner, source.now, hasLeft);
      history.ownedSince = owner && (history.ownedSince ?? source.now);
      history.unownedSince = isSettled && !owner ? (history.unownedSince ?? source.now) : undefined;
      const clientId = history.consumer?.clientId ?? history.manualClientId ?? committerId;
      const readers = clientId === undefined ? [] : this.readers.list(history, clientId, groupId);
      views.push({
        source,
        group,
        history,
        owner,
        readers,
        reportedLag: offset?.lag,
        commitInterval,
        outputs: this.#outputs,
      });
    }
    return views;
  }

  #getGroup(groupId: string): GroupHistory {
    return this.#groups.getOrCreate(groupId, () => ({
      partitions: new Map(),
      commitInterval: new CommitInterval(),
      skips: new SkipTracker(),
    }));
  }
}

function getHistory(
  partitions: GroupHistory['partitions'],
  groupId: string,
  partition: TopicPartition,
  committed?: number,
): PartitionHistory {
  const key = formatPartition(partition);
  const known = partitions.get(key);
  if (known !== undefined) return known;
  const history = new PartitionHistory(groupId, partition, committed);
  partitions.set(key, history);
  return history;
}

function recordVerdict({ wait }: PartitionHistory, { status, fact }: Verdict): void {
  if (wait === undefined) return;
  if (status === 'retrying') wait.wasRetried = true;
  const isAboutMessage = fact?.type === 'received' || fact?.type === 'notCommitted';
  if (status === 'not-committing' && isAboutMessage) wait.wasOverdue = true;
}

/** A wait that has ended after a restart or an offset reset does not show the interval. */
function learnCommitInterval(
  interval: CommitInterval,
  members: readonly MemberState[],
  offsets: Offsets,
  now: number,
): void {
  for (const [{ wait, consumer }, { offset }] of offsets) {
    if (wait === undefined || consumer === undefined || offset <= wait.from) continue;
    const isConsumer = ({ memberId }: MemberState): boolean => memberId === consumer.memberId;
    if (wait.initialMembers.some(isConsumer) && members.some(isConsumer)) interval.add(wait, now);
  }
}
