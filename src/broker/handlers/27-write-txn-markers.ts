/**
 * WriteTxnMarkers: the transaction's coordinator, or an administrator, ends it in partitions that this node
 * leads. Answered once every replica in sync has the markers.
 */

import { zeroUuid } from '../../protocol/bytes.ts';
import { encodeEndTransactionMarker } from '../../protocol/controlRecords.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { writeTxnMarkersApi } from '../../protocol/messages/writeTxnMarkers.ts';
import type { Decoded } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { offsetsTopicName } from '../group/coordinatorPartition.ts';
import type { Partition } from '../replica/partition.ts';
import { onCluster } from '../security/needs.ts';
import { whenReplicated } from '../whenReplicated.ts';
import { handler } from './handler.ts';
import { leaderPartition } from './leaderPartition.ts';

type Marker = Decoded<typeof writeTxnMarkersApi.request>['markers'][number];

interface Written {
  readonly partitionIndex: number;
  errorCode: number;
}

/** Long enough for followers that are slow, and shorter than coordinators wait. */
const patienceMs = 4_000;

export const writeTxnMarkers = handler({
  api: writeTxnMarkersApi,
  needs: { whole: () => [[...onCluster('alter'), ...onCluster('clusterAction')]] },
  handle(broker, request, _context, respond) {
    // One more than there are, so that nothing is answered before all are asked.
    let waiting = 1;
    const settle = (): void => {
      waiting -= 1;
      if (waiting === 0) respond({ markers });
    };
    const markers = request.markers.map((marker) => ({
      producerId: marker.producerId,
      topics: marker.topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex): Written => {
          const written: Written = { partitionIndex, errorCode: errorCodes.NONE };
          waiting += 1;
          write(broker, marker, name, partitionIndex, (errorCode) => {
            written.errorCode = errorCode;
            settle();
          });
          return written;
        }),
      })),
    }));
    settle();
  },
  failed: ({ markers }, errorCode) => ({
    markers: markers.map(({ producerId, topics }) => ({
      producerId,
      topics: topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, errorCode })),
      })),
    })),
  }),
});

function write(
  broker: Broker,
  marker: Marker,
  name: string,
  index: number,
  done: (errorCode: number) => void,
): void {
  const topic = broker.image.topicsByName.get(name);
  const { partition, error } = leaderPartition(broker, topic, zeroUuid, index);
  if (partition === undefined) {
    done(error);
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
  transactionalWrites.ended(partition, producerId);
  const written = { leaderEpoch, lastOffset: result.lastOffset };
  whenReplicated(broker, partition, written, patienceMs, (outcome) => {
    if (outcome === errorCodes.NONE) endOffsets(broker, partition, producerId, isCommit);
    done(outcome);
  });
}

/**
 * Offsets that were committed in the transaction count from now on; one that is still being loaded reads it
 * in the log.
 */
function endOffsets(
  broker: Broker,
  { topic, index }: Partition,
  producerId: number,
  isCommit: boolean,
): void {
  if (topic.name === offsetsTopicName)
    broker.groups.findByPartition(index).shard?.replayMarker(producerId, isCommit);
}
