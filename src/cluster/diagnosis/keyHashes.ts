/** The default partitioners of client libraries. */
import { murmur2 } from '../../formats/protocol/murmur2.ts';

/** The most common one is first. */
export const hashNames = ['murmur2', 'CRC32', 'FNV-1a', 'LegacyPartitioner', 'unsigned murmur2'] as const;

export type HashName = (typeof hashNames)[number];

export type KeyHashes = Readonly<Record<HashName, number>>;

/** Each function returns the number that its partitioner divides by the partition count. */
export const hashFunctions: Readonly<Record<HashName, (key: Uint8Array) => number>> = {
  // Java, KafkaJS, kafka-python, aiokafka and franz-go
  murmur2: (key) => murmur2(key) & 0x7fffffff,
  // librdkafka
  CRC32: crc32,
  // Sarama and kafka-go
  'FNV-1a': (key) => Math.abs(fnv1a(key)),
  // The default of KafkaJS 1, and an option of KafkaJS 2
  LegacyPartitioner: (key) => legacyMurmur2(key) & 0x7fffffff,
  // @platformatic/kafka
  'unsigned murmur2': (key) => murmur2(key) >>> 0,
};

export function hashKey(key: Uint8Array): KeyHashes {
  const hashes = {} as Record<HashName, number>;
  for (const name of hashNames) hashes[name] = hashFunctions[name](key);
  return hashes;
}

/**
 * murmur2 with the two defects of KafkaJS 1. It multiplies floating-point numbers, which loses the low bits,
 * and it mixes an incomplete last block twice.
 */
function legacyMurmur2(bytes: Uint8Array): number {
  const multiplier = 0x5bd1e995;
  let hash = 0x9747b28c ^ bytes.length;
  let block = 0;
  for (let start = 0; start < bytes.length; start += 4) {
    block = bytes.subarray(start, start + 4).reduce((sum, byte, index) => sum | (byte << (8 * index)), 0);
    const product = block * multiplier;
    hash = (hash * multiplier) ^ ((product ^ (product >>> 24)) * multiplier);
  }
  if (bytes.length % 4 > 0) hash = (hash ^ block) * multiplier;
  hash = (hash ^ (hash >>> 13)) * multiplier;
  return hash ^ (hash >>> 15);
}

/** CRC-32 with the IEEE polynomial. Record batches use another one. */
function crc32(bytes: Uint8Array): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (-(crc & 1) & 0xedb88320);
  }
  return ~crc >>> 0;
}

/** Returns a signed 32-bit number. */
function fnv1a(bytes: Uint8Array): number {
  return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5 | 0);
}
