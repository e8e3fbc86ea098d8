/**
 * Handles the heartbeat that a member sends to leave a streams group. A static member can leave temporarily
 * and keep its tasks.
 */

import { groupNotFound } from '../anyGroup.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import { checkInstanceId, staticLeaveEpoch, unknownMemberError } from '../memberChecks.ts';
import type { Respond } from '../messageTypes.ts';
import type { ShardState } from '../shardState.ts';
import {
  type StreamsHeartbeatRequest,
  type StreamsHeartbeatResponse,
  streamsHeartbeatError,
} from './heartbeat.ts';
import { commitStreamsGroupChange, StreamsGroupChange } from './streamsGroupChange.ts';
import { noAssignedTasks } from './tasks.ts';
import { removeStreamsMember, streamsTimers } from './timeouts.ts';

/** @throws GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID */
export function handleStreamsLeave(
  shard: ShardState,
  request: StreamsHeartbeatRequest,
  respond: Respond<StreamsHeartbeatResponse>,
): void {
  const { groupId, memberId, memberEpoch, instanceId, shutdownApplication } = request;
  const group = shard.streamsGroups.get(groupId);
  if (group === undefined) throw groupNotFound(shard, groupId, 'Streams');
  if (shutdownApplication) group.inMemoryState.shutdownRequestedBy ??= memberId;
  const member = instanceId === null ? group.members.get(memberId) : group.staticMember(instanceId);
  if (member === undefined) throw unknownMemberError(groupId, request);
  checkInstanceId(member, request);
  const isTemporary = memberEpoch === staticLeaveEpoch;
  const change = isTemporary ? new StreamsGroupChange(group) : removeStreamsMember(group, memberId);
  if (isTemporary) {
    const active = new Map(Array.from(member.assigned.active.keys(), (task) => [task, 0] as const));
    const assigned = { ...member.assigned, active };
    const assignment = { ...member, epoch: staticLeaveEpoch, assigned, pendingRevocation: noAssignedTasks };
    change.write({ type: 'assignment', memberId, assignment });
  }
  commitStreamsGroupChange(shard, change, (error) =>
    respond({ ...streamsHeartbeatError(toCoordinatorError(error)), memberId, memberEpoch, status: [] }),
  );
  streamsTimers.onMemberLeft(shard, groupId, memberId);
}
