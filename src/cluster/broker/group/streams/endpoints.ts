/**
 * Maps each instance's endpoint to its partitions for interactive queries. All members receive the mapping
 * when it changes.
 */
import type { TopicDirectory } from '../shardState.ts';
import type { ConfiguredTopology } from './configuredTopology.ts';
import type { StreamsHeartbeatResponse } from './heartbeat.ts';
import type { StreamsMember } from './member.ts';
import { sourceTopicNames } from './partitionCounts.ts';
import type { StreamsGroup } from './streamsGroup.ts';
import { areTasksEqual, groupBySubtopology } from './tasks.ts';

type Endpoints = NonNullable<StreamsHeartbeatResponse['partitionsByUserEndpoint']>;
type TopicPartitions = Endpoints[number]['activePartitions'];

/** Returns true if a member update changes the mapping. */
export function affectsEndpoints(before: StreamsMember, after: StreamsMember): boolean {
  const [oldEndpoint, newEndpoint] = [before.metadata.userEndpoint, after.metadata.userEndpoint];
  return (
    oldEndpoint?.host !== newEndpoint?.host ||
    oldEndpoint?.port !== newEndpoint?.port ||
    (newEndpoint !== null && !areTasksEqual(before.assigned, after.assigned))
  );
}

/** Returns one entry for each member that has an endpoint. */
export function partitionsByEndpoint(
  { members }: StreamsGroup,
  topology: ConfiguredTopology,
  topics: TopicDirectory,
): Endpoints {
  return [...members.values()].flatMap(({ metadata, assigned }) => {
    const { userEndpoint } = metadata;
    if (userEndpoint === null) return [];
    return {
      userEndpoint,
      activePartitions: sourcePartitions(assigned.active.keys(), topology, topics),
      standbyPartitions: sourcePartitions(assigned.standby, topology, topics),
    };
  });
}

/**
 * Returns the partitions that the tasks read. A source topic can have fewer partitions than its subtopology
 * has tasks.
 */
function sourcePartitions(
  tasks: Iterable<string>,
  { subtopologies }: ConfiguredTopology,
  topics: TopicDirectory,
): TopicPartitions {
  return groupBySubtopology(tasks).flatMap(({ subtopologyId, partitions }) => {
    const subtopology = subtopologies?.get(subtopologyId);
    return (subtopology === undefined ? [] : sourceTopicNames(subtopology))
      .map((topic) => ({
        topic,
        partitions: partitions.filter((partition) => topics.hasPartition(topic, partition)),
      }))
      .filter((source) => source.partitions.length > 0);
  });
}
