/**
 * Faults that a user injects into a node's client requests, to test how an application handles them. Requests
 * between nodes are not affected. See `FaultInjectingNetwork` for those.
 */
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
  | { readonly kind: 'delay'; readonly delayMs: number };

export interface Fault {
  readonly api: FaultableApi;
  readonly effect: FaultEffect;
  /** The number of requests to affect. If omitted, the fault lasts until it is cleared. */
  readonly times?: number;
}

/**
 * The request faults of one node. A new fault replaces the previous one for the same API. Faults survive
 * restarts of the node.
 */
export class RequestFaults {
  readonly #faults = new Map<string, Fault>();

  get list(): readonly Fault[] {
    return [...this.#faults.values()];
  }

  inject(fault: Fault): void {
    this.#faults.set(fault.api, fault);
  }

  clear(): void {
    this.#faults.clear();
  }

  /** Returns the effect to apply to an incoming request, and decrements the fault's remaining `times`. */
  take(api: string): FaultEffect | undefined {
    const fault = this.#faults.get(api);
    if (fault?.times !== undefined) {
      if (fault.times > 1) this.#faults.set(api, { ...fault, times: fault.times - 1 });
      else this.#faults.delete(api);
    }
    return fault?.effect;
  }
}
