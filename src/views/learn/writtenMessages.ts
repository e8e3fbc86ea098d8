/** Collects the key, partition and offset of new messages in the lesson topic, from any producer. */
import type { ClusterService, Reading } from '../../client/clusterService.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { learnTopic, type WrittenMessage } from './lesson.ts';

/** More than any lesson needs. */
const maxMessages = 1_000;

export class WrittenMessages {
  #all: readonly WrittenMessage[] = [];
  #reading: Promise<Reading> | undefined;
  readonly #ignoredKeys = new Set<string>();

  get all(): readonly WrittenMessage[] {
    return this.#all;
  }

  /** Omits the next message with each of these keys. A later copy by the user is collected. */
  ignoreOnce(keys: readonly string[]): void {
    for (const key of keys) this.#ignoredKeys.add(key);
  }

  /** @throws {KafkaError} */
  async start(service: Pick<ClusterService, 'offsets' | 'read'>): Promise<void> {
    await this.stop();
    this.#reading = new Promise((resolve) => {
      void inBackground(async () => {
        const reading = this.#read(service);
        resolve(reading);
        // The scope must last as long as the reader. The caller of `start` receives a failure.
        await reading.then(({ done }) => done).catch(() => undefined);
      });
    });
    await this.#reading;
  }

  async #read(service: Pick<ClusterService, 'offsets' | 'read'>): Promise<Reading> {
    const ends = await service.offsets([learnTopic]);
    const ranges = ends.map(({ partition, high }) => ({ topic: learnTopic, partition, offset: high }));
    return await service.read(
      { ranges },
      {
        onRecords: (records) => {
          const written = records.map(({ partition, offset, key }) => ({
            partition,
            offset,
            key: key === null ? null : Buffer.from(key).toString('utf8'),
          }));
          const others = written.filter(({ key }) => !this.#ignoredKeys.delete(key ?? ''));
          this.#all = [...this.#all, ...others].slice(0, maxMessages);
        },
        // The reader retries by itself. If the cluster has stopped, the lesson reports that.
        onError: () => undefined,
      },
    );
  }

  async stop(): Promise<void> {
    const reading = this.#reading;
    this.#reading = undefined;
    this.#all = [];
    this.#ignoredKeys.clear();
    await reading?.then((reader) => reader.close()).catch(() => undefined);
  }
}
