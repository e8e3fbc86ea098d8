/** Publishes numbered messages at a given rate, and records when each one was sent. */
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs, { type Producer } from 'kafkajs';

export const trafficTopic = 'ecommerce.order.event.created.v1';
const partitions = [0, 1, 2];
const sendsPerSecond = 20;

export class NumberedTraffic {
  readonly #producer: Producer;
  readonly #sentAt: number[] = [];
  readonly #topic: string;
  readonly #partitionCount: number;
  #sendCount = 0;

  /** The messages go to the first `partitionCount` partitions in turn. */
  constructor(producer: Producer, topic = trafficTopic, partitionCount = partitions.length) {
    this.#topic = topic;
    this.#partitionCount = partitionCount;
    this.#producer = producer;
  }

  /** Creates the topic, and a group that never reads. Its lag equals the number of messages. */
  static async connect(port: number): Promise<NumberedTraffic> {
    const kafka = new kafkajs.Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: kafkajs.logLevel.NOTHING });
    const admin = kafka.admin();
    await admin.createTopics({ topics: [{ topic: trafficTopic, numPartitions: partitions.length }] });
    const offsets = partitions.map((partition) => ({ partition, offset: '0' }));
    await admin.setOffsets({ groupId: 'bench', topic: trafficTopic, partitions: offsets });
    await admin.disconnect();
    const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
    await producer.connect();
    return new NumberedTraffic(producer);
  }

  /** Returns the age of the oldest message that a view does not show yet, or 0 if it shows all. */
  getDelayMs(shownCount: number): number {
    const sentAt = this.#sentAt[shownCount];
    return sentAt === undefined ? 0 : performance.now() - sentAt;
  }

  async send(count: number): Promise<void> {
    const partition = this.#sendCount++ % this.#partitionCount;
    const messages = Array.from({ length: count }, () => {
      const number = this.#sentAt.push(performance.now());
      const value = JSON.stringify({ number, customer: 'Ada Lovelace', items: ['book', 'pen'], total: 42.5 });
      return { partition, key: `order-${number}`, value };
    });
    await this.#producer.send({ topic: this.#topic, messages });
  }

  /** Publishes `rate` messages per second until the work ends. */
  async publishDuring(rate: number, work: () => Promise<void>): Promise<void> {
    let isRunning = true;
    const publish = async (): Promise<void> => {
      for (let dueAt = performance.now(); isRunning; dueAt += 1_000 / sendsPerSecond) {
        await sleep(Math.max(0, dueAt - performance.now()));
        await this.send(rate / sendsPerSecond);
      }
    };
    const working = work().finally(() => {
      isRunning = false;
    });
    await Promise.all([publish(), working]);
  }

  async close(): Promise<void> {
    await this.#producer.disconnect();
  }
}
