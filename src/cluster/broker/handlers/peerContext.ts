/** The request context for requests from other nodes. */

import { allPermissions } from '../security/permissions.ts';
import type { QuotaClient } from '../security/quotas.ts';
import type { RequestContext } from './handler.ts';

/** @param client the original client, if the request is forwarded */
export function createPeerContext(apiVersion: number, client?: QuotaClient): RequestContext {
  return {
    apiVersion,
    origin: 'broker',
    clientId: client?.clientId ?? '',
    clientHost: '',
    clientAttributes: () => ({}),
    authenticator: undefined,
    permissions: allPermissions,
    user: client?.user ?? '',
    processingMs: () => 0,
    onClose: () => {},
    watchConnection: () => () => {},
    closeConnection: () => {},
  };
}
