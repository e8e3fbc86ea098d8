/**
 * Emits the events that the group timeline shows when a consumer, share or streams group changes. These
 * groups emit the same events as a classic group. Their group epoch is reported as the generation.
 */
import type { RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';

interface MemberSnapshot {
  readonly memberId: string;
  readonly metadata: { readonly clientId: string; readonly instanceId?: string | null };
}

interface GroupAtEpoch<Member> {
  readonly groupId: string;
  readonly state: string;
  readonly epoch: number;
  readonly targetEpoch: number;
  readonly members: ReadonlyMap<string, Member>;
}

interface GroupTransition<Member> {
  readonly before: GroupAtEpoch<Member>;
  readonly after: GroupAtEpoch<Member>;
  /** The cause of the rebalance. If undefined, the cause is inferred by comparing `before` and `after`. */
  readonly reason: RebalanceReason | undefined;
  readonly assignorName: string;
  /**
   * Returns a string that identifies a member's subscription. When the string changes, the group needs a new
   * assignment.
   */
  subscriptionKey(member: Member): string;
}

export function emitGroupEvents<Member extends MemberSnapshot>(
  { onEvent, timers, stableSinceMs }: ShardState,
  transition: GroupTransition<Member>,
): void {
  const { before, after, assignorName } = transition;
  const at = timers.now;
  const { groupId, epoch, targetEpoch, members } = after;
  const { epoch: oldEpoch } = before;
  if (epoch !== oldEpoch) {
    const reason = transition.reason ?? inferRebalanceReason(transition);
    onEvent({ type: 'rebalance', at, groupId, generation: oldEpoch, reason });
  }
  // No target assignment is computed for an empty group, so its `generation` event is emitted as soon as the
  // epoch changes.
  const becameEmpty = epoch !== oldEpoch && members.size === 0;
  if (becameEmpty || targetEpoch !== before.targetEpoch) {
    onEvent({
      type: 'generation',
      at,
      groupId,
      generation: epoch,
      protocolName: becameEmpty ? null : assignorName,
      leaderId: null,
      memberIds: Array.from(members.values(), memberDisplayName),
      removedMemberIds: [],
    });
  }
  if (after.state === 'Stable' && (before.state !== 'Stable' || before.epoch !== epoch)) {
    stableSinceMs.set(groupId, at);
    onEvent({ type: 'stable', at, groupId, generation: epoch });
  }
}

/** Prefixes the member ID with the client ID, as in the member IDs of classic groups. */
export function memberDisplayName({ memberId, metadata }: MemberSnapshot): string {
  return `${metadata.clientId}-${memberId}`;
}

function inferRebalanceReason<Member extends MemberSnapshot>({
  before,
  after,
  subscriptionKey,
}: GroupTransition<Member>): RebalanceReason {
  const clientReason = null;
  const removed = [...before.members.values()].filter(({ memberId }) => !after.members.has(memberId));
  for (const member of after.members.values()) {
    const { memberId, metadata } = member;
    const oldMember = before.members.get(memberId);
    const groupInstanceId = metadata.instanceId ?? null;
    if (oldMember === undefined)
      return { type: 'memberJoined', memberId: memberDisplayName(member), groupInstanceId, clientReason };
    if (subscriptionKey(oldMember) !== subscriptionKey(member)) {
      return { type: 'metadataChanged', memberId: memberDisplayName(member), clientReason };
    }
  }
  return removed.length > 0
    ? { type: 'memberLeft', memberIds: removed.map(memberDisplayName), clientReason }
    : { type: 'topicsChanged' };
}
