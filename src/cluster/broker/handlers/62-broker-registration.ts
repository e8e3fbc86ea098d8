/** BrokerRegistration: a starting broker registers with the controller (KIP-631). Used only between nodes. */
import { brokerRegistrationApi } from '../../../formats/protocol/messages/brokerRegistration.ts';
import { registerBroker } from '../controller/brokerChanges.ts';
import { controllerHandler } from './controllerHandler.ts';

export const brokerRegistration = controllerHandler({
  api: brokerRegistrationApi,
  forClients: false,
  decide: registerBroker,
  failed: (_request, errorCode) => ({ throttleTimeMs: 0, errorCode }),
});
