/** Predicts the partitions of a key. A producer can choose any other partition, too. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { hashKey, hashNames } from '../../cluster/diagnosis/keyHashes.ts';

/**
 * Returns the `firstPartitions` of a scan: the choices of Java's partitioner, and then those of the others.
 * @param partitionCounts the number of partitions by topic
 * @param encodings the bytes that the key may have
 */
export function findKeyPartitions(
  partitionCounts: ReadonlyMap<string, number>,
  encodings: readonly Uint8Array[],
): readonly (readonly TopicPartition[])[] {
  const hashes = encodings.map(hashKey);
  return [hashNames.slice(0, 1), hashNames.slice(1)].map((names) =>
    [...partitionCounts].flatMap(([topic, count]) => {
      const partitions = new Set(names.flatMap((name) => hashes.map((hash) => hash[name] % count)));
      return [...partitions].map((partition) => ({ topic, partition }));
    }),
  );
}

/** Returns the key as UTF-8, and a whole number also as Kafka's long and integer serializers write it. */
export function listKeyEncodings(key: string): readonly Uint8Array[] {
  const text = Buffer.from(key);
  if (!/^-?\d{1,19}$/.test(key)) return [text];
  const number = BigInt(key);
  const long = Buffer.alloc(8);
  long.writeBigInt64BE(BigInt.asIntN(64, number));
  return number === BigInt.asIntN(32, number) ? [text, long, long.subarray(4)] : [text, long];
}
