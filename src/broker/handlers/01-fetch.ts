/**
 * Fetch: consumers and followers ask with the same request. It waits for minBytes, and for a follower also
 * ends when there is a newer high watermark to tell. What is read stands in `fetch/fetchRead.ts`, what
 * sessions leave out in `fetch/fetchSession.ts` (v7, KIP-227). v4 read_committed, v9 leader epochs (KIP-320),
 * v12 diverging epochs (KIP-595), v13 topic ids, v15 replica state, v18 the follower's high watermark
 * (KIP-1166).
 */
import { errorCodes } from '../../protocol/errors.ts';
import { fetchApi } from '../../protocol/messages/fetch.ts';
import type { Decoded, Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { FetchRead } from '../fetch/fetchRead.ts';
import type { FetchRequest, FetchSession } from '../fetch/fetchSession.ts';
import { metadataTopicId } from '../quorum/messages.ts';
import { onCluster } from '../security/needs.ts';
import { handler, type RequestContext } from './handler.ts';

/** The first version that says whom to turn to instead. */
const leaderHintVersion = 16;

export const fetch = handler({
  api: fetchApi,
  needs: {
    // What only brokers fetch: as a replica, and from the metadata's own log.
    whole: ({ replicaId, replicaState, topics }) =>
      Math.max(replicaId, replicaState.replicaId) >= 0 ||
      topics.some(({ topicId }) => topicId === metadataTopicId)
        ? [onCluster('clusterAction')]
        : [],
  },
  handle(broker, request, context, respond) {
    if (request.topics.some(({ topicId }) => topicId === metadataTopicId)) {
      broker.quorum.handleFetch(request, respond);
      return;
    }
    const opened = broker.fetchSessions.open(request, broker.timers.now);
    if ('error' in opened) {
      respond({ errorCode: opened.error, responses: [] });
      return;
    }
    const { session } = opened;
    const { epoch } = session;
    const most = broker.quotaManager.mostBytesAtOnce(context);
    const maxBytes = Math.min(request.maxBytes, most);
    const bounded = { ...request, maxBytes, minBytes: Math.min(request.minBytes, maxBytes) };
    const read = new FetchRead(broker, bounded, session, {
      includesLeaderHints: context.apiVersion >= leaderHintVersion,
      rights: context.rights,
    });
    const answer = (): void => {
      const findings = read.readAll();
      const throttleTimeMs = waitMs(broker, context, findings.bytes);
      if (throttleTimeMs > 0) respond(throttled(broker, request, session, throttleTimeMs));
      else respond(read.response(findings));
      if (session.id === 0) session.close();
    };
    const operation = {
      tryComplete: () => {
        if (session.isClosed) respond({ errorCode: errorCodes.FETCH_SESSION_ID_NOT_FOUND, responses: [] });
        else if (session.epoch !== epoch)
          respond({ errorCode: errorCodes.NONE, sessionId: session.id, responses: [] });
        else if (read.isSatisfied()) answer();
        else return false;
        return true;
      },
      expire: answer,
    };
    const deadline = broker.timers.now + request.maxWaitMs;
    const forget = broker.purgatory.tryCompleteElseWatch(operation, [session], deadline);
    context.onClose(() => {
      forget();
      if (session.id === 0) session.close();
    });
  },
  failed: failedFetch,
});

/**
 * What is beyond a quota is fetched when the wait is over: before, nothing is told, and no session begins.
 */
function throttled(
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

/** For how long the client is not to be served. */
function waitMs({ quotaManager, timers }: Broker, context: RequestContext, bytes: number): number {
  const forWork = quotaManager.worked(context, context.workMs(), timers.now);
  return forWork > 0 ? forWork : quotaManager.fetches(context, bytes, timers.now);
}

/**
 * Partition by partition where the request names them; in an incremental session (KIP-227) that has nothing
 * new, as a whole.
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
