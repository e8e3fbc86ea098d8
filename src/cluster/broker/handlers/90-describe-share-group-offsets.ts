/**
 * DescribeShareGroupOffsets: returns the start offsets of share groups, for the listed partitions or for all
 * initialized ones (KIP-932). v1 adds the lag.
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { describeShareGroupOffsetsApi } from '../../../formats/protocol/messages/describeShareGroupOffsets.ts';
import { type Decoded, type Encodable, zeroUuid } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { gather } from '../gather.ts';
import type { ClientPermissions } from '../security/permissions.ts';
import { aclOn } from '../security/requiredAcls.ts';
import type { DescribedShareOffset } from '../share/shareOffsets.ts';
import { handler } from './handler.ts';

type GroupRequest = Decoded<typeof describeShareGroupOffsetsApi.request>['groups'][number];
type GroupResponse = Encodable<typeof describeShareGroupOffsetsApi.response>['groups'][number];
type TopicResponse = GroupResponse['topics'][number];

export const describeShareGroupOffsets = handler({
  api: describeShareGroupOffsetsApi,
  acls: {
    items: [
      {
        requestField: 'groups',
        responseField: 'groups',
        required: ({ groupId }) => aclOn('group', 'describe', groupId),
      },
    ],
  },
  handle(broker, { groups }, { permissions }, respond) {
    gather<GroupRequest, GroupResponse>(
      groups,
      (requested, done) => describeGroup(broker, requested, permissions, done),
      (described) => respond({ groups: described }),
    );
  },
  failed: ({ groups }, errorCode) => ({
    groups: groups.map(({ groupId }) => failedGroup(groupId, errorCode)),
  }),
});

function failedGroup(groupId: string, errorCode: number): GroupResponse {
  return { groupId, topics: [], errorCode, errorMessage: errorByCode(errorCode).message };
}

function describeGroup(
  broker: Broker,
  { groupId, topics }: GroupRequest,
  permissions: ClientPermissions,
  done: (described: GroupResponse) => void,
): void {
  const canDescribe = (name: string): boolean => permissions.allows('describe', 'topic', name);
  const { shard, error } = broker.groups.find(groupId);
  if (shard === undefined) {
    done(failedGroup(groupId, error));
    return;
  }
  // A request for all topics omits the unauthorized ones. An unauthorized topic that is requested by name
  // gets an error.
  const requested = topics ?? shard.shareTopics(groupId).filter(({ topicName }) => canDescribe(topicName));
  gather<(typeof requested)[number], TopicResponse>(
    requested,
    (topic, onResult) => {
      if (canDescribe(topic.topicName)) describeTopic(broker, groupId, topic, onResult);
      else onResult(failedTopic(topic, errorCodes.TOPIC_AUTHORIZATION_FAILED));
    },
    (described) => done({ groupId, topics: described, errorCode: errorCodes.NONE }),
  );
}

function describeTopic(
  broker: Broker,
  groupId: string,
  requested: NonNullable<GroupRequest['topics']>[number],
  done: (topic: TopicResponse) => void,
): void {
  const topicId = broker.image.topicsByName.get(requested.topicName)?.id;
  if (topicId === undefined) {
    done(failedTopic(requested, errorCodes.UNKNOWN_TOPIC_OR_PARTITION));
    return;
  }
  gather<number, DescribedShareOffset>(
    requested.partitions,
    (partition, onResult) => broker.shareGroups.offsets.describe({ groupId, topicId, partition }, onResult),
    (partitions) => done({ topicName: requested.topicName, topicId, partitions }),
  );
}

function failedTopic(
  { topicName, partitions }: NonNullable<GroupRequest['topics']>[number],
  errorCode: number,
): TopicResponse {
  const errorMessage = errorByCode(errorCode).message;
  return {
    topicName,
    topicId: zeroUuid,
    partitions: partitions.map((partitionIndex) => ({
      partitionIndex,
      startOffset: -1,
      leaderEpoch: 0,
      errorCode,
      errorMessage,
    })),
  };
}
