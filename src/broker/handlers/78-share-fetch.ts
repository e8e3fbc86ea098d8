/**
 * ShareFetch: a member of a share group takes records, which are its own for a time, and says what became of
 * others (KIP-932). It waits for minBytes. A session says from where: requests name only what changed.
 */
import { errorByCode, errorCodes, errorMessageOf } from '../../protocol/errors.ts';
import { shareFetchApi } from '../../protocol/messages/shareFetch.ts';
import type { Decoded, Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { Refusal } from '../controller/refusal.ts';
import { partitionKey } from '../partitionKey.ts';
import { type AcknowledgedPartition, acknowledge } from '../share/acknowledgements.ts';
import { byTopicId, checkMember, Leaders, needsOfMember } from '../share/memberRequest.ts';
import { shareGroupConfigs } from '../share/shareGroupConfigs.ts';
import { ShareRead, type TakenPartition } from '../share/shareRead.ts';
import {
  finalEpoch,
  type SessionPartition,
  type SessionRequest,
  type ShareSession,
} from '../share/shareSessions.ts';
import { handler, type RequestContext } from './handler.ts';

type Request = Decoded<typeof shareFetchApi.request>;
type Response = Encodable<typeof shareFetchApi.response>;

const exact = 1;

export const shareFetch = handler({
  api: shareFetchApi,
  needs: { whole: needsOfMember },
  handle(broker, request, context, respond) {
    const refuse = (error: unknown): void => {
      const { code, message } = Refusal.from(error);
      const answer = (): void => respond(refused(code, message));
      // As in Kafka: whoever finds no room would ask again at once.
      const isFull = code === errorCodes.SHARE_SESSION_LIMIT_REACHED;
      if (isFull) broker.timers.schedule(broker.timers.now + request.maxWaitMs, answer);
      else answer();
    };
    try {
      const member = checkMember(request);
      checkRenewal(request);
      const session = openSession(broker, request, member, context);
      const said = topicsWithWord(request);
      let acknowledged: readonly AcknowledgedPartition[] | undefined;
      let taken: readonly TakenPartition[] | undefined;
      let throttleTimeMs = 0;
      const answer = (): void => {
        if (acknowledged === undefined || taken === undefined) return;
        if (member.epoch === finalEpoch) broker.shareGroups.partitions.leave(session);
        respond({ throttleTimeMs, ...responseOf(broker, member.groupId, taken, acknowledged) });
      };
      acknowledge(broker, { ...request, ...member, topics: said }, context, (partitions) => {
        acknowledged = partitions;
        answer();
      });
      take(broker, request, session, context, (partitions, waitMs) => {
        taken = partitions;
        throttleTimeMs = waitMs;
        answer();
      });
    } catch (error) {
      refuse(error);
    }
  },
  failed: (_request, errorCode) => refused(errorCode, errorByCode(errorCode).message),
});

/** @throws Refusal when nothing may be taken with renewed locks (KIP-1222), but is asked for */
function checkRenewal({ isRenewAck, maxBytes, minBytes, maxRecords, maxWaitMs }: Request): void {
  if (!isRenewAck) return;
  const wrong = Object.entries({ maxBytes, minBytes, maxRecords, maxWaitMs }).filter(
    ([, value]) => value !== 0,
  );
  if (wrong.length === 0) return;
  const why = wrong.map(([name]) => `${name} must be set to 0, `).join('');
  throw new Refusal(errorCodes.INVALID_REQUEST, `${why}if isRenewAck is true.`);
}

/** @throws Refusal */
function openSession(
  broker: Broker,
  request: Request,
  member: SessionRequest,
  context: RequestContext,
): ShareSession {
  const { shareGroups, configs } = broker;
  const { partitions } = shareGroups;
  const { sessions } = partitions;
  const opens = member.epoch === 0;
  if (opens && topicsWithWord(request).length > 0) {
    throw new Refusal(errorCodes.INVALID_REQUEST, errorByCode(errorCodes.INVALID_REQUEST).message);
  }
  const session = opens
    ? sessions.open(member, configs.number('group.share.max.share.sessions'))
    : sessions.next(member);
  if (opens) session.unwatch = context.watchConnection(() => partitions.leave(session));
  if (member.epoch === finalEpoch) return session;
  for (const asked of partitionsIn(request.topics)) session.partitions.set(keyOf(asked), asked);
  for (const { topicId, partitions } of request.forgottenTopicsData) {
    for (const partition of partitions) session.partitions.delete(partitionKey(topicId, partition));
  }
  return session;
}

/**
 * Calls back with the records that the member has from now on, or with how long it has to wait for its quota.
 */
function take(
  broker: Broker,
  request: Request,
  session: ShareSession,
  context: RequestContext,
  done: (partitions: readonly TakenPartition[], throttleTimeMs: number) => void,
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
  const most = broker.quotaManager.mostBytesAtOnce(context);
  const maxBytes = Math.min(request.maxBytes, most);
  const { groupId, memberId } = session;
  const minBytes = Math.min(request.minBytes, maxBytes);
  const isExact = request.shareAcquireMode === exact;
  const bounded = {
    groupId,
    memberId,
    maxBytes,
    minBytes,
    maxRecords,
    batchSize: request.batchSize,
    isExact,
  };
  // Each request begins with another partition, so that none starves.
  const first = Math.max(0, epoch) % partitions.length;
  const order = [...partitions.slice(first), ...partitions.slice(0, first)];
  const read = new ShareRead(broker, bounded, order, context.rights);
  const finish = (): void => {
    const throttleTimeMs = broker.quotaManager.fetches(context, read.bytes, broker.timers.now);
    done(throttleTimeMs > 0 ? [] : read.take(), throttleTimeMs);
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
  context.onClose(broker.purgatory.tryCompleteElseWatch(operation, read.watched, deadline));
}

function topicsWithWord({ topics }: Request): Request['topics'] {
  return topics
    .map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.filter(({ acknowledgementBatches }) => acknowledgementBatches.length > 0),
    }))
    .filter(({ partitions }) => partitions.length > 0);
}

