/**
 * Handles StreamsGroupDescribe, versions 0 and 1, which returns the topology and the current and target
 * assignment of each member.
 */

import { errorCodes } from '../../../../formats/protocol/errors.ts';
import type { streamsGroupDescribeApi } from '../../../../formats/protocol/messages/streamsGroupDescribe.ts';
import type { Encodable } from '../../../../formats/protocol/schema.ts';
import { operationsOmitted } from '../../security/permissions.ts';
import { groupNotFound } from '../anyGroup.ts';
import { allGroupOperations } from '../describeGroups.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import { configureTopology } from './configuredTopology.ts';
import type { StreamsMember } from './member.ts';
import type { Topology } from './records.ts';
import { stickyAssignorName } from './stickyAssignor.ts';
import type { StreamsGroup } from './streamsGroup.ts';
import { noTaskOffsets } from './taskOffsets.ts';
import { toTaskLists } from './tasks.ts';

export type DescribedStreamsGroup = Encodable<typeof streamsGroupDescribeApi.response>['groups'][number];
type DescribedMember = DescribedStreamsGroup['members'][number];
type DescribedTopology = NonNullable<DescribedStreamsGroup['topology']>;

/**
 * The values of `TopologyDescriptionStatus`. Kafka needs a plugin to store the full topology description.
 * Eddy never stores it.
 */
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
    const { code, message } = groupNotFound(shard, groupId, 'Streams');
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
    authorizedOperations: includeAuthorizedOperations ? allGroupOperations : operationsOmitted,
    topologyDescriptionStatus: includeTopologyDescription ? notStored : notRequested,
    assignorName: stickyAssignorName,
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
 * Describes the configured topology with its partition counts. While topics are missing, describes the
 * topology as the application sent it.
 */
function describeTopology(topology: Topology, topics: TopicDirectory): DescribedTopology {
  const { problem, subtopologies } = configureTopology(topology, topics);
  const described = problem === undefined ? [...(subtopologies?.values() ?? [])] : topology.subtopologies;
  const byName = (a: { readonly name: string }, b: { readonly name: string }): number =>
    a.name < b.name ? -1 : 1;
  return {
    epoch: topology.epoch,
    subtopologies: described
      .map((subtopology) => ({
        subtopologyId: subtopology.subtopologyId,
        sourceTopics: subtopology.sourceTopics.toSorted(),
        repartitionSinkTopics: subtopology.repartitionSinkTopics.toSorted(),
        stateChangelogTopics: subtopology.stateChangelogTopics.toSorted(byName),
        repartitionSourceTopics: subtopology.repartitionSourceTopics.toSorted(byName),
      }))
      .sort((a, b) => (a.subtopologyId < b.subtopologyId ? -1 : 1)),
  };
}

function describeMember(group: StreamsGroup, member: StreamsMember): DescribedMember {
  const { memberId, metadata, epoch, assigned } = member;
  const { current, end } = group.inMemoryState.taskOffsets.get(memberId) ?? noTaskOffsets;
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
    taskOffsets: [...current.values()],
    taskEndOffsets: [...end.values()],
    assignment: toTaskLists(assigned),
    targetAssignment: toTaskLists(group.target(memberId)),
  };
}
