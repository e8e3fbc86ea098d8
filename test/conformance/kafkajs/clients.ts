/**
 * Helpers for KafkaJS 2.2.4. Its clients log nothing, retry quickly, support all codecs and are closed after
 * the test. KafkaJS uses no flexible protocol versions, so it covers the older encodings.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { compressionsAlgorithms } from '@platformatic/kafka';
import kafkajs, {
  type Admin,
  type Consumer,
  type ConsumerConfig,
  type KafkaMessage,
  type Producer,
  type ProducerConfig,
} from 'kafkajs';
import { bootstrapServers } from '../cluster.ts';
import { type CleanUp, eventually, unique } from '../support.ts';
import './disconnectFix.ts';

registerCodecs();

export function kafka(): kafkajs.Kafka {
  return new kafkajs.Kafka({
    clientId: 'conformance',
    brokers: [...bootstrapServers()],
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { initialRetryTime: 100, retries: 8 },
  });
}

export async function connectProducer(clean: CleanUp, config: ProducerConfig = {}): Promise<Producer> {
  const producer = kafka().producer({
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    ...config,
  });
  await producer.connect();
  clean.defer(() => producer.disconnect());
  return producer;
}

export async function connectAdmin(clean: CleanUp): Promise<Admin> {
  const admin = kafka().admin();
  await admin.connect();
  clean.defer(() => admin.disconnect());
  return admin;
}

/** Connects a consumer with frequent heartbeats and fetches, so that it notices a rebalance quickly. */
export async function connectConsumer(clean: CleanUp, config: ConsumerConfig): Promise<Consumer> {
  const consumer = kafka().consumer({ heartbeatInterval: 500, maxWaitTimeInMs: 300, ...config });
  await consumer.connect();
  // KafkaJS waits for a running rebalance before it disconnects. The test does not need to wait that long.
  clean.defer(() => Promise.race([consumer.disconnect(), sleep(8_000, undefined, { ref: false })]));
  return consumer;
}

/** Creates a topic with three replicas. Resolves when every partition has a leader. */
export async function createTopic(clean: CleanUp, partitions = 1): Promise<string> {
  const topic = unique('conformance.topic');
  const admin = await connectAdmin(clean);
  const topics = [{ topic, numPartitions: partitions, replicationFactor: 3 }];
  await admin.createTopics({ topics, waitForLeaders: false });
  // Apache Kafka's brokers receive the new metadata one by one, and KafkaJS fails if it queries one that does
  // not have it yet.
  await eventually(`the leaders of ${topic}`, async () => {
    const described = await admin.fetchTopicMetadata({ topics: [topic] });
    return described.topics[0]?.partitions.every(({ leader }) => leader >= 0) || undefined;
  });
  return topic;
}

export interface KafkaJsRecord extends Pick<KafkaMessage, 'key' | 'value' | 'offset' | 'timestamp'> {
  readonly partition: number;
  readonly headers: KafkaMessage['headers'];
}

/**
 * Consumes a topic from the beginning in a new group until `count` records have arrived. Omits the records
 * that KafkaJS delivers again after it rejoins, so a duplicate in the result is a duplicate in the log. It
 * rejoins when leaders move, as in the preferred leader election that follows a broker's restart.
 */
export async function readAll(
  clean: CleanUp,
  topic: string,
  count: number,
): Promise<readonly KafkaJsRecord[]> {
  const consumer = await connectConsumer(clean, { groupId: unique('conformance.reader') });
  const received: KafkaJsRecord[] = [];
  const getPosition = ({ partition, offset }: KafkaJsRecord): string => `${partition}@${offset}`;
  let receivedBeforeJoin = new Map<string, KafkaJsRecord>();
  consumer.on(consumer.events.GROUP_JOIN, () => {
    receivedBeforeJoin = new Map(received.map((record) => [getPosition(record), record]));
  });
  await startConsuming(consumer, topic, (record) => {
    if (!isDeepStrictEqual(receivedBeforeJoin.get(getPosition(record)), record)) received.push(record);
  });
  await eventually(
    `${count} records of ${topic}`,
    () => (received.length >= count ? true : undefined),
    30_000,
  );
  return received;
}

/** Starts consuming from the beginning. The returned array grows as records arrive. */
export async function collect(consumer: Consumer, topic: string): Promise<readonly KafkaJsRecord[]> {
  const received: KafkaJsRecord[] = [];
  await startConsuming(consumer, topic, (record) => received.push(record));
  return received;
}

async function startConsuming(
  consumer: Consumer,
  topic: string,
  onRecord: (record: KafkaJsRecord) => void,
): Promise<void> {
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ partition, message }) => {
      const { key, value, offset, timestamp, headers } = message;
      onRecord({ partition, key, value, offset, timestamp, headers });
    },
  });
}

export function texts(received: readonly KafkaJsRecord[]): readonly (string | undefined)[] {
  return received.map((record) => record.value?.toString());
}

/** KafkaJS includes only gzip. The other three codecs come from `@platformatic/kafka`. */
function registerCodecs(): void {
  const { CompressionTypes, CompressionCodecs } = kafkajs;
  const createCodec = (algorithm: 'snappy' | 'lz4' | 'zstd') => () => ({
    compress: async (encoder: { readonly buffer: Buffer }) =>
      compressionsAlgorithms[algorithm].compressSync(encoder.buffer),
    decompress: async (bytes: Buffer) => compressionsAlgorithms[algorithm].decompressSync(bytes),
  });
  CompressionCodecs[CompressionTypes.Snappy] = createCodec('snappy');
  CompressionCodecs[CompressionTypes.LZ4] = createCodec('lz4');
  CompressionCodecs[CompressionTypes.ZSTD] = createCodec('zstd');
}
