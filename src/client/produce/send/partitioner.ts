/**
 * Chooses partitions like Kafka's Java producer. Keyed records use murmur2 by default. Records without a key
 * stick to one partition until a batch is full (KIP-480). The random source is injected.
 */
import { type HashName, hashFunctions } from '../../../cluster/diagnosis/keyHashes.ts';

/** Kafka's `batch.size`. After this many bytes, records without a key move to another partition. */
const stickyBytes = 16_384;

/** The most common one is first. */
export const partitionerNames = ['murmur2', 'crc32', 'fnv1a', 'kafkajs-legacy', 'murmur2-unsigned'] as const;

export type PartitionerName = (typeof partitionerNames)[number];

const hashByPartitioner: Readonly<Record<PartitionerName, HashName>> = {
  murmur2: 'murmur2',
  crc32: 'CRC32',
  fnv1a: 'FNV-1a',
  'kafkajs-legacy': 'LegacyPartitioner',
  'murmur2-unsigned': 'unsigned murmur2',
};

/** Selects the partitions of a topic's keys. */
export interface KeyRouting {
  readonly partitioner: PartitionerName;
  /** The keys of a compacted topic that are stored in another partition than their hash, by `toKeyName`. */
  readonly keyPartitions?: ReadonlyMap<string, number> | undefined;
  /** True if no hash explains the keys. In a compacted topic, `keyPartitions` then has every located key. */
  readonly isHashUnknown?: boolean;
  /** True if the hash is only the default, because a part of the topic could not be read in time. */
  readonly isUnread?: boolean;
}

export function toKeyName(key: Uint8Array): string {
  return Buffer.from(key).toString('latin1');
}

export function routeKey(key: Uint8Array, partitions: number, routing: KeyRouting | undefined): number {
  return (
    routing?.keyPartitions?.get(toKeyName(key)) ?? partitionForKey(key, partitions, routing?.partitioner)
  );
}

/** Returns the partition for a key. The default matches Java, KafkaJS and franz-go. */
export function partitionForKey(
  key: Uint8Array,
  partitions: number,
  partitioner: PartitionerName = 'murmur2',
): number {
  return hashKey(key, partitioner) % partitions;
}

/** Returns the number whose remainder is the key's partition. */
export function hashKey(key: Uint8Array, partitioner: PartitionerName = 'murmur2'): number {
  return hashFunctions[hashByPartitioner[partitioner]](key);
}

/** Chooses partitions for records without a key. Each producer has one instance per topic. */
export class StickyPartition {
  readonly #random: () => number;
  #current = -1;
  #bytes = 0;

  constructor(random: () => number) {
    this.#random = random;
  }

  next(recordBytes: number, partitions: number): number {
    if (this.#current < 0 || this.#current >= partitions || this.#bytes >= stickyBytes) {
      this.#move(partitions);
    }
    this.#bytes += recordBytes;
    return this.#current;
  }

  /** Ends the current batch, so that the next record goes to a different partition if there is one. */
  endBatch(): void {
    if (this.#bytes > 0) {
      this.#bytes = stickyBytes;
    }
  }

  #move(partitions: number): void {
    const step = this.#current >= 0 ? 1 + Math.floor(this.#random() * (partitions - 1)) : 0;
    const start = this.#current >= 0 ? this.#current : Math.floor(this.#random() * partitions);
    this.#current = (start + step) % partitions;
    this.#bytes = 0;
  }
}
