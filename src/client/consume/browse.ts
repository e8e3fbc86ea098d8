/**
 * Reads committed records without a consumer group. The reader joins no group and commits no offsets, so the
 * cluster stores no state for it.
 */
import type { ConsumeHandlers, ConsumeOptions, Consumption } from '../clusterService.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { describeCluster, topicError } from '../connection/metadata.ts';
import type { PartitionOffset } from '../model.ts';
import { FetchLoop } from './fetchLoop.ts';
import { listOffsets } from './offsets.ts';

const isolation = 'read_committed';

/**
 * Takes ownership of the connection pool and closes it at the end.
 * @throws {KafkaError} `UNKNOWN_TOPIC_OR_PARTITION` if a topic does not exist
 */
export async function browse(
  pool: ConnectionPool,
  options: ConsumeOptions,
  handlers: ConsumeHandlers,
): Promise<Consumption> {
  try {
    const positions = options.partitions ?? (await resolveStartOffsets(pool, options));
    const loop = new FetchLoop(pool, handlers, { isolation });
    loop.add(positions);
    return loop;
  } catch (error) {
    await pool.close();
    throw error;
  }
}

async function resolveStartOffsets(
  pool: ConnectionPool,
  options: ConsumeOptions,
): Promise<readonly PartitionOffset[]> {
  const { cluster, errors } = await describeCluster(pool, options.topics);
  for (const [topic, error] of errors) {
    throw topicError(error, topic, 'Read');
  }
  const partitions = cluster.topics.flatMap((topic) =>
    topic.partitions.map(({ partition }) => ({ topic: topic.name, partition })),
  );
  const ranges = await listOffsets(pool, cluster, partitions, isolation);
  return partitions.map(({ topic, partition }) => {
    const range = ranges.find((item) => item.topic === topic && item.partition === partition);
    // The offsets of a partition without a leader are unknown, so the lowest or highest possible offset is
    // used. When the partition has a leader again, the fetch loop moves this offset into the valid range.
    const [low, high] = range === undefined ? [0, Number.MAX_SAFE_INTEGER] : [range.low, range.high];
    return { topic, partition, offset: options.from === 'earliest' ? low : high };
  });
}
