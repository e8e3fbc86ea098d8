/** Dispatches a `NodeRequest` to the server. */
import type { NodeRequest } from '../control.ts';
import type { KafkaServer } from '../server.ts';

export type NodeControls = Pick<
  KafkaServer,
  | 'nodes'
  | 'killNode'
  | 'stopNode'
  | 'startNode'
  | 'isolateNode'
  | 'slowNode'
  | 'injectFault'
  | 'setRegistryAvailable'
  | 'healNode'
  | 'healAll'
>;

/** @throws RangeError if the node does not exist, or PortUnavailableError if its port is in use or denied */
export async function applyNodeRequest(server: NodeControls, request: NodeRequest): Promise<void> {
  switch (request.type) {
    case 'stopNode':
      return await server.stopNode(request.nodeId);
    case 'killNode':
      return server.killNode(request.nodeId);
    case 'startNode':
      return await server.startNode(request.nodeId);
    case 'isolateNode':
      return server.isolateNode(request.nodeId);
    case 'slowNode':
      return server.slowNode(request.nodeId, request.delayMs);
    case 'injectFault':
      return server.injectFault(request.nodeId, request.fault);
    case 'injectFaultIntoAll':
      for (const { nodeId } of server.nodes) server.injectFault(nodeId, request.fault);
      return;
    case 'failRegistry':
    case 'healRegistry':
      return server.setRegistryAvailable(request.type === 'healRegistry');
    case 'healNode':
      return server.healNode(request.nodeId);
    case 'healAll':
      return server.healAll();
  }
}
