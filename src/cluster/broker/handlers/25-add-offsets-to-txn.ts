/**
 * AddOffsetsToTxn: adds a group's partition of `__consumer_offsets` to a transaction that will commit offsets
 * for the group.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { addOffsetsToTxnApi } from '../../../formats/protocol/messages/addOffsetsToTxn.ts';
import { coordinatorPartition, offsetsTopicName } from '../group/coordinatorPartition.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { downgradeFencedError } from '../transaction/fencedError.ts';
import { handler } from './handler.ts';

const producerFencedVersion = 2;

export const addOffsetsToTxn = handler({
  api: addOffsetsToTxnApi,
  acls: {
    request: ({ transactionalId, groupId }) => [
      aclOn('transactionalId', 'write', transactionalId),
      aclOn('group', 'read', groupId),
    ],
  },
  handle(broker, request, { apiVersion }, respond) {
    const sendResponse = (errorCode: number): void =>
      respond({ errorCode: downgradeFencedError(errorCode, apiVersion, producerFencedVersion) });
    const { transactionalId, groupId } = request;
    const { shard, error } = broker.transactions.find(transactionalId);
    const offsets = broker.image.topicsByName.get(offsetsTopicName);
    if (shard === undefined) return sendResponse(error);
    if (offsets === undefined) return sendResponse(errorCodes.COORDINATOR_NOT_AVAILABLE);
    const partition = coordinatorPartition(groupId, offsets.partitions.length);
    const added = new Map([[offsetsTopicName, new Set([partition])]]);
    shard.addPartitions(transactionalId, request, added, 0, sendResponse);
  },
  failed: (_request, errorCode) => ({ errorCode }),
});
