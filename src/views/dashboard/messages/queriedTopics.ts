/** Looks up the topics of a query in the cluster metadata. */
import { isTopicList, splitTopicList } from '../../../base/kafka/topicList.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { isPattern } from '../../../base/text/wildcard.ts';
import { selectTopics } from '../../../client/consume/selectTopics.ts';
import type { ClusterInfo, TopicInfo } from '../../../client/model.ts';
import type { TopicMatches } from './messagesProtocol.ts';
import type { MessagesQuery } from './messagesRequests.ts';

const maxTopics = 50;
const unknownList = { topics: [], completeness: 'unavailable' } as const;

export interface QueriedTopics extends TopicMatches {
  /** The partitions that the query selects. */
  readonly partitions: readonly TopicPartition[];
  /** A key for each topic. It changes when the topic is recreated or its partition count changes. */
  readonly identities: readonly string[];
}

/** If too many topics match, those that the query names have priority. */
export function findQueriedTopics(cluster: ClusterInfo | undefined, query: MessagesQuery): QueriedTopics {
  const entries = splitTopicList(query.topic);
  const { selected: matched, unmatched, completeness } = selectTopics(cluster ?? unknownList, entries);
  const rank = ({ name }: TopicInfo): number => (entries.includes(name) ? 0 : 1);
  const all = matched.toSorted((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  const topics = all.slice(0, maxTopics);
  const selected = isTopicList(query.topic) ? null : query.partitions;
  return {
    names: topics.map(({ name }) => name),
    missing: unmatched.filter((entry) => !isPattern(entry)),
    omitted: all.length - topics.length,
    completeness,
    partitions: topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ partition }) => selected?.includes(partition) ?? true)
        .map(({ partition }) => ({ topic: name, partition })),
    ),
    identities: topics.map(({ name, id, partitions }) => `${name} ${id} ${partitions.length}`),
  };
}
