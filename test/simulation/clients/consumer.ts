/** A consumer without a group that reads every partition of a topic from the start. */
import type { ClientHost } from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { PartitionReader } from './partitionReader.ts';
import { WireClient } from './wireClient.ts';

export class Consumer {
  readonly #readers: readonly PartitionReader[];
  readonly #clients: WireClient[] = [];

  constructor(host: ClientHost, name: string, topic: string, partitions: number) {
    this.#readers = Array.from({ length: partitions }, (_, partition) => {
      // Each partition has its own connection, because a long poll blocks the requests behind it.
      const client = new WireClient(host.network, `${name}/${partition}`);
      this.#clients.push(client);
      const metadata = new MetadataCache(host, client, [topic]);
      return new PartitionReader(host, { topic, partition, from: 0, client, metadata });
    });
  }

  start(): void {
    for (const reader of this.#readers) reader.start();
  }

  close(): void {
    for (const reader of this.#readers) reader.close();
    for (const client of this.#clients) client.close();
  }

  /** The next offset to read in each partition. */
  get positions(): readonly number[] {
    return this.#readers.map(({ position }) => position);
  }
}
