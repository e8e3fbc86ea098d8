/** What a handler knows of a request that another node of the cluster asks. */
import type { QuotaClient } from '../security/quotas.ts';
import { everyRight } from '../security/rights.ts';
import type { RequestContext } from './handler.ts';

/** @param client whom the node asks for; itself when left out */
export function createPeerContext(apiVersion: number, client?: QuotaClient): RequestContext {
  return {
    apiVersion,
    origin: 'broker',
    clientId: client?.clientId ?? '',
    clientHost: '',
    clientAttributes: () => ({}),
    authenticator: undefined,
    permissions: everyRight,
    user: client?.user ?? '',
    processingMs: () => 0,
    onClose: () => {},
    watchConnection: () => () => {},
    closeConnection: () => {},
  };
}
