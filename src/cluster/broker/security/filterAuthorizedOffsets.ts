/** Limits an OffsetFetch response to the topics that the client may describe, as in Kafka's fetchOffsets. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { noCommittedOffset } from '../group/errorResponses.ts';
import type { OffsetFetchRequest, OffsetFetchResponse } from '../group/messageTypes.ts';
import type { ClientPermissions } from './permissions.ts';
import type { TopicNameResolver } from './requiredAcls.ts';

interface Topic {
  readonly name: string;
  readonly topicId?: string | undefined;
  readonly partitions: readonly { readonly partitionIndex: number }[];
}

/**
 * An unauthorized topic gets an error if it was requested explicitly, and is omitted if all topics were
 * requested.
 */
export function filterAuthorizedOffsets(
  response: OffsetFetchResponse,
  permissions: ClientPermissions,
  request: OffsetFetchRequest,
  resolveTopicName: TopicNameResolver,
): OffsetFetchResponse {
  const filterTopics = <T extends Topic>(topics: readonly T[], isAllTopics: boolean): T[] =>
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
    topics: filterTopics(response.topics ?? [], request.topics === null),
    groups: (response.groups ?? []).map((group) => {
      const requested = request.groups.find(({ groupId }) => groupId === group.groupId);
      return { ...group, topics: filterTopics(group.topics, requested?.topics === null) };
    }),
  };
}
