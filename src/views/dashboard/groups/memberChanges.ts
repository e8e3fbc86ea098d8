/** Detects the members that join or leave a group, for clusters that report no events. */
import { getMemberName } from '../../../client/groups/members.ts';
import type { GroupMember } from '../../../client/model.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { GroupEvent } from '../dashboardProtocol.ts';
import { findRestarts, type MembershipStep, mergeRestarts } from './findRestarts.ts';

type Programs = Pick<ProgramNames, 'findMember' | 'findProcess'>;

export interface MemberChange {
  readonly at: number;
  readonly kind: 'joined' | 'left';
  readonly members: readonly GroupMember[];
  /** True if no member had a partition at the previous poll, as during the rebalance of a classic group. */
  readonly wasUnassigned: boolean;
}

/** Returns the members that joined or left between two polls. */
export function diffMembers(
  before: readonly GroupMember[],
  after: readonly GroupMember[],
  at: number,
): readonly MemberChange[] {
  const left = before.filter((member) => !after.some((other) => other.memberId === member.memberId));
  const joined = after.filter((member) => !before.some((other) => other.memberId === member.memberId));
  const wasUnassigned = before.every(({ assignment }) => assignment.length === 0);
  const changes: readonly MemberChange[] = [
    { at, kind: 'left', members: left, wasUnassigned },
    { at, kind: 'joined', members: joined, wasUnassigned },
  ];
  return changes.filter(({ members }) => members.length > 0);
}

/** Uses the current names, because a member's program is identified only after the member has joined. */
export function toMemberEvents(changes: readonly MemberChange[], programs: Programs): readonly GroupEvent[] {
  const events = changes.map(({ at, kind, members }) => {
    const names = members.map((member) => programs.findMember(member.memberId) ?? getMemberName(member));
    return { at, kind, names: names.sort() };
  });
  const times = new Set(changes.map(({ at }) => at));
  const steps = [...times].map((at) =>
    toStep(
      at,
      changes.filter((change) => change.at === at),
      programs,
    ),
  );
  return mergeRestarts(events, findRestarts(steps));
}

function toStep(at: number, changes: readonly MemberChange[], programs: Programs): MembershipStep {
  const listMembers = (kind: MemberChange['kind']): MembershipStep['left'] =>
    (changes.find((change) => change.kind === kind)?.members ?? []).map((member) => ({
      memberId: member.memberId,
      clientId: getMemberName(member),
      host: member.host,
      program: programs.findMember(member.memberId),
      process: programs.findProcess(member.memberId),
    }));
  // A killed member stays in the group until the rebalance that its successor has started ends.
  const followsSuccessor = changes.some(({ wasUnassigned }) => wasUnassigned);
  return {
    from: at,
    to: at,
    completedAt: at,
    left: listMembers('left'),
    joined: listMembers('joined'),
    followsSuccessor,
  };
}
