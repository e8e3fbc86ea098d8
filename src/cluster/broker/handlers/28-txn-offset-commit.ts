/**
 * TxnOffsetCommit: stores group offsets that take effect when the transaction commits. From v5, the producer
 * does not send AddOffsetsToTxn first (KIP-890).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { txnOffsetCommitApi } from '../../../formats/protocol/messages/txnOffsetCommit.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import { coordinatorPartition, offsetsTopicName } from '../group/coordinatorPartition.ts';
import { offsetCommitError } from '../group/errorResponses.ts';
import type { OffsetCommitRequest } from '../group/messageTypes.ts';
import { aclOn, topicAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

const implicitAddVersion = 5;
const topicIdVersion = 6;

export const txnOffsetCommit = handler({
  api: txnOffsetCommitApi,
  acls: {
    request: ({ transactionalId, groupId }) => [
      aclOn('transactionalId', 'write', transactionalId),
      aclOn('group', 'read', groupId),
    ],
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: (topic, resolveTopicName) => topicAcl('read', topic, resolveTopicName),
      },
    ],
  },
  handle(broker, request, context, respond) {
    const commit = toOffsetCommit(request);
    const { producerId, producerEpoch, transactionalId, groupId } = request;
    if (groupId === '') return respond(offsetCommitError(errorCodes.INVALID_GROUP_ID, commit));
    const { shard, error } = broker.groups.find(groupId);
    if (shard === undefined) return respond(offsetCommitError(error, commit));
    const offsets = broker.image.topicsByName.get(offsetsTopicName);
    const index = coordinatorPartition(groupId, offsets?.partitions.length ?? 1);
    const partition = broker.replicas.find(offsets?.id ?? '', index);
    const write = {
      transactionalId,
      producerId,
      producerEpoch,
      addsPartitions: context.apiVersion >= implicitAddVersion,
      partitions: () =>
        partition === undefined || partition.log.producers.hasOngoingTransaction(producerId, producerEpoch)
          ? []
          : [partition],
    };
    broker.transactionalWrites.verify(write, (rejections) => {
      const rejection = rejections.get(partition?.key ?? '');
      if (rejection !== undefined) return respond(offsetCommitError(rejection, commit));
      // Process the request as an OffsetCommit of v9 or v10. The only relevant difference between them is
      // that v10 identifies topics by ID.
      const apiVersion = context.apiVersion >= topicIdVersion ? 10 : 9;
      shard.commitOffsets(commit, { ...context, apiVersion }, respond, { producerId, producerEpoch });
    });
  },
  failed: (request, errorCode) => offsetCommitError(errorCode, toOffsetCommit(request)),
});

/** Converts the request to a regular OffsetCommit request. */
function toOffsetCommit(request: Decoded<typeof txnOffsetCommitApi.request>): OffsetCommitRequest {
  const { groupId, memberId, groupInstanceId, generationIdOrMemberEpoch, topics } = request;
  return { groupId, memberId, groupInstanceId, generationIdOrMemberEpoch, topics, retentionTimeMs: -1 };
}
