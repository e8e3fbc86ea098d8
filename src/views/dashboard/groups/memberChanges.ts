/** Detects the members that join or leave a group, for clusters that report no events. */
import { getMemberName } from '../../../client/groups/members.ts';
import type { GroupMember } from '../../../client/model.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { GroupEvent } from '../dashboardProtocol.ts';

export interface MemberChange {
  readonly at: number;
  readonly kind: 'joined' | 'left';
  readonly members: readonly GroupMember[];
}

/** Returns the members that joined or left between two polls. */
export function diffMembers(
  before: readonly GroupMember[],
  after: readonly GroupMember[],
  at: number,
): readonly MemberChange[] {
  const left = before.filter((member) => !after.some((other) => other.memberId === member.memberId));
  const joined = after.filter((member) => !before.some((other) => other.memberId === member.memberId));
  const changes: readonly MemberChange[] = [
    { at, kind: 'joined', members: joined },
    { at, kind: 'left', members: left },
  ];
  return changes.filter(({ members }) => members.length > 0);
}

/** Uses the current names, because a member's program is identified only after the member has joined. */
export function toMemberEvent(
  { at, kind, members }: MemberChange,
  programs: Pick<ProgramNames, 'findMember'>,
): GroupEvent {
  const names = members.map((member) => programs.findMember(member.memberId) ?? getMemberName(member));
  return { at, kind, names: names.sort() };
}
