/**
 * Maps a group to its partition of `__consumer_offsets`, and thus to its coordinator. The result must match
 * Kafka's Java implementation.
 */

export const offsetsTopicName = '__consumer_offsets';

/** The configs with which the offsets topic is created. They override the broker defaults. */
export const offsetsTopicConfigs: readonly { readonly name: string; readonly value: string }[] = [
  { name: 'cleanup.policy', value: 'compact' },
  { name: 'compression.type', value: 'producer' },
  { name: 'segment.bytes', value: '104857600' },
];

/** Computes Java's `String.hashCode` over the UTF-16 code units of the text. */
export function javaStringHash(text: string): number {
  let hash = 0;
  for (let index = 0; index < text.length; index++) hash = (Math.imul(hash, 31) + text.charCodeAt(index)) | 0;
  return hash;
}

/**
 * Returns the partition of `__consumer_offsets` or `__transaction_state` that stores a key.
 * @param key a group ID or a transactional ID
 * @param partitionCount the number of partitions of the topic
 */
export function coordinatorPartition(key: string, partitionCount: number): number {
  const hash = javaStringHash(key);
  // The absolute value of the smallest 32-bit integer overflows, so Kafka maps it to 0.
  return (hash === -(2 ** 31) ? 0 : Math.abs(hash)) % partitionCount;
}
