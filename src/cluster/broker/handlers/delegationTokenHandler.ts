/**
 * Creates the handlers for the delegation token APIs. Eddy does not support delegation tokens, so the
 * handlers return the same errors as a Kafka broker on which `delegation.token.secret.key` is not set.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { type Handler, type HandlerDefinition, handler } from './handler.ts';

interface DelegationTokenDefinition<A extends Api> extends Pick<HandlerDefinition<A>, 'api' | 'failed'> {
  /** Returns the response fields that depend on the client's user. */
  principals?(
    request: Decoded<A['request']>,
    user: string,
    version: number,
  ): Partial<Encodable<A['response']>>;
}

export function delegationTokenHandler<A extends Api>({
  api,
  failed,
  principals,
}: DelegationTokenDefinition<A>): Handler {
  return handler<A>({
    api,
    acls: {},
    handle(_broker, request, { apiVersion, authenticator, user }, respond) {
      const isAuthenticated = authenticator?.principal !== undefined || user !== 'ANONYMOUS';
      const errorCode = isAuthenticated
        ? errorCodes.DELEGATION_TOKEN_AUTH_DISABLED
        : errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
      const response = failed(request, errorCode, apiVersion);
      respond(response && { ...response, ...principals?.(request, user, apiVersion) });
    },
    failed,
  });
}
