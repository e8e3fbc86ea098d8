/** Reads the requests with which a consumer takes part in a group of any type. */
import { consumerGroupHeartbeatApi } from '../../../formats/protocol/messages/consumerGroupHeartbeat.ts';
import { heartbeatApi } from '../../../formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../formats/protocol/messages/leaveGroup.ts';
import { offsetCommitApi } from '../../../formats/protocol/messages/offsetCommit.ts';
import { shareGroupHeartbeatApi } from '../../../formats/protocol/messages/shareGroupHeartbeat.ts';
import { streamsGroupHeartbeatApi } from '../../../formats/protocol/messages/streamsGroupHeartbeat.ts';
import { syncGroupApi } from '../../../formats/protocol/messages/syncGroup.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import type { ClientRequest } from '../../broker/clusterObserver.ts';
import { decodeTopics } from '../../broker/group/subscribedTopics.ts';
import { isPollTimeout } from '../../diagnosis/history/handovers.ts';

export interface MemberRequest {
  readonly groupId: string;
  /** Empty if the response assigns the ID, or if the client is not a member. */
  readonly memberId: string;
  /** The `group.instance.id` of a static member. */
  readonly instanceId?: string | undefined;
  /** Undefined if the request does not contain the subscription. */
  readonly topics?: readonly string[] | undefined;
  /** False after a poll timeout, because that consumer rejoins when its handler returns. */
  readonly isLeaving: boolean;
}

/** The fields that the responses to these requests can have. */
export interface MemberResponse {
  readonly errorCode?: number;
  readonly memberId?: string | null;
  readonly assignment?: { readonly topicPartitions?: readonly { readonly topicId: string }[] } | null;
}

/** Returns undefined for any other request. */
export function readMemberRequest({ api, body }: ClientRequest): MemberRequest | undefined {
  switch (api) {
    case heartbeatApi:
    case syncGroupApi:
    case offsetCommitApi: {
      const { groupId, memberId } = body as Decoded<typeof heartbeatApi.request>;
      return { groupId, memberId, isLeaving: false };
    }
    case joinGroupApi: {
      const request = body as Decoded<typeof joinGroupApi.request>;
      const { groupId, memberId, groupInstanceId, protocolType, protocols } = request;
      const subscription = protocolType === 'consumer' ? protocols[0]?.metadata : undefined;
      const topics = (subscription && decodeTopics(subscription)) ?? [];
      return { groupId, memberId, instanceId: groupInstanceId ?? undefined, topics, isLeaving: false };
    }
    case leaveGroupApi: {
      // Only an administrator names several members.
      const { groupId, memberId, members } = body as Decoded<typeof leaveGroupApi.request>;
      const isLeaving = !isPollTimeout(members[0]?.reason ?? undefined);
      return { groupId, memberId: members[0]?.memberId ?? memberId, isLeaving };
    }
    case consumerGroupHeartbeatApi:
    case shareGroupHeartbeatApi: {
      const request = body as Decoded<typeof consumerGroupHeartbeatApi.request>;
      return readHeartbeat(request, request.subscribedTopicNames ?? undefined);
    }
    case streamsGroupHeartbeatApi: {
      const request = body as Decoded<typeof streamsGroupHeartbeatApi.request>;
      const topics = request.topology?.subtopologies.flatMap(({ sourceTopics, repartitionSourceTopics }) => [
        ...sourceTopics,
        ...repartitionSourceTopics.map(({ name }) => name),
      ]);
      return readHeartbeat(request, topics);
    }
    default:
      return undefined;
  }
}

/** A heartbeat with a negative epoch leaves the group (KIP-848). */
function readHeartbeat(
  request: Pick<
    Decoded<typeof consumerGroupHeartbeatApi.request>,
    'groupId' | 'memberId' | 'memberEpoch' | 'instanceId'
  >,
  topics: readonly string[] | undefined,
): MemberRequest {
  const { groupId, memberId, memberEpoch, instanceId } = request;
  return { groupId, memberId, instanceId: instanceId ?? undefined, topics, isLeaving: memberEpoch < 0 };
}
