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
import type { GroupChange } from './groupChange.ts';
import type { GroupFacts, Topology } from './records.ts';

type NamingSubtopology = Pick<
  Topology['subtopologies'][number],
  'sourceTopics' | 'repartitionSinkTopics' | 'repartitionSourceTopics' | 'stateChangelogTopics'
>;

/**
 * @param told by a member that joins
 * @returns the group's topology; one of an older epoch is left behind, and another one of the same epoch
 * refused
 * @throws Refusal with INVALID_REQUEST
 */
export function takeTopology(change: GroupChange, told: Topology | null): Topology {
  const { topology: known } = change.group;
  if (known === undefined) {
    assert(told !== null, 'the first member of a group sends the topology');
    change.write({ type: 'topology', topology: told });
    return told;
  }
  if (told !== null && told.epoch >= known.epoch && textOf(told) !== textOf(known)) {
    throw new Refusal(errorCodes.INVALID_REQUEST, 'Topology updates are not supported yet.');
  }
  return known;
}

/**
 * Begins a new epoch when topics, their partitions, configs or members' wishes are others than those of the
 * last assignment.
 */
export function noteTopics(
  { configs, topics }: ShardState,
  change: GroupChange,
  { problem }: ConfiguredTopology,
  hasOtherWishes: boolean,
): void {
  const { facts, groupId, topology } = change.group;
  assert(topology !== undefined, 'the group has a topology');
  const now = {
    ...facts,
    metadataHash: hashOf(topology, topics),
    validatedTopologyEpoch: problem === undefined ? topology.epoch : -1,
    lastAssignmentConfigs: assignmentConfigs(configs, groupId),
  };
  if (!hasOtherWishes && JSON.stringify(now) === JSON.stringify(facts)) return;
  change.write({ type: 'group', facts: { ...now, epoch: facts.epoch + 1 } });
}

/** Every topic that a topology names, in whatever message. */
export function namedTopics({
  subtopologies,
}: {
  readonly subtopologies: readonly NamingSubtopology[];
}): readonly string[] {
  const names = subtopologies.flatMap((each) => [
    ...each.sourceTopics,
    ...each.repartitionSinkTopics,
    ...each.repartitionSourceTopics.map(({ name }) => name),
    ...each.stateChangelogTopics.map(({ name }) => name),
  ]);
  return [...new Set(names)];
}

/** The client tags that a group wants its copies spread over. */
export function rackTagsOf(configs: GroupConfigs, groupId: string): readonly string[] {
  const tags = getGroupConfig(configs, groupId, 'streams.rack.aware.assignment.tags').split(',');
  return tags.map((tag) => tag.trim()).filter((tag) => tag !== '');
}

/** What an assignment depends on beside members and topics, in Kafka's words. */
function assignmentConfigs(configs: GroupConfigs, groupId: string): GroupFacts['lastAssignmentConfigs'] {
  const tags = rackTagsOf(configs, groupId);
  const replicas = getGroupConfig(configs, groupId, 'streams.num.standby.replicas');
  return [
    { key: 'num.standby.replicas', value: replicas },
    ...(tags.length > 0 ? [{ key: 'rack.aware.assignment.tags', value: tags.join() }] : []),
  ];
}

/** Another number when a topic comes, goes, is made anew or gets more partitions. */
function hashOf(topology: Topology, topics: TopicDirectory): number {
  const names = requiredTopics(topology);
  return javaStringHash(names.map((name) => `${topics.topicId(name)}:${topics.partitionCount(name)}`).join());
}

/** The order in which subtopologies are told means nothing. */
function textOf({ epoch, subtopologies }: Topology): string {
  return JSON.stringify([epoch, subtopologies.map((each) => JSON.stringify(each)).sort()]);
}
