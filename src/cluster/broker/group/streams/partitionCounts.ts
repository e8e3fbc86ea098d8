/**
 * Computes the partition counts of a topology's internal topics. A repartition topic gets its count from the
 * source topics of the subtopology that writes to it, or from the topics that it is joined with. A changelog
 * topic has one partition per task.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import type { Topology } from './records.ts';
import { TopicProblem } from './topicProblem.ts';

type Subtopology = Topology['subtopologies'][number];

/** Returns a topic's partition count, or undefined if the topic does not exist. */
export type PartitionCountLookup = (topic: string) => number | undefined;

/**
 * @throws TopicProblem if copartitioned topics have different partition counts
 * @throws STREAMS_INVALID_TOPOLOGY if the topology is invalid regardless of which topics exist
 */
export function computePartitionCounts(
  { subtopologies }: Topology,
  getExistingCount: PartitionCountLookup,
): ReadonlyMap<string, number> {
  const computedCounts = repartitionCounts(subtopologies, getExistingCount);
  const partitionCount = (topic: string): number => getExistingCount(topic) ?? computedCounts.get(topic) ?? 0;
  for (const subtopology of subtopologies) {
    for (const group of copartitionGroups(subtopology)) {
      for (const [topic, count] of enforceCopartitioning(group, subtopologies, partitionCount))
        computedCounts.set(topic, count);
    }
  }
  for (const subtopology of subtopologies) {
    const tasks = Math.max(0, ...sourceTopicNames(subtopology).map(partitionCount));
    if (tasks === 0)
      throwInvalidTopology(`No source topics found for subtopology ${subtopology.subtopologyId}`);
    for (const { name } of subtopology.stateChangelogTopics) computedCounts.set(name, tasks);
  }
  return computedCounts;
}

export function sourceTopicNames({ sourceTopics, repartitionSourceTopics }: Subtopology): readonly string[] {
  return [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)];
}

/**
 * Computes the partition counts of the repartition topics. This takes several passes, because the output
 * topic of one subtopology is the input topic of the next.
 */
function repartitionCounts(
  subtopologies: readonly Subtopology[],
  getExistingCount: PartitionCountLookup,
): Map<string, number> {
  const sources = subtopologies.flatMap(({ repartitionSourceTopics }) => repartitionSourceTopics);
  const counts = new Map(
    sources.filter(({ partitions }) => partitions > 0).map(({ name, partitions }) => [name, partitions]),
  );
  const sinks = subtopologies.flatMap((subtopology) =>
    subtopology.repartitionSinkTopics.map((topic) => ({ topic, subtopology })),
  );
  for (let unresolved = sinks; unresolved.length > 0;) {
    const remaining = unresolved.filter(({ topic, subtopology }) => {
      if (counts.has(topic)) return false;
      const count = Math.max(
        0,
        ...subtopology.repartitionSourceTopics.map(({ name }) => counts.get(name) ?? 0),
        ...subtopology.sourceTopics.map((name) => getExistingCount(name) ?? 0),
      );
      if (count > 0) counts.set(topic, count);
      return count === 0;
    });
    if (remaining.length === unresolved.length) {
      throwInvalidTopology(
        'Failed to compute number of partitions for all repartition topics. There may be loops in the topology that ' +
          'cannot be resolved.',
      );
    }
    unresolved = remaining;
  }
  if (sources.some(({ name }) => !counts.has(name))) {
    throwInvalidTopology(
      'Failed to compute number of partitions for all repartition topics, because a repartition source topic is never ' +
        'used as a sink topic.',
    );
  }
  return counts;
}

function copartitionGroups(subtopology: Subtopology): readonly (readonly string[])[] {
  const { sourceTopics, repartitionSourceTopics, copartitionGroups: groups, subtopologyId } = subtopology;
  return groups.map((group) =>
    [
      ...group.sourceTopics.map((index) => sourceTopics[index]),
      ...group.repartitionSourceTopics.map((index) => repartitionSourceTopics[index]?.name),
    ].map(
      (topic) =>
        topic ?? throwInvalidTopology(`Subtopology ${subtopologyId} has no such topic to be copartitioned.`),
    ),
  );
}

/**
 * Returns the partition count that each repartition topic in a copartition group needs. All topics in such a
 * group must have the same count.
 */
function enforceCopartitioning(
  group: readonly string[],
  subtopologies: readonly Subtopology[],
  partitionCount: (topic: string) => number,
): readonly (readonly [topic: string, count: number])[] {
  const repartitions = subtopologies.flatMap(({ repartitionSourceTopics }) => repartitionSourceTopics);
  const groupRepartitions = repartitions.filter(({ name }) => group.includes(name));
  const fixedCountTopics = repartitions.filter(({ partitions }) => partitions > 0).map(({ name }) => name);
  const externalTopics = group.filter((topic) => !groupRepartitions.some(({ name }) => name === topic));
  // If the copartition group has only repartition topics, Kafka compares all repartition topics that have an
  // explicit partition count. This includes the topics of other copartition groups.
  const referenceTopics = externalTopics.length > 0 ? externalTopics : fixedCountTopics;
  const [first] = referenceTopics;
  const count = first === undefined ? Math.max(0, ...group.map(partitionCount)) : partitionCount(first);
  if (referenceTopics.some((topic) => partitionCount(topic) !== count)) {
    const counts = (externalTopics.length > 0 ? externalTopics : group)
      .toSorted()
      .map((topic) => `${topic}=${partitionCount(topic)}`);
    const message = `Following topics do not have the same number of partitions: [{${counts.join(', ')}}]`;
    throw new TopicProblem('incorrectlyPartitionedTopics', message);
  }
  for (const { name, partitions } of groupRepartitions) {
    if (partitions === 0 || partitionCount(name) === count) continue;
    throw new TopicProblem(
      'incorrectlyPartitionedTopics',
      `Number of partitions [${partitionCount(name)}] of repartition topic [${name}] doesn't match number of partitions ` +
        `[${count}] of the source topic.`,
    );
  }
  return groupRepartitions.map(({ name }) => [name, count]);
}

function throwInvalidTopology(message: string): never {
  throw new ApiError(errorCodes.STREAMS_INVALID_TOPOLOGY, message);
}
