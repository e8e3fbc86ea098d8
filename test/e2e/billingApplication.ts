/** A KafkaJS producer and consumer that keep running while their cluster stops and starts. */
import assert from 'node:assert/strict';
import kafkajs from 'kafkajs';
import { eventually } from '../conformance/support.ts';

const groupId = 'billing';
const partitions = [0, 1, 2, 3, 4, 5];
const timeoutMs = 120_000;

export class BillingApplication {
  readonly #topic: string;
  readonly #admin: kafkajs.Admin;
  readonly #producer: kafkajs.Producer;
  readonly #consumer: kafkajs.Consumer;
  readonly #published: string[] = [];
  readonly #handled: string[] = [];

  constructor(port: number, topic: string) {
    const retry = { retries: 20, maxRetryTime: 500 };
    const kafka = new kafkajs.Kafka({
      brokers: [`127.0.0.1:${port}`],
      logLevel: kafkajs.logLevel.NOTHING,
      retry,
    });
    this.#topic = topic;
    this.#admin = kafka.admin();
    this.#producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
    this.#consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 500, retry });
  }

  get messageCount(): number {
    return this.#published.length;
  }

  async start(): Promise<void> {
    await Promise.all([this.#admin.connect(), this.#producer.connect(), this.#consumer.connect()]);
    await this.#admin.createTopics({ topics: [{ topic: this.#topic, numPartitions: partitions.length }] });
    // If the cluster loses the committed offsets, the consumer handles old messages again.
    await this.#consumer.subscribe({ topics: [this.#topic], fromBeginning: true });
    await this.#consumer.run({
      eachMessage: async ({ message }) => void this.#handled.push(String(message.value)),
    });
  }

  /** Publishes to every partition, and asserts that each message so far was stored and handled once. */
  async publishAndVerify(): Promise<void> {
    const topic = this.#topic;
    const offset = this.#published.length / partitions.length;
    // Each message has its own request, because KafkaJS can skip a part of a batch when leaders change.
    for (const partition of partitions) {
      const value = `${offset}-${partition}`;
      const [result] = await this.#producer.send({ topic, messages: [{ partition, value }] });
      assert.deepEqual([Number(result?.logStartOffset), Number(result?.baseOffset)], [0, offset]);
      this.#published.push(value);
    }
    // A stop before the commit would legitimately repeat the messages.
    await eventually(
      'the commits of the application',
      async () => {
        const [committed] = await this.#admin.fetchOffsets({ groupId, topics: [topic] });
        return committed?.partitions.every((partition) => Number(partition.offset) > offset) || undefined;
      },
      timeoutMs,
    );
    assert.deepEqual(this.#handled.toSorted(), this.#published.toSorted());
  }

  async stop(): Promise<void> {
    await Promise.all([this.#consumer.disconnect(), this.#producer.disconnect(), this.#admin.disconnect()]);
  }
}
