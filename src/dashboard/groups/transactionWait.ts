/**
 * Detects a group that has read all messages up to the last stable offset and is waiting for an open
 * transaction. This diagnosis is more useful than one that only reports the group's lag.
 */
import { type BlockedPartition, findBlockedPartition } from '../../clusters/live/transactionSnapshot.ts';
import type { GroupDiagnosis, GroupSnapshot } from '../dashboardProtocol.ts';

/** The diagnoses that take precedence over an open transaction. */
const higherPriorityKinds: ReadonlySet<GroupDiagnosis['kind']> = new Set([
  'rebalancing',
  'killed',
  'beyondEnd',
  'neverCommitted',
  'noConsumers',
]);

export function withTransactionWait(
  group: GroupSnapshot,
  blockedPartitions: readonly BlockedPartition[],
): GroupSnapshot {
  const partitions = group.partitions.map((row) => ({ ...row, topic: group.topic }));
  const blockedPartition = higherPriorityKinds.has(group.diagnosis.kind)
    ? undefined
    : findBlockedPartition(partitions, blockedPartitions);
  if (blockedPartition === undefined) return group;
  const { partition, transactionalId, ageSeconds } = blockedPartition;
  return {
    ...group,
    diagnosis: { kind: 'waitingForTransaction', partition, transactionalId, seconds: ageSeconds },
  };
}
