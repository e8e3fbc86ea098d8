/** The functions that views can use on any local Eddy cluster, whichever process runs it. */
import type { LimitStatus } from '../../../base/kafka/limitStatus.ts';
import type { ClientList } from '../../../cluster/diagnosis/clientList.ts';
import type {
  MessagePosition,
  NodeRequest,
  NodeStatus,
  PartitionReplicas,
  RegistryStatus,
} from '../../../cluster/server/control.ts';

/** The status of the brokers and the schema registry, with their faults. */
export interface ServiceStatus {
  readonly nodes: readonly NodeStatus[];
  readonly schemaRegistry?: RegistryStatus | undefined;
  readonly memory?: LimitStatus | undefined;
  /** The project that runs an attached cluster. It is unknown without a cluster file. */
  readonly project?: { readonly name: string; readonly folder: string } | undefined;
}

export interface NodeControl extends ServiceStatus {
  changeNode(request: NodeRequest): Promise<void>;
  /**
   * Reads the status of the nodes again.
   * @returns the number of client requests that each node has received
   */
  refreshNodes(): Promise<readonly number[] | undefined>;
  /**
   * Returns the ID of the client that published each message. It is undefined for a message from before the
   * cluster's last start, and for old messages of a partition whose publishers alternate very often.
   */
  findPublishers(positions: readonly MessagePosition[]): Promise<readonly (string | undefined)[]>;
}

export interface ClusterControl extends NodeControl {
  listClients(): Promise<ClientList>;
  /** Never rejects. Undefined after a failure, or without the Describe permission. */
  readReplicas(
    topic: string,
    partitions: readonly number[],
  ): Promise<readonly PartitionReplicas[] | undefined>;
}
