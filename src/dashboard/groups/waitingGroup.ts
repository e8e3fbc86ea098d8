/**
 * A group that has read all that it may, and waits for an open transaction: that explains more than its lag
 * does. Pure.
 */
import { type HeldPartition, waitOf } from '../../clusters/live/transactionReading.ts';
import type { GroupSnapshot, Reading } from '../panelProtocol.ts';

/** What is worse, or must come first. */
const worse: ReadonlySet<Reading['kind']> = new Set([
  'rebalancing',
  'killed',
  'beyondEnd',
  'neverCommitted',
  'nobodyReads',
]);

export function withWait(group: GroupSnapshot, held: readonly HeldPartition[]): GroupSnapshot {
  const partitions = group.partitions.map((one) => ({ ...one, topic: group.topic }));
  const wait = worse.has(group.reading.kind) ? undefined : waitOf(partitions, held);
  if (wait === undefined) return group;
  const { partition, transactionalId, seconds } = wait;
  return { ...group, reading: { kind: 'waits', partition, transactionalId, seconds } };
}
