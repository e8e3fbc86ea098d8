/** What a client sees of a group's offsets: those of topics that it may describe (Kafka's fetchOffsets). */
import { zeroUuid } from '../../protocol/bytes.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { noCommittedOffset } from '../group/errorResponses.ts';
import type { OffsetFetchRequest, OffsetFetchResponse } from '../group/messageTypes.ts';
import type { TopicNameResolver } from './needs.ts';
import type { ClientPermissions } from './rights.ts';

interface Topic {
  readonly name: string;
  readonly topicId?: string | undefined;
  readonly partitions: readonly { readonly partitionIndex: number }[];
}

/** Who asks for topics by name is told of each that it may not see; who asks for all hears of the others. */
export function filterAuthorizedOffsets(
  response: OffsetFetchResponse,
  permissions: ClientPermissions,
  request: OffsetFetchRequest,
  resolveTopicName: TopicNameResolver,
): OffsetFetchResponse {
  const visible = <T extends Topic>(topics: readonly T[], isAllTopics: boolean): T[] =>
    topics.flatMap((topic) => {
      const { topicId = zeroUuid } = topic;
      const name = topicId === zeroUuid ? topic.name : resolveTopicName(topicId);
      if (name === undefined || permissions.allows('describe', 'topic', name)) return [topic];
      if (isAllTopics) return [];
      const partitions = topic.partitions.map(({ partitionIndex }) =>
        noCommittedOffset(partitionIndex, errorCodes.TOPIC_AUTHORIZATION_FAILED),
      );
      return [{ ...topic, partitions }];
    });
  return {
    ...response,
    topics: visible(response.topics ?? [], request.topics === null),
    groups: (response.groups ?? []).map((group) => {
      const requested = request.groups.find(({ groupId }) => groupId === group.groupId);
      return { ...group, topics: visible(group.topics, requested?.topics === null) };
    }),
  };
}
