/** Validates the fields of a ConsumerGroupHeartbeat request, independently of the group's state. */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import { staticLeaveEpoch } from '../memberChecks.ts';
import { checkHeartbeatIds, throwInvalidRequestIf } from '../requestChecks.ts';
import type { ConsumerHeartbeatRequest } from './heartbeat.ts';

/** From this version, members generate their own IDs (KIP-1082). */
const clientGeneratedIdVersion = 1;

/** @throws INVALID_REQUEST or UNSUPPORTED_ASSIGNOR */
export function checkConsumerHeartbeat(
  request: ConsumerHeartbeatRequest,
  apiVersion: number,
  assignors: readonly string[],
): void {
  const { instanceId, memberEpoch, serverAssignor } = request;
  const needsId = apiVersion >= clientGeneratedIdVersion || memberEpoch > 0 || memberEpoch === -1;
  checkHeartbeatIds(request, needsId);
  if (memberEpoch === 0) checkJoin(request);
  throwInvalidRequestIf(memberEpoch === staticLeaveEpoch && instanceId === null, "InstanceId can't be null.");
  throwInvalidRequestIf(memberEpoch < staticLeaveEpoch, 'MemberEpoch is invalid.');
  if (serverAssignor !== null && !assignors.includes(serverAssignor)) {
    const supported = assignors.join(', ');
    const message = `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${supported}.`;
    throw new ApiError(errorCodes.UNSUPPORTED_ASSIGNOR, message);
  }
}

/**
 * Returns true if the request sets all fields. A client sends a full request when it joins, and when its last
 * request may have been lost.
 */
export function isFullRequest(request: ConsumerHeartbeatRequest): boolean {
  const { rebalanceTimeoutMs, subscribedTopicNames, subscribedTopicRegex, topicPartitions } = request;
  const hasSubscription = subscribedTopicNames !== null || subscribedTopicRegex !== null;
  return rebalanceTimeoutMs !== -1 && hasSubscription && topicPartitions !== null;
}

function checkJoin(request: ConsumerHeartbeatRequest): void {
  const { rebalanceTimeoutMs, topicPartitions, subscribedTopicNames, subscribedTopicRegex } = request;
  throwInvalidRequestIf(rebalanceTimeoutMs === -1, 'RebalanceTimeoutMs must be provided in first request.');
  throwInvalidRequestIf(topicPartitions?.length !== 0, 'TopicPartitions must be empty when (re-)joining.');
  throwInvalidRequestIf(
    subscribedTopicNames === null && subscribedTopicRegex === null,
    'Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.',
  );
}
