/**
 * How many partitions the topics of a topology have that the coordinator creates: as many as what is written
 * into a repartition topic, as many as its partner where two are joined, and for a changelog as many as there
 * are tasks.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import type { Topology } from './records.ts';
import { TopicProblem } from './topicProblem.ts';

type Subtopology = Topology['subtopologies'][number];

/** How many partitions a topic has; undefined when it is not there. */
export type CountOf = (topic: string) => number | undefined;

/**
 * @throws TopicProblem when topics that belong together differ; Refusal when no topics could make the
 * topology work
 */
export function decidePartitionCounts(
  { subtopologies }: Topology,
  existing: CountOf,
): ReadonlyMap<string, number> {
  const decided = repartitionCounts(subtopologies, existing);
  const countOf = (topic: string): number => existing(topic) ?? decided.get(topic) ?? 0;
  for (const subtopology of subtopologies) {
    for (const group of copartitionGroups(subtopology)) {
      for (const [topic, count] of copartitioned(group, subtopologies, countOf)) decided.set(topic, count);
    }
  }
  for (const subtopology of subtopologies) {
    const tasks = Math.max(0, ...sourcesOf(subtopology).map(countOf));
    if (tasks === 0) refuse(`No source topics found for subtopology ${subtopology.subtopologyId}`);
    for (const { name } of subtopology.stateChangelogTopics) decided.set(name, tasks);
  }
  return decided;
}

export function sourcesOf({ sourceTopics, repartitionSourceTopics }: Subtopology): readonly string[] {
  return [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)];
}

/** Subtopologies feed each other: each round knows the topics behind those of the round before. */
function repartitionCounts(subtopologies: readonly Subtopology[], existing: CountOf): Map<string, number> {
  const sources = subtopologies.flatMap(({ repartitionSourceTopics }) => repartitionSourceTopics);
  const counts = new Map(
    sources.filter(({ partitions }) => partitions > 0).map(({ name, partitions }) => [name, partitions]),
  );
  const open = subtopologies.flatMap((subtopology) =>
    subtopology.repartitionSinkTopics.map((topic) => ({ topic, subtopology })),
  );
  for (let unknown = open; unknown.length > 0; ) {
    const left = unknown.filter(({ topic, subtopology }) => {
      if (counts.has(topic)) return false;
      const count = Math.max(
        0,
        ...subtopology.repartitionSourceTopics.map(({ name }) => counts.get(name) ?? 0),
        ...subtopology.sourceTopics.map((name) => existing(name) ?? 0),
      );
      if (count > 0) counts.set(topic, count);
      return count === 0;
    });
    if (left.length === unknown.length) {
      refuse(
        'Failed to compute number of partitions for all repartition topics. There may be loops in the topology that ' +
          'cannot be resolved.',
      );
    }
    unknown = left;
  }
  if (sources.some(({ name }) => !counts.has(name))) {
    refuse(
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
    ].map((topic) => topic ?? refuse(`Subtopology ${subtopologyId} has no such topic to be copartitioned.`)),
  );
}

/**
 * Which repartition topics of a group get how many partitions, so that all topics of the group have as many.
 */
function copartitioned(
  group: readonly string[],
  subtopologies: readonly Subtopology[],
  countOf: (topic: string) => number,
): readonly (readonly [topic: string, count: number])[] {
  const repartitions = subtopologies.flatMap(({ repartitionSourceTopics }) => repartitionSourceTopics);
  const ours = repartitions.filter(({ name }) => group.includes(name));
  const fixed = repartitions.filter(({ partitions }) => partitions > 0).map(({ name }) => name);
  const others = group.filter((topic) => !ours.some(({ name }) => name === topic));
  // Where only repartition topics meet, Kafka compares all that have a number of their own, of whatever
  // group.
  const leading = others.length > 0 ? others : fixed;
  const [first] = leading;
  const count = first === undefined ? Math.max(0, ...group.map(countOf)) : countOf(first);
  if (leading.some((topic) => countOf(topic) !== count)) {
    const told = (others.length > 0 ? others : group).toSorted().map((topic) => `${topic}=${countOf(topic)}`);
    const why = `Following topics do not have the same number of partitions: [{${told.join(', ')}}]`;
    throw new TopicProblem('incorrectlyPartitionedTopics', why);
  }
  for (const { name, partitions } of ours) {
    if (partitions === 0 || countOf(name) === count) continue;
    throw new TopicProblem(
      'incorrectlyPartitionedTopics',
      `Number of partitions [${countOf(name)}] of repartition topic [${name}] doesn't match number of partitions ` +
        `[${count}] of the source topic.`,
    );
  }
  return ours.map(({ name }) => [name, count]);
}

function refuse(why: string): never {
  throw new Refusal(errorCodes.STREAMS_INVALID_TOPOLOGY, why);
}
