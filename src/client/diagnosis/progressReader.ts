/**
 * Reads the progress of groups, and the number of messages in topics, from any cluster. An Eddy cluster
 * computes both itself. For another cluster, this class runs the same model on offsets and on a sample of
 * messages.
 */
import {
  formatPartition,
  type PartitionMessageCount,
  type ProgressSource,
} from '../../diagnosis/clusterState.ts';
import type { GroupProgress } from '../../diagnosis/progress/groupProgress.ts';
import { type ConsumerState, ProgressModel } from '../../diagnosis/progress/progressModel.ts';
import type { AdminService } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail, PartitionOffsets } from '../model.ts';
import { queryEddy } from '../queryEddy.ts';
import { BacklogCounter } from './backlogCounter.ts';
import { loadGroupRanges, loadRanges, loadTransactions, toGroupState } from './remoteState.ts';

export type ProgressService = Pick<ClusterService, 'eddy' | 'offsets' | 'read'> & {
  readonly admin: Pick<AdminService, 'describeOpenTransactions'>;
};

interface PollOptions {
  /** If false, only offsets are requested, so the lag is approximate. Default: true. */
  readonly readsMessages?: boolean;
}

/** A control request has a size limit. Above this length, the counts of all topics are requested. */
const maxTopicListLength = 3_000;

/** It retains how long messages have waited, so each connection needs its own reader. */
export class ProgressReader {
  readonly #service: ProgressService;
  readonly #now: () => number;
  readonly #model = new ProgressModel();
  readonly #counter: BacklogCounter;
  /** Updates of the model must not overlap. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(service: ProgressService, now: () => number = Date.now) {
    this.#service = service;
    this.#now = now;
    this.#counter = new BacklogCounter(service);
  }

  /**
   * Returns the groups with their `progress`. A group that could not be described gets none.
   * @throws {KafkaError} if the cluster does not respond
   */
  async addProgress<Group extends GroupDetail>(
    groups: readonly Group[],
    options?: PollOptions,
  ): Promise<readonly Group[]> {
    const described = groups.filter(({ failure, state }) => failure === undefined && state !== 'Dead');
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
  poll(groups: readonly GroupDetail[], { readsMessages = true }: PollOptions = {}): Promise<ConsumerState> {
    return this.#enqueue(async () => {
      const { isBlocked, getRange, countPartitions } = await loadGroupRanges(this.#service, groups);
      const source: ProgressSource = {
        now: this.#now(),
        reportsFetches: false,
        openTransactions: isBlocked && readsMessages ? await loadTransactions(this.#service) : [],
        getRange,
        countPartitions,
        countMessages: ({ topic, partition }, from) =>
          this.#counter.count(
            { topic, partition, from },
            source.getRange({ topic, partition })?.lastStable ?? from,
          ),
      };
      const states = groups.map(toGroupState);
      if (!readsMessages) return this.#model.update(source, states);
      // The first update finds the backlogs, and the second one counts what has been read of them.
      const { groups: estimates } = this.#model.update(source, states);
      const backlogs = estimates
        .filter((_, index) => states[index]?.kind !== 'share')
        .flatMap((group) => group.partitions)
        .flatMap(({ topic, partition, from }) => (from === undefined ? [] : { topic, partition, from }));
      await this.#counter.read(backlogs, source);
      return this.#model.update(source, states);
    });
  }

  /**
   * Counts the messages in partitions, without transaction markers and aborted messages.
   * @throws {KafkaError} if the cluster does not respond
   */
  async countMessages(offsets: readonly PartitionOffsets[]): Promise<readonly PartitionMessageCount[]> {
    if (offsets.length === 0) return [];
    const names = [...new Set(offsets.map(({ topic }) => topic))];
    const topics = JSON.stringify(names).length <= maxTopicListLength ? names : undefined;
    const response = await queryEddy(this.#service, { type: 'countMessages', topics }, 'messageCounts');
    if (response !== undefined) return response.counts;
    return await this.#enqueue(async () => {
      const ranges = await loadRanges(this.#service, offsets);
      const getRange: ProgressSource['getRange'] = (partition) => ranges.get(formatPartition(partition));
      const backlogs = offsets.map(({ topic, partition, low }) => ({ topic, partition, from: low }));
      await this.#counter.read(backlogs, { now: this.#now(), getRange });
      return backlogs.flatMap(({ from, ...partition }) => {
        const range = getRange(partition);
        if (range === undefined) return [];
        const { count, isApproximate } = this.#counter.count({ ...partition, from }, range.lastStable);
        return { ...partition, count, isApproximate };
      });
    });
  }

  #enqueue<Result>(action: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(action);
    this.#queue = result.catch(() => undefined);
    return result;
  }
}
