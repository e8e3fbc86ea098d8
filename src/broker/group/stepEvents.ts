/**
 * What a step of a group is in the words of a timeline, where the coordinator assigns: the same events as
 * those of a classic group, an epoch for a generation.
 */
import type { RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';

interface ToldMember {
  readonly memberId: string;
  readonly metadata: { readonly clientId: string; readonly instanceId?: string | null };
}

interface ToldGroup<Member> {
  readonly groupId: string;
  readonly state: string;
  readonly epoch: number;
  readonly targetEpoch: number;
  readonly members: ReadonlyMap<string, Member>;
}

interface Step<Member> {
  readonly before: ToldGroup<Member>;
  readonly after: ToldGroup<Member>;
  /** Why another assignment is due, where the two groups do not show it. */
  readonly reason: RebalanceReason | undefined;
  readonly assignorName: string;
  /** What a member wants to work on: another assignment is due when that changes. */
  wishOf(member: Member): string;
}

export function tellStep<Member extends ToldMember>(
  { onEvent, timers }: ShardState,
  step: Step<Member>,
): void {
  const { before, after, assignorName } = step;
  const at = timers.now;
  const { groupId, epoch, targetEpoch, members } = after;
  const { epoch: epochBefore } = before;
  if (epoch !== epochBefore) {
    const reason = step.reason ?? reasonOf(step);
    onEvent({ type: 'rebalance', at, groupId, generation: epochBefore, reason });
  }
  // Nobody is left for whom targets would be made.
  const isOver = epoch !== epochBefore && members.size === 0;
  if (isOver || targetEpoch !== before.targetEpoch) {
    onEvent({
      type: 'generation',
      at,
      groupId,
      generation: epoch,
      protocolName: isOver ? null : assignorName,
      leaderId: null,
      memberIds: Array.from(members.values(), nameOf),
      removedMemberIds: [],
    });
  }
  if (after.state === 'Stable' && (before.state !== 'Stable' || before.epoch !== epoch)) {
    onEvent({ type: 'stable', at, groupId, generation: epoch });
  }
}

/** As classic groups name their members: the client's name stands in front. */
export function nameOf({ memberId, metadata }: ToldMember): string {
  return `${metadata.clientId}-${memberId}`;
}

function reasonOf<Member extends ToldMember>({ before, after, wishOf }: Step<Member>): RebalanceReason {
  const clientReason = null;
  const gone = [...before.members.values()].filter(({ memberId }) => !after.members.has(memberId));
  for (const member of after.members.values()) {
    const { memberId, metadata } = member;
    const old = before.members.get(memberId);
    const groupInstanceId = metadata.instanceId ?? null;
    if (old === undefined)
      return { type: 'memberJoined', memberId: nameOf(member), groupInstanceId, clientReason };
    if (wishOf(old) !== wishOf(member)) {
      return { type: 'metadataChanged', memberId: nameOf(member), clientReason };
    }
  }
  return gone.length > 0
    ? { type: 'memberLeft', memberIds: gone.map(nameOf), clientReason }
    : { type: 'topicsChanged' };
}
