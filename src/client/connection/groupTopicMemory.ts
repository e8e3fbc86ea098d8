/**
 * Stores the topics of each group, so that a poll can name their partitions. If a request selects all
 * offsets of a group, Kafka logs a denial for each hidden topic, and omits the topic without an error.
 */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { offsetFetchApi } from '../../formats/protocol/messages/offsetFetch.ts';
import { type Decoded, zeroUuid } from '../../formats/protocol/schema.ts';
import type { GroupDetail } from '../model.ts';
import type { MetadataResponse } from './decodeMetadata.ts';

/** Null selects all topics. */
export type RequestedTopics = Decoded<typeof offsetFetchApi.request>['groups'][number]['topics'];
type GroupOffsets = Decoded<typeof offsetFetchApi.response>['groups'][number];
export type GroupDescription = Pick<GroupDetail, 'groupId' | 'state' | 'members'>;

interface KnownGroup {
  /** The time of the last request for all offsets. */
  readonly at: number;
  readonly topics: Set<string>;
  hasOffsets: boolean;
  assumesHiddenTopics?: boolean;
  /** The number of partitions that the last request named in each topic. Undefined if it requested all. */
  polledCounts?: ReadonlyMap<string, number>;
  /** The state in the last description. */
  state: string | undefined;
}

/** A consumer with `assign()` is not a member, so only a request for all offsets finds its new topics. */
const maxAgeMs = 10 * 60_000;
const maxGroups = 50_000;
const maxTopics = 200_000;
const maxPartitionsPerTopic = 100_000;

export class GroupTopicMemory {
  readonly #groups = new BoundedMap<string, KnownGroup>(maxGroups);
  /** Contains only topics that the user may describe. */
  readonly #partitionCounts = new BoundedMap<string, number>(maxTopics);

  /**
   * Returns the partitions for a poll, or null to request all offsets. That request is smaller and finds new
   * topics, so it is avoided only if there is a sign of hidden topics: a denial, or a group without offsets.
   */
  selectPartitions(groupId: string, hasDenials: boolean): RequestedTopics {
    const group = this.#groups.get(groupId);
    if (group === undefined || monotonicNow() - group.at >= maxAgeMs) return null;
    if (group.hasOffsets && !hasDenials && !group.assumesHiddenTopics) return null;
    return [...group.topics].flatMap((name) => {
      const length = this.#partitionCounts.get(name);
      if (length === undefined) return [];
      return [{ name, topicId: zeroUuid, partitionIndexes: Array.from({ length }, (_, index) => index) }];
    });
  }

  /** @param isPartial true if the request named its partitions */
  recordOffsets({ groupId, errorCode, topics }: GroupOffsets, isPartial: boolean): void {
    if (errorCode !== errorCodes.NONE) return;
    for (const topic of topics) this.#recordPartitions(topic);
    const hasOffsets = topics.some(({ partitions }) =>
      partitions.some(({ committedOffset }) => committedOffset >= 0),
    );
    const group = this.#groups.get(groupId);
    if (!isPartial) {
      // Recreating a topic deletes its offsets, but the group is likely to commit there again.
      const names = new Set(hasOffsets ? topics.map(({ name }) => name) : group?.topics);
      this.#groups.set(groupId, { at: monotonicNow(), topics: names, hasOffsets, state: group?.state });
    } else if (group !== undefined) {
      group.hasOffsets = hasOffsets;
      group.polledCounts = new Map(topics.map(({ name, partitions }) => [name, partitions.length]));
    }
  }

  recordMetadata({ topics }: MetadataResponse): void {
    for (const { name, errorCode, partitions } of topics)
      if (name !== null && errorCode === errorCodes.NONE) this.#raiseCount(name, partitions.length);
  }

  /** Adds the assigned partitions to later polls. */
  recordDescription({ groupId, state, members }: GroupDescription): void {
    const group = this.#groups.get(groupId);
    if (group === undefined) return;
    group.state = state;
    for (const { topic, partitions } of members.flatMap(({ assignment }) => assignment)) {
      group.topics.add(topic);
      if (!this.#partitionCounts.has(topic)) continue;
      for (const partition of partitions) this.#raiseCount(topic, partition + 1);
    }
  }

  /** Makes polls name their partitions without a sign of hidden topics, until all offsets are requested. */
  assumeHiddenTopics(groupId: string): void {
    const group = this.#groups.get(groupId);
    if (group !== undefined) group.assumesHiddenTopics = true;
  }

  /** Adds topics in which the group can commit. */
  addTopics(groupId: string, topics: readonly string[]): void {
    for (const topic of topics) this.#groups.get(groupId)?.topics.add(topic);
  }

  /** Returns true if the group may have a commit in a partition that the last request did not name. */
  hasMissed({ groupId, state, members }: GroupDescription): boolean {
    const group = this.#groups.get(groupId);
    if (group?.polledCounts === undefined) return false;
    // A consumer can receive its assignment, commit and leave between two polls.
    if (state === 'Empty' && group.state !== 'Empty') return true;
    const { topics, polledCounts } = group;
    const assignments = members.flatMap(({ assignment }) => assignment);
    return assignments.some(({ topic, partitions }) => {
      const count = polledCounts.get(topic);
      if (count === undefined) return !topics.has(topic);
      return partitions.some((partition) => partition >= count);
    });
  }

  /** Makes the next poll request all offsets of the group. */
  expire(groupId: string): void {
    this.#groups.delete(groupId);
  }

  expireAll(): void {
    this.#groups.clear();
  }

  #recordPartitions({ name, partitions }: GroupOffsets['topics'][number]): void {
    for (const { partitionIndex, errorCode } of partitions) {
      if (errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) this.#partitionCounts.delete(name);
      else this.#raiseCount(name, partitionIndex + 1);
    }
  }

  /** A count never decreases, because metadata can be outdated. Naming a missing partition is harmless. */
  #raiseCount(topic: string, count: number): void {
    if (count > (this.#partitionCounts.get(topic) ?? 0))
      this.#partitionCounts.set(topic, Math.min(count, maxPartitionsPerTopic));
  }
}
