/**
 * Manages a streams group's topology. The first member provides it, and the group is ready once the
 * topology's topics exist.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { assert } from '../../assert.ts';
import { ApiError } from '../../controller/apiError.ts';
import { javaStringHash } from '../coordinatorPartition.ts';
import { type GroupConfigs, getGroupConfig } from '../groupConfigs.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import { type ConfiguredTopology, requiredTopics } from './configuredTopology.ts';
import type { StreamsGroupMetadata, Topology } from './records.ts';
import type { StreamsGroupChange } from './streamsGroupChange.ts';

type SubtopologyTopics = Pick<
  Topology['subtopologies'][number],
  'sourceTopics' | 'repartitionSinkTopics' | 'repartitionSourceTopics' | 'stateChangelogTopics'
>;

/**
 * Stores the topology of a new group and returns the group's topology. A topology with an older epoch is
 * ignored.
 * @param requested the topology that a joining member sent
 * @throws INVALID_REQUEST if the topology differs and its epoch is not older
 */
export function storeTopology(change: StreamsGroupChange, requested: Topology | null): Topology {
  const { topology: existing } = change.group;
  if (existing === undefined) {
    assert(requested !== null, 'the first member of a group sends the topology');
    change.write({ type: 'topology', topology: requested });
    return requested;
  }
  if (
    requested !== null &&
    requested.epoch >= existing.epoch &&
    serializeTopology(requested) !== serializeTopology(existing)
  ) {
    throw new ApiError(errorCodes.INVALID_REQUEST, 'Topology updates are not supported yet.');
  }
  return existing;
}

/**
 * Bumps the group epoch if the topics, their partitions, the configs or the member changed since the last
 * assignment.
 */
export function bumpEpochIfChanged(
  { configs, topics }: ShardState,
  change: StreamsGroupChange,
  { problem }: ConfiguredTopology,
  hasMemberChanged: boolean,
): void {
  const { metadata, groupId, topology } = change.group;
  assert(topology !== undefined, 'the group has a topology');
  const updated = {
    ...metadata,
    metadataHash: computeMetadataHash(topology, topics),
    validatedTopologyEpoch: problem === undefined ? topology.epoch : -1,
    lastAssignmentConfigs: assignmentConfigs(configs, groupId),
  };
  if (!hasMemberChanged && JSON.stringify(updated) === JSON.stringify(metadata)) return;
  change.write({ type: 'group', metadata: { ...updated, epoch: metadata.epoch + 1 } });
}

/** Returns the names of all topics that a topology refers to. */
export function topologyTopicNames({
  subtopologies,
}: {
  readonly subtopologies: readonly SubtopologyTopics[];
}): readonly string[] {
  const names = subtopologies.flatMap((subtopology) => [
    ...subtopology.sourceTopics,
    ...subtopology.repartitionSinkTopics,
    ...subtopology.repartitionSourceTopics.map(({ name }) => name),
    ...subtopology.stateChangelogTopics.map(({ name }) => name),
  ]);
  return [...new Set(names)];
}

/**
 * Returns the client tags that are configured for rack-aware assignment of standby tasks. Eddy reports
 * members that lack one of these tags, but its assignor does not use them.
 */
export function getRackAwareTags(configs: GroupConfigs, groupId: string): readonly string[] {
  const tags = getGroupConfig(configs, groupId, 'streams.rack.aware.assignment.tags').split(',');
  return tags.map((tag) => tag.trim()).filter((tag) => tag !== '');
}

/** Returns the configs that affect the assignment, under Kafka's names. */
function assignmentConfigs(
  configs: GroupConfigs,
  groupId: string,
): StreamsGroupMetadata['lastAssignmentConfigs'] {
  const tags = getRackAwareTags(configs, groupId);
  const replicas = getGroupConfig(configs, groupId, 'streams.num.standby.replicas');
  return [
    { key: 'num.standby.replicas', value: replicas },
    ...(tags.length > 0 ? [{ key: 'rack.aware.assignment.tags', value: tags.join() }] : []),
  ];
}

/** Returns a hash that changes when a topic is created, deleted, recreated or given more partitions. */
function computeMetadataHash(topology: Topology, topics: TopicDirectory): number {
  const names = requiredTopics(topology);
  return javaStringHash(names.map((name) => `${topics.topicId(name)}:${topics.partitionCount(name)}`).join());
}

/** Serializes a topology for comparison. The order of the subtopologies is ignored. */
function serializeTopology({ epoch, subtopologies }: Topology): string {
  return JSON.stringify([epoch, subtopologies.map((subtopology) => JSON.stringify(subtopology)).sort()]);
}
