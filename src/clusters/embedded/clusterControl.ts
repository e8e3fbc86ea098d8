/** The functions that views can use on any local Eddy cluster, whichever process runs it. */
import type { ClientList } from '../../diagnosis/clientList.ts';
import type { NodeRequest, NodeStatus, RegistryStatus } from '../../server/control.ts';

/** The status of the brokers and the schema registry, with their faults. */
export interface ServiceStatus {
  readonly nodes: readonly NodeStatus[];
  readonly schemaRegistry?: RegistryStatus | undefined;
}

export interface NodeControl extends ServiceStatus {
  changeNode(request: NodeRequest): Promise<void>;
  /**
   * Reads the status of the nodes again.
   * @returns the number of client requests that each node has received
   */
  refreshNodes(): Promise<readonly number[] | undefined>;
}

export interface ClusterControl extends NodeControl {
  listClients(): Promise<ClientList>;
}
