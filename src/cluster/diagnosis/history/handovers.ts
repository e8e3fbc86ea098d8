/** Explains why a consumer starts a partition again at the group's committed offset. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { CommitSent, MemberActive, MemberRemoved, OffsetRead } from '../events.ts';
import { toPrefixedMemberId } from '../toPrefixedMemberId.ts';
import type { RepeatReason } from './messageHistory.ts';

/** One member, from its first request to its removal. */
interface MemberSession {
  readonly joinedAt: number;
  readonly isStatic: boolean;
  removal: MemberRemoved | undefined;
  /** True if a generation has started without it. A timeout during a rebalance has no `removal`. */
  isDropped?: true;
  /** The time of its latest commit request, in any partition. */
  commitSentAt?: number;
}

/** An OffsetFetch request. KafkaJS also sends one after a seek, so it does not prove a new assignment. */
export interface Claim {
  readonly clientId: string;
  readonly offset: number | undefined;
  readonly member: MemberSession | undefined;
  /** Changes with every rebalance of the group. */
  readonly generation: number;
}

const maxEntries = 10_000;

export class Handovers {
  readonly #members = new BoundedMap<string, MemberSession>(maxEntries);
  /** The newest member by group and client ID, for clients that read offsets on another connection. */
  readonly #newest = new BoundedMap<string, MemberSession>(maxEntries);
  readonly #generations = new BoundedMap<string, number>(maxEntries);
  /** The member IDs of each group's latest generation. */
  readonly #memberIds = new BoundedMap<string, readonly string[]>(maxEntries);

  addActivity({ at, client: { clientId }, groupId, memberId, isStatic = false }: MemberActive): void {
    const known = this.#members.get(memberId);
    if (known !== undefined && known.removal === undefined && !known.isDropped) return;
    const member = { joinedAt: known?.joinedAt ?? at, isStatic, removal: undefined };
    this.#members.set(memberId, member);
    this.#members.set(toPrefixedMemberId(memberId, clientId), member);
    this.#newest.set(`${groupId} ${clientId}`, member);
  }

  addRemoval(removal: MemberRemoved): void {
    const member = this.#members.get(removal.memberId);
    if (member !== undefined) member.removal ??= removal;
    this.addRebalance(removal.groupId);
  }

  addCommitRequest({ at, client: { clientId }, groupId }: CommitSent): void {
    // With exactly-once processing, the producer of a stream thread commits for its consumer.
    const member =
      this.#newest.get(`${groupId} ${clientId}`) ??
      this.#newest.get(`${groupId} ${clientId.replace(/-producer$/, '-consumer')}`);
    if (member !== undefined) member.commitSentAt = at;
  }

  addGeneration(groupId: string, memberIds: readonly string[]): void {
    const current = new Set(memberIds);
    for (const memberId of this.#memberIds.get(groupId) ?? []) {
      const member = this.#members.get(memberId);
      if (member !== undefined && !current.has(memberId)) member.isDropped = true;
    }
    this.#memberIds.set(groupId, memberIds);
    this.addRebalance(groupId);
  }

  addRebalance(groupId: string): void {
    this.#generations.set(groupId, (this.#generations.get(groupId) ?? 0) + 1);
  }

  toClaim({ client: { clientId }, groupId, offset }: OffsetRead, memberId: string | undefined): Claim {
    const latest = this.#members.get(memberId ?? '') ?? this.#newest.get(`${groupId} ${clientId}`);
    const member = latest?.removal === undefined ? latest : undefined;
    return { clientId, offset, member, generation: this.#generations.get(groupId) ?? 0 };
  }
}

/** Recognizes the reason with which a Java consumer leaves after `max.poll.interval.ms` (KIP-800). */
export function isPollTimeout(clientReason: string | undefined): boolean {
  return clientReason?.includes('poll timeout') ?? false;
}

/**
 * Returns undefined if the same consumer has owned the partition without interruption.
 * @param closedAt the time at which the connection of the previous delivery was closed
 */
export function explainHandover(
  previous: Claim | undefined,
  next: Claim,
  closedAt: number | undefined,
): RepeatReason | undefined {
  const removal = previous?.member?.removal;
  if (isPollTimeout(removal?.clientReason)) return 'pollTimeout';
  const hasTimedOut = removal?.cause === 'sessionTimeout';
  if (closedAt !== undefined) {
    if (hasTimedOut && removal.at < closedAt) return 'sessionTimeout';
    if ((next.member?.joinedAt ?? closedAt) >= closedAt) return 'restart';
  }
  if (hasTimedOut) return 'sessionTimeout';
  return previous === undefined || previous.generation === next.generation ? undefined : 'rebalance';
}
