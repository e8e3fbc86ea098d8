/**
 * Stores the topics of each group, so that a poll can name their partitions. If a request selects all
 * offsets of a group, Kafka logs a denial for each hidden topic, and omits the topic without an error.
 */
import { BoundedMap } from '../../base/boundedMap.ts';
import { monotonicNow } from '../../base/clock.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { offsetFetchApi } from '../../formats/protocol/messages/offsetFetch.ts';
import { type Decoded, zeroUuid } from '../../formats/protocol/schema.ts';
import type { MetadataResponse } from './decodeMetadata.ts';

/** Null selects all topics. */
export type RequestedTopics = Decoded<typeof offsetFetchApi.request>['groups'][number]['topics'];
type GroupOffsets = Decoded<typeof offsetFetchApi.response>['groups'][number];

interface KnownGroup {
  /** The time of the last request for all offsets. */
  readonly at: number;
  readonly topics: Set<string>;
  hasOffsets: boolean;
  /** True if the last request named its partitions. */
  isPartial: boolean;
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
    if (group.hasOffsets && !hasDenials) return null;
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
      const names = new Set(topics.map(({ name }) => name));
      this.#groups.set(groupId, { at: monotonicNow(), topics: names, hasOffsets, isPartial });
    } else if (group !== undefined) {
      group.hasOffsets = hasOffsets;
      group.isPartial = true;
    }
  }

  recordMetadata({ topics }: MetadataResponse): void {
    for (const { name, errorCode, partitions } of topics)
      if (name !== null && errorCode === errorCodes.NONE) this.#partitionCounts.set(name, partitions.length);
  }

  /** Adds topics in which the group can commit. */
  addTopics(groupId: string, topics: readonly string[]): void {
    for (const topic of topics) this.#groups.get(groupId)?.topics.add(topic);
  }

  /** Returns true if the last request named its partitions, and one of these topics was not known. */
  hasMissed(groupId: string, topics: readonly string[]): boolean {
    const group = this.#groups.get(groupId);
    return group?.isPartial === true && topics.some((topic) => !group.topics.has(topic));
  }

  /** Makes the next poll request all offsets of the group. */
  expire(groupId: string): void {
    this.#groups.delete(groupId);
  }

  expireAll(): void {
    this.#groups.clear();
  }

  /** The offsets can be newer than the metadata. */
  #recordPartitions({ name, partitions }: GroupOffsets['topics'][number]): void {
    for (const { partitionIndex, errorCode } of partitions) {
      if (errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) this.#partitionCounts.delete(name);
      else if (partitionIndex >= (this.#partitionCounts.get(name) ?? 0))
        this.#partitionCounts.set(name, Math.min(partitionIndex + 1, maxPartitionsPerTopic));
    }
  }
}
