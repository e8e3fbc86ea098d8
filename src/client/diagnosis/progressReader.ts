/**
 * Reads the progress of groups, and the number of messages in topics, from any cluster. An Eddy cluster
 * computes both itself. For another cluster, this class runs the same model on offsets and on a sample of
 * messages.
 */

import { TaskQueue } from '../../base/async/taskQueue.ts';
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import {
  formatPartition,
  type GroupState,
  type PartitionMessageCount,
  type ProgressSource,
} from '../../cluster/diagnosis/clusterState.ts';
import { isElectionGroup } from '../../cluster/diagnosis/isElectionGroup.ts';
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { isSuspectedStall } from '../../cluster/diagnosis/progress/judgePartition.ts';
import {
  type ConsumerState,
  ProgressModel,
  type WaitingPartition,
} from '../../cluster/diagnosis/progress/progressModel.ts';
import type { AdminService, OpenTransaction } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail, PartitionOffsets } from '../model.ts';
import { queryEddy } from '../queryEddy.ts';
import { type Backlog, BacklogCounter, backgroundLimits } from './backlogCounter.ts';
import { BlockedPartitions } from './blockedPartitions.ts';
import {
  indexLatestOffsets,
  listGroupOffsets,
  loadGroupRanges,
  loadRanges,
  loadTransactions,
  toGroupState,
  toTransactionState,
} from './remoteState.ts';

export type ProgressService = Pick<ClusterService, 'eddy' | 'offsets' | 'read'> & {
  readonly admin: Pick<AdminService, 'describeOpenTransactions'>;
};

/** The data of a scheduler, which the reader then does not request. */
interface PolledOffsets {
  /** Returns no partitions for a topic that has not been read. */
  getOffsets(topic: string): readonly PartitionOffsets[];
  readonly openTransactions: readonly OpenTransaction[];
  /** Returns true if the user has opened the group or the topic, or has it in focus. */
  isWatched(groupId: string, topic: string): boolean;
}

interface PollOptions {
  /** Unless it is true, the lag is approximate. `stalls` reads only to confirm a stall. Default: true. */
  readonly readsMessages?: boolean | 'stalls';
  /** Replaces `readsMessages`: only stalls and watched backlogs are read, at a limited rate. */
  readonly polled?: PolledOffsets | undefined;
}

/** The limits of reads in the background. */
const stallIntervalMs = 8_000;
const watchedIntervalMs = 120_000;
const maxBytesPerMs = 5;
const maxStalledGroups = 1_000;
/** A control request has a size limit. Above this length, the counts of all topics are requested. */
const maxTopicListLength = 3_000;

/** Time synchronization can set the clock back slightly, which does not affect the results. */
const clockToleranceMs = 2_000;

/** It retains how long messages have waited, so each connection needs its own reader. */
export class ProgressReader {
  readonly blocked: BlockedPartitions;
  readonly #service: ProgressService;
  readonly #now: () => number;
  #model = new ProgressModel();
  #counter: BacklogCounter;
  readonly #stalls = new BoundedMap<string, WaitingPartition[]>(maxStalledGroups);
  #hasMeasured = false;
  #firstPolledAt: number | undefined;
  #checkedClockAt = 0;
  #nextStallReadAt = 0;
  #nextWatchedReadAt = 0;
  /** Updates of the model must not overlap. */
  readonly #queue = new TaskQueue();

  constructor(service: ProgressService, now: () => number = Date.now) {
    this.#service = service;
    this.#now = now;
    this.#counter = new BacklogCounter(service);
    this.blocked = new BlockedPartitions(service);
  }

