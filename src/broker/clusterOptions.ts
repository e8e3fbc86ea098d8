/** What a cluster is made of, and what its host lends it. */
import type { Compression } from '../protocol/compression.ts';
import type { BrokerConfigs } from './config/configs.ts';
import type { CreateTopicPolicy } from './controller/controller.ts';
import type { Endpoint } from './controller/metadataImage.ts';
import type { Disk } from './disk.ts';
import type { LogMemory } from './log/logMemory.ts';
import type { Network } from './network.ts';
import type { ClusterObserver } from './observer.ts';
import type { MessageCarrier } from './peers.ts';
import type { SaslMechanism } from './sasl/mechanism.ts';
import type { ScramHashes } from './sasl/scram.ts';
import type { AuthorizerOptions } from './security/authorizer.ts';

export interface ClusterOptions {
  /** Where clients reach each node; node ids are 1, 2, … in this order. */
  readonly endpoints: readonly Endpoint[];
  readonly configs: BrokerConfigs;
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** Evenly spread in [0, 1). */
  random(): number;
  readonly network: Network;
  /** Opens compressed batches where a topic's rules ask for it. */
  readonly compression?: Compression;
  /** What the logs of all nodes may hold in memory together; no limit when left out. */
  readonly memoryLimitBytes?: number;
  /** Counts what the logs hold, those of `openDisk` as well. */
  readonly memory?: LogMemory;
  /** Kept from an earlier start; a new one when left out. */
  readonly clusterId?: string;
  /**
   * What a node starts from, asked at each start; in memory, and one for the life of the cluster, when left
   * out.
   */
  openDisk?(nodeId: number): Disk | undefined;
  readonly observer?: ClusterObserver;
  /** How clients log in; without any, whoever connects is served. */
  readonly saslMechanisms?: readonly SaslMechanism[];
  /** Without them no user can be given a password for SCRAM. */
  readonly scramHashes?: ScramHashes;
  /** Whose rights are looked at, and how; everybody may do everything when left out. */
  readonly authorizer?: AuthorizerOptions | undefined;
  /**
   * A clock for how long work takes, in milliseconds; without it requests take no time, and no quota for that
   * is used up.
   */
  readonly processorMs?: (() => number) | undefined;
  /**
   * Asked at each creation, so that it may change its mind; every legal name may be created when left out.
   */
  readonly createTopicPolicy?: CreateTopicPolicy;
  /** A simulation takes messages through their bytes, so that nodes which share objects are found out. */
  readonly carrier?: MessageCarrier;
}
