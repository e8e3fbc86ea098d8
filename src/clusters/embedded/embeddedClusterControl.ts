/** The interface through which views inspect and control the running embedded cluster. */
import type { MessagePosition, NodeRequest, NodeStatus, RegistryStatus } from '../../server/control.ts';
import type { ClusterEvents } from './clusterEvents.ts';

export interface EmbeddedClusterControl {
  readonly nodes: readonly NodeStatus[];
  readonly schemaRegistry?: RegistryStatus | undefined;
  readonly events: ClusterEvents;
  /** The IDs of the clients that were connected at the last `refreshNodes`. */
  readonly clients: readonly string[];
  changeNode(request: NodeRequest): Promise<void>;
  traceRequests(on: boolean): Promise<void>;
  /**
   * Returns the ID of the client that published each message. It is undefined for a message from before the
   * cluster's last start, and for old messages of a partition whose publishers alternate very often.
   */
  findPublishers(positions: readonly MessagePosition[]): Promise<readonly (string | undefined)[]>;
  /**
   * Reads the status of the nodes again.
   * @returns the number of client requests that each node has received
   */
  refreshNodes(): Promise<readonly number[] | undefined>;
}