  /**
   * Returns the groups with their `progress`. Election groups and groups without a description get none.
   * @throws {KafkaError} if the cluster does not respond
   */
  async addProgress<Group extends GroupDetail>(
    groups: readonly Group[],
    options?: PollOptions,
  ): Promise<readonly Group[]> {
    const described = groups
      .filter(({ failure, state }) => failure === undefined && state !== 'Dead')
      .filter((group) => !isElectionGroup(group));
    if (described.length === 0) return groups;
    const groupId = described.length === 1 ? described[0]?.groupId : undefined;
    const response = await queryEddy(this.#service, { type: 'readProgress', groupId }, 'progress');
    const progress = new Map<string, GroupProgress>(response?.groups.map((item) => [item.groupId, item]));
    // The lag of a share group comes from Kafka's own API, also on an Eddy cluster.
    const others = described.filter((group) => !progress.has(group.groupId));
    if (others.length > 0)
      for (const item of (await this.poll(others, options)).groups) progress.set(item.groupId, item);
    return groups.map((group) => ({ ...group, progress: progress.get(group.groupId) }));
  }

  /**
   * Runs the model in this process.
   * @throws {KafkaError} if the cluster does not respond
   */
  poll(
    groups: readonly GroupDetail[],
    { readsMessages = true, polled }: PollOptions = {},
  ): Promise<ConsumerState> {
    return this.#queue.run(async () => {
      this.#restartIfClockWentBack();
      const consumers = await (polled
        ? this.#measurePolled(groups, polled)
        : this.#measure(groups, readsMessages));
      for (const { groupId } of groups) this.#stalls.delete(groupId);
      const stalls = consumers.waitingPartitions.filter(isSuspectedStall);
      for (const stall of stalls) this.#stalls.getOrCreate(stall.group.groupId, () => []).push(stall);
      return consumers;
    });
  }

  /** Discards the history of a deleted topic, because a new topic with its name reuses its offsets. */
  removeTopic(topic: string): void {
    this.#counter.removeTopic(topic);
    this.#model.observe({ type: 'topicDeleted', topic, at: this.#now() });
  }

  /** Call it after a failed poll, because consumers cannot commit during an outage. */
  suspendWaits(): void {
    this.#model.suspendWaits();
  }

  /** Returns the results of the latest poll of each group, as the rules read them. It sends no request. */
  getConsumers(groups: readonly GroupDetail[]): ConsumerState {
    return {
      members: this.#model.members,
      readers: this.#model.readers,
      groups: groups.flatMap(({ progress }) => progress ?? []),
      waitingPartitions: groups.flatMap(({ groupId }) => this.#stalls.get(groupId) ?? []),
    };
  }

  /**
   * Counts the messages in partitions, without transaction markers and aborted messages. A list passes
   * `readsMessages: false`, and gets the differences of the offsets from a cluster that is not Eddy.
   * @throws {KafkaError} if the cluster does not respond
   */
  async countMessages(
    offsets: readonly PartitionOffsets[],
    { readsMessages = true } = {},
  ): Promise<readonly PartitionMessageCount[]> {
    if (offsets.length === 0) return [];
    const names = [...new Set(offsets.map(({ topic }) => topic))];
    const topics = JSON.stringify(names).length <= maxTopicListLength ? names : undefined;
    const response = await queryEddy(this.#service, { type: 'countMessages', topics }, 'messageCounts');
    if (response !== undefined) return response.counts;
    if (!readsMessages)
      return offsets.map(({ topic, partition, low, high }) => ({
        topic,
        partition,
        count: high - low,
        isApproximate: high > low,
      }));
    return await this.#queue.run(async () => {
      const ranges = await loadRanges(this.#service, offsets);
      const getRange: ProgressSource['getRange'] = (partition) => ranges.get(formatPartition(partition));
      const backlogs = offsets.map(({ topic, partition, low }) => ({ topic, partition, from: low }));
      this.#restartIfClockWentBack();
      await this.#counter.read(backlogs, { now: this.#now(), getRange });
      return backlogs.flatMap(({ from, ...partition }) => {
        const range = getRange(partition);
        if (range === undefined) return [];
        // The offsets behind an open transaction are not read, so they make the count approximate.
        const { count, isApproximate } = this.#counter.count({ ...partition, from }, range.end);
        return { ...partition, count, isApproximate };
      });
    });
  }

  async #measure(groups: readonly GroupDetail[], readsMessages: boolean | 'stalls'): Promise<ConsumerState> {
    const { isBlocked, ...ranges } = await loadGroupRanges(this.#service, groups);
    const openTransactions = isBlocked && readsMessages ? await loadTransactions(this.#service) : [];
    const source = this.#createSource({ ...ranges, openTransactions });
    const states = groups.map(toGroupState);
    // The first update finds the backlogs, and the second one counts what has been read of them.
    const estimate = this.#model.update(source, states);
    if (!readsMessages) return estimate;
    const isSingleReading = groups.length === 1 && !this.#hasMeasured;
    this.#hasMeasured = true;
    const backlogs = listBacklogs(estimate, states, () => readsMessages === true).map((backlog) => ({
      ...backlog,
      isUrgent: isSingleReading,
    }));
    await this.#counter.read([...listUnconfirmedStalls(estimate), ...backlogs], source);
    return this.#model.update(source, states);
  }

  async #measurePolled(groups: readonly GroupDetail[], polled: PolledOffsets): Promise<ConsumerState> {
    const fresh = indexLatestOffsets(listGroupOffsets(groups));
    const described = new Set(groups.flatMap(({ partitions }) => partitions.map(formatPartition)));
    const findOffsets = (item: TopicPartition): PartitionOffsets | undefined => {
      // A cached end must not hide that a partition has lost its leader.
      if (described.has(formatPartition(item))) return fresh.get(formatPartition(item));
      return polled.getOffsets(item.topic).find(({ partition }) => partition === item.partition);
    };
    const source = this.#createSource({
      openTransactions: polled.openTransactions.map(toTransactionState),
      countPartitions: (topic) =>
        polled.getOffsets(topic).reduce((count, { partition }) => Math.max(count, partition + 1), 0),
      getRange: (partition) => {
        const offsets = findOffsets(partition);
        return offsets && this.blocked.toRange(offsets);
      },
    });
    await this.blocked.check([...fresh.values()].filter((offsets) => this.blocked.has(offsets)));
    const states = groups.map(toGroupState);
    const estimate = this.#model.update(source, states);
    const { now } = source;
    const stalls = now < this.#nextStallReadAt ? [] : listUnconfirmedStalls(estimate);
    const watched = now < this.#nextWatchedReadAt ? [] : listBacklogs(estimate, states, polled.isWatched);
    const due = this.#counter.listDue([...stalls, ...watched], source, backgroundLimits);
    if (due.length === 0) return estimate;
    // One open transaction can block more partitions than one read covers.
    const unchecked = [...stalls, ...due].filter((backlog) => !this.blocked.has(backlog));
    await this.blocked.check(unchecked.flatMap((backlog) => findOffsets(backlog) ?? []));
    const pauseMs = (await this.#counter.read(due, source, backgroundLimits)) / maxBytesPerMs;
    if (due.some(({ isUrgent }) => isUrgent))
      this.#nextStallReadAt = now + Math.max(stallIntervalMs, pauseMs);
    if (due.some(({ isUrgent }) => !isUrgent))
      this.#nextWatchedReadAt = now + Math.max(watchedIntervalMs, pauseMs);
    return this.#model.update(source, states);
  }

