/**
 * What members say of records, in ShareAcknowledge or on the way of a ShareFetch: who may say it, and what
 * makes sense.
 */
import { errorCodes, errorMessageOf } from '../../protocol/errors.ts';
import type { shareAcknowledgeApi } from '../../protocol/messages/shareAcknowledge.ts';
import type { Decoded } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { gather } from '../gather.ts';
import type { RequestContext } from '../handlers/handler.ts';
import type { Acknowledgement } from './sharePartition.ts';
import type { SessionPartition } from './shareSessions.ts';

type Topics = Decoded<typeof shareAcknowledgeApi.request>['topics'];

export interface AcknowledgeRequest {
  readonly groupId: string;
  readonly memberId: string;
  /** Whether locks may be renewed: the client says so beforehand (KIP-1222). */
  readonly isRenewAck: boolean;
  readonly topics: Topics;
}

export interface AcknowledgedPartition extends SessionPartition {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

const renewType = 4;

/** Answers for each partition of which something is said, once all of it is written down. */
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
      const finish = (errorCode: number, errorMessage: string | null = errorMessageOf(errorCode)): void =>
        onResult({ topicId, partition, errorCode, errorMessage });
      const topic = broker.image.topicsById.get(topicId);
      const sharePartition = broker.shareGroups.partitions.find(groupId, topicId, partition);
      if (topic === undefined) finish(errorCodes.UNKNOWN_TOPIC_ID);
      else if (!areBatchesValid(batches, isRenewAck)) finish(errorCodes.INVALID_REQUEST);
      else if (!permissions.may('read', 'topic', topic.name)) finish(errorCodes.TOPIC_AUTHORIZATION_FAILED);
      else if (batches.length === 0) finish(errorCodes.NONE);
      else if (sharePartition === undefined) finish(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
      else sharePartition.acknowledge(memberId, batches, finish);
    },
    done,
  );
}

/** In ascending order, and with a known type for all offsets together or for each. */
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
