/**
 * The interface through which views follow the selected cluster. `windowClusters.ts` implements it. A command
 * receives a `CommandCluster` instead.
 */
import type { Event } from 'vscode';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import type { EmbeddedClusterControl } from '../../services/clusters/embedded/embeddedClusterControl.ts';
import type { SavedCluster } from '../../services/savedClusters/savedCluster.ts';
import type { BorrowedService, ClusterConnection } from '../commands/clusterConnection.ts';
import type { LocalCluster } from './localCluster.ts';

export interface ClusterAccess {
  /** Undefined while no cluster is running or attached. */
  readonly current: ClusterConnection | undefined;
  /** All clusters that the user can select, and the ID of the selected one. */
  readonly choices: {
    readonly selected: string;
    readonly all: readonly { readonly id: string; readonly name: string; readonly readOnly: boolean }[];
  };
  /** The embedded or attached cluster. It keeps running while a saved cluster is selected. */
  readonly local: LocalCluster;
  /** The selected cluster, if it is a saved cluster. */
  readonly remote: SavedCluster | undefined;
  /** The values to suggest for a new topic: those of the cluster file, or else those of the settings. */
  readonly topicDefaults: { readonly partitions: number; readonly replicationFactor: number };
  /** Kafka's `auto.create.topics.enable` of the selected cluster. Known only for the embedded one. */
  readonly autoCreatesTopics: boolean | undefined;
  /** The embedded cluster, if it is running and selected. */
  readonly embedded: EmbeddedClusterControl | undefined;
  /** The nodes and clients of the selected cluster, if it is the embedded cluster or an attached Eddy. */
  readonly control: ClusterControl | undefined;
  /**
   * Opens a temporary connection to any cluster without changing the selection. Returns undefined for the
   * embedded cluster if it is not running.
   */
  borrow(id: string): Promise<BorrowedService | undefined>;
  readonly onDidChange: Event<ClusterConnection | undefined>;
  /** Fires when the status of the local cluster or the selection changes. */
  readonly onDidChangeStatus: Event<void>;
}
