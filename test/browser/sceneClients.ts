/** The KafkaJS clients of a scene, which disconnect together. */
import {
  type Admin,
  type Consumer,
  type ConsumerConfig,
  type EachMessageHandler,
  Kafka,
  logLevel,
  Partitioners,
  type Producer,
} from 'kafkajs';
import { eventually } from '../conformance/support.ts';

const commitTimeoutMs = 60_000;

export class SceneClients {
  readonly #brokers: string[];
  readonly #clients: Pick<Consumer, 'disconnect'>[] = [];

  constructor(brokers: readonly string[]) {
    this.#brokers = [...brokers];
  }

  createAdmin(clientId: string): Admin {
    const admin = this.#connect(clientId).admin();
    this.#clients.push(admin);
    return admin;
  }

  async startProducer(clientId: string): Promise<Producer> {
    const producer = this.#connect(clientId).producer({ createPartitioner: Partitioners.DefaultPartitioner });
    this.#clients.push(producer);
    await producer.connect();
    return producer;
  }

  async startConsumer(
    config: ConsumerConfig & { readonly clientId?: string },
    topics: readonly string[],
    eachMessage: EachMessageHandler = async () => {},
  ): Promise<Consumer> {
    // A handler's error ends the consumer after a few deliveries.
    const retry = { initialRetryTime: 100, maxRetryTime: 500, restartOnFailure: async () => false };
    const kafka = this.#connect(config.clientId ?? config.groupId);
    const consumer = kafka.consumer({ retry, maxWaitTimeInMs: 500, ...config });
    this.#clients.push(consumer);
    await consumer.subscribe({ topics: [...topics], fromBeginning: true });
    await consumer.run({ eachMessage });
    return consumer;
  }

  /** Runs a consumer that reads the topic's `count` messages, commits them and leaves its group. */
  async consumeAndLeave(admin: Admin, groupId: string, topic: string, count: number): Promise<void> {
    // A consumer disconnects only after its last fetch has returned.
    const consumer = await this.startConsumer({ groupId, maxWaitTimeInMs: 100 }, [topic]);
    await waitForCommits(admin, groupId, count);
    await consumer.disconnect();
  }

  async disconnect(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.disconnect()));
  }

  #connect(clientId: string): Kafka {
    return new Kafka({ clientId, brokers: this.#brokers, logLevel: logLevel.NOTHING });
  }
}

/** Waits until the committed offsets of all the group's partitions add up to `count`. */
export async function waitForCommits(admin: Admin, groupId: string, count: number): Promise<void> {
  const hasCommitted = async (): Promise<boolean> => {
    const offsets = (await admin.fetchOffsets({ groupId })).flatMap(({ partitions }) => partitions);
    return offsets.reduce((sum, { offset }) => sum + Math.max(0, Number(offset)), 0) === count;
  };
  await eventually(`the commits of ${groupId}`, hasCommitted, commitTimeoutMs);
}
