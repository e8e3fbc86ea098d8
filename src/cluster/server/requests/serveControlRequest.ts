/** Serves the EddyControl API, through which other processes query and control the cluster. */

import { setImmediate } from 'node:timers/promises';
import { errorMessage, errorStack } from '../../../base/errors.ts';
import { stringifyWithOffsets } from '../../../base/kafka/formatOffset.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { isControlQuery } from '../../../formats/protocol/messages/eddyControl.ts';
import type { EddyControlRequest, EddyControlResponse } from '../../broker/handlers/eddyControl.ts';
import type { ClusterRequest } from '../control.ts';
import { PortUnavailableError } from '../network/portUnavailableError.ts';
import type { KafkaServer } from '../server.ts';
import type { ServerHost } from '../serverHost.ts';
import { handleClusterRequest } from './clusterRequests.ts';
import { parseClusterRequest } from './parseClusterRequest.ts';

/**
 * Never rejects, because a client's request must not stop the cluster.
 * @param receiverId the broker that received the request
 */
export async function serveControlRequest(
  server: KafkaServer,
  host: Pick<ServerHost, 'applyChange' | 'log' | 'origin'>,
  encoded: EddyControlRequest,
  receiverId: number,
): Promise<EddyControlResponse> {
  try {
    const request = parseClusterRequest(encoded);
    // The request arrives during a step of the cluster, and steps must not be nested.
    await setImmediate();
    if (stopsNode(request, receiverId)) return rejectOwnStop(server, receiverId);
    const change = isControlQuery(request.type) ? undefined : host.applyChange?.(request);
    const response = await (change ?? handleClusterRequest(server, request));
    const result = response.type === 'status' ? { ...response, origin: host.origin } : response;
    return {
      errorCode: errorCodes.NONE,
      errorMessage: null,
      result: Buffer.from(stringifyWithOffsets(result)),
    };
  } catch (error) {
    if (error instanceof RangeError || error instanceof PortUnavailableError)
      return toErrorResponse(errorCodes.INVALID_REQUEST, error.message);
    host.log(`a control request failed: ${errorStack(error)}`);
    return toErrorResponse(errorCodes.UNKNOWN_SERVER_ERROR, errorMessage(error));
  }
}

function stopsNode(request: ClusterRequest, nodeId: number): boolean {
  return (request.type === 'killNode' || request.type === 'stopNode') && request.nodeId === nodeId;
}

/** A broker cannot confirm its own shutdown, because the connection closes first. */
function rejectOwnStop({ nodes }: KafkaServer, receiverId: number): EddyControlResponse {
  if (nodes.some(({ nodeId, state }) => nodeId !== receiverId && state === 'running')) {
    const message = `Broker ${receiverId} can be stopped only through another broker. Add one to the bootstrap servers.`;
    return toErrorResponse(errorCodes.BROKER_NOT_AVAILABLE, message);
  }
  const message = `Broker ${receiverId} is the last running broker, so no broker could receive the request to start it again. Start another broker first.`;
  return toErrorResponse(errorCodes.INVALID_REQUEST, message);
}

function toErrorResponse(errorCode: number, message: string): EddyControlResponse {
  return { errorCode, errorMessage: message, result: Buffer.alloc(0) };
}
