/** Determines the partitions and offset ranges to read. */

import { UsageError } from '../../base/errors.ts';
import type { Completeness } from '../../base/kafka/completeness.ts';
import { type TopicPartition, toPartitionKey } from '../../base/kafka/topicPartition.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { isPattern } from '../../base/text/wildcard.ts';
import type { ClusterService } from '../clusterService.ts';
import { describeOffsetBeyondEnd, describeTimeBeyondEnd, findSpelledDate } from '../describeBeyondEnd.ts';
import { explainDeniedPatterns, explainDeniedTopics } from '../explainDeniedTopics.ts';
import type { PartitionOffsets, TopicInfo } from '../model.ts';
import { findNewestOffsets } from './newestOffsets.ts';
import { type ReadPosition, rejectEpochSeconds } from './readPosition.ts';
import type { BoundedRange } from './readRanges.ts';
import { selectTopics } from './selectTopics.ts';

export interface ReadScope {
  /** Names or `*` patterns. */
  readonly topics: readonly string[];
  readonly from: ReadPosition;
  /** The end position (exclusive). */
  readonly to: ReadPosition;
  /** If undefined, all partitions are read. */
  readonly partitions: ReadonlySet<number> | undefined;
}

export interface ReadPlan {
  readonly ranges: readonly BoundedRange[];
  /** The log start offsets and high watermarks of the partitions that are read. */
  readonly bounds: readonly PartitionOffsets[];
  /** The number of partitions by topic, including those that are not read. */
  readonly partitionCounts: ReadonlyMap<string, number>;
  /** Partitions without a leader. Their offsets are unknown. */
  readonly leaderless: readonly TopicPartition[];
  /** The internal topics and changelogs that a pattern matches. They are not read. */
  readonly skippedTopics: readonly string[];
  /** Unless it is `complete`, a pattern may also match hidden topics. */
  readonly completeness: Completeness;
  /** The partitions whose requested range ends early, at an open transaction. */
  readonly blocked: readonly TopicPartition[];
  /** The notes about a position that is after the last message. */
  readonly hints: readonly string[];
}

export type ReadService = Pick<ClusterService, 'admin' | 'metadata' | 'offsets' | 'offsetsForTime' | 'read'>;

/** Each partition buffers at least one batch while the partitions are merged. */
export const maxMergedPartitions = 5_000;
const maxListedPartitions = 8;

/**
 * Uses the current offsets of the partitions.
 * @throws {UsageError} if a topic or a partition does not exist
 */
export async function planRead(service: ReadService, query: ReadScope): Promise<ReadPlan> {
  const { from, to } = query;
  const cluster = await service.metadata(query.topics.some(isPattern) ? undefined : query.topics);
  const { selected, skipped, unmatched, completeness } = selectTopics(cluster, query.topics);
  if (unmatched.length > 0) {
    const denial =
      (await explainDeniedTopics(service, unmatched)) ?? (await explainDeniedPatterns(service, unmatched));
    throw new UsageError(denial ?? `topic not found: ${unmatched.join(', ')}`);
  }
  const partitions = selectPartitions(selected, query);
  const names = selected.map(({ name }) => name);
  // The high watermarks are read first. Otherwise, new messages would look like an open transaction.
  const watermarks = new Map((await service.offsets(names)).map((item) => [toPartitionKey(item), item.high]));
  for (const position of [from, to])
    if (position.kind === 'offset') rejectEpochSeconds(position.offset, [...watermarks.values()], Date.now());
  // A range ends at the first open transaction, because later messages are not committed yet.
  const allOffsets = await service.offsets(names, { isolation: 'read_committed' });
  const offsets = allOffsets.filter(({ partition }) => query.partitions?.has(partition) !== false);
  const starts = await resolveStartOffsets(service, offsets, from);
  const ranges = offsets.map(({ topic, partition, low, high }, index) => {
    const until = to.kind === 'offset' ? Math.min(to.offset, high) : high;
    const offset = Math.max(low, Math.min(starts[index] ?? high, high));
    return { topic, partition, offset, until: Math.max(offset, until) };
  });
  const withOffsets = new Set(offsets.map(toPartitionKey));
  const leaderless = partitions.filter((partition) => !withOffsets.has(toPartitionKey(partition)));
  const requestedEnd = to.kind === 'offset' ? to.offset : Number.POSITIVE_INFINITY;
  const blocked = offsets.filter(
    (item) => item.high < Math.min(requestedEnd, watermarks.get(toPartitionKey(item)) ?? 0),
  );
  const partitionCounts = new Map(selected.map((topic) => [topic.name, topic.partitions.length]));
  const bounds = offsets.map((item) => ({
    ...item,
    high: watermarks.get(toPartitionKey(item)) ?? item.high,
  }));
  const ends = bounds.map(({ high }) => high);
  const hints = leaderless.length === 0 ? listPositionHints(query, ends) : [];
  return {
    ranges,
    bounds,
    partitionCounts,
    leaderless,
    skippedTopics: skipped,
    completeness,
    blocked,
    hints,
  };
}

