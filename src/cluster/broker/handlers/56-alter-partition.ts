/**
 * AlterPartition: a partition leader requests an ISR change from the controller (KIP-497). Used only between
 * nodes.
 */
import { alterPartitionApi } from '../../../formats/protocol/messages/alterPartition.ts';
import { alterPartition as decide } from '../controller/alterPartition.ts';
import { controllerHandler } from './controllerHandler.ts';

export const alterPartition = controllerHandler({
  api: alterPartitionApi,
  forClients: false,
  decide,
  failed: (_request, errorCode) => ({ throttleTimeMs: 0, errorCode, topics: [] }),
});
