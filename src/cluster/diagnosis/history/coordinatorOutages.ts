/**
 * Records the periods in which a group has lost its coordinator. A healthy consumer cannot commit then, so it
 * receives some messages again.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { ClientActivity, Disconnected, MemberActive } from '../events.ts';
import { toPrefixedMemberId } from '../toPrefixedMemberId.ts';

export interface Outage {
  readonly brokerId: number;
  /** The members that have lost their connection, and have neither returned nor been removed. */
  readonly absentMemberIds: Set<string>;
  /** The time of the first request of a member after the failure. */
  returnedAt?: number;
  /** The time at which no member was absent, or a rebalance had ended without them. Infinite until then. */
  until: number;
}

const maxEntries = 10_000;
/** The rebalance after an outage can wait for the session timeout of a former member. */
const maxRecoveryMs = 60_000;

export class CoordinatorOutages {
  /** The latest member request of each connection. */
  readonly #members = new BoundedMap<number, MemberActive>(maxEntries);
  /** The latest connection of each member. Its earlier ones can stay open after the coordinator has moved. */
  readonly #connectionIds = new BoundedMap<string, number>(maxEntries);
  /** With the consumer protocol, a removal names the member with its client ID as a prefix. */
  readonly #idsByPrefixedId = new BoundedMap<string, string>(maxEntries);
  /** The latest outage of each group. */
  readonly #outages = new BoundedMap<string, Outage>(maxEntries);
  readonly #outagesByClientId = new BoundedMap<string, Outage>(maxEntries);

  /**
   * Returns the outage that can still cause repeats on a connection. A connection that a consumer opens
   * during the outage may have no known group.
   */
  find(groupIds: readonly string[], clientId: string, now: number): Outage | undefined {
    const outages =
      groupIds.length === 0
        ? [this.#outagesByClientId.get(clientId)]
        : groupIds.map((groupId) => this.#outages.get(groupId));
    return outages.find((outage) => outage !== undefined && now <= outage.until + maxRecoveryMs);
  }

  observe(activity: ClientActivity): void {
    switch (activity.type) {
      case 'disconnected':
        this.#addDisconnect(activity);
        break;
      case 'memberActive':
        this.#addRequest(activity);
        break;
      case 'memberRemoved': {
        const memberId = this.#idsByPrefixedId.get(activity.memberId) ?? activity.memberId;
        this.#connectionIds.delete(memberId);
        this.#endAbsence({ ...activity, memberId });
        break;
      }
      // A member reads its offsets when it has received its partitions.
      case 'offsetRead':
        if (this.#members.has(activity.client.connectionId)) this.#endOutage(activity);
        break;
      default:
    }
  }

  #addRequest(request: MemberActive): void {
    const { at, client, groupId, memberId } = request;
    this.#members.set(client.connectionId, request);
    this.#connectionIds.set(memberId, client.connectionId);
    this.#idsByPrefixedId.set(toPrefixedMemberId(memberId, client.clientId), memberId);
    const outage = this.#outages.get(groupId);
    if (outage?.until !== Infinity) return;
    outage.returnedAt ??= at;
    // A rebalance can drop an absent member without an event.
    if (at - outage.returnedAt >= maxRecoveryMs) this.#endOutage(request);
    this.#endAbsence(request);
  }

  #addDisconnect({ client: { connectionId, clientId, brokerId }, isBrokerDown }: Disconnected): void {
    const member = this.#members.get(connectionId);
    this.#members.delete(connectionId);
    if (!isBrokerDown || member === undefined || brokerId === undefined) return;
    if (this.#connectionIds.get(member.memberId) !== connectionId) return;
    const latest = this.#outages.get(member.groupId);
    const outage: Outage =
      latest?.until === Infinity ? latest : { brokerId, absentMemberIds: new Set(), until: Infinity };
    outage.absentMemberIds.add(member.memberId);
    this.#outages.set(member.groupId, outage);
    this.#outagesByClientId.set(clientId, outage);
  }

  #endAbsence(event: Pick<MemberActive, 'groupId' | 'memberId' | 'at'>): void {
    const absentMemberIds = this.#outages.get(event.groupId)?.absentMemberIds;
    if (absentMemberIds?.delete(event.memberId) && absentMemberIds.size === 0) this.#endOutage(event);
  }

  #endOutage({ groupId, at }: Pick<MemberActive, 'groupId' | 'at'>): void {
    const outage = this.#outages.get(groupId);
    if (outage?.until === Infinity) outage.until = at;
  }
}
