/**
 * After a handler fails, KafkaJS discards the responses that are still arriving from other brokers, and
 * fetches them again. A message can therefore arrive repeatedly without reaching the handler. Its repeats are
 * no evidence of a failure if a message on another broker was retried more often during the same time.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { ObservedClient } from '../events.ts';
import type { DeliveryLog } from './deliveryLog.ts';
import { maxRecentSeeks, maxSkewMs, type Seek } from './seek.ts';

interface Retry {
  readonly seek: Seek;
  readonly log: DeliveryLog;
  readonly client: ObservedClient;
  /** The times of the first repeat and of the latest one. */
  readonly firstAt: number;
  readonly lastAt: number;
}

const maxGroups = 1_000;

export class DiscardedResponses {
  readonly #retriesByGroup = new BoundedMap<string, readonly Retry[]>(maxGroups);

  addSeek(groupId: string, seek: Seek, log: DeliveryLog, client: ObservedClient, at: number): void {
    const retries = this.#retriesByGroup.get(groupId) ?? [];
    const firstAt = retries.find((retry) => retry.seek === seek)?.firstAt ?? at;
    const others = retries.filter((retry) => retry.seek !== seek).slice(1 - maxRecentSeeks);
    this.#retriesByGroup.set(groupId, [...others, { seek, log, client, firstAt, lastAt: at }]);
    this.clearAttempts(groupId);
  }

  /** Clears the attempts of the committed messages whose repeats an uncommitted one explains. */
  clearAttempts(groupId: string): void {
    const retries = this.#retriesByGroup.get(groupId);
    if (retries === undefined) return;
    const failing = retries.filter((retry) => !isCommitted(retry));
    const explained = retries.filter(
      (retry) => isCommitted(retry) && failing.some((failure) => explains(failure, retry)),
    );
    for (const { log, seek } of explained) log.clearAttempts(seek.offset);
    this.#retriesByGroup.set(
      groupId,
      retries.filter((retry) => !explained.includes(retry)),
    );
  }
}

function isCommitted({ seek, log }: Retry): boolean {
  return seek.offset < (log.committed ?? 0);
}

function explains(failure: Retry, retry: Retry): boolean {
  const isSameClient = failure.client.clientId === retry.client.clientId;
  // KafkaJS handles all partitions of one response, even after a failure in one of them.
  const isOtherBroker = failure.client.brokerId !== retry.client.brokerId;
  const isDuring = retry.firstAt >= failure.firstAt - maxSkewMs && retry.lastAt <= failure.lastAt + maxSkewMs;
  return isSameClient && isOtherBroker && isDuring && retry.seek.count < failure.seek.count;
}
