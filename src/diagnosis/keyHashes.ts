/** The default partitioners of client libraries. */
import { murmur2 } from '../protocol/murmur2.ts';

/** The most common one is first. */
export const hashNames = ['murmur2', 'CRC32', 'FNV-1a'] as const;

export type HashName = (typeof hashNames)[number];

export type KeyHashes = Readonly<Record<HashName, number>>;

/** Returns the numbers that each partitioner divides by the partition count. */
export function hashKey(key: Uint8Array): KeyHashes {
  return {
    // Java, KafkaJS and franz-go
    murmur2: murmur2(key) & 0x7fffffff,
    // librdkafka
    CRC32: crc32(key),
    // Sarama and kafka-go
    'FNV-1a': Math.abs(fnv1a(key)),
  };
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
