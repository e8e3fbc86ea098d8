/**
 * Returns a share group's start offset and lag in a partition. The share coordinator has the start offset,
 * and the partition leader has the end offset.
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import type { describeShareGroupOffsetsApi } from '../../../formats/protocol/messages/describeShareGroupOffsets.ts';
import { listOffsetsApi } from '../../../formats/protocol/messages/listOffsets.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { MessageReset } from '../messageReset.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Peers } from '../peers.ts';
import type { ShareStateClient } from './shareStateClient.ts';
import type { SharePartitionId } from './state/records.ts';

type Response = Encodable<typeof describeShareGroupOffsetsApi.response>;
export type DescribedShareOffset = Response['groups'][number]['topics'][number]['partitions'][number];

const latestTimestamp = -1;
const requestTimeoutMs = 5_000;

export class ShareOffsets {
  readonly #image: MetadataImage;
  readonly #states: ShareStateClient;
  readonly #peers: Peers;
  readonly #messageReset: MessageReset;

  constructor(image: MetadataImage, states: ShareStateClient, peers: Peers, messageReset: MessageReset) {
    this.#image = image;
    this.#states = states;
    this.#peers = peers;
    this.#messageReset = messageReset;
  }

  describe(id: SharePartitionId, done: (offset: DescribedShareOffset) => void): void {
    const { partition: partitionIndex } = id;
    const fail = (errorCode: number): void => {
      const errorMessage = errorByCode(errorCode).message;
      done({ partitionIndex, startOffset: -1, leaderEpoch: 0, errorCode, errorMessage });
    };
    this.#states.summary(id, (summary) => {
      if (summary.errorCode !== errorCodes.NONE || !('startOffset' in summary)) {
        fail(summary.errorCode);
        return;
      }
      const { startOffset, leaderEpoch, deliveryCompleteCount = -1 } = summary;
      const described = { partitionIndex, startOffset, leaderEpoch, errorCode: errorCodes.NONE };
      // The lag is unknown if the group has no start offset yet, or if the state was stored in an old version
      // without `deliveryCompleteCount`.
      if (startOffset === -1 || deliveryCompleteCount === -1) {
        done(described);
        return;
      }
      // The stored state includes the records that a reset has removed until the group's next
      // acknowledgement.
      const resetOffset = this.#messageReset.getOffset(partitionKey(id.topicId, partitionIndex));
      const completeCount = startOffset < resetOffset ? resetOffset : startOffset + deliveryCompleteCount;
      this.#latestOffset(id, (offset, errorCode) => {
        if (errorCode === errorCodes.NONE) done({ ...described, lag: offset - completeCount });
        else fail(errorCode);
      });
    });
  }

  #latestOffset(
    { topicId, partition }: SharePartitionId,
    done: (offset: number, errorCode: number) => void,
  ): void {
    const topic = this.#image.topicsById.get(topicId);
    const leader = topic?.partitions[partition]?.leader ?? -1;
    if (topic === undefined || leader === -1) {
      done(-1, errorCodes.LEADER_NOT_AVAILABLE);
      return;
    }
    const requested = { partitionIndex: partition, currentLeaderEpoch: -1, timestamp: latestTimestamp };
    const body = {
      replicaId: -1,
      isolationLevel: 0,
      topics: [{ name: topic.name, partitions: [requested] }],
      timeoutMs: requestTimeoutMs,
    };
    this.#peers.send(
      leader,
      listOffsetsApi,
      listOffsetsApi.maxVersion,
      body,
      requestTimeoutMs,
      (response) => {
        const result = response?.topics[0]?.partitions[0];
        done(result?.offset ?? -1, result === undefined ? errorCodes.REQUEST_TIMED_OUT : result.errorCode);
      },
    );
  }
}
