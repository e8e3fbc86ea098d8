/** UnregisterBroker: the active controller removes the registration of a decommissioned broker (KIP-631). */
import { getErrorMessage } from '../../../formats/protocol/errors.ts';
import { unregisterBrokerApi } from '../../../formats/protocol/messages/unregisterBroker.ts';
import { unregisterBroker as decide } from '../controller/brokerChanges.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const unregisterBroker = controllerHandler({
  api: unregisterBrokerApi,
  acls: { request: () => [clusterAcl('alter')] },
  forClients: true,
  decide,
  failed: (_request, errorCode) => ({ errorCode, errorMessage: getErrorMessage(errorCode) }),
});
