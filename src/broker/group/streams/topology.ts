/**
 * What the application consists of: the first member says it for all, and topics of that name make it ready
 * or not.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { assert } from '../../assert.ts';
import { Refusal } from '../../controller/refusal.ts';
import { javaStringHash } from '../coordinatorPartition.ts';
import { type GroupConfigs, getGroupConfig } from '../groupConfigs.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import { type ConfiguredTopology, requiredTopics } from './configuredTopology.ts';
import type { StreamsGroupChange } from './groupChange.ts';
import type { StreamsGroupMetadata, Topology } from './records.ts';

type SubtopologyTopics = Pick<
  Topology['subtopologies'][number],
  'sourceTopics' | 'repartitionSinkTopics' | 'repartitionSourceTopics' | 'stateChangelogTopics'
>;

/**
 * @param requested by a member that joins
 * @returns the group's topology; one of an older epoch is left behind, and another one of the same epoch
 * refused
 * @throws Refusal with INVALID_REQUEST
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
    throw new Refusal(errorCodes.INVALID_REQUEST, 'Topology updates are not supported yet.');
  }
  return existing;
}

/**
 * Begins a new epoch when topics, their partitions, configs or members' wishes are others than those of the
 * last assignment.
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

/** Every topic that a topology names, in whatever message. */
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

/** The client tags that a group wants its copies spread over. */
export function getRackAwareTags(configs: GroupConfigs, groupId: string): readonly string[] {
  const tags = getGroupConfig(configs, groupId, 'streams.rack.aware.assignment.tags').split(',');
  return tags.map((tag) => tag.trim()).filter((tag) => tag !== '');
}

/** What an assignment depends on beside members and topics, in Kafka's words. */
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

/** Another number when a topic comes, goes, is made anew or gets more partitions. */
function computeMetadataHash(topology: Topology, topics: TopicDirectory): number {
  const names = requiredTopics(topology);
  return javaStringHash(names.map((name) => `${topics.topicId(name)}:${topics.partitionCount(name)}`).join());
}

/** The order in which subtopologies are told means nothing. */
function serializeTopology({ epoch, subtopologies }: Topology): string {
  return JSON.stringify([epoch, subtopologies.map((subtopology) => JSON.stringify(subtopology)).sort()]);
}
