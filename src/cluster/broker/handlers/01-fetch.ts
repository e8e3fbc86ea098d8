/**
 * Fetch: used by both consumers and followers. The request waits for `minBytes`. A follower's request also
 * completes when the high watermark advances (`fetch/highWatermarkLinger.ts`). See `fetch/fetchRead.ts` for
 * reading and `fetch/fetchSession.ts` for incremental sessions.
 *
 * v4 adds read_committed, v7 sessions (KIP-227), v9 leader epochs (KIP-320), v12 diverging epochs (KIP-595),
 * v13 topic IDs, v15 replica state, and v18 the follower's high watermark (KIP-1166).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { fetchApi } from '../../../formats/protocol/messages/fetch.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { FetchRead } from '../fetch/fetchRead.ts';
import type { FetchRequest, FetchSession } from '../fetch/fetchSession.ts';
import { metadataTopicId } from '../quorum/messages.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler, type RequestContext } from './handler.ts';

/** The first version whose error responses name the current leader. */
const leaderHintVersion = 16;

export const fetch = handler({
  api: fetchApi,
  acls: {
    // Only brokers may fetch as a replica or read the metadata log.
    request: ({ replicaId, replicaState, topics }) =>
      Math.max(replicaId, replicaState.replicaId) >= 0 ||
      topics.some(({ topicId }) => topicId === metadataTopicId)
        ? [clusterAcl('clusterAction')]
        : [],
  },
  handle(broker, request, context, respond) {
    if (request.topics.some(({ topicId }) => topicId === metadataTopicId)) {
      broker.quorum.handleFetch(request, respond);
      return;
    }
    const openResult = broker.fetchSessions.open(request, broker.timers.now);
    if ('error' in openResult) {
      respond({ errorCode: openResult.error, responses: [] });
      return;
    }
    const { session } = openResult;
    const { epoch } = session;
    const read = new FetchRead(broker, request, session, {
      maxBytes: Math.min(request.maxBytes, broker.quotaManager.maxBurstBytes(context)),
      includesLeaderHints: context.apiVersion >= leaderHintVersion,
      permissions: context.permissions,
      fault: context.fault,
    });
    const sendResponse = (): void => {
      const result = read.readAll();
      const throttleTimeMs = recordQuotaUsage(broker, context, result.bytes);
      if (throttleTimeMs > 0) {
        result.lease.release();
        respond(throttledResponse(broker, request, session, throttleTimeMs));
      } else respond(read.response(result));
      if (session.id === 0) session.close();
    };
    const operation = {
      tryComplete: () => {
        if (session.isClosed) respond({ errorCode: errorCodes.FETCH_SESSION_ID_NOT_FOUND, responses: [] });
        else if (session.epoch !== epoch)
          respond({ errorCode: errorCodes.NONE, sessionId: session.id, responses: [] });
        else if (read.isSatisfied()) sendResponse();
        else return false;
        return true;
      },
      expire: sendResponse,
      isRoutine: read.isRoutine,
    };
    const cancel = broker.purgatory.tryCompleteElseWatch(operation, [session], read.deadline);
    context.onClose(() => {
      cancel();
      if (session.id === 0) session.close();
    });
  },
  failed: failedFetch,
});

/**
 * Builds the empty response for a client that has exceeded its quota. If the throttled request is a full
 * fetch rather than an incremental one, no fetch session is created.
 */
function throttledResponse(
  { fetchSessions }: Broker,
  { sessionEpoch }: FetchRequest,
  session: FetchSession,
  throttleTimeMs: number,
): Encodable<typeof fetchApi.response> {
  if (sessionEpoch > 0) {
    return { throttleTimeMs, errorCode: errorCodes.NONE, sessionId: session.id, responses: [] };
  }
  fetchSessions.end(session);
  return { throttleTimeMs, errorCode: errorCodes.NONE, sessionId: 0, responses: [] };
}

/** Records the fetch against the client's quotas and returns the throttle time. */
function recordQuotaUsage({ quotaManager, timers }: Broker, context: RequestContext, bytes: number): number {
  const requestThrottleMs = quotaManager.recordRequestTime(context, context.processingMs(), timers.now);
  return requestThrottleMs > 0 ? requestThrottleMs : quotaManager.recordFetch(context, bytes, timers.now);
}

/**
 * Reports the error for each requested partition. An incremental fetch (KIP-227) that lists no partitions
 * gets a top-level error.
 */
function failedFetch(
  { topics }: Decoded<typeof fetchApi.request>,
  errorCode: number,
): Encodable<typeof fetchApi.response> {
  if (topics.length === 0) return { errorCode, responses: [] };
  return {
    errorCode: errorCodes.NONE,
    responses: topics.map(({ topic, topicId, partitions }) => ({
      topic,
      topicId,
      partitions: partitions.map(({ partition }) => ({
        partitionIndex: partition,
        errorCode,
        highWatermark: -1,
        abortedTransactions: null,
        records: null,
      })),
    })),
  };
}
