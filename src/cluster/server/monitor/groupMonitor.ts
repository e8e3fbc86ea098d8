/**
 * Runs the progress model on the embedded cluster, and serves the requests about groups and message counts.
 */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { isOwnProcess } from '../../../base/process/processState.ts';
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import type { GroupSnapshot } from '../../broker/group/groupSnapshot.ts';
import type { ClientFamily } from '../../diagnosis/clientFamily.ts';
import {
  type GroupState,
  isSamePartition,
  type PartitionMessageCount,
  type ProgressSource,
} from '../../diagnosis/clusterState.ts';
import type { MemberProcess } from '../../diagnosis/connections/clientProcess.ts';
import type { ConnectionIndex } from '../../diagnosis/connections/connectionIndex.ts';
import type { ClientActivity } from '../../diagnosis/events.ts';
import { DeliveryHistory } from '../../diagnosis/history/deliveryHistory.ts';
import { findIdleReason, type GroupProgress, type Progress } from '../../diagnosis/progress/groupProgress.ts';
import { judgeStalls } from '../../diagnosis/progress/judgeStalls.ts';
import { type ConsumerState, ProgressModel } from '../../diagnosis/progress/progressModel.ts';
import type { GroupCondition } from '../control.ts';
import { ConsumerTracker } from './consumerTracker.ts';
import type { FetchIndex } from './fetchIndex.ts';
import { findGroupObstacle } from './groupReadiness.ts';
import { LagMonitor } from './lagMonitor.ts';
import { MessageCounter } from './messageCounter.ts';
import { readProgressSource } from './readClusterState.ts';
import type { HistorySource } from './readHistory.ts';
import { WallClock } from './wallClock.ts';

interface GroupMonitorHost {
  readonly inspector: ClusterInspector;
  readonly hasSeedFiles?: boolean | undefined;
  readonly fetches: FetchIndex;
  now(): number;
  getFamily(clientId: string): ClientFamily;
}

interface GroupUpdate {
  readonly source: ProgressSource;
  readonly groups: readonly GroupState[];
  readonly consumers: ConsumerState;
}

/** An update of 1,000 groups takes about 10 ms, so an idle cluster with many groups reuses its results. */
const minGroupsForReuse = 500;
const maxReuseMs = 4_000;
const changingActivities: ReadonlySet<ClientActivity['type']> = new Set([
  'batchSent',
  'commitSent',
  'consumerHoldChanged',
  'holdChanged',
  'memberRemoved',
  'processHoldChanged',
  'topicDeleted',
]);

