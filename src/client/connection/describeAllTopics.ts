/**
 * Describes all topics in pages (DescribeTopicPartitions, KIP-966), because decoding one response for 10,000
 * topics would block the event loop. Clusters without that API get a single Metadata request.
 */
import { describeTopicPartitionsApi } from '../../formats/protocol/messages/describeTopicPartitions.ts';
import { metadataApi } from '../../formats/protocol/messages/metadata.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type { ClusterInfo, TopicInfo } from '../model.ts';
import type { ConnectionPool } from './connectionPool.ts';
import { describeCluster, toClusterInfo, toTopicInfo } from './metadata.ts';

/** The broker's default for `max.request.partition.size.limit`. */
const partitionsPerPage = 2_000;

type Page = Decoded<typeof describeTopicPartitionsApi.response>;

/**
 * Never creates a topic.
 * @throws {KafkaError} if no broker responds
 */
export async function describeAllTopics(pool: ConnectionPool): Promise<ClusterInfo> {
  if (!(await pool.supports(describeTopicPartitionsApi))) return (await describeCluster(pool, null)).cluster;
  const [response, topics] = await Promise.all([
    pool.request(metadataApi, 'any', { topics: [], allowAutoTopicCreation: false }),
    fetchAllPages(pool),
  ]);
  pool.brokers = response.brokers;
  return toClusterInfo(response, topics);
}

async function fetchAllPages(pool: ConnectionPool): Promise<readonly TopicInfo[]> {
  const topics: TopicInfo[] = [];
  let cursor: Page['nextCursor'] = null;
  do {
    const page: Page = await pool.request(describeTopicPartitionsApi, 'any', {
      topics: [],
      responsePartitionLimit: partitionsPerPage,
      cursor,
    });
    for (const topic of page.topics) appendTopic(topics, pool, topic);
    cursor = page.nextCursor;
  } while (cursor !== null);
  return topics;
}

/** Topics are sorted by name, and the last topic of a page may continue on the next page. */
function appendTopic(topics: TopicInfo[], pool: ConnectionPool, topic: Page['topics'][number]): void {
  if (topic.errorCode !== 0 || topic.name === null) return;
  const info = toTopicInfo(pool, topic.name, topic);
  const last = topics.at(-1);
  if (last?.name !== info.name) topics.push(info);
  else topics[topics.length - 1] = { ...last, partitions: [...last.partitions, ...info.partitions] };
}
