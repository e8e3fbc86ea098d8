/** Collects the new messages in the lesson topic, from any producer. */
import { truncateToWidth } from '../../base/text/textWidth.ts';
import type { ClusterService, Reading } from '../../client/clusterService.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { learnTopic, type WrittenMessage } from './lesson.ts';

/** More than any lesson needs. */
const maxMessages = 1_000;
/** About three lines of the side bar. */
const maxPreviewColumns = 100;

export class WrittenMessages {
  #all: readonly WrittenMessage[] = [];
  readonly #readings: Promise<Reading>[] = [];
  readonly #partitions = new Set<number>();
  readonly #ignoredKeys = new Set<string>();

  get all(): readonly WrittenMessage[] {
    return this.#all;
  }

  /** Omits the next message with each of these keys. A later copy by the user is collected. */
  ignoreOnce(keys: readonly string[]): void {
    for (const key of keys) this.#ignoredKeys.add(key);
  }

  isFollowing(partition: number): boolean {
    return this.#partitions.has(partition);
  }

  /**
   * Starts to read at the end of each partition that has a leader. Call it again for the other partitions.
   * @throws {KafkaError}
   */
  async follow(service: Pick<ClusterService, 'offsets' | 'read'>): Promise<void> {
    const started = new Promise<Reading>((resolve) => {
      void inBackground(async () => {
        const reading = this.#read(service);
        resolve(reading);
        // The scope must last as long as the reader. The caller of `start` receives a failure.
        await reading.then(({ done }) => done).catch(() => undefined);
      });
    });
    this.#readings.push(started);
    await started;
  }

  async #read(service: Pick<ClusterService, 'offsets' | 'read'>): Promise<Reading> {
    const ends = (await service.offsets([learnTopic])).filter(
      ({ partition }) => !this.isFollowing(partition),
    );
    for (const { partition } of ends) this.#partitions.add(partition);
    const ranges = ends.map(({ partition, high }) => ({ topic: learnTopic, partition, offset: high }));
    return await service.read(
      { ranges },
      {
        onRecords: (records) => {
          const written = records.map(({ partition, offset, key, value, headers }) => ({
            partition,
            offset,
            key: key === null ? null : Buffer.from(key).toString('utf8'),
            value: value && preview(value),
            headers: truncateToWidth(
              headers.map((header) => `${header.key}: ${header.value && preview(header.value)}`).join('\n'),
              maxPreviewColumns,
            ),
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
    await Promise.allSettled(this.#readings.splice(0).map(async (reading) => (await reading).close()));
    this.#partitions.clear();
    this.#all = [];
    this.#ignoredKeys.clear();
  }
}

/** Decodes only the start, because a value can be large. A character has at most 4 bytes. */
function preview(bytes: Uint8Array): string {
  const start = Buffer.from(bytes.subarray(0, 4 * maxPreviewColumns));
  return truncateToWidth(start.toString('utf8'), maxPreviewColumns);
}
