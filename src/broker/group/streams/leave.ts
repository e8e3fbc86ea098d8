/** A member says that it goes: for good, or, as a static member, for a while; then its tasks wait for it. */
import { toCoordinatorError } from '../errorResponses.ts';
import { checkInstanceId, staticLeaveEpoch, unknownMemberError } from '../memberChecks.ts';
import type { Respond } from '../messageTypes.ts';
import type { ShardState } from '../shardState.ts';
import { carryOut, GroupChange } from './groupChange.ts';
import { heartbeatError, type StreamsHeartbeat, type StreamsHeartbeatResponse } from './heartbeat.ts';
import { noStreamsGroup } from './join.ts';
import { nothingHeld } from './tasks.ts';
import { streamsTimers, withoutMember } from './timeouts.ts';

/** @throws Refusal with GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID */
export function leave(
  shard: ShardState,
  request: StreamsHeartbeat,
  respond: Respond<StreamsHeartbeatResponse>,
): void {
  const { groupId, memberId, memberEpoch, instanceId, shutdownApplication } = request;
  const group = shard.streamsGroups.get(groupId);
  if (group === undefined) throw noStreamsGroup(shard, groupId);
  if (shutdownApplication) group.live.shutdownAskedBy ??= memberId;
  const member = instanceId === null ? group.members.get(memberId) : group.staticMember(instanceId);
  if (member === undefined) throw unknownMemberError(groupId, request);
  checkInstanceId(member, request);
  const isBackSoon = memberEpoch === staticLeaveEpoch;
  const change = isBackSoon ? new GroupChange(group) : withoutMember(group, memberId);
  if (isBackSoon) {
    const active = new Map(Array.from(member.held.active.keys(), (task) => [task, 0] as const));
    const held = { ...member.held, active };
    const assignment = { ...member, epoch: staticLeaveEpoch, held, revoking: nothingHeld };
    change.write({ type: 'assignment', memberId, assignment });
  }
  carryOut(shard, change, (error) =>
    respond({ ...heartbeatError(toCoordinatorError(error)), memberId, memberEpoch, status: [] }),
  );
  streamsTimers.onMemberLeft(shard, groupId, memberId);
}