function partitionsIn(topics: Request['topics']): readonly SessionPartition[] {
  return topics.flatMap(({ topicId, partitions }) =>
    partitions.map(({ partitionIndex: partition }) => ({ topicId, partition })),
  );
}

function keyOf({ topicId, partition }: SessionPartition): string {
  return partitionKey(topicId, partition);
}

function responseOf(
  broker: Broker,
  groupId: string,
  taken: readonly TakenPartition[],
  acknowledged: readonly AcknowledgedPartition[],
): Response {
  const leaders = new Leaders(broker);
  const words = new Map(acknowledged.map((partition) => [keyOf(partition), partition]));
  const records = new Map(taken.map((partition) => [keyOf(partition), partition]));
  const all = new Map<string, SessionPartition>([...words, ...records]);
  const responses = byTopicId([...all.values()], (partition) => {
    const found = records.get(keyOf(partition));
    const word = words.get(keyOf(partition));
    const errorCode = found?.errorCode ?? errorCodes.NONE;
    return {
      partitionIndex: partition.partition,
      errorCode,
      errorMessage: errorMessageOf(errorCode),
      acknowledgeErrorCode: word?.errorCode ?? errorCodes.NONE,
      acknowledgeErrorMessage: word?.errorMessage ?? null,
      currentLeader: leaders.of(partition, errorCode),
      records: found?.records ?? [],
      acquiredRecords: found?.acquiredRecords ?? [],
    };
  });
  const { lockMs } = shareGroupConfigs(broker, groupId);
  const nodeEndpoints = leaders.endpoints;
  return { errorCode: errorCodes.NONE, acquisitionLockTimeoutMs: lockMs, responses, nodeEndpoints };
}

function refused(errorCode: number, errorMessage: string): Response {
  return { errorCode, errorMessage, acquisitionLockTimeoutMs: 0, responses: [], nodeEndpoints: [] };
}
