/** The faults that a user can inject into client requests, and the requests that each can be limited to. */
import type { ErrorName } from '../protocol/errors.ts';

/** The Kafka APIs that support fault injection. */
export const faultableApis = [
  'Produce',
  'Fetch',
  'ListOffsets',
  'Metadata',
  'FindCoordinator',
  'JoinGroup',
  'SyncGroup',
  'Heartbeat',
  'OffsetCommit',
  'OffsetFetch',
  'InitProducerId',
  'CreateTopics',
  'DeleteTopics',
] as const;

export type FaultableApi = (typeof faultableApis)[number];

/**
 * Returns true if an error can be injected into the API's responses. Metadata is excluded because its errors
 * apply to single topics, and a client that receives no brokers cannot retry.
 */
export function supportsErrorFault(api: FaultableApi): boolean {
  return api !== 'Metadata';
}

export type FaultEffect =
  /** The request is not executed and fails immediately with this Kafka error. */
  | { readonly kind: 'error'; readonly error: ErrorName }
  /** The request is not executed and the connection is closed. */
  | { readonly kind: 'disconnect' }
  /** The request is executed, but the connection is closed instead of sending the response. */
  | { readonly kind: 'dropResponse' }
  /** The request is executed `delayMs` after it arrives. */
  | { readonly kind: 'delay'; readonly delayMs: number }
  /** Produce only. The leader appends each batch twice, so every consumer receives its messages twice. */
  | { readonly kind: 'duplicate' };

/** The requests that a fault is limited to. A request must match every field that is set. */
export interface FaultScope {
  readonly topic?: string;
  readonly group?: string;
  readonly clientId?: string;
}

export interface Fault extends FaultScope {
  readonly api: FaultableApi;
  readonly effect: FaultEffect;
  /** The number of requests to affect. If omitted, the fault lasts until it is cleared. */
  readonly times?: number;
  /** The probability that a matching request is affected, from 1 to 100. Default: 100. */
  readonly percent?: number;
}

/** The APIs whose requests name a topic or a group. Every request has a client ID. */
export const apisByScope: Readonly<Record<keyof FaultScope, readonly FaultableApi[]>> = {
  topic: ['Produce', 'Fetch', 'ListOffsets', 'Metadata', 'OffsetCommit', 'CreateTopics', 'DeleteTopics'],
  group: ['FindCoordinator', 'JoinGroup', 'SyncGroup', 'Heartbeat', 'OffsetCommit', 'OffsetFetch'],
  clientId: faultableApis,
};

/** Returns true if the faults have the same API and scope. A broker holds only one of two such faults. */
export function hasSameTarget(a: Fault, b: Fault): boolean {
  return a.api === b.api && a.topic === b.topic && a.group === b.group && a.clientId === b.clientId;
}
