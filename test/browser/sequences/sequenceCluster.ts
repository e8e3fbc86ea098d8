/** The cluster behind the dashboard, as another client sees and changes it. */
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { sampleTopic } from '../../../src/client/formats/loadTopicShape.ts';
import type { EddyProcess } from '../eddyProcess.ts';
import type { TestBed } from '../testBed.ts';
import { type Message, type Model, type Topic, topics } from './model.ts';

export class SequenceCluster {
  readonly address: string;
  readonly #bed: TestBed;
  readonly #broker: EddyProcess;
  readonly #client: ClusterClient;

  /** Starts a cluster with the messages of the model. */
  static async start(bed: TestBed, model: Model, port = '0'): Promise<SequenceCluster> {
    const broker = await bed.start('broker', '--brokers', '1', '--port', port, '--ui', '--ui-port', '0');
    const cluster = new SequenceCluster(bed, broker);
    for (const topic of topics) await cluster.#createTopic(topic, model.topics[topic].messages);
    return cluster;
  }

  private constructor(bed: TestBed, broker: EddyProcess) {
    this.#bed = bed;
    this.#broker = broker;
    this.address = broker.printed('ready');
    const profile = { id: 'test', name: 'Test', bootstrapServers: [this.address] };
    this.#client = new ClusterClient({ profile, clientId: 'shop' });
  }

  /** Starts another cluster at this address. `eddy ui` has no picker, and switches clusters in this way. */
  async startSuccessor(model: Model): Promise<SequenceCluster> {
    return await SequenceCluster.start(this.#bed, model, this.address.split(':')[1]);
  }

  async recreateTopic(topic: Topic, messages: readonly Message[]): Promise<void> {
    await this.#client.deleteTopics([topic]);
    await this.#createTopic(topic, messages);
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

  async #createTopic(topic: Topic, messages: readonly Message[]): Promise<void> {
    await this.#client.createTopic({ name: topic, partitions: 2, replicationFactor: 1 });
    await this.#client.produce(
      messages.map(({ key, value }) => ({ topic, key: Buffer.from(key), value: Buffer.from(value) })),
    );
  }
}
