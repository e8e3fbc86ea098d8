/** Authorizes, validates and applies the acknowledgements in a ShareAcknowledge or ShareFetch request. */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import type { shareAcknowledgeApi } from '../../../formats/protocol/messages/shareAcknowledge.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { gather } from '../gather.ts';
import type { RequestContext } from '../handlers/handler.ts';
import type { Acknowledgement } from './sharePartition.ts';
import type { SessionPartition } from './shareSessions.ts';

type Topics = Decoded<typeof shareAcknowledgeApi.request>['topics'];

export interface AcknowledgeRequest {
  readonly groupId: string;
  readonly memberId: string;
  /** True if the request can contain RENEW acknowledgements (KIP-1222). */
  readonly isRenewAck: boolean;
  readonly topics: Topics;
}

export interface AcknowledgedPartition extends SessionPartition {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

const renewType = 4;

/**
 * Applies the acknowledgements. Calls `done` with one result per partition after all changes are persisted.
 */
export function acknowledge(
  broker: Broker,
  { groupId, memberId, isRenewAck, topics }: AcknowledgeRequest,
  { permissions }: RequestContext,
  done: (partitions: readonly AcknowledgedPartition[]) => void,
): void {
  const requested = topics.flatMap(({ topicId, partitions }) =>
    partitions.map(({ partitionIndex: partition, acknowledgementBatches }) => ({
      topicId,
      partition,
      batches: acknowledgementBatches,
    })),
  );
  gather<(typeof requested)[number], AcknowledgedPartition>(
    requested,
    ({ topicId, partition, batches }, onResult) => {
      const finish = (errorCode: number, errorMessage: string | null = getErrorMessage(errorCode)): void =>
        onResult({ topicId, partition, errorCode, errorMessage });
      const topic = broker.image.topicsById.get(topicId);
      const sharePartition = broker.shareGroups.partitions.find(groupId, topicId, partition);
      if (topic === undefined) finish(errorCodes.UNKNOWN_TOPIC_ID);
      else if (!areBatchesValid(batches, isRenewAck)) finish(errorCodes.INVALID_REQUEST);
      else if (!permissions.allows('read', 'topic', topic.name))
        finish(errorCodes.TOPIC_AUTHORIZATION_FAILED);
      else if (batches.length === 0) finish(errorCodes.NONE);
      else if (sharePartition === undefined) finish(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
      else sharePartition.acknowledge(memberId, batches, finish);
    },
    done,
  );
}

/**
 * Returns true if the batches are in ascending offset order and their acknowledge types are valid. A batch
 * must have either one type for all its offsets or one type per offset.
 */
function areBatchesValid(batches: readonly Acknowledgement[], isRenewAck: boolean): boolean {
  let previousLastOffset = -1;
  return batches.every(({ firstOffset, lastOffset, acknowledgeTypes }) => {
    const isInOrder = firstOffset <= lastOffset && firstOffset >= previousLastOffset;
    const hasValidTypeCount =
      acknowledgeTypes.length === 1 || acknowledgeTypes.length === lastOffset - firstOffset + 1;
    const maxType = isRenewAck ? renewType : renewType - 1;
    previousLastOffset = lastOffset;
    return isInOrder && hasValidTypeCount && acknowledgeTypes.every((type) => type >= 0 && type <= maxType);
  });
}
