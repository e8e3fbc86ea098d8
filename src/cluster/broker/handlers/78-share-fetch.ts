/**
 * ShareFetch: a member of a share group acquires records for a limited time, and acknowledges records that it
 * acquired earlier (KIP-932). The request waits until `minBytes` are available. The share session stores the
 * member's partitions, so a request lists only the partitions to add or remove.
 */
import { errorByCode, errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { shareFetchApi } from '../../../formats/protocol/messages/shareFetch.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { ApiError } from '../controller/apiError.ts';
import { partitionKey } from '../partitionKey.ts';
import { type AcknowledgedPartition, acknowledge } from '../share/acknowledgements.ts';
import {
  CurrentLeaders,
  groupByTopicId,
  requiredMemberAcls,
  validateMemberRequest,
} from '../share/memberRequest.ts';
import { shareGroupConfigs } from '../share/shareGroupConfigs.ts';
import { ShareRead, type ShareReadResult } from '../share/shareRead.ts';
import {
  finalEpoch,
  type SessionPartition,
  type SessionRequest,
  type ShareSession,
} from '../share/shareSessions.ts';
import { handler, type RequestContext } from './handler.ts';

type Request = Decoded<typeof shareFetchApi.request>;
type Response = Encodable<typeof shareFetchApi.response>;

const recordLimitMode = 1;

export const shareFetch = handler({
  api: shareFetchApi,
  acls: { request: requiredMemberAcls },
  handle(broker, request, context, respond) {
    const reject = (error: unknown): void => {
      const { code, message } = ApiError.from(error);
      const sendResponse = (): void => respond(errorResponse(code, message));
      // As in Kafka, SHARE_SESSION_LIMIT_REACHED is sent only after `maxWaitMs`. Otherwise the client would
      // retry immediately.
      const isFull = code === errorCodes.SHARE_SESSION_LIMIT_REACHED;
      if (isFull) broker.timers.schedule(broker.timers.now + request.maxWaitMs, sendResponse);
      else sendResponse();
    };
    try {
      const member = validateMemberRequest(request);
      checkRenewal(request);
      const session = openSession(broker, request, member, context);
      const topicsToAcknowledge = topicsWithAcknowledgements(request);
      let acknowledged: readonly AcknowledgedPartition[] | undefined;
      let acquired: readonly ShareReadResult[] | undefined;
      let throttleTimeMs = 0;
      const sendResponse = (): void => {
        if (acknowledged === undefined || acquired === undefined) return;
        if (member.epoch === finalEpoch) broker.shareGroups.partitions.closeSession(session);
        respond({ throttleTimeMs, ...buildResponse(broker, member.groupId, acquired, acknowledged) });
      };
      acknowledge(broker, { ...request, ...member, topics: topicsToAcknowledge }, context, (partitions) => {
        acknowledged = partitions;
        sendResponse();
      });
      acquireRecords(broker, request, session, context, (partitions, fetchThrottleMs) => {
        acquired = partitions;
        throttleTimeMs = fetchThrottleMs;
        sendResponse();
      });
    } catch (error) {
      reject(error);
    }
  },
  failed: (_request, errorCode) => errorResponse(errorCode, errorByCode(errorCode).message),
});

/** @throws if a request that renews locks also tries to fetch records (KIP-1222) */
function checkRenewal({ isRenewAck, maxBytes, minBytes, maxRecords, maxWaitMs }: Request): void {
  if (!isRenewAck) return;
  const nonZeroFields = Object.entries({ maxBytes, minBytes, maxRecords, maxWaitMs }).filter(
    ([, value]) => value !== 0,
  );
  if (nonZeroFields.length === 0) return;
  const details = nonZeroFields.map(([name]) => `${name} must be set to 0, `).join('');
  throw new ApiError(errorCodes.INVALID_REQUEST, `${details}if isRenewAck is true.`);
}

/**
 * Opens or continues the member's share session and updates its partitions. Throws if the request is invalid
 * for the session.
 */
function openSession(
  broker: Broker,
  request: Request,
  member: SessionRequest,
  context: RequestContext,
): ShareSession {
  const { shareGroups, configs } = broker;
  const { partitions } = shareGroups;
  const { sessions } = partitions;
  const isNewSession = member.epoch === 0;
  if (isNewSession && topicsWithAcknowledgements(request).length > 0) {
    throw new ApiError(errorCodes.INVALID_REQUEST, errorByCode(errorCodes.INVALID_REQUEST).message);
  }
  const session = isNewSession
    ? sessions.open(member, configs.number('group.share.max.share.sessions'))
    : sessions.next(member);
  if (isNewSession) session.unwatch = context.watchConnection(() => partitions.closeSession(session));
  if (member.epoch === finalEpoch) return session;
  for (const requested of listPartitions(request.topics))
    session.partitions.set(toPartitionKey(requested), requested);
  for (const { topicId, partitions } of request.forgottenTopicsData) {
    for (const partition of partitions) session.partitions.delete(partitionKey(topicId, partition));
  }
  return session;
}

/** Calls `done` with the acquired records, or with a throttle time if the client has exceeded its quota. */
function acquireRecords(
  broker: Broker,
  request: Request,
  session: ShareSession,
  context: RequestContext,
  done: (partitions: readonly ShareReadResult[], throttleTimeMs: number) => void,
): void {
  const { maxRecords, maxWaitMs, isRenewAck, shareSessionEpoch: epoch } = request;
  const partitions = [...session.partitions.values()];
  if (
    partitions.length === 0 ||
    maxRecords === 0 ||
    request.maxBytes === 0 ||
    isRenewAck ||
    epoch === finalEpoch
  ) {
    done([], 0);
    return;
  }
  const quotaMaxBytes = broker.quotaManager.maxBurstBytes(context);
  const maxBytes = Math.min(request.maxBytes, quotaMaxBytes);
  const { groupId, memberId } = session;
  const minBytes = Math.min(request.minBytes, maxBytes);
  const isRecordLimit = request.shareAcquireMode === recordLimitMode;
  const readRequest = {
    groupId,
    memberId,
    maxBytes,
    minBytes,
    maxRecords,
    batchSize: request.batchSize,
    isRecordLimit,
  };
  // Start with a different partition in each request, so that every partition is eventually read.
  const first = Math.max(0, epoch) % partitions.length;
  const order = [...partitions.slice(first), ...partitions.slice(0, first)];
  const read = new ShareRead(broker, readRequest, order, context.permissions);
  const finish = (): void => {
    const throttleTimeMs = broker.quotaManager.recordFetch(context, read.bytes, broker.timers.now);
    done(throttleTimeMs > 0 ? [] : read.acquire(), throttleTimeMs);
  };
  const operation = {
    tryComplete: () => {
      const isSatisfied = read.isSatisfied();
      if (isSatisfied) finish();
      return isSatisfied;
    },
    expire: finish,
  };
  const deadline = broker.timers.now + maxWaitMs;
  context.onClose(broker.purgatory.tryCompleteElseWatch(operation, read.watchKeys, deadline));
}

function topicsWithAcknowledgements({ topics }: Request): Request['topics'] {
  return topics
    .map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.filter(({ acknowledgementBatches }) => acknowledgementBatches.length > 0),
    }))
    .filter(({ partitions }) => partitions.length > 0);
}

