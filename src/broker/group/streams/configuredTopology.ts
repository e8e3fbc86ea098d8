/**
 * A topology beside the topics that there are: how many tasks each subtopology has, and which topics are
 * still to be created.
 */
import type { TopicDirectory } from '../shardState.ts';
import { type CountOf, decidePartitionCounts, sourcesOf } from './partitionCounts.ts';
import type { Topology } from './records.ts';
import { TopicProblem } from './topicProblem.ts';

type Subtopology = Topology['subtopologies'][number];
/**
 * A repartition topic or a changelog, its partitions counted; 0 replicas: as many as topics have by default.
 */
export type InternalTopic = Subtopology['stateChangelogTopics'][number];

export interface ConfiguredSubtopology extends Subtopology {
  readonly tasks: number;
}

export interface ConfiguredTopology {
  /** By id and in that order; undefined while topics of the application itself are missing or do not fit. */
  readonly subtopologies: ReadonlyMap<string, ConfiguredSubtopology> | undefined;
  readonly missingTopics: readonly InternalTopic[];
  /** Why nobody can be given tasks yet. */
  readonly problem: TopicProblem | undefined;
}

/** @throws Refusal with STREAMS_INVALID_TOPOLOGY */
export function configureTopology(topology: Topology, topics: TopicDirectory): ConfiguredTopology {
  const existing: CountOf = (topic) => topics.partitionCount(topic) || undefined;
  try {
    checkSources(topology, existing);
    const decided = decidePartitionCounts(topology, existing);
    const subtopologies = new Map(
      topology.subtopologies
        .toSorted((one, other) => (one.subtopologyId < other.subtopologyId ? -1 : 1))
        .map((each) => [each.subtopologyId, configureSubtopology(each, existing, decided)] as const),
    );
    const missingTopics = findMissingTopics([...subtopologies.values()], existing);
    const names = summary(missingTopics.map(({ name }) => name));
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

/** Every topic that the application cannot do without. */
export function requiredTopics({ subtopologies }: Topology): readonly string[] {
  const names = subtopologies.flatMap((each) => [
    ...sourcesOf(each),
    ...each.stateChangelogTopics.map(({ name }) => name),
  ]);
  return [...new Set(names)].sort();
}

function checkSources({ subtopologies }: Topology, existing: CountOf): void {
  const sources = new Set(subtopologies.flatMap(({ sourceTopics }) => sourceTopics));
  const missing = [...sources].filter((topic) => existing(topic) === undefined).sort();
  if (missing.length > 0) {
    throw new TopicProblem('missingSourceTopics', `Source topics ${summary(missing)} are missing.`);
  }
}

function configureSubtopology(
  subtopology: Subtopology,
  existing: CountOf,
  decided: ReadonlyMap<string, number>,
): ConfiguredSubtopology {
  const counted = (topic: InternalTopic): InternalTopic => ({
    ...topic,
    partitions: topic.partitions || (decided.get(topic.name) ?? 0),
  });
  const counts = sourcesOf(subtopology).map((topic) => existing(topic) ?? decided.get(topic) ?? 0);
  return {
    ...subtopology,
    repartitionSourceTopics: subtopology.repartitionSourceTopics.map(counted),
    stateChangelogTopics: subtopology.stateChangelogTopics.map(counted),
    tasks: Math.max(...counts),
  };
}

function findMissingTopics(
  subtopologies: readonly ConfiguredSubtopology[],
  existing: CountOf,
): readonly InternalTopic[] {
  const internal = subtopologies.flatMap(({ repartitionSourceTopics, stateChangelogTopics }) => [
    ...repartitionSourceTopics,
    ...stateChangelogTopics,
  ]);
  for (const { name, partitions } of internal) {
    const found = existing(name);
    if (found === undefined || found === partitions) continue;
    throw new TopicProblem(
      'incorrectlyPartitionedTopics',
      `Existing topic ${name} has different number of partitions: expected ${partitions}, found ${found}`,
    );
  }
  const missing = internal.filter(({ name }) => existing(name) === undefined);
  return [...new Map(missing.map((topic) => [topic.name, topic])).values()];
}

function summary(names: readonly string[]): string {
  const shown = names.slice(0, 3).join(', ');
  return names.length > 3 ? `${shown} and ${names.length - 3} additional topics` : shown;
}
