/**
 * The interface through which views get a connection to the selected cluster. `windowClusters.ts` implements
 * it.
 */
import type { Event } from 'vscode';
import type { ClusterService } from '../../client/clusterService.ts';
import type { StartPracticeConsumer } from '../../client/consume/practiceConsumer.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import type { EmbeddedClusterControl } from '../../services/clusters/embedded/embeddedClusterControl.ts';

export const embeddedId = 'embedded';

export interface ClusterConnection {
  /**
   * Each connection has its own service. When the cluster restarts, the old service is closed and a new one
   * is created.
   */
  readonly service: ClusterService;
  /**
   * Starts a practice consumer: a real group member that uses the Kafka protocol. It lets users watch
   * consumer lag without writing an application.
   */
  readonly startPracticeConsumer: StartPracticeConsumer;
  /** The cluster's schema registry, if it has one. */
  readonly registry?: RegistryAdmin | undefined;
}

/** A temporary connection. The caller must close it. */
export interface BorrowedService extends Pick<ClusterConnection, 'service' | 'registry'> {
  close(): Promise<void>;
}

export interface ClusterAccess {
  /** Undefined while no cluster is running or attached. */
  readonly current: ClusterConnection | undefined;
  /** All clusters that the user can select, and the ID of the selected one. */
  readonly choices: {
    readonly selected: string;
    readonly all: readonly { readonly id: string; readonly name: string; readonly readOnly: boolean }[];
  };
  /** Identifies the selected cluster for `checkSameCluster`. A restart does not change it. */
  readonly clusterKey: string;
  /** The values to suggest for a new topic: those of the cluster file, or else those of the settings. */
  readonly topicDefaults: { readonly partitions: number; readonly replicationFactor: number };
  /** The embedded cluster, if it is running and selected. */
  readonly embedded: EmbeddedClusterControl | undefined;
  /** The nodes and clients of the selected cluster, if it is the embedded cluster or an attached Eddy. */
  readonly control: ClusterControl | undefined;
  /**
   * Opens a temporary connection to any cluster without changing the selection. Returns undefined for the
   * embedded cluster if it is not running.
   */
  borrow(id: string): Promise<BorrowedService | undefined>;
  /** Selects a cluster by ID: `embedded`, or the ID of a saved cluster. */
  select(id: string): Promise<void>;
  readonly onDidChange: Event<ClusterConnection | undefined>;
  /**
   * Returns the current connection. If there is none, offers to start the cluster, and returns undefined if
   * the user declines.
   */
  ensureConnection(): Promise<ClusterConnection | undefined>;
}