  #createSource(
    state: Pick<ProgressSource, 'getRange' | 'countPartitions' | 'openTransactions'>,
  ): ProgressSource {
    this.#firstPolledAt ??= this.#now();
    return {
      ...state,
      now: this.#now(),
      reportsFetches: false,
      firstPolledAt: this.#firstPolledAt,
      countMessages: ({ topic, partition }, from) =>
        this.#counter.count(
          { topic, partition, from },
          state.getRange({ topic, partition })?.lastStable ?? from,
        ),
    };
  }

  /** The history cannot use a monotonic clock, because its times are compared with message timestamps. */
  #restartIfClockWentBack(): void {
    const previous = this.#checkedClockAt;
    this.#checkedClockAt = this.#now();
    if (this.#checkedClockAt >= previous - clockToleranceMs) return;
    this.#model = new ProgressModel();
    this.#counter = new BacklogCounter(this.#service);
    this.#stalls.clear();
    this.#firstPolledAt = undefined;
    this.#nextStallReadAt = 0;
    this.#nextWatchedReadAt = 0;
  }
}

function listBacklogs(
  { groups }: ConsumerState,
  states: readonly GroupState[],
  isWatched: PolledOffsets['isWatched'],
): readonly Backlog[] {
  const shareGroupIds = new Set(states.filter(({ kind }) => kind === 'share').map(({ groupId }) => groupId));
  return groups
    .filter(({ groupId }) => !shareGroupIds.has(groupId))
    .flatMap(({ groupId, partitions }) => partitions.filter(({ topic }) => isWatched(groupId, topic)))
    .flatMap(({ topic, partition, from, isOwned }) =>
      from === undefined ? [] : { topic, partition, from, isOwned },
    );
}

function listUnconfirmedStalls({ waitingPartitions }: ConsumerState): readonly Backlog[] {
  return waitingPartitions
    .filter((view) => view.group.kind !== 'share' && isSuspectedStall(view))
    .flatMap(({ history: { topic, partition }, measurement: { from, waiting } }) => {
      if (from === undefined || waiting?.first !== undefined) return [];
      return { topic, partition, from, isOwned: true, isUrgent: true };
    });
}
