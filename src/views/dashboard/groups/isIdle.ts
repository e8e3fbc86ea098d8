/** Defines an idle consumer for Groups and Cluster. */
import type { ConsumerRow } from './groupsProtocol.ts';

/** Returns true if the consumer has no partitions and no standby or warm-up tasks. */
export function isIdle({ partitions, otherTopicPartitions, tasks }: ConsumerRow): boolean {
  const passiveTasks = tasks === null ? 0 : tasks.standby.length + tasks.warmup.length;
  return partitions.length + otherTopicPartitions + passiveTasks === 0;
}
