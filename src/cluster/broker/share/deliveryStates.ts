/** The delivery states of a record in a share group, with Kafka's `DeliveryState` values. */

export const deliveryStates = {
  /** Any member can acquire the record. */
  available: 0,
  /** A member holds a time-limited lock on the record. This state is never persisted. */
  acquired: 1,
  acknowledged: 2,
  /** The record has failed, and its dead letter is not written yet (KIP-1191). */
  archiving: 3,
  /** The record was rejected, reached the delivery limit, or does not exist. */
  archived: 4,
} as const;

/** Returns true if a record in this state needs no further work. */
export function isTerminalState(state: number): boolean {
  return state === deliveryStates.acknowledged || state === deliveryStates.archived;
}

/** The persisted state of a range of records. */
export interface StateBatch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryState: number;
  readonly deliveryCount: number;
}
