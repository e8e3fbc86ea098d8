/**
 * BrokerHeartbeat: a broker renews its session or requests a controlled shutdown (KIP-631). Used only between
 * nodes.
 */
import { brokerHeartbeatApi } from '../../../formats/protocol/messages/brokerHeartbeat.ts';
import { processBrokerHeartbeat } from '../controller/brokerChanges.ts';
import { controllerHandler } from './controllerHandler.ts';

export const brokerHeartbeat = controllerHandler({
  api: brokerHeartbeatApi,
  forClients: false,
  decide: processBrokerHeartbeat,
  failed: (_request, errorCode) => ({ throttleTimeMs: 0, errorCode, shouldShutDown: false }),
});