function listPartitions(topics: Request['topics']): readonly SessionPartition[] {
  return topics.flatMap(({ topicId, partitions }) =>
    partitions.map(({ partitionIndex: partition }) => ({ topicId, partition })),
  );
}

function toPartitionKey({ topicId, partition }: SessionPartition): string {
  return partitionKey(topicId, partition);
}

function buildResponse(
  broker: Broker,
  groupId: string,
  acquired: readonly ShareReadResult[],
  acknowledged: readonly AcknowledgedPartition[],
): Response {
  const leaders = new CurrentLeaders(broker);
  const acknowledgements = new Map(acknowledged.map((partition) => [toPartitionKey(partition), partition]));
  const records = new Map(acquired.map((partition) => [toPartitionKey(partition), partition]));
  const all = new Map<string, SessionPartition>([...acknowledgements, ...records]);
  const responses = groupByTopicId([...all.values()], (partition) => {
    const fetched = records.get(toPartitionKey(partition));
    const acknowledgement = acknowledgements.get(toPartitionKey(partition));
    const errorCode = fetched?.errorCode ?? errorCodes.NONE;
    return {
      partitionIndex: partition.partition,
      errorCode,
      errorMessage: getErrorMessage(errorCode),
      acknowledgeErrorCode: acknowledgement?.errorCode ?? errorCodes.NONE,
      acknowledgeErrorMessage: acknowledgement?.errorMessage ?? null,
      currentLeader: leaders.lookUp(partition, errorCode),
      records: fetched?.records ?? [],
      acquiredRecords: fetched?.acquiredRecords ?? [],
    };
  });
  const { lockDurationMs } = shareGroupConfigs(broker, groupId);
  const nodeEndpoints = leaders.endpoints;
  return { errorCode: errorCodes.NONE, acquisitionLockTimeoutMs: lockDurationMs, responses, nodeEndpoints };
}

function errorResponse(errorCode: number, errorMessage: string): Response {
  return { errorCode, errorMessage, acquisitionLockTimeoutMs: 0, responses: [], nodeEndpoints: [] };
}
