/**
 * OffsetForLeaderEpoch: returns the end offset of an epoch on the leader, to find where two logs diverge
 * (KIP-101, KIP-279, KIP-320).
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { offsetForLeaderEpochApi } from '../../../formats/protocol/messages/offsetForLeaderEpoch.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { aclOn, clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';
import { findLeaderPartition, findTopic } from './leaderPartition.ts';

type PartitionRequest = Decoded<
  typeof offsetForLeaderEpochApi.request
>['topics'][number]['partitions'][number];
type PartitionResponse = Encodable<
  typeof offsetForLeaderEpochApi.response
>['topics'][number]['partitions'][number];

export const offsetForLeaderEpoch = handler({
  api: offsetForLeaderEpochApi,
  acls: {
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: ({ topic }) => [...aclOn('topic', 'describe', topic), ...clusterAcl('clusterAction')],
      },
    ],
  },
  handle(broker, request, _context, respond) {
    respond({
      topics: request.topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.map((requested) => findEpochEnd(broker, topic, requested)),
      })),
    });
  },
  failed: (request, errorCode) => ({
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition }) => ({ partition, errorCode })),
    })),
  }),
});

function findEpochEnd(broker: Broker, name: string, requested: PartitionRequest): PartitionResponse {
  const topic = findTopic(broker, name, zeroUuid);
  const lookup = findLeaderPartition(
    broker,
    topic,
    zeroUuid,
    requested.partition,
    requested.currentLeaderEpoch,
  );
  if (lookup.partition === undefined) return { partition: requested.partition, errorCode: lookup.error };
  const { log } = lookup.partition;
  const { epoch, endOffset } = log.epochs.endOffsetFor(requested.leaderEpoch, log.logEndOffset);
  return { partition: requested.partition, errorCode: errorCodes.NONE, leaderEpoch: epoch, endOffset };
}