export class GroupMonitor {
  readonly clock = new WallClock(() => this.#host.now());
  readonly lag: LagMonitor;
  readonly consumers = new ConsumerTracker({
    now: () => Date.now(),
    hasMember: (groupId, memberId) => this.#host.inspector.hasMember(groupId, memberId),
    findTopicName: (topicId) => this.#host.inspector.findTopicName(topicId),
    isReconnecting: (memberId) =>
      this.#model.members.findCloseReason(memberId, this.#host.now()) === 'reconnect',
    isProcessRunning: isOwnProcess,
  });
  readonly #host: GroupMonitorHost;
  readonly deliveries = new DeliveryHistory((partition, offset) => this.#findMessage(partition, offset));
  readonly #model = new ProgressModel(this.deliveries, (partition, clientId) =>
    this.#listOwners(partition, clientId),
  );
  readonly #counter = new MessageCounter();
  /** The latest update, if there are many groups and nothing has changed since. */
  #reusable: { readonly at: number; readonly groups: readonly GroupProgress[] } | undefined;
  #latestProgress: readonly GroupProgress[] = [];

  constructor(host: GroupMonitorHost) {
    this.#host = host;
    this.lag = new LagMonitor(host.inspector);
  }

  get connections(): ConnectionIndex {
    return this.#model.connections;
  }

  observe(activity: ClientActivity): void {
    if (this.#reusable !== undefined && changingActivities.has(activity.type)) this.#reusable = undefined;
    if (activity.type === 'processExited') this.consumers.onProcessExited(activity.process);
    this.#model.observe(activity);
  }

  removeGroup(groupId: string): void {
    this.#model.removeGroup(groupId);
  }

  /** Delays a result until its counts are exact, because a script sends only one request. */
  withExactCounts<Result>(read: () => Result): Promise<Result> {
    return this.#counter.withExactCounts(read);
  }

  close(): void {
    this.#counter.close();
  }

  restartWaits(): void {
    this.#reusable = undefined;
    this.#model.restartWaits();
  }

  forgetStarts(): void {
    this.#model.forgetStarts();
  }

  /** Returns true if results that were computed from the update at this time can be used again. */
  canReuse(at: number): boolean {
    return this.#reusable?.at === at && this.#host.now() - at < maxReuseMs;
  }

  /** Updates the progress of all groups. The lag of a share group is not in the groups' state. */
  update(): GroupUpdate {
    const [source, groups] = [this.#readSource(), this.#listGroups()];
    this.#model.retain(new Set(groups.map(({ groupId }) => groupId)));
    const measurable = groups.filter(({ kind }) => kind !== 'share');
    const consumers = this.#updateModel(source, measurable);
    this.#latestProgress = consumers.groups;
    const isReusable = groups.length >= minGroupsForReuse && !this.#counter.isScanning;
    this.#reusable = isReusable ? { at: source.now, groups: consumers.groups } : undefined;
    this.lag.onMeasured({
      source,
      groups,
      progress: consumers.groups,
      aheadMs: this.clock.aheadMs,
      stopped: this.#model.stopped,
    });
    return { source, groups, consumers };
  }

  /** Returns the progress of one group or of all groups. */
  readProgress(groupId: string | undefined): readonly GroupProgress[] {
    if (groupId === undefined) {
      const latest = this.#reusable;
      return this.#toClientTimes(
        latest && this.canReuse(latest.at) ? latest.groups : this.update().consumers.groups,
      );
    }
    return this.#measure(
      this.#listGroups().filter((group) => group.groupId === groupId && group.kind !== 'share'),
    );
  }

  /** Returns a description of the group's state, or undefined if the group meets the condition. */
  findObstacle(condition: GroupCondition): string | undefined {
    const { inspector, fetches } = this.#host;
    const readProgress = (group: GroupState) => this.#measure([group])[0] as GroupProgress;
    const { connections, members } = this.#model;
    return findGroupObstacle(
      { inspector, fetches, connections, members, groups: this.#listGroups(), readProgress },
      condition,
    );
  }

  listMemberProcesses(): readonly MemberProcess[] {
    return this.#listGroups().flatMap((group) => this.#model.connections.listMemberProcesses(group));
  }

  /** Returns the topics that the group subscribes to, owns partitions of, or has offsets for. */
  listTopics(groupId: string): readonly string[] {
    const { members = [], offsets = [] } =
      this.#listGroups().find((group) => group.groupId === groupId) ?? {};
    const partitions = [...offsets, ...members.flatMap(({ assignment }) => assignment)];
    return [
      ...new Set([
        ...members.flatMap(({ subscription }) => subscription),
        ...partitions.map(({ topic }) => topic),
      ]),
    ];
  }

  /** Omits Kafka's internal topics, and partitions without a leader. */
  countMessages(topics: readonly string[] | undefined): readonly PartitionMessageCount[] {
    const { inspector } = this.#host;
    return inspector
      .listTopics()
      .filter(({ name }) => topics?.includes(name) ?? true)
      .flatMap(({ name: topic, partitionCount }) =>
        Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition })),
      )
      .flatMap((partition) => {
        const leader = inspector.findLeader(partition);
        if (leader === undefined) return [];
        const [stable, blocked] = [this.#counter.count(leader, 0), this.#counter.countBlocked(leader, 0)];
        const count = stable.count + blocked.count;
        const counted = { ...partition, count, isApproximate: stable.isApproximate || blocked.isApproximate };
        if (count > 0 || leader.log.logStartOffset === 0) return counted;
        const removal = { cause: leader.log.removalCause, hasSeedFiles: this.#host.hasSeedFiles };
        return { ...counted, removal };
      });
  }

  /** Counts the messages from an offset. Returns undefined without a leader, or before the count is exact. */
  countFrom(partition: TopicPartition, offset: number): number | undefined {
    const leader = this.#host.inspector.findLeader(partition);
    const result = leader && this.#counter.count(leader, offset);
    return result?.isApproximate ? undefined : result?.count;
  }

  /** Returns the latest stalls. A silent consumer may be frozen, so its message is not blamed. */
  listStuckMessages(): HistorySource['stuck'] {
    return this.#latestProgress.flatMap((progress) =>
      judgeStalls({ progress })
        .filter(({ stall }) => stall.state === 'stuck' && findIdleReason(stall.fact) !== 'silent')
        .map(({ topic, partition, offset }) => ({ groupId: progress.groupId, topic, partition, offset })),
    );
  }

