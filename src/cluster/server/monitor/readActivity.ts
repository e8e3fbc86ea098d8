/** Translates requests, responses and group events into the activity that diagnosis rules observe. */

import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { consumerGroupHeartbeatApi } from '../../../formats/protocol/messages/consumerGroupHeartbeat.ts';
import { fetchApi } from '../../../formats/protocol/messages/fetch.ts';
import { heartbeatApi } from '../../../formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../formats/protocol/messages/leaveGroup.ts';
import { metadataApi } from '../../../formats/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../../formats/protocol/messages/produce.ts';
import { streamsGroupHeartbeatApi } from '../../../formats/protocol/messages/streamsGroupHeartbeat.ts';
import { syncGroupApi } from '../../../formats/protocol/messages/syncGroup.ts';
import { txnOffsetCommitApi } from '../../../formats/protocol/messages/txnOffsetCommit.ts';
import {
  batchHeaderSize,
  peekProducerId,
  readBatchSize,
  readLastOffset,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { visitErrors } from '../../../formats/protocol/visitErrors.ts';
import type { ClientRequest } from '../../broker/clusterObserver.ts';
import { readSubscription } from '../../broker/group/consumer/consumerProtocol.ts';
import type { GroupEvent } from '../../broker/group/groupEvents.ts';
import type {
  ClientActivity,
  DeliveredRange,
  MemberRemoved,
  ObservedClient,
  RequestSent,
} from '../../diagnosis/events.ts';

export interface ActivitySink {
  /** Returns the name of a topic that a message identifies by its name or by its ID. */
  getTopicName(name: string | null | undefined, id: string | undefined): string;
  now(): number;
  emit(activity: ClientActivity): void;
}

/** The Fetch version of Java clients since 3.5, which end their fetch sessions in `close()`. */
const minSessionClosingVersion = 15;
const streamsAssignor = 'stream';
const memberApis: ReadonlySet<ClientRequest['api']> = new Set([
  heartbeatApi,
  consumerGroupHeartbeatApi,
  streamsGroupHeartbeatApi,
  syncGroupApi,
  offsetCommitApi,
]);

export function toRequestSent({ at, api, body }: ClientRequest, client: ObservedClient): RequestSent {
  const requested = api === metadataApi ? (body as Decoded<typeof metadataApi.request>).topics : null;
  const topics = requested?.flatMap(({ name }) => name ?? []) ?? [];
  return { type: 'requestSent', at, client, api: api.name, topics };
}

export function readRequest(request: ClientRequest, client: ObservedClient, sink: ActivitySink): void {
  const { at, api, body } = request;
  if (api === produceApi) {
    const { acks, topicData, transactionalId } = body as Decoded<typeof produceApi.request>;
    for (const { name, topicId, partitionData } of topicData) {
      const topic = sink.getTopicName(name, topicId);
      for (const { index: partition, records } of partitionData) {
        if (records === null || records.length < batchHeaderSize) continue;
        const messageCount = readRecordCount(records, 0);
        const producerId = peekProducerId(records, 0);
        const sizeBytes = records.length;
        sink.emit({
          type: 'batchSent',
          at,
          client,
          topic,
          partition,
          messageCount,
          sizeBytes,
          acks,
          producerId,
          transactionalId: transactionalId ?? undefined,
        });
      }
    }
  } else if (api === fetchApi) {
    const { topics, isolationLevel, sessionId, sessionEpoch } = body as Decoded<typeof fetchApi.request>;
    if (sessionId !== 0 && sessionEpoch === -1)
      sink.emit({ type: 'fetchSessionChanged', at, client, state: 'closed' });
    const readsCommitted = isolationLevel === 1;
    for (const { topic: name, topicId, partitions } of topics) {
      const topic = sink.getTopicName(name, topicId);
      for (const { partition, fetchOffset: offset } of partitions)
        sink.emit({ type: 'fetched', at, client, topic, partition, offset, readsCommitted });
    }
  } else if (api === offsetCommitApi || api === txnOffsetCommitApi) {
    const { groupId, memberId, topics } = body as Decoded<typeof offsetCommitApi.request>;
    const isStandalone = api === offsetCommitApi && memberId === '';
    for (const { name, topicId, partitions } of topics) {
      const topic = sink.getTopicName(name, topicId);
      for (const { partitionIndex: partition, committedOffset: offset } of partitions)
        sink.emit({ type: 'commitSent', at, client, groupId, topic, partition, offset, isStandalone });
    }
  } else if (api === joinGroupApi) {
    const { groupId, protocols } = body as Decoded<typeof joinGroupApi.request>;
    const topics = protocols[0]?.name === streamsAssignor ? readSubscription(protocols)?.topics : undefined;
    if (topics !== undefined) sink.emit({ type: 'streamsJoined', at, client, groupId, topics });
  }
  readMembership(request, client, sink);
}

function readMembership({ at, api, body }: ClientRequest, client: ObservedClient, sink: ActivitySink): void {
  if (api === leaveGroupApi) {
    const { groupId, memberId: singleId, members } = body as Decoded<typeof leaveGroupApi.request>;
    for (const { memberId, reason } of singleId ? [{ memberId: singleId, reason: null }] : members)
      sink.emit({ type: 'leaveSent', at, client, groupId, memberId, clientReason: reason ?? undefined });
  }
  if (!memberApis.has(api)) return;
  const { groupId, memberId, memberEpoch = 0 } = body as Decoded<typeof consumerGroupHeartbeatApi.request>;
  if (memberId === '') return;
  const isStatic = Boolean((body as Decoded<typeof heartbeatApi.request>).groupInstanceId);
  sink.emit({ type: 'memberActive', at, client, groupId, memberId, isStatic });
  // A heartbeat with a negative epoch leaves the group (KIP-848).
  if (memberEpoch < 0) sink.emit({ type: 'leaveSent', at, client, groupId, memberId });
}

export function readResponse(
  { at, api, version, body }: ClientRequest,
  response: object,
  client: ObservedClient,
  sink: ActivitySink,
): void {
  const { groupId, groupInstanceId, instanceId, allowAutoTopicCreation } = body as {
    readonly groupId?: string | null;
    readonly groupInstanceId?: string | null;
    readonly instanceId?: string | null;
    readonly allowAutoTopicCreation?: boolean;
  };
  visitErrors(response, (code, { name, topic: fetchedName, topicId }) => {
    const topic = sink.getTopicName(name ?? fetchedName, topicId) || undefined;
    const error = errorByCode(code).name;
    sink.emit({
      type: 'rejected',
      at,
      client,
      api: api.name,
      error,
      topic,
      groupId: groupId || undefined,
      instanceId: groupInstanceId ?? instanceId ?? undefined,
      allowsTopicCreation: allowAutoTopicCreation,
    });
  });
  if (api === fetchApi) {
    const { responses, sessionId } = response as Encodable<typeof fetchApi.response>;
    const isNewSession = Boolean(sessionId) && (body as Decoded<typeof fetchApi.request>).sessionEpoch === 0;
    if (isNewSession && client.family === 'java' && version >= minSessionClosingVersion)
      sink.emit({ type: 'fetchSessionChanged', at, client, state: 'open' });
    // An error in one partition, such as an offset out of range, fails the whole fetch in KafkaJS.
    const isDiscarded =
      client.family === 'kafkajs' &&
      responses.some(({ partitions }) => partitions.some(({ errorCode }) => errorCode));
    const delivered: DeliveredRange[] = [];
    for (const { topic, topicId, partitions } of responses) {
      for (const { partitionIndex: partition, records } of partitions) {
        const until = readEndOffset(records);
        if (until !== undefined)
          delivered.push({ topic: sink.getTopicName(topic, topicId), partition, until, isDiscarded });
      }
    }
    sink.emit({ type: 'fetchCompleted', at: sink.now(), client, delivered });
  }
  if (api !== offsetFetchApi) return;
  const { topics = [], groups = [] } = response as Encodable<typeof offsetFetchApi.response>;
  for (const group of groupId ? [{ groupId, topics }] : groups) {
    for (const { name, topicId, partitions } of group.topics as (typeof groups)[number]['topics']) {
      const topic = sink.getTopicName(name, topicId);
      for (const { partitionIndex: partition, committedOffset, errorCode } of partitions) {
        if (errorCode !== errorCodes.NONE) continue;
        const offset = committedOffset < 0 ? undefined : committedOffset;
        sink.emit({ type: 'offsetRead', at, client, groupId: group.groupId, topic, partition, offset });
      }
    }
  }
}

/** Returns the offset after the last batch of a fetch response, or undefined if it has none. */
function readEndOffset(records: Buffer | readonly Buffer[] | null | undefined): number | undefined {
  const view = Buffer.isBuffer(records) ? records : records?.at(-1);
  if (view === undefined || view.length === 0) return undefined;
  let position = 0;
  for (let next = 0; next < view.length; next += readBatchSize(view, next)) position = next;
  return readLastOffset(view, position) + 1;
}

export function listRemovedMembers(event: GroupEvent): readonly MemberRemoved[] {
  const { at, groupId } = event;
  const remove = (memberIds: readonly string[], cause: MemberRemoved['cause'], clientReason?: string) =>
    memberIds.map(
      (memberId) => ({ type: 'memberRemoved', at, groupId, memberId, cause, clientReason }) as const,
    );
  if (event.type === 'generation') return remove(event.removedMemberIds, 'rebalanceTimeout');
  if (event.type !== 'rebalance') return [];
  const { reason } = event;
  switch (reason.type) {
    case 'memberLeft':
      return remove(reason.memberIds, 'left', reason.clientReason ?? undefined);
    case 'sessionTimeout':
      return remove([reason.memberId], 'sessionTimeout');
    case 'revocationTimeout':
      return remove([reason.memberId], 'rebalanceTimeout');
    default:
      return [];
  }
}
