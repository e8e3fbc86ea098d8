/** Counts the requests and bytes of each cluster, so that pollers can stay within a budget. */
import type { Api } from '../../formats/protocol/schema.ts';
import type { ClusterProfile } from '../model.ts';

/** Running totals of Kafka frames, including those of logins. The overhead of TCP and TLS is not counted. */
export interface NetworkUsage {
  requests: number;
  sentBytes: number;
  /** Grows while a response arrives. */
  receivedBytes: number;
  /** The part of `requests` that reads or publishes messages. */
  messageRequests: number;
  /** The size of `messageRequests` and of their complete responses. */
  messageBytes: number;
  /** The time of the last received byte, from `performance.now`. */
  lastReceivedAtMs: number;
}

const usages = new WeakMap<ClusterProfile, NetworkUsage>();

/**
 * Returns the counters of all connections that use this profile object, including those of readers. The
 * connections update the returned object, so copy it to compare two points in time.
 */
export function getNetworkUsage(profile: ClusterProfile): NetworkUsage {
  let usage = usages.get(profile);
  if (usage === undefined) {
    usage = {
      requests: 0,
      sentBytes: 0,
      receivedBytes: 0,
      messageRequests: 0,
      messageBytes: 0,
      lastReceivedAtMs: 0,
    };
    usages.set(profile, usage);
  }
  return usage;
}

export function carriesMessages({ name }: Api): boolean {
  return name === 'Fetch' || name === 'Produce';
}

export function countRequest(usage: NetworkUsage, api: Api, parts: readonly Uint8Array[]): void {
  const sizeBytes = parts.reduce((sum, part) => sum + part.length, 0);
  usage.requests += 1;
  usage.sentBytes += sizeBytes;
  if (!carriesMessages(api)) return;
  usage.messageRequests += 1;
  usage.messageBytes += sizeBytes;
}