  readHistorySource(): Omit<HistorySource, 'stuck'> {
    const { inspector } = this.#host;
    return {
      inspector,
      connections: this.#model.connections,
      deliveries: this.deliveries,
      expectsConsumer: (groupId, partition) => this.#model.expectsConsumer(groupId, partition),
      getSkipEnd: (groupId, partition) => this.#model.getSkipEnd(groupId, partition),
      groups: this.#listGroups(),
      clock: this.clock,
    };
  }

  #listOwners(partition: TopicPartition, clientId: string): readonly string[] {
    const isOwner = (member: GroupState['members'][number]): boolean =>
      member.clientId === clientId && member.assignment.some((item) => isSamePartition(item, partition));
    return this.#listGroups()
      .filter(({ kind, members }) => kind !== 'share' && members.some(isOwner))
      .map(({ groupId }) => groupId);
  }

  #findMessage(partition: TopicPartition, offset: number): number {
    const leader = this.#host.inspector.findLeader(partition);
    if (leader === undefined) return offset;
    const { count, first } = this.#counter.count(leader, offset);
    if (count === 0) return Math.max(offset, leader.lastStableOffset);
    return first?.offset ?? Math.max(offset, leader.log.logStartOffset);
  }

  #measure(groups: readonly GroupState[]): readonly GroupProgress[] {
    return this.#toClientTimes(this.#updateModel(this.#readSource(), groups).groups);
  }

  #updateModel(source: ProgressSource, groups: readonly GroupState[]): ConsumerState {
    const state = this.#model.update(source, groups);
    const connectedIds = this.consumers.listConnectedGroupIds();
    for (const { groupId, members } of groups) if (members.length > 0) connectedIds.delete(groupId);
    const marked = state.groups.map((group) => {
      if (!connectedIds.has(group.groupId)) return group;
      return { ...markConnected(group), partitions: group.partitions.map(markConnected) };
    });
    return { ...state, groups: marked };
  }

  #readSource(): ProgressSource {
    return readProgressSource(this.#host.inspector, this.#counter, this.#host.now());
  }

  #listGroups(): readonly GroupState[] {
    return this.#host.inspector.listGroups().map((group) => {
      // The progress model recognizes an unchanged empty group by its object.
      if (isEmpty(group)) return group;
      const members = group.members.map((member) => ({
        ...member,
        family: this.#host.getFamily(member.clientId),
      }));
      return { ...group, members };
    });
  }

  #toClientTimes(groups: readonly GroupProgress[]): readonly GroupProgress[] {
    const now = this.#host.now();
    return this.#toWallClock(groups.map((group) => this.#model.stopped.withCurrentAges(group, now)));
  }

  /** The user can advance the cluster's clock, and compares the time in a note with the application's log. */
  #toWallClock(groups: readonly GroupProgress[]): readonly GroupProgress[] {
    if (this.clock.aheadMs === 0) return groups;
    const convert = <Item extends Progress>(item: Item): Item => {
      const { fact } = item;
      if (fact === undefined || !('at' in fact) || fact.at === undefined) return item;
      return { ...item, fact: { ...fact, at: this.clock.convert(fact.at) } };
    };
    return groups.map((group) => ({ ...convert(group), partitions: group.partitions.map(convert) }));
  }
}

function markConnected<Item extends Progress>(item: Item): Item {
  return item.fact?.type === 'departed' ? { ...item, fact: { ...item.fact, isConnected: true } } : item;
}

function isEmpty(group: GroupSnapshot): group is GroupSnapshot & GroupState {
  return group.members.length === 0;
}
