/**
 * DescribeShareGroupOffsets: how far share groups are in partitions, or wherever they have begun (KIP-932).
 * v1 tells how many records they have before them.
 */
import { errorByCode, errorCodes } from '../../protocol/errors.ts';
import { describeShareGroupOffsetsApi } from '../../protocol/messages/describeShareGroupOffsets.ts';
import { type Decoded, type Encodable, zeroUuid } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { gather } from '../gather.ts';
import { on } from '../security/needs.ts';
import type { Rights } from '../security/rights.ts';
import type { DescribedShareOffset } from '../share/shareOffsets.ts';
import { handler } from './handler.ts';

type Asked = Decoded<typeof describeShareGroupOffsetsApi.request>['groups'][number];
type Described = Encodable<typeof describeShareGroupOffsetsApi.response>['groups'][number];
type Topic = Described['topics'][number];

export const describeShareGroupOffsets = handler({
  api: describeShareGroupOffsetsApi,
  needs: {
    each: [{ asked: 'groups', answered: 'groups', need: ({ groupId }) => on('group', 'describe', groupId) }],
  },
  handle(broker, { groups }, { rights }, respond) {
    gather<Asked, Described>(
      groups,
      (asked, done) => describe(broker, asked, rights, done),
      (described) => respond({ groups: described }),
    );
  },
  failed: ({ groups }, errorCode) => ({
    groups: groups.map(({ groupId }) => failedGroup(groupId, errorCode)),
  }),
});

function failedGroup(groupId: string, errorCode: number): Described {
  return { groupId, topics: [], errorCode, errorMessage: errorByCode(errorCode).message };
}

function describe(
  broker: Broker,
  { groupId, topics }: Asked,
  rights: Rights,
  done: (described: Described) => void,
): void {
  const maySee = (name: string): boolean => rights.may('describe', 'topic', name);
  const { shard, error } = broker.groups.find(groupId);
  if (shard === undefined) {
    done(failedGroup(groupId, error));
    return;
  }
  // Of all that there is, what may not be seen is not told; who names a topic hears why not.
  const asked = topics ?? shard.shareTopics(groupId).filter(({ topicName }) => maySee(topicName));
  gather<(typeof asked)[number], Topic>(
    asked,
    (topic, settled) => {
      if (maySee(topic.topicName)) describeTopic(broker, groupId, topic, settled);
      else settled(failedTopic(topic, errorCodes.TOPIC_AUTHORIZATION_FAILED));
    },
    (described) => done({ groupId, topics: described, errorCode: errorCodes.NONE }),
  );
}

function describeTopic(
  broker: Broker,
  groupId: string,
  asked: NonNullable<Asked['topics']>[number],
  done: (topic: Topic) => void,
): void {
  const topicId = broker.image.topicsByName.get(asked.topicName)?.id;
  if (topicId === undefined) {
    done(failedTopic(asked, errorCodes.UNKNOWN_TOPIC_OR_PARTITION));
    return;
  }
  gather<number, DescribedShareOffset>(
    asked.partitions,
    (partition, settled) => broker.shareGroups.offsets.describe({ groupId, topicId, partition }, settled),
    (partitions) => done({ topicName: asked.topicName, topicId, partitions }),
  );
}

function failedTopic(
  { topicName, partitions }: NonNullable<Asked['topics']>[number],
  errorCode: number,
): Topic {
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
