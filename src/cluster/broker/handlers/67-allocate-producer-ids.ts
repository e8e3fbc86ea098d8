/** AllocateProducerIds: a broker requests a block of producer IDs (KIP-730). Used only between nodes. */
import { allocateProducerIdsApi } from '../../../formats/protocol/messages/allocateProducerIds.ts';
import { allocateProducerIds as decide } from '../controller/producerIds.ts';
import { controllerHandler } from './controllerHandler.ts';

export const allocateProducerIds = controllerHandler({
  api: allocateProducerIdsApi,
  forClients: false,
  decide,
  failed: (_request, errorCode) => ({ throttleTimeMs: 0, errorCode, producerIdStart: 0, producerIdLen: 0 }),
});
