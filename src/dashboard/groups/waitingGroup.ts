/**
 * A group that has read all that it may, and waits for an open transaction: that explains more than its lag
 * does. Pure.
 */
import { type HeldPartition, waitOf } from '../../clusters/live/transactionReading.ts';
import type { GroupDiagnosis, GroupSnapshot } from '../panelProtocol.ts';

/** What is worse, or must come first. */
const higherPriorityKinds: ReadonlySet<GroupDiagnosis['kind']> = new Set([
  'rebalancing',
  'killed',
  'beyondEnd',
  'neverCommitted',
  'nobodyReads',
]);

export function withTransactionWait(group: GroupSnapshot, held: readonly HeldPartition[]): GroupSnapshot {
  const partitions = group.partitions.map((row) => ({ ...row, topic: group.topic }));
  const wait = higherPriorityKinds.has(group.diagnosis.kind) ? undefined : waitOf(partitions, held);
  if (wait === undefined) return group;
  const { partition, transactionalId, seconds } = wait;
  return { ...group, diagnosis: { kind: 'waits', partition, transactionalId, seconds } };
}
