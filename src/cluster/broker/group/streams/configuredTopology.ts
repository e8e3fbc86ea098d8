/**
 * Resolves a topology against the existing topics to find the number of tasks per subtopology and the topics
 * that must be created.
 */
import type { TopicDirectory } from '../shardState.ts';
import { computePartitionCounts, type PartitionCountLookup, sourceTopicNames } from './partitionCounts.ts';
import type { Topology } from './records.ts';
import { TopicProblem } from './topicProblem.ts';

type Subtopology = Topology['subtopologies'][number];
/**
 * A repartition or changelog topic with its partition count. A replication factor of 0 means the broker
 * default.
 */
export type InternalTopic = Subtopology['stateChangelogTopics'][number];

export interface ConfiguredSubtopology extends Subtopology {
  readonly tasks: number;
}

export interface ConfiguredTopology {
  /**
   * The subtopologies, keyed and sorted by ID. Undefined if source topics are missing or partition counts do
   * not match.
   */
  readonly subtopologies: ReadonlyMap<string, ConfiguredSubtopology> | undefined;
  readonly missingTopics: readonly InternalTopic[];
  /** The reason why no tasks can be assigned yet. */
  readonly problem: TopicProblem | undefined;
}

/** @throws STREAMS_INVALID_TOPOLOGY */
export function configureTopology(topology: Topology, topics: TopicDirectory): ConfiguredTopology {
  const getExistingCount: PartitionCountLookup = (topic) => topics.partitionCount(topic) || undefined;
  try {
    checkSources(topology, getExistingCount);
    const computedCounts = computePartitionCounts(topology, getExistingCount);
    const subtopologies = new Map(
      topology.subtopologies
        .toSorted((a, b) => (a.subtopologyId < b.subtopologyId ? -1 : 1))
        .map(
          (subtopology) =>
            [
              subtopology.subtopologyId,
              configureSubtopology(subtopology, getExistingCount, computedCounts),
            ] as const,
        ),
    );
    const missingTopics = findMissingTopics([...subtopologies.values()], getExistingCount);
    const names = summarizeNames(missingTopics.map(({ name }) => name));
    const problem =
      missingTopics.length > 0
        ? new TopicProblem('missingInternalTopics', `Internal topics are missing: ${names}`)
        : undefined;
    return { subtopologies, missingTopics, problem };
  } catch (error) {
    if (!(error instanceof TopicProblem)) throw error;
    return { subtopologies: undefined, missingTopics: [], problem: error };
  }
}

/** Returns the sorted names of all source, repartition and changelog topics. */
export function requiredTopics({ subtopologies }: Topology): readonly string[] {
  const names = subtopologies.flatMap((subtopology) => [
    ...sourceTopicNames(subtopology),
    ...subtopology.stateChangelogTopics.map(({ name }) => name),
  ]);
  return [...new Set(names)].sort();
}

function checkSources({ subtopologies }: Topology, getExistingCount: PartitionCountLookup): void {
  const sources = new Set(subtopologies.flatMap(({ sourceTopics }) => sourceTopics));
  const missing = [...sources].filter((topic) => getExistingCount(topic) === undefined).sort();
  if (missing.length > 0) {
    throw new TopicProblem('missingSourceTopics', `Source topics ${summarizeNames(missing)} are missing.`);
  }
}

function configureSubtopology(
  subtopology: Subtopology,
  getExistingCount: PartitionCountLookup,
  computedCounts: ReadonlyMap<string, number>,
): ConfiguredSubtopology {
  const withPartitionCount = (topic: InternalTopic): InternalTopic => ({
    ...topic,
    partitions: topic.partitions || (computedCounts.get(topic.name) ?? 0),
  });
  const counts = sourceTopicNames(subtopology).map(
    (topic) => getExistingCount(topic) ?? computedCounts.get(topic) ?? 0,
  );
  return {
    ...subtopology,
    repartitionSourceTopics: subtopology.repartitionSourceTopics.map(withPartitionCount),
    stateChangelogTopics: subtopology.stateChangelogTopics.map(withPartitionCount),
    tasks: Math.max(...counts),
  };
}

function findMissingTopics(
  subtopologies: readonly ConfiguredSubtopology[],
  getExistingCount: PartitionCountLookup,
): readonly InternalTopic[] {
  const internalTopics = subtopologies.flatMap(({ repartitionSourceTopics, stateChangelogTopics }) => [
    ...repartitionSourceTopics,
    ...stateChangelogTopics,
  ]);
  for (const { name, partitions } of internalTopics) {
    const actualCount = getExistingCount(name);
    if (actualCount === undefined || actualCount === partitions) continue;
    throw new TopicProblem(
      'incorrectlyPartitionedTopics',
      `Existing topic ${name} has different number of partitions: expected ${partitions}, found ${actualCount}`,
    );
  }
  const missing = internalTopics.filter(({ name }) => getExistingCount(name) === undefined);
  return [...new Map(missing.map((topic) => [topic.name, topic])).values()];
}

function summarizeNames(names: readonly string[]): string {
  const firstNames = names.slice(0, 3).join(', ');
  return names.length > 3 ? `${firstNames} and ${names.length - 3} additional topics` : firstNames;
}
