/**
 * A member says that it goes: for good, or, as a static member, for a while; then its partitions wait for it.
 */
import { coordinatorError } from '../errorResponses.ts';
import { awayEpoch, checkInstance, unknownMember } from '../memberChecks.ts';
import type { Respond } from '../messageTypes.ts';
import type { ShardState } from '../shardState.ts';
import { carryOut, GroupChange } from './groupChange.ts';
import type { ConsumerHeartbeat, ConsumerHeartbeatResponse } from './heartbeat.ts';
import { nothingAssigned } from './member.ts';
import { noConsumerGroup } from './subscribe.ts';
import { consumerTimers, withoutMembers } from './timeouts.ts';

/** @throws Refusal with GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID */
export function leave(
  shard: ShardState,
  request: ConsumerHeartbeat,
  respond: Respond<ConsumerHeartbeatResponse>,
): void {
  const { groupId, memberId, memberEpoch, instanceId } = request;
  const group = shard.consumerGroups.get(groupId);
  if (group === undefined) throw noConsumerGroup(shard, groupId);
  const member = instanceId === null ? group.members.get(memberId) : group.staticMember(instanceId);
  if (member === undefined) throw unknownMember(groupId, request);
  checkInstance(member, request);
  const isBackSoon = memberEpoch === awayEpoch && instanceId !== null;
  const change = isBackSoon ? new GroupChange(group) : withoutMembers(group, [memberId]);
  if (isBackSoon) {
    const assignment = { ...member, epoch: awayEpoch, revoking: nothingAssigned.revoking };
    change.write({ type: 'assignment', memberId, assignment });
  }
  carryOut(shard, change, (error) =>
    respond({ errorCode: coordinatorError(error), memberId, memberEpoch, heartbeatIntervalMs: 0 }),
  );
  consumerTimers.left(shard, groupId, memberId);
}
