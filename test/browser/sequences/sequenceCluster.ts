/** A cluster behind the dashboard, as another client sees and changes it. */
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { sampleTopic } from '../../../src/client/formats/loadTopicShape.ts';
import type { EddyProcess } from '../eddyProcess.ts';
import type { TestBed } from '../testBed.ts';
import { type Message, type Topic, topics } from './model.ts';

export class SequenceCluster {
  readonly address: string;
  readonly #broker: EddyProcess;
  readonly #client: ClusterClient;

  static async start(
    bed: TestBed,
    getMessages: (topic: Topic) => readonly Message[],
  ): Promise<SequenceCluster> {
    const broker = await bed.start('broker', '--brokers', '1', '--port', '0', '--ui', '--ui-port', '0');
    const cluster = new SequenceCluster(broker);
    for (const topic of topics) await cluster.createTopic(topic, getMessages(topic));
    return cluster;
  }

  private constructor(broker: EddyProcess) {
    this.#broker = broker;
    this.address = broker.printed('ready');
    const profile = { id: 'test', name: 'Test', bootstrapServers: [this.address] };
    this.#client = new ClusterClient({ profile, clientId: 'shop' });
  }

  async recreateTopic(topic: Topic, messages: readonly Message[]): Promise<void> {
    await this.deleteTopic(topic);
    await this.createTopic(topic, messages);
  }

  async deleteTopic(topic: Topic): Promise<void> {
    await this.#client.deleteTopics([topic]);
  }

  async read(topic: Topic): Promise<readonly Message[]> {
    const records = await sampleTopic(this.#client, topic, { readTimeoutMs: 60_000 });
    const decode = (bytes: Uint8Array | null): string => Buffer.from(bytes ?? []).toString();
    return records.map(({ key, value }) => ({ key: decode(key), value: decode(value) }));
  }

  async stop(): Promise<void> {
    await this.#client.close();
    await this.#broker.stop();
  }

  async createTopic(topic: Topic, messages: readonly Message[]): Promise<void> {
    await this.#client.createTopic({ name: topic, partitions: 2, replicationFactor: 1 });
    await this.#client.produce(
      messages.map(({ key, value }) => ({ topic, key: Buffer.from(key), value: Buffer.from(value) })),
    );
  }
}
