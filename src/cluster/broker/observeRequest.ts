/** Reports a client request and its response to the cluster's observer and to the hold. */
import { errorByCode, errorCodes } from '../../formats/protocol/errors.ts';
import type { RequestHeader } from '../../formats/protocol/frames.ts';
import type { Api } from '../../formats/protocol/schema.ts';
import { visitErrors } from '../../formats/protocol/visitErrors.ts';
import type { Broker } from './broker.ts';
import type { ClientConnection } from './clusterObserver.ts';

interface ObservedRequest {
  readonly connection: ClientConnection;
  readonly client: { readonly host: string };
  readonly header: RequestHeader;
  readonly api: Api;
  readonly request: unknown;
}

/** Returns the callback for the response, which is undefined if the client expects none. */
export function observeRequest(
  { observer, timers, nodeId, hold }: Broker,
  { connection, client, header, api, request }: ObservedRequest,
): (response: object | null | undefined) => void {
  const at = timers.now;
  const { clientId } = connection;
  hold.presence.findProcess(connection)?.onRequest();
  const onResponse = observer.requestReceived?.({
    at,
    connection,
    clientId,
    api,
    version: header.apiVersion,
    body: request,
  });
  const { requestCompleted } = observer;
  return (response) => {
    if (response) {
      hold.presence.onResponse(connection, api.name, request as object, response);
      onResponse?.(response);
    }
    requestCompleted?.({
      at,
      nodeId,
      api: api.name,
      version: header.apiVersion,
      clientId,
      clientHost: client.host,
      waitedMs: timers.now - at,
      error: errorByCode(findFirstErrorCode(response)).name,
    });
  };
}

function findFirstErrorCode(response: object | null | undefined): number {
  let first: number | undefined;
  visitErrors(response ?? {}, (code) => {
    first ??= code;
  });
  return first ?? errorCodes.NONE;
}
