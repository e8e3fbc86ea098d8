/**
 * EddyControl: authorizes a control request and passes it to the cluster's host, which owns the ports and the
 * clock. A query requires DESCRIBE on the cluster, and a change requires ALTER.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { eddyControlApi, isControlQuery } from '../../../formats/protocol/messages/eddyControl.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { unlistedHandler } from './handler.ts';

export type EddyControlRequest = Decoded<typeof eddyControlApi.request>;
export type EddyControlResponse = Encodable<typeof eddyControlApi.response>;

/** @param nodeId the broker that received the request */
export type ControlHandler = (
  request: EddyControlRequest,
  nodeId: number,
  respond: (response: EddyControlResponse) => void,
) => void;

export const eddyControl = unlistedHandler({
  api: eddyControlApi,
  acls: { request: ({ requestType }) => [clusterAcl(isControlQuery(requestType) ? 'describe' : 'alter')] },
  handle({ controlHandler, nodeId }, request, _context, respond) {
    if (controlHandler === undefined) respond(failed(request, errorCodes.UNSUPPORTED_VERSION));
    else controlHandler(request, nodeId, respond);
  },
  failed,
});

function failed(_request: unknown, errorCode: number): EddyControlResponse {
  return { errorCode, errorMessage: null, result: Buffer.alloc(0) };
}
