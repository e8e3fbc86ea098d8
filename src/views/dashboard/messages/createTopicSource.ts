/** Reads whole topics for an export, regardless of the list's filter, start position and partitions. */
import { scanRanges } from '../../../client/search/scanRanges.ts';
import type { DashboardFrame } from '../viewSession.ts';
import { MessagesDecoder, type TopicSchemas } from './messagesDecoder.ts';
import { findQueriedTopics } from './queriedTopics.ts';
import type { MatchSource } from './runExport.ts';
import { planSearch } from './search/planSearch.ts';
import { describeLeaderless } from './search/topicSearch.ts';

/** Returns undefined without a connection, or if too many topics match. */
export function createTopicSource(
  { connection, cluster }: DashboardFrame,
  schemas: TopicSchemas,
  topic: string,
): MatchSource | undefined {
  const from = { kind: 'earliest' } as const;
  const topics = findQueriedTopics(cluster, { topic, from, partitions: null, uncommitted: false });
  if (connection === undefined || topics.omitted > 0) return undefined;
  const read: MatchSource['read'] = async (write, onProgress, signal) => {
    // The view's decoder stops whenever its query starts again.
    const decoder = new MessagesDecoder(schemas);
    await decoder.start(topics.names);
    const { stages, leaderless } = await planSearch(connection.service, topics.partitions, from);
    if (leaderless[0] !== undefined) throw new Error(describeLeaderless(leaderless[0]));
    return await scanRanges(connection.service, {
      ranges: stages.flat(),
      order: 'oldestFirst',
      isStreaming: true,
      select: (records) => decoder.decode(records),
      onMatches: write,
      onProgress: ({ searchedCount, totalCount }) => onProgress(searchedCount / totalCount),
      signal,
    });
  };
  return { includesUncommitted: false, read };
}
