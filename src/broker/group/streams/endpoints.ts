/**
 * Which instance answers interactive queries about which partitions: told to all members, whenever it
 * changes.
 */
import type { TopicDirectory } from '../shardState.ts';
import type { ConfiguredTopology } from './configuredTopology.ts';
import type { StreamsGroup } from './group.ts';
import type { StreamsHeartbeatResponse } from './heartbeat.ts';
import type { StreamsMember } from './member.ts';
import { sourcesOf } from './partitionCounts.ts';
import { areSame, bySubtopology } from './tasks.ts';

type Endpoints = NonNullable<StreamsHeartbeatResponse['partitionsByUserEndpoint']>;
type TopicPartitions = Endpoints[number]['activePartitions'];

/** Whether others must hear of a member's step. */
export function concernsEndpoints(before: StreamsMember, after: StreamsMember): boolean {
  const [was, is] = [before.metadata.userEndpoint, after.metadata.userEndpoint];
  return (
    was?.host !== is?.host || was?.port !== is?.port || (is !== null && !areSame(before.held, after.held))
  );
}

/** One entry for each member that has an endpoint. */
export function endpointsOf(
  { members }: StreamsGroup,
  topology: ConfiguredTopology,
  topics: TopicDirectory,
): Endpoints {
  return [...members.values()].flatMap(({ metadata, held }) => {
    const { userEndpoint } = metadata;
    if (userEndpoint === null) return [];
    return {
      userEndpoint,
      activePartitions: partitionsOf(held.active.keys(), topology, topics),
      standbyPartitions: partitionsOf(held.standby, topology, topics),
    };
  });
}

/** What the tasks read: a topic of a subtopology may have fewer partitions than it has tasks. */
function partitionsOf(
  tasks: Iterable<string>,
  { subtopologies }: ConfiguredTopology,
  topics: TopicDirectory,
): TopicPartitions {
  return bySubtopology(tasks).flatMap(({ subtopologyId, partitions }) => {
    const subtopology = subtopologies?.get(subtopologyId);
    return (subtopology === undefined ? [] : sourcesOf(subtopology))
      .map((topic) => ({
        topic,
        partitions: partitions.filter((partition) => topics.hasPartition(topic, partition)),
      }))
      .filter((read) => read.partitions.length > 0);
  });
}
