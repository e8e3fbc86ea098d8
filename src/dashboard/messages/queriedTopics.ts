/** Looks up the topics of a query in the cluster metadata. */
import { isTopicList, splitTopicList } from '../../base/topicList.ts';
import { isPattern, matchesPattern } from '../../base/wildcard.ts';
import type { ClusterInfo, TopicInfo, TopicPartition } from '../../client/model.ts';
import { visibleTopics } from '../clusterSummary.ts';
import type { TopicMatches } from './messagesProtocol.ts';
import type { MessagesQuery } from './messagesRequests.ts';

const maxTopics = 50;

export interface QueriedTopics extends TopicMatches {
  /** The partitions that the query selects. */
  readonly partitions: readonly TopicPartition[];
  /** A key for each topic. It changes when the topic is recreated or its partition count changes. */
  readonly identities: readonly string[];
}

/** A pattern does not match internal topics. Named topics have priority if there are too many. */
export function findQueriedTopics(cluster: ClusterInfo | undefined, query: MessagesQuery): QueriedTopics {
  const entries = splitTopicList(query.topic);
  const names = entries.filter((entry) => !isPattern(entry));
  const patterns = entries.filter(isPattern);
  const named = cluster?.topics.filter(({ name }) => names.includes(name)) ?? [];
  const isMatch = ({ name }: TopicInfo): boolean => patterns.some((pattern) => matchesPattern(pattern, name));
  const matched =
    cluster === undefined || patterns.length === 0 ? [] : visibleTopics(cluster).filter(isMatch);
  const all = [...new Set([...named, ...matched])];
  const topics = all.slice(0, maxTopics);
  const selected = isTopicList(query.topic) ? null : query.partitions;
  return {
    names: topics.map(({ name }) => name),
    missing: names.filter((name) => !named.some((topic) => topic.name === name)),
    omitted: all.length - topics.length,
    partitions: topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ partition }) => selected?.includes(partition) ?? true)
        .map(({ partition }) => ({ topic: name, partition })),
    ),
    identities: topics.map(({ name, id, partitions }) => `${name} ${id} ${partitions.length}`),
  };
}
