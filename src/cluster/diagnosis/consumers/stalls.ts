/**
 * Selects the partitions in which a group makes no progress, and samples their messages for the rules. A
 * stall alone is not a mistake, because the consumer can be slow, paused or waiting for its next commit.
 */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { type ClusterState, formatPartition, type GroupState } from '../clusterState.ts';
import type { Reader } from '../history/reader.ts';
import {
  getAllowedDelayMs,
  getMaxCommitDelayMs,
  isQueued,
  isSuspectedStall,
  maxCommitDelayMs,
  mayBeBlockedAlone,
} from '../progress/judgePartition.ts';
import { minBacklogSize } from '../progress/judgeWork.ts';
import type { Consumer, PartitionHistory, Wait } from '../progress/partitionHistory.ts';
import type { ConsumerState, WaitingPartition } from '../progress/progressModel.ts';
import { findOutliers, type Outlier, readNeighbourhood } from './outlier.ts';

/** The uncommitted messages of a stall. */
interface Backlog {
  /** The partition's last stable offset. */
  readonly end: number;
  readonly firstOffset: number;
  readonly hasOneMessage: boolean;
  /**
   * The outliers around the first message, and around the last delivery to a reader that has disconnected.
   */
  readonly outliers: readonly Outlier[];
  /**
   * The first message, if it differs only by a missing type header. It is not among `outliers`, because only
   * the consumer's settings show whether the header is required.
   */
  readonly untyped?: Outlier | undefined;
}

export interface Stall
  extends Pick<PartitionHistory, 'groupId' | 'topic' | 'partition' | 'committed' | 'ownedSince'>,
    Pick<Wait, 'restarts' | 'restartedAt'> {
  readonly group: GroupState;
  /** The current owner, or the previous one. */
  readonly client: Consumer;
  /** The latest owner that has left the group and was replaced. */
  readonly previousClient: Consumer | undefined;
  readonly isOwned: boolean;
  readonly durationMs: number;
  /** The time for which a message can wait for a regular commit of `client`. */
  readonly allowedDelayMs: number;
  /** The size of a batch that the consumer can still be processing. */
  readonly possibleBatchSize: number | undefined;
  readonly backlog: Backlog;
  /** Empty without client activity. */
  readonly readers: readonly Reader[];
}

/** The state of the groups as rules read it. */
export interface Consumers extends ConsumerState {
  /** Without the groups whose members exceed their poll interval, and without paused members. */
  readonly stalls: readonly Stall[];
}

interface Sample {
  /** The offsets and the number of messages for which the sample was read. */
  readonly key: string;
  readonly finalOffset: number | undefined;
  readonly outliers: readonly Outlier[];
}

/** Groups that commit at the default interval never cause a read. */
const readAfterMs = 8_000;

export class StallSampler {
  readonly #samples = new WeakMap<Wait, Sample>();

  addStalls(state: ClusterState, consumers: ConsumerState): Consumers {
    const evicted = new Set(consumers.members.listEvictions(state.now).map(({ groupId }) => groupId));
    // Share groups commit no offsets, and the broker limits the deliveries of a message.
    const groupIds = new Set(
      state.groups.filter(({ kind }) => kind !== 'share').map(({ groupId }) => groupId),
    );
    const stalls = consumers.waitingPartitions
      .filter(({ group: { groupId } }) => groupIds.has(groupId) && !evicted.has(groupId))
      .filter(
        ({ owner }) => !owner || consumers.members.findPauseStart(owner.memberId, state.now) === undefined,
      )
      .flatMap((partition) => this.#findStall(state, partition) ?? []);
    return { ...consumers, stalls };
  }

  #findStall(state: ClusterState, waitingPartition: WaitingPartition): Stall | undefined {
    const { group, history, owner, readers, measurement } = waitingPartition;
    const { groupId, topic, partition, committed, ownedSince, wait, consumer } = history;
    const { waiting, range } = measurement;
    if (wait === undefined || consumer === undefined || waiting?.first === undefined || range === undefined)
      return undefined;
    const durationMs = state.now - wait.since - wait.pausedMs;
    if (durationMs < readAfterMs) return undefined;
    const isConnected = !readers.at(-1)?.connection.isClosed;
    const isInQueue = isQueued(waitingPartition) && isConnected && measurement.redeliveries.length === 0;
    if (isInQueue && !mayBeBlockedAlone(waitingPartition)) return undefined;
    if (!waitingPartition.source.reportsFetches && !isSuspectedStall(waitingPartition)) return undefined;
    const backlog = {
      end: range.lastStable,
      firstOffset: waiting.first.offset,
      hasOneMessage: waiting.count === 1,
    };
    const outliers = this.#findOutliers(state, waitingPartition, wait, backlog);
    if (outliers === undefined || durationMs < maxCommitDelayMs) return undefined;
    const startsWithOutlier = outliers.some(
      (item) => item.offset === backlog.firstOffset && !isUntyped(item),
    );
    if (isInQueue && !startsWithOutlier) return undefined;
    return {
      possibleBatchSize: findPossibleBatchSize(waitingPartition),
      ...{ groupId, topic, partition, committed, ownedSince, group, readers, durationMs },
      client: consumer,
      allowedDelayMs: Math.max(
        getAllowedDelayMs(waitingPartition),
        getMaxCommitDelayMs({ ...group, members: [consumer] }),
      ),
      previousClient: history.previousConsumer,
      restarts: wait.restarts,
      restartedAt: wait.restartedAt,
      isOwned: owner !== undefined,
      backlog: {
        ...backlog,
        outliers: outliers.filter((outlier) => !isUntyped(outlier)),
        untyped: outliers.find((outlier) => isUntyped(outlier) && outlier.offset === backlog.firstOffset),
      },
    };
  }

  /** Returns undefined if the messages are not available yet. */
  #findOutliers(
    state: ClusterState,
    { history, readers }: WaitingPartition,
    wait: Wait,
    { firstOffset, hasOneMessage }: Omit<Backlog, 'outliers'>,
  ): readonly Outlier[] | undefined {
    const previous = this.#samples.get(wait);
    const last = readers.at(-1);
    const finalOffset = last?.connection.isClosed ? last.delivery?.offset : previous?.finalOffset;
    const key = `${firstOffset} ${finalOffset} ${hasOneMessage}`;
    if (previous?.key === key) return previous.outliers;
    const outliers: Outlier[] = [];
    for (const center of new Set([firstOffset, Math.max(firstOffset, finalOffset ?? 0)])) {
      const sample = readNeighbourhood(state, history, center);
      if (sample === undefined) return undefined;
      const uncommitted = sample.own.filter(({ offset }) => offset >= firstOffset);
      outliers.push(...findOutliers(uncommitted, sample.all));
    }
    this.#samples.set(wait, { key, finalOffset, outliers });
    return outliers;
  }
}

function isUntyped({ difference }: Outlier): boolean {
  return difference.type === 'missingTypeHeader';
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

function findPossibleBatchSize(partition: WaitingPartition): number | undefined {
  const { fact, lag } = partition.work ?? {};
  if (isQueued(partition) || fact?.type === 'publishing') return lag;
  if (fact?.type !== 'slowOrBlocked' || fact.isOverdue) return undefined;
  // A consumer that stops exactly at an unusual message has probably failed on it.
  const { isInDelivery, wasOverdue } = partition.history.wait ?? {};
  return isInDelivery || wasOverdue || fact.count < minBacklogSize ? undefined : fact.count;
}