function listPositionHints({ from, to }: ReadScope, ends: readonly number[]): readonly string[] {
  const offsets = from.kind === 'offset' ? [from.offset] : [];
  // A large end offset is a normal way to read everything.
  if (to.kind === 'offset' && findSpelledDate(to.offset) !== undefined) offsets.push(to.offset);
  const hints = offsets
    .filter((offset) => ends.every((end) => offset > end))
    .map((offset) => describeOffsetBeyondEnd(offset, englishLocalizer));
  if (from.kind === 'time' && from.time > Date.now())
    hints.push(describeTimeBeyondEnd(from.time, englishLocalizer));
  return hints;
}

/** Returns a note about the partitions that end at an open transaction, if there are any. */
export function describeBlocked({ blocked }: ReadPlan): string | undefined {
  if (blocked.length === 0) return undefined;
  const listed = blocked.slice(0, maxListedPartitions).map(({ topic, partition }) => `${topic}-${partition}`);
  const others = blocked.length > listed.length ? ` and ${blocked.length - listed.length} more` : '';
  return `Messages after the start of an open transaction were not read: ${listed.join(', ')}${others}.`;
}

/** Returns a service that also reads the messages of open and aborted transactions, and marks them. */
export function withUncommitted(service: ReadService): ReadService {
  return {
    admin: service.admin,
    metadata: (topics) => service.metadata(topics),
    offsets: (topics) => service.offsets(topics),
    offsetsForTime: (partitions, timestamp) => service.offsetsForTime(partitions, timestamp),
    async read(options, handlers) {
      const topics = [...new Set(options.ranges.map(({ topic }) => topic))];
      const offsets = await service.offsets(topics, { isolation: 'read_committed' });
      const stableOffsets = new Map(offsets.map((item) => [toPartitionKey(item), item.high]));
      return await service.read(
        { ...options, isolation: 'read_uncommitted', stableOffsets, transactions: new Map() },
        handlers,
      );
    },
  };
}

/** A requested partition must exist in at least one of the topics. */
function selectPartitions(topics: readonly TopicInfo[], query: ReadScope): readonly TopicPartition[] {
  const count = topics.reduce((max, { partitions }) => Math.max(max, partitions.length), 0);
  const missing = [...(query.partitions ?? [])].filter((partition) => partition >= count);
  if (missing.length > 0)
    throw new UsageError(
      `${query.topics.join(', ')} has no partition ${missing.join(', ')} (partition count: ${count})`,
    );
  const selected = topics
    .flatMap(({ name, partitions }) => partitions.map(({ partition }) => ({ topic: name, partition })))
    .filter(({ partition }) => query.partitions?.has(partition) !== false);
  if (topics.length > 1 && selected.length > maxMergedPartitions)
    throw new UsageError(
      `the topics have ${selected.length} partitions, and the limit is ${maxMergedPartitions}. Select fewer topics`,
    );
  return selected;
}

/**
 * Returns the start offset for each item of `offsets`. It is undefined if the partition has no messages at or
 * after the position.
 */
async function resolveStartOffsets(
  service: ReadService,
  offsets: readonly PartitionOffsets[],
  position: ReadPosition,
): Promise<readonly (number | undefined)[]> {
  switch (position.kind) {
    case 'earliest':
      return offsets.map(({ low }) => low);
    case 'latest':
      return [];
    case 'offset':
      return offsets.map(() => position.offset);
    case 'time': {
      const matches = await service.offsetsForTime(offsets, position.time);
      const starts = new Map(matches.map((match) => [toPartitionKey(match), match.offset]));
      return offsets.map((partition) => starts.get(toPartitionKey(partition)));
    }
    case 'newest': {
      const starts = await findNewestOffsets(service, offsets, position.count);
      return offsets.map((_, index) => starts.get(index));
    }
  }
}
