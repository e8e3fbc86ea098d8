/**
 * Helpers for `@platformatic/kafka` 2.12.1. It uses only flexible versions and fetches by topic ID, so it
 * covers what KafkaJS cannot.
 */
import {
  Admin,
  Consumer,
  type ConsumerOptions,
  type Message,
  type MessagesStream,
  Producer,
  type ProducerOptions,
  type StreamOptions,
} from '@platformatic/kafka';
import { bootstrapServers } from '../cluster.ts';
import { type CleanUp, eventually, unique } from '../support.ts';

type BytesProducer = Producer<Buffer, Buffer, Buffer, Buffer>;
type BytesConsumer = Consumer<Buffer, Buffer, Buffer, Buffer>;
export type PlatformaticRecord = Message<Buffer, Buffer, Buffer, Buffer>;

export function openProducer(
  clean: CleanUp,
  options: Partial<ProducerOptions<Buffer, Buffer, Buffer, Buffer>> = {},
): BytesProducer {
  const producer: BytesProducer = new Producer({ ...baseOptions(), ...options });
  clean.defer(() => producer.close());
  return producer;
}

export function openAdmin(clean: CleanUp): Admin {
  const admin = new Admin(baseOptions());
  clean.defer(() => admin.close());
  return admin;
}

type ReaderOptions = Partial<ConsumerOptions<Buffer, Buffer, Buffer, Buffer>>;

/** Creates a consumer with frequent heartbeats and fetches, so that it notices a rebalance quickly. */
export function openConsumer(clean: CleanUp, groupId: string, options: ReaderOptions = {}): BytesConsumer {
  const timing = {
    sessionTimeout: 10_000,
    rebalanceTimeout: 10_000,
    heartbeatInterval: 500,
    maxWaitTime: 300,
  };
  const consumer: BytesConsumer = new Consumer({ ...baseOptions(), ...timing, groupId, ...options });
  clean.defer(() => {
    // Closing aborts a JoinGroup that is in flight, for example because another member has just left. The
    // client emits that as an error event, which would be an uncaught exception without a listener.
    consumer.on('error', () => {});
    return consumer.close(true);
  });
  return consumer;
}

/**
 * Starts consuming from the beginning, unless `mode` is set. The `received` array grows as records arrive.
 */
export async function collect(
  consumer: BytesConsumer,
  topic: string,
  options: Partial<StreamOptions> = {},
): Promise<{
  readonly received: readonly PlatformaticRecord[];
  readonly stream: MessagesStream<Buffer, Buffer, Buffer, Buffer>;
}> {
  const received: PlatformaticRecord[] = [];
  const stream = await consumer.consume({ topics: [topic], mode: 'earliest', ...options });
  stream.on('data', (message) => {
    received.push(message);
  });
  // Print the error. Otherwise the test would time out waiting for records without showing the cause.
  stream.on('error', (error) => process.stderr.write(`The stream of ${topic} failed: ${error.message}\n`));
  return { received, stream };
}

export async function readAll(
  clean: CleanUp,
  topic: string,
  count: number,
): Promise<readonly PlatformaticRecord[]> {
  const consumer = openConsumer(clean, unique('conformance.reader'));
  const { received } = await collect(consumer, topic);
  await eventually(
    `${count} records of ${topic}`,
    () => (received.length >= count ? true : undefined),
    30_000,
  );
  return received;
}

/** Creates a topic with three replicas. Resolves when every partition has a leader. */
export async function createTopic(clean: CleanUp, partitions = 1): Promise<string> {
  const topic = unique('conformance.topic');
  const admin = openAdmin(clean);
  await admin.createTopics({ topics: [topic], partitions, replicas: 3 });
  await eventually(`leaders of ${topic}`, async () => {
    const metadata = await admin.metadata({ topics: [topic], forceUpdate: true });
    const withLeader = metadata.topics.get(topic)?.partitions.filter(({ leader }) => leader >= 0);
    return withLeader?.length === partitions ? true : undefined;
  });
  return topic;
}

export function bytes(text: string): Buffer {
  return Buffer.from(text);
}

export function texts(received: readonly PlatformaticRecord[]): readonly string[] {
  return received.map((message) => message.value.toString());
}

function baseOptions() {
  return {
    clientId: 'conformance',
    bootstrapBrokers: [...bootstrapServers()],
    retries: 5,
    retryDelay: 200,
  };
}
