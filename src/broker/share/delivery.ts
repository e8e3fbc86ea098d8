/**
 * What can become of a record that a share group reads, in Kafka's numbers (`DeliveryState` of the share
 * messages).
 */

export const deliveryStates = {
  /** Nobody has it: it is for whoever comes next. */
  available: 0,
  /** A member has it, for a time. This is never written down. */
  acquired: 1,
  acknowledged: 2,
  /** Rejected, or delivered too often, or there is no such record. */
  archived: 4,
} as const;

/** Whether the group is done with a record. */
export function isTerminalState(state: number): boolean {
  return state === deliveryStates.acknowledged || state === deliveryStates.archived;
}

/** What is written down of records. */
export interface StateBatch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryState: number;
  readonly deliveryCount: number;
}
