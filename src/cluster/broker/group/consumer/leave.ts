/**
 * Handles the heartbeat that a member sends to leave a consumer group. A static member can leave temporarily
 * and keep its partitions.
 */

import { groupNotFound } from '../anyGroup.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import { checkInstanceId, staticLeaveEpoch, unknownMemberError } from '../memberChecks.ts';
import type { Respond } from '../messageTypes.ts';
import type { ShardState } from '../shardState.ts';
import { ConsumerGroupChange, commitConsumerGroupChange } from './consumerGroupChange.ts';
import type { ConsumerHeartbeatRequest, ConsumerHeartbeatResponse } from './heartbeat.ts';
import { emptyAssignment } from './member.ts';
import { consumerTimers, removeConsumerMembers } from './timeouts.ts';

/** @throws GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID */
export function handleConsumerLeave(
  shard: ShardState,
  request: ConsumerHeartbeatRequest,
  respond: Respond<ConsumerHeartbeatResponse>,
): void {
  const { groupId, memberId, memberEpoch, instanceId } = request;
  const group = shard.consumerGroups.get(groupId);
  if (group === undefined) throw groupNotFound(shard, groupId, 'Consumer');
  const member = instanceId === null ? group.members.get(memberId) : group.staticMember(instanceId);
  if (member === undefined) throw unknownMemberError(groupId, request);
  checkInstanceId(member, request);
  const isTemporary = memberEpoch === staticLeaveEpoch && instanceId !== null;
  const change = isTemporary ? new ConsumerGroupChange(group) : removeConsumerMembers(group, [memberId]);
  if (isTemporary) {
    const assignment = {
      ...member,
      epoch: staticLeaveEpoch,
      pendingRevocation: emptyAssignment.pendingRevocation,
    };
    change.write({ type: 'assignment', memberId, assignment });
  }
  commitConsumerGroupChange(shard, change, (error) =>
    respond({ errorCode: toCoordinatorError(error), memberId, memberEpoch, heartbeatIntervalMs: 0 }),
  );
  consumerTimers.onMemberLeft(shard, groupId, memberId);
}
