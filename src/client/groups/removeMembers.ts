/** Removes members from a group. A member that is still running rejoins automatically. */
import type { ActionResult } from '../actionResult.ts';
import type { AdminService } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail, GroupMember } from '../model.ts';
import { createOutdatedResult, type GroupPlan } from './groupPlan.ts';

export interface MemberRemovalPlan extends GroupPlan {
  readonly member: GroupMember;
  /** The name under which the user has selected the member. */
  readonly name: string;
}

/**
 * The plan is outdated if the member has left. Kafka removes a static member by its instance ID, so the
 * request could otherwise remove its successor.
 */
export async function executeMemberRemoval(
  service: ClusterService,
  { groupId, member, name }: MemberRemovalPlan,
): Promise<ActionResult> {
  const group = await service.describeGroup(groupId);
  if (!group.members.some(({ memberId }) => memberId === member.memberId))
    return createOutdatedResult(groupId);
  await evictMembers(service, group, [member]);
  return {
    status: 'done',
    summary: (l10n) => l10n.t('Removed member {0} from {1}.', name, groupId),
  };
}

/**
 * Removes members of a group that was just described, as a step of another action.
 * @throws {KafkaError} if one of them remains in the group
 */
export async function evictMembers(
  { admin }: { readonly admin: Pick<AdminService, 'removeMembers'> },
  group: GroupDetail,
  members: readonly GroupMember[],
): Promise<void> {
  if (members.length === 0) return;
  const identities = members.map((member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    heartbeatType: selectHeartbeatType(group, member),
  }));
  const failures = await admin.removeMembers(group.groupId, identities);
  const failure = failures.find(({ error }) => error.name !== 'UNKNOWN_MEMBER_ID');
  if (failure !== undefined) throw failure.error;
}

/**
 * Returns undefined if LeaveGroup removes the member. Otherwise, a heartbeat leaves in its name. That
 * includes a dynamic member of the consumer protocol, which LeaveGroup does not remove in Eddy 0.17.
 */
function selectHeartbeatType({ type }: GroupDetail, { isClassic, groupInstanceId }: GroupMember) {
  if (type === 'classic') return undefined;
  return type === 'consumer' && (isClassic === true || groupInstanceId !== undefined) ? undefined : type;
}
