/**
 * StreamsGroupDescribe, versions 0 and 1: the topology, what each member has, and what it shall have. Reads
 * only.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import type { streamsGroupDescribeApi } from '../../../protocol/messages/streamsGroupDescribe.ts';
import type { Encodable } from '../../../protocol/schema.ts';
import { operationsNotTold } from '../../security/rights.ts';
import { allGroupOperations } from '../describeGroups.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import { configureTopology } from './configuredTopology.ts';
import type { StreamsGroup } from './group.ts';
import { noStreamsGroup } from './join.ts';
import type { StreamsMember } from './member.ts';
import type { Topology } from './records.ts';
import { assignorName } from './stickyAssignor.ts';
import { noTaskOffsets } from './taskOffsets.ts';
import { named } from './tasks.ts';

export type DescribedStreamsGroup = Encodable<typeof streamsGroupDescribeApi.response>['groups'][number];
type DescribedMember = DescribedStreamsGroup['members'][number];
type DescribedTopology = NonNullable<DescribedStreamsGroup['topology']>;

/** Nobody asked for the whole topology, or it is not kept: Kafka needs a plug-in for that. */
const descriptionStatus = { notRequested: 0, notStored: 1 };

export interface DescribeStreamsOptions {
  readonly includeAuthorizedOperations: boolean;
  readonly includeTopologyDescription: boolean;
}

export function describeStreamsGroup(
  shard: ShardState,
  groupId: string,
  { includeAuthorizedOperations, includeTopologyDescription }: DescribeStreamsOptions,
): DescribedStreamsGroup {
  const group = shard.streamsGroups.get(groupId);
  if (group === undefined) {
    const { code, message } = noStreamsGroup(shard, groupId);
    return streamsGroupError(code, groupId, message);
  }
  const { notRequested, notStored } = descriptionStatus;
  return {
    errorCode: errorCodes.NONE,
    groupId,
    groupState: group.state,
    groupEpoch: group.epoch,
    assignmentEpoch: group.targetEpoch,
    topology: group.topology && describeTopology(group.topology, shard.topics),
    members: Array.from(group.members.values(), (member) => describeMember(group, member)),
    authorizedOperations: includeAuthorizedOperations ? allGroupOperations : operationsNotTold,
    topologyDescriptionStatus: includeTopologyDescription ? notStored : notRequested,
    assignorName,
  };
}

export function streamsGroupError(
  errorCode: number,
  groupId: string,
  errorMessage: string | null = null,
): DescribedStreamsGroup {
  return { errorCode, errorMessage, groupId, groupState: '', groupEpoch: 0, assignmentEpoch: 0, members: [] };
}

/**
 * As it is configured, with the numbers of partitions; as the application told it while topics are missing.
 */
function describeTopology(topology: Topology, topics: TopicDirectory): DescribedTopology {
  const { problem, subtopologies } = configureTopology(topology, topics);
  const told = problem === undefined ? [...(subtopologies?.values() ?? [])] : topology.subtopologies;
  const byName = (one: { readonly name: string }, other: { readonly name: string }): number =>
    one.name < other.name ? -1 : 1;
  return {
    epoch: topology.epoch,
    subtopologies: told
      .map((each) => ({
        subtopologyId: each.subtopologyId,
        sourceTopics: each.sourceTopics.toSorted(),
        repartitionSinkTopics: each.repartitionSinkTopics.toSorted(),
        stateChangelogTopics: each.stateChangelogTopics.toSorted(byName),
        repartitionSourceTopics: each.repartitionSourceTopics.toSorted(byName),
      }))
      .sort((one, other) => (one.subtopologyId < other.subtopologyId ? -1 : 1)),
  };
}

function describeMember(group: StreamsGroup, member: StreamsMember): DescribedMember {
  const { memberId, metadata, epoch, held } = member;
  const { reached, ends } = group.live.taskOffsets.get(memberId) ?? noTaskOffsets;
  const { instanceId, rackId, clientId, clientHost, topologyEpoch, processId, userEndpoint, clientTags } =
    metadata;
  return {
    memberId,
    memberEpoch: epoch,
    instanceId,
    rackId,
    clientId,
    clientHost,
    topologyEpoch,
    processId,
    userEndpoint,
    clientTags,
    taskOffsets: [...reached.values()],
    taskEndOffsets: [...ends.values()],
    assignment: named(held),
    targetAssignment: named(group.target(memberId)),
  };
}
