/** Identifies a partition by its topic's name. The brokers use topic IDs (`broker/partitionKey.ts`). */

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Returns a map key for a partition. Topic names cannot contain a slash. */
export function partitionKey(topic: string, partition: number): string {
  return `${topic}/${partition}`;
}

export function toPartitionKey({ topic, partition }: TopicPartition): string {
  return partitionKey(topic, partition);
}
