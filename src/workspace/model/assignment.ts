/** The user's choice of the service to which a group or client belongs. It overrides the analysis. */

export interface AssignmentTarget {
  readonly kind: 'group' | 'client';
  readonly id: string;
  /** Limits a client to one topic, because unrelated programs share a default client ID. */
  readonly topic?: string | undefined;
}

export interface Assignment extends AssignmentTarget {
  /** The name of the service. */
  readonly service: string;
}

export function findAssignment<Item extends AssignmentTarget>(
  assignments: readonly Item[],
  { kind, id, topic }: AssignmentTarget,
): Item | undefined {
  return assignments.find((item) => item.kind === kind && item.id === id && (item.topic ?? topic) === topic);
}
