/** Starts a KafkaJS consumer at the end of a topic. It retries a message while its handler fails. */
import kafkajs from 'kafkajs';
import type { CleanUp } from '../conformance/support.ts';

export interface ConsumerOptions {
  readonly brokers: string[];
  readonly topic: string;
  readonly groupId: string;
  readonly clientId?: string;
  readonly sessionTimeout?: number;
}

/** Resolves when the consumer has joined its group. */
export async function startConsumerAtEnd(
  clean: CleanUp,
  { brokers, topic, groupId, clientId = 'kafkajs', sessionTimeout = 30_000 }: ConsumerOptions,
  handle: () => Promise<void>,
): Promise<kafkajs.Consumer> {
  const kafka = new kafkajs.Kafka({ clientId, brokers, logLevel: kafkajs.logLevel.NOTHING });
  const admin = kafka.admin();
  await admin.connect();
  clean.defer(() => admin.disconnect());
  await admin.setOffsets({ groupId, topic, partitions: await admin.fetchTopicOffsets(topic) });
  const retry = { retries: 1_000, maxRetryTime: 300 };
  const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 100, retry, sessionTimeout });
  clean.defer(() => consumer.disconnect());
  await consumer.subscribe({ topics: [topic] });
  // KafkaJS sends no heartbeats while it retries, so its session would expire.
  await consumer.run({ eachMessage: ({ heartbeat }) => heartbeat().then(handle) });
  return consumer;
}
