/**
 * Callbacks that report cluster events, for example to show them in a timeline. An observer cannot influence
 * the cluster.
 */
import type { ErrorName } from '../protocol/errors.ts';
import type { GroupEvent } from './group/groupEvents.ts';

/** A completed client request. */
export interface RequestTrace {
  /** The arrival time, in milliseconds since the epoch. */
  readonly at: number;
  readonly nodeId: number;
  readonly api: string;
  readonly version: number;
  readonly clientId: string;
  /** The address in Kafka's format, such as `/127.0.0.1`. */
  readonly clientHost: string;
  /**
   * The time between the request and its response. The cluster's clock does not advance during processing, so
   * this is only the time spent waiting.
   */
  readonly waitedMs: number;
  /** The first error at any level of the response, or `NONE`. */
  readonly error: ErrorName;
}

export interface ClusterObserver {
  groupEvent?(event: GroupEvent): void;
  /** Called when a starting node has renamed the directories of partitions that are not assigned to it. */
  strayLogsMoved?(nodeId: number, directories: readonly string[]): void;
  /**
   * Called when a client's request starts the auto-creation of a topic. Called again with an undefined
   * `clientId` if the creation fails.
   */
  topicAutoCreated?(name: string, clientId: string | undefined): void;
  /**
   * Called for each completed client request. Tracing adds a small cost to each request, so set this callback
   * only while the traces are needed.
   */
  requestCompleted?: ((trace: RequestTrace) => void) | undefined;
}
