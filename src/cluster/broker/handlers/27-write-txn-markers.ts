/**
 * WriteTxnMarkers: the transaction coordinator or an administrator ends a transaction in partitions that this
 * node leads. The response is sent when all in-sync replicas have the markers.
 */

import { isExactInt64, zeroUuid } from '../../../formats/protocol/bytes.ts';
import { encodeEndTransactionMarker } from '../../../formats/protocol/controlRecords.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { writeTxnMarkersApi } from '../../../formats/protocol/messages/writeTxnMarkers.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { offsetsTopicName } from '../group/coordinatorPartition.ts';
import type { Partition } from '../replica/partition.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { whenReplicated } from '../whenReplicated.ts';
import { handler } from './handler.ts';
import { findLeaderPartition } from './leaderPartition.ts';

type Marker = Decoded<typeof writeTxnMarkersApi.request>['markers'][number];

interface PartitionResult {
  readonly partitionIndex: number;
  errorCode: number;
}

/**
 * How long to wait for the markers to be replicated. It is long enough for slow followers, but shorter than
 * the coordinator's request timeout.
 */
const replicationTimeoutMs = 4_000;

export const writeTxnMarkers = handler({
  api: writeTxnMarkersApi,
  acls: { request: () => [[...clusterAcl('alter'), ...clusterAcl('clusterAction')]] },
  handle(broker, request, _context, respond) {
    // Start at 1 so that the response is not sent before all writes have started.
    let remaining = 1;
    const countDown = (): void => {
      remaining -= 1;
      if (remaining === 0) respond({ markers });
    };
    const markers = request.markers.map((marker) => ({
      producerId: toResponseProducerId(marker.producerId),
      topics: marker.topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex): PartitionResult => {
          const written: PartitionResult = { partitionIndex, errorCode: errorCodes.NONE };
          remaining += 1;
          writeMarker(broker, marker, name, partitionIndex, (errorCode) => {
            written.errorCode = errorCode;
            countDown();
          });
          return written;
        }),
      })),
    }));
    countDown();
  },
  failed: ({ markers }, errorCode) => ({
    markers: markers.map(({ producerId, topics }) => ({
      producerId: toResponseProducerId(producerId),
      topics: topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, errorCode })),
      })),
    })),
  }),
});

function toResponseProducerId(producerId: number): number {
  return isExactInt64(producerId) ? producerId : -1;
}

function writeMarker(
  broker: Broker,
  marker: Marker,
  name: string,
  index: number,
  done: (errorCode: number) => void,
): void {
  const topic = broker.image.topicsByName.get(name);
  const { partition, error } = findLeaderPartition(broker, topic, zeroUuid, index);
  if (partition === undefined) {
    done(error);
    return;
  }
  if (!Number.isSafeInteger(marker.producerId)) {
    done(errorCodes.UNKNOWN_PRODUCER_ID);
    return;
  }
  // The marker could not be committed, and each retry of the coordinator would append another one.
  if (partition.underMinIsr) {
    done(errorCodes.NOT_ENOUGH_REPLICAS);
    return;
  }
  const { timers, transactionalWrites } = broker;
  const { producerId, producerEpoch, coordinatorEpoch, transactionResult: isCommit } = marker;
  const type = isCommit ? 'commit' : 'abort';
  const producer = { id: producerId, epoch: producerEpoch };
  const batch = encodeEndTransactionMarker({ type, coordinatorEpoch }, producer, timers.now);
  const { leaderEpoch } = partition;
  const result = partition.append(batch, 'coordinator');
  if (result.error !== errorCodes.NONE) {
    done(result.error);
    return;
  }
  transactionalWrites.onTransactionEnded(partition, producerId);
  const written = { leaderEpoch, lastOffset: result.lastOffset };
  whenReplicated(broker, partition, written, replicationTimeoutMs, (outcome) => {
    if (outcome === errorCodes.NONE) completeOffsetCommits(broker, partition, producerId, isCommit);
    done(outcome);
  });
}

/**
 * If the marker was written to `__consumer_offsets`, commits or discards the group offsets of the
 * transaction. A group coordinator shard that is still loading is skipped, because it reads the marker from
 * the log.
 */
function completeOffsetCommits(
  broker: Broker,
  { topic, index }: Partition,
  producerId: number,
  isCommit: boolean,
): void {
  if (topic.name === offsetsTopicName)
    broker.groups.findByPartition(index).shard?.replayMarker(producerId, isCommit);
}
