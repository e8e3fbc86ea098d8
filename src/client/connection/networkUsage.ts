/** Counts the requests and bytes of each cluster, so that pollers can stay within a budget. */
import type { ClusterProfile } from '../model.ts';

/** Running totals of Kafka frames, including those of logins. The overhead of TCP and TLS is not counted. */
export interface NetworkUsage {
  requests: number;
  sentBytes: number;
  /** Grows while a response arrives. */
  receivedBytes: number;
  /** The part of `requests` that reads messages. */
  fetchRequests: number;
  /** The size of the complete responses to `fetchRequests`. */
  fetchedBytes: number;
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
      fetchRequests: 0,
      fetchedBytes: 0,
      lastReceivedAtMs: 0,
    };
    usages.set(profile, usage);
  }
  return usage;
}
