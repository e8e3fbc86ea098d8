/**
 * Computes the replica lists for starting, completing and reverting a partition reassignment (Kafka's
 * PartitionReassignmentReplicas and PartitionReassignmentRevert).
 */
import type { PartitionRegistration } from './metadataImage.ts';

type Assignment = Pick<PartitionRegistration, 'replicas' | 'removingReplicas' | 'addingReplicas' | 'isr'>;

/** The assignment after a reassignment is cancelled. */
export interface RevertedAssignment {
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** True if no remaining replica is in sync, so reverting can lose records. */
  readonly unclean: boolean;
}

export function isReassigning({
  removingReplicas,
  addingReplicas,
}: Pick<Assignment, 'removingReplicas' | 'addingReplicas'>): boolean {
  return removingReplicas.length > 0 || addingReplicas.length > 0;
}

/** Returns the assignment during a reassignment: the target replicas, followed by those being removed. */
export function reassignmentTo(
  current: readonly number[],
  target: readonly number[],
): Pick<Assignment, 'replicas' | 'removingReplicas' | 'addingReplicas'> {
  const difference = (from: readonly number[], others: readonly number[]): number[] =>
    from.filter((replica) => !others.includes(replica)).sort((a, b) => a - b);
  const removingReplicas = difference(current, target);
  return {
    replicas: [...target, ...removingReplicas],
    removingReplicas,
    addingReplicas: difference(target, current),
  };
}

/**
 * Completes a reassignment by dropping `removingReplicas`, if all other replicas are in sync. Otherwise
 * returns the assignment unchanged.
 */
export function completeReassignment(assignment: Assignment): Assignment {
  if (!isReassigning(assignment)) return assignment;
  const isRetained = (replica: number): boolean => !assignment.removingReplicas.includes(replica);
  const isr = assignment.isr.filter(isRetained);
  const replicas = assignment.replicas.filter(isRetained);
  const isComplete = isr.length > 0 && replicas.every((replica) => isr.includes(replica));
  return isComplete ? { replicas, isr, removingReplicas: [], addingReplicas: [] } : assignment;
}

/** Returns the replicas from before the reassignment, and an ISR that contains only those replicas. */
export function revertReassignment({ replicas, addingReplicas, isr }: Assignment): RevertedAssignment {
  const original = replicas.filter((replica) => !addingReplicas.includes(replica));
  const remaining = isr.filter((replica) => !addingReplicas.includes(replica));
  return remaining.length > 0
    ? { replicas: original, isr: remaining, unclean: false }
    : { replicas: original, isr: original.slice(0, 1), unclean: true };
}
