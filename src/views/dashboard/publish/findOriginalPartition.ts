/** Finds the partition of a draft that was made from a message of a compacted topic. */
import type { Draft } from './publishRequests.ts';

/** Returns undefined if the draft has another origin, or if its topic or its key has changed. */
export function findOriginalPartition({ original, topic, key, keyFormat }: Draft): number | undefined {
  const isSameKey = original?.topic === topic && original.key === key && original.keyFormat === keyFormat;
  return isSameKey ? original.partition : undefined;
}
