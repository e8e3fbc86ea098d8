/** Handles DescribeGroups (versions 0 to 6) and ListGroups (versions 0 to 5) for the groups of one shard. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { allPermissions, authorizedOperations, operationsOmitted } from '../security/permissions.ts';
import { allGroups, findGroup } from './anyGroup.ts';
import type { ClassicGroup } from './classicGroup.ts';
import type { ClassicMember } from './classicMember.ts';
import { describedGroupError } from './errorResponses.ts';
import type { DescribedGroup, ListedGroup } from './messageTypes.ts';
import type { ShardState } from './shardState.ts';

/**
 * All operations that Kafka defines for a group. The request handler replaces this with the client's actual
 * permissions.
 */
export const allGroupOperations = authorizedOperations(allPermissions, 'group', '');

export interface DescribeGroupsOptions {
  readonly apiVersion: number;
  /** Available from v3. The shard does not check permissions. */
  readonly includeAuthorizedOperations: boolean;
}

/**
 * Describes classic groups. An unknown group has the state `Dead`, and from v6 also the error
 * GROUP_ID_NOT_FOUND (KIP-1043).
 */
export function describeGroups(
  shard: ShardState,
  groupIds: readonly string[],
  { apiVersion, includeAuthorizedOperations }: DescribeGroupsOptions,
): DescribedGroup[] {
  const authorizedOperations = includeAuthorizedOperations ? allGroupOperations : operationsOmitted;
  return groupIds.map((groupId) => {
    const group = shard.groups.get(groupId);
    const described =
      group === undefined ? describeMissingGroup(shard, groupId, apiVersion) : describeClassicGroup(group);
    return described.errorCode === errorCodes.NONE ? { ...described, authorizedOperations } : described;
  });
}

export interface ListGroupsFilter {
  /** Case-insensitive state names. An empty list matches all states. */
  readonly states: readonly string[];
  /** Case-insensitive group types. An empty list matches all types. */
  readonly types: readonly string[];
}

/** Lists the groups that match the filter. An unknown state matches nothing and is not an error. */
export function listGroups(shard: ShardState, { states, types }: ListGroupsFilter): ListedGroup[] {
  const requestedStates = new Set(states.map((state) => state.trim().toLowerCase()));
  const requestedTypes = new Set(types.map((type) => type.trim().toLowerCase()));
  return allGroups(shard)
    .map((group) => ({
      groupId: group.groupId,
      protocolType: group.protocolType ?? '',
      groupState: group.state,
      groupType: group.kind,
    }))
    .filter(({ groupState }) => requestedStates.size === 0 || requestedStates.has(groupState.toLowerCase()))
    .filter(({ groupType }) => requestedTypes.size === 0 || requestedTypes.has(groupType));
}

function describeMissingGroup(shard: ShardState, groupId: string, apiVersion: number): DescribedGroup {
  const reason = findGroup(shard, groupId) !== undefined ? 'is not a classic group' : 'not found';
  const described =
    apiVersion >= 6
      ? describedGroupError(errorCodes.GROUP_ID_NOT_FOUND, groupId, `Group ${groupId} ${reason}.`)
      : describedGroupError(errorCodes.NONE, groupId);
  return { ...described, groupState: 'Dead' };
}

/**
 * Includes the protocol and subscriptions only for a stable group, because a rebalance can still change them.
 */
function describeClassicGroup(group: ClassicGroup): DescribedGroup {
  const protocolName = group.state === 'Stable' ? (group.protocolName ?? '') : '';
  return {
    errorCode: errorCodes.NONE,
    errorMessage: null,
    groupId: group.groupId,
    groupState: group.state,
    protocolType: group.protocolType ?? '',
    protocolData: protocolName,
    members: [...group.members.values()].map((member) => describeMember(member, protocolName)),
    authorizedOperations: operationsOmitted,
  };
}

function describeMember(member: ClassicMember, protocolName: string): DescribedGroup['members'][number] {
  const { memberId, groupInstanceId, clientId, clientHost } = member.identity;
  return {
    memberId,
    groupInstanceId,
    clientId,
    clientHost,
    memberMetadata: member.metadata(protocolName) ?? Buffer.alloc(0),
    memberAssignment: member.assignment,
  };
}
