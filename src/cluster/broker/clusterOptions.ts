/** The configuration of a cluster, and the services that its host provides. */

import type { Compression } from '../../formats/protocol/compression.ts';
import type { ClusterObserver } from './clusterObserver.ts';
import type { BrokerConfigs } from './config/configs.ts';
import type { ListenerDescription } from './config/nodeConfigs.ts';
import type { CreateTopicPolicy } from './controller/controller.ts';
import type { Endpoint } from './controller/metadataImage.ts';
import type { Disk } from './disk.ts';
import type { ControlHandler } from './handlers/eddyControl.ts';
import type { LimitOptions } from './limit/clusterLimit.ts';
import type { LogMemory } from './log/logMemory.ts';
import type { Network } from './network.ts';
import type { MessageSerializer } from './peers.ts';
import type { SaslMechanism } from './sasl/mechanism.ts';
import type { ScramHashes } from './sasl/scram.ts';
import type { AuthorizerOptions } from './security/authorizer.ts';

export interface ClusterOptions {
  /** The client endpoint of each node. Node IDs are assigned in this order, starting at 1. */
  readonly endpoints: readonly Endpoint[];
  /** Returns all listeners of a node, for its configs. Not needed if a node has only its endpoint. */
  readonly describeListeners?: ((nodeId: number) => readonly ListenerDescription[] | undefined) | undefined;
  readonly configs: BrokerConfigs;
  /** The start time, in milliseconds since the epoch. */
  readonly now: number;
  /** Returns a uniformly distributed number in [0, 1). */
  random(): number;
  readonly network: Network;
  /** Decompresses batches when a topic's configuration requires it. */
  readonly compression?: Compression;
  /** If omitted, the cluster is temporary and unlimited. */
  readonly limits?: LimitOptions;
  /** Tracks the memory used by the logs, including the logs from `openDisk`. */
  readonly memory?: LogMemory;
  /** The cluster ID from an earlier run. A new ID is generated if omitted. */
  readonly clusterId?: string;
  /** The time at which the data was restored from a snapshot. Committed offsets age from this time. */
  readonly restoredAtMs?: number | undefined;
  /**
   * Opens a node's disk each time the node starts. If omitted, each node has one in-memory disk for the life
   * of the cluster.
   */
  openDisk?(nodeId: number): Disk | undefined;
  readonly observer?: ClusterObserver;
  /** Executes authorized EddyControl requests. If omitted, they are rejected. */
  readonly controlHandler?: ControlHandler;
  /** The enabled SASL mechanisms. If there are none, clients do not authenticate. */
  readonly saslMechanisms?: readonly SaslMechanism[];
  /** The hash functions for SCRAM. Without them, SCRAM credentials cannot be created. */
  readonly scramHashes?: ScramHashes;
  /** The authorization settings. If omitted, all operations are allowed. */
  readonly authorizer?: AuthorizerOptions | undefined;
  /**
   * A clock that measures processing time, in milliseconds. Without it, requests take no time and use no
   * request quota.
   */
  readonly processingClockMs?: (() => number) | undefined;
  /**
   * Validates the name of a new topic. It is called for every topic creation, so its rules can change at
   * runtime. If omitted, all legal names are allowed.
   */
  readonly createTopicPolicy?: CreateTopicPolicy;
  /**
   * Serializes the messages between nodes. Simulations use it to detect objects that two nodes share by
   * accident.
   */
  readonly messageSerializer?: MessageSerializer;
}
