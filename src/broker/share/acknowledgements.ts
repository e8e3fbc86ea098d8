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

const renew = 4;

/** Answers for each partition of which something is said, once all of it is written down. */
export function acknowledge(
  broker: Broker,
  { groupId, memberId, isRenewAck, topics }: AcknowledgeRequest,
  { permissions }: RequestContext,
  done: (partitions: readonly AcknowledgedPartition[]) => void,
): void {
  const asked = topics.flatMap(({ topicId, partitions }) =>
    partitions.map(({ partitionIndex: partition, acknowledgementBatches }) => ({
      topicId,
      partition,
      batches: acknowledgementBatches,
    })),
  );
  gather<(typeof asked)[number], AcknowledgedPartition>(
    asked,
    ({ topicId, partition, batches }, settled) => {
      const answer = (errorCode: number, errorMessage: string | null = errorMessageOf(errorCode)): void =>
        settled({ topicId, partition, errorCode, errorMessage });
      const topic = broker.image.topicsById.get(topicId);
      const led = broker.shareGroups.partitions.find(groupId, topicId, partition);
      if (topic === undefined) answer(errorCodes.UNKNOWN_TOPIC_ID);
      else if (!makesSense(batches, isRenewAck)) answer(errorCodes.INVALID_REQUEST);
      else if (!permissions.may('read', 'topic', topic.name)) answer(errorCodes.TOPIC_AUTHORIZATION_FAILED);
      else if (batches.length === 0) answer(errorCodes.NONE);
      else if (led === undefined) answer(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
      else led.acknowledge(memberId, batches, answer);
    },
    done,
  );
}

/** In ascending order, and with a known type for all offsets together or for each. */
function makesSense(batches: readonly Acknowledgement[], isRenewAck: boolean): boolean {
  let before = -1;
  return batches.every(({ firstOffset, lastOffset, acknowledgeTypes }) => {
    const isInOrder = firstOffset <= lastOffset && firstOffset >= before;
    const isCounted =
      acknowledgeTypes.length === 1 || acknowledgeTypes.length === lastOffset - firstOffset + 1;
    const highest = isRenewAck ? renew : renew - 1;
    before = lastOffset;
    return isInOrder && isCounted && acknowledgeTypes.every((type) => type >= 0 && type <= highest);
  });
}
