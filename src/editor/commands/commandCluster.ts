/**
 * The cluster on which a command began. The user can select another one while a prompt is open, and two
 * clusters often have a topic with the same name. A command therefore never sees the selection.
 */
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import type { CommandId } from '../../views/commands/table.ts';
import type { BorrowedService, ClusterConnection } from './clusterConnection.ts';

export interface CommandCluster {
  /** `embedded` for the local cluster, or the ID of a saved cluster. */
  readonly id: string;
  /** The connection at the start of the command. Undefined if there was none. */
  readonly connection: CommandConnection | undefined;
  /** All clusters of the window, for a command that prompts for a second one. */
  readonly all: readonly { readonly id: string; readonly name: string; readonly readOnly: boolean }[];
  /**
   * Returns the cluster's connection, which is a new one after a restart. Offers to start a stopped cluster.
   * Returns undefined if the user declines, and after a warning if the user has left the cluster.
   */
  connect(): Promise<CommandConnection | undefined>;
  /** Opens a temporary connection. Returns undefined for the embedded cluster if it is not running. */
  borrow(id: string): Promise<BorrowedService | undefined>;
  /** Runs another command on this cluster. Warns and returns undefined if the user has left the cluster. */
  runCommand(id: CommandId, ...args: readonly unknown[]): Promise<unknown>;
}

export interface CommandConnection extends ClusterConnection {
  /**
   * Aborts with a `ConnectionEndedError` when the connection closes, or the user selects another cluster.
   * Until then, the window's caches, such as `LiveCluster`, describe this cluster.
   */
  readonly signal: AbortSignal;
  /** The values to suggest for a new topic. */
  readonly topicDefaults: { readonly partitions: number; readonly replicationFactor: number };
  /** Kafka's `auto.create.topics.enable`. Known only for the embedded cluster. */
  readonly autoCreatesTopics: boolean | undefined;
  /** Returns the nodes and clients of an Eddy cluster, until the signal aborts. */
  getControl(): ClusterControl | undefined;
}

export class ConnectionEndedError extends Error {}
