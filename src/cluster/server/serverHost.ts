/**
 * The configuration and callbacks that a `KafkaServer` receives from its host, which is the worker thread or
 * the command line.
 */

import type { FrontEnd } from '../../base/kafka/limitStatus.ts';
import type {
  AdditionalListener,
  ClusterEvent,
  ClusterRequest,
  ClusterResponse,
  ContainerListenerOptions,
  DataOrigin,
  ListenerSecurity,
  RequestTrace,
  StorageLoss,
  StorageOptions,
  UsageStatus,
} from './control.ts';
import type { RegistryServer } from './registryServer.ts';
import type { LimitBytes } from './storage/overflowWriter.ts';
import type { InitialDisks } from './storage/recoverSnapshot.ts';

export interface ServerHost extends LimitBytes {
  readonly configs: Readonly<Record<string, string>>;
  readonly security?: ListenerSecurity;
  /** The host name in Metadata responses. Defaults to 127.0.0.1. */
  readonly advertisedHost?: string;
  readonly listeners?: readonly AdditionalListener[] | undefined;
  readonly containers?: ContainerListenerOptions | undefined;
  readonly disabledRules?: readonly string[] | undefined;
  readonly processLookup?: boolean;
  /** If omitted, the cluster exists only in memory. */
  readonly storage?: StorageOptions;
  readonly origin?: DataOrigin;
  readonly startedBy?: FrontEnd | undefined;
  readonly hasSeedFiles?: boolean | undefined;
  /** The initial data of an in-memory cluster. */
  readonly disks?: InitialDisks | undefined;
  /** The registry starts serving when the brokers are ready, and closes with them. */
  readonly registry?: RegistryServer | undefined;
  /** Returns the reason why the topic must not be created, or undefined if the name is allowed. */
  createTopicPolicy?(name: string): string | undefined;
  /**
   * Applies a change that another process has requested, in order with the host's own requests. If it returns
   * undefined, the server applies the change.
   */
  applyChange?(request: ClusterRequest): Promise<ClusterResponse> | undefined;
  /**
   * Called for each connection to a broker, and for each registry request from Eddy's own client. Other
   * registry requests do not count, because an application can use the registry with another cluster.
   */
  readonly onClientAccess?: () => void;
  /** Called after a broken invariant or a write error has stopped the cluster. */
  onFailure(error: unknown): void;
  /** Logs one line for troubleshooting. */
  log(message: string, loss?: StorageLoss): void;
  /** Reports an event for the timeline. */
  event?(event: ClusterEvent): void;
  /** Reports a completed client request, while tracing is on. */
  onRequestCompleted?(trace: RequestTrace): void;
  /** Reports a significant change in memory usage. */
  memoryChanged(memory: UsageStatus): void;
}
