/**
 * Records the periods in which a group has lost its coordinator. A healthy consumer cannot commit then, so it
 * receives some messages again.
 */
import { BoundedMap } from '../../../base/boundedMap.ts';
import type { ClientFamily } from '../clientFamily.ts';
import type { ClientActivity, Disconnected } from '../events.ts';
import type { DeliveryLog, Repeat } from './deliveryLog.ts';
import { findSpan } from './spans.ts';

export interface Outage {
  readonly brokerId: number;
  readonly family: ClientFamily;
  readonly from: number;
  /** The time of the next request of a member. Infinite until then. */
  until: number;
}

const maxEntries = 10_000;
const maxOutagesPerGroup = 8;
/** The rebalance after an outage can wait for the session timeout of a former member. */
const maxRecoveryMs = 60_000;

export class CoordinatorOutages {
  /** The group of each connection that has sent a member's request. */
  readonly #groupIds = new BoundedMap<number, string>(maxEntries);
  readonly #outages = new BoundedMap<string, readonly Outage[]>(maxEntries);

  /** Oldest first. */
  list(groupId: string): readonly Outage[] {
    return this.#outages.get(groupId) ?? [];
  }

  observe(activity: ClientActivity): void {
    if (activity.type === 'disconnected') this.#addDisconnect(activity);
    if (activity.type !== 'memberActive') return;
    this.#groupIds.set(activity.client.connectionId, activity.groupId);
    const latest = this.list(activity.groupId).at(-1);
    if (latest?.until === Infinity) latest.until = activity.at;
  }

  #addDisconnect({ at, client: { connectionId, brokerId, family }, isBrokerDown }: Disconnected): void {
    const groupId = this.#groupIds.get(connectionId);
    this.#groupIds.delete(connectionId);
    if (!isBrokerDown || groupId === undefined || brokerId === undefined) return;
    const earlier = this.list(groupId);
    if (earlier.at(-1)?.until === Infinity) return;
    const outage = { brokerId, family, from: at, until: Infinity };
    this.#outages.set(groupId, [...earlier, outage].slice(-maxOutagesPerGroup));
  }
}

/** Returns the broker whose failure explains all repeated deliveries of a message. */
export function findFailedBroker(
  outages: readonly Outage[],
  log: DeliveryLog,
  offset: number,
): number | undefined {
  if (outages.length === 0) return undefined;
  const repeat = findSpan(log.repeats, offset);
  const receipt = findSpan(log.received, offset);
  if (repeat === undefined || receipt === undefined) return undefined;
  const outage = outages.findLast(({ from }) => from <= repeat.at);
  if (outage === undefined || receipt.at > outage.until) return undefined;
  if (repeat.at > outage.until + maxRecoveryMs) return undefined;
  return isExplained(repeat, outage) ? outage.brokerId : undefined;
}

/**
 * Every client can receive its uncommitted messages once more when it rejoins. KafkaJS also abandons its
 * batch after each failed heartbeat, and moves back to the next message once. Further attempts have another
 * cause.
 */
function isExplained({ reason, attempts, hasSeek, at }: Repeat, { family, until }: Outage): boolean {
  if (reason === 'backoff' || reason === 'offsetReset' || reason === 'pollTimeout') return false;
  if (!hasSeek) return attempts <= 2;
  if (family !== 'kafkajs') return false;
  if (reason === 'seek') return attempts <= 2 && at <= until;
  return attempts <= 3;
}
