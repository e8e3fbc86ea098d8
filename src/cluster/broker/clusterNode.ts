/** The state that a cluster holds for each node, whether or not its broker is running. */
import type { Broker } from './broker.ts';
import type { NodeState } from './cluster.ts';
import type { Connection } from './connection.ts';
import type { Endpoint } from './controller/metadataImage.ts';
import type { Disk } from './disk.ts';
import type { RequestFaults } from './requestFaults.ts';

export interface ClusterNode {
  readonly id: number;
  readonly endpoint: Endpoint;
  disk: Disk;
  state: NodeState;
  broker: Broker | undefined;
  readonly connections: Set<Connection>;
  /**
   * One callback per pending request from another node. Calling it fails the request as if the connection had
   * broken.
   */
  readonly pendingPeerRequests: Set<() => void>;
  readonly faults: RequestFaults;
  /** The number of client requests since the cluster was created, without control requests. */
  requestCount: number;
}

export function createStoppedNode(
  parts: Pick<ClusterNode, 'id' | 'endpoint' | 'disk' | 'faults'>,
): ClusterNode {
  return {
    ...parts,
    state: 'stopped',
    broker: undefined,
    connections: new Set(),
    pendingPeerRequests: new Set(),
    requestCount: 0,
  };
}
