/**
 * Callbacks that report cluster events, for example to show them in a timeline. An observer cannot influence
 * the cluster.
 */

import type { ErrorName } from '../../formats/protocol/errors.ts';
import type { RequestHeader } from '../../formats/protocol/frames.ts';
import type { Api } from '../../formats/protocol/schema.ts';
import type { RemovalCause } from '../removalCause.ts';
import type { CloseCause } from './closeListeners.ts';
import type { GroupEvent, OffsetChange } from './group/groupEvents.ts';
import type { GroupSnapshot } from './group/groupSnapshot.ts';
import type { ClientHeldEvent } from './hold/clientHold.ts';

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

/** A batch that a partition leader has appended for a client. It may not be replicated yet. */
export interface AppendedBatch {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly clientId: string;
  /** Identifies the client's connection. */
  readonly connection?: object | undefined;
}

/** An open connection of a client. The object identifies it. */
export interface ClientConnection {
  /** The broker that has accepted the connection. */
  readonly brokerId?: number;
  /** The client ID of the last request, or an empty string if it had none. */
  readonly clientId: string;
  /** The client library, as reported in ApiVersions (KIP-511). Empty strings if it is unknown. */
  readonly software: { readonly name: string; readonly version: string };
}

/** A client request that has been decoded, but not authorized or executed yet. */
export interface ClientRequest {
  /** The arrival time, in milliseconds since the epoch. */
  readonly at: number;
  readonly connection: ClientConnection;
  readonly clientId: string;
  readonly api: Api;
  readonly version: number;
  /** The decoded request of `api`. Its buffers are valid only during the callback. */
  readonly body: unknown;
}

/** Receives the response before it is encoded. Not called if there is none, as with `acks=0`. */
export type ResponseListener = (response: object) => void;

export interface ClusterObserver {
  requestReceived?(request: ClientRequest): ResponseListener | undefined;
  /**
   * Called before the broker closes a connection because of a request's API or version.
   * @param api undefined if the broker supports no version of the API
   */
  requestUnsupported?(connection: ClientConnection, header: RequestHeader, api: Api | undefined): void;
  /** Called once, whichever side has closed the connection. */
  connectionClosed?(connection: ClientConnection, cause: CloseCause): void;
  /** Not called for the duplicate of an idempotent producer's batch. */
  batchAppended?(batch: AppendedBatch): void;
  /** Called when a node's replica gets its first role, and after each later change of the leader. */
  replicaRoleChanged?(nodeId: number, topicId: string, partition: number): void;
  /** Called when retention has removed messages from a partition's leader. */
  messagesExpired?(topic: string, cause: RemovalCause | undefined): void;
  /** Called when a share group's dead letters cannot be written. `reason` has the cause and the remedy. */
  deadLetterDropped?(groupId: string, reason: string): void;
  groupEvent?(event: GroupEvent): void;
  /** Called for each group with members, when a coordinator has loaded it from the log. */
  groupLoaded?(group: GroupSnapshot): void;
  clientHeld?(event: ClientHeldEvent): void;
  offsetChanged?(change: OffsetChange): void;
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
