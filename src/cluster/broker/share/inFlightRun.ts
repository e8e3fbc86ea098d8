/** A run of a share partition's in-flight records, and the transitions between its delivery states. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';
import { ackTypes } from './ackTypes.ts';
import { deliveryStates } from './deliveryStates.ts';
import type { OffsetRun } from './offsetRuns.ts';

/** Consecutive records with the same delivery state. */
export interface InFlightRun extends OffsetRun {
  readonly state: number;
  readonly deliveryCount: number;
  /** The member that holds the records, or that held them before the pending write. */
  readonly memberId: string;
  readonly lockExpiryMs: number;
  /** The ID of the pending write for these records, or 0 if there is none. */
  readonly writeId: number;
  /** The number of records that were acquired together on the first delivery. */
  readonly firstBatchSize: number;
  /** True if a rejection on this leader has caused the dead letter. It is not persisted. */
  readonly isRejected: boolean;
}

/** The limits from the group's configs. */
export interface DeliveryLimits {
  /** `share.delivery.count.limit`: a record that reaches this count is not delivered again. */
  readonly maxDeliveryCount: number;
  /** `share.record.lock.duration.ms` */
  readonly lockDurationMs: number;
  /** `share.partition.max.record.locks` */
  readonly maxRecordLocks: number;
  /** `share.renew.acknowledge.enable` */
  readonly canRenew: boolean;
  /** True if `errors.deadletterqueue.topic.name` is set. */
  readonly hasDeadLetterTopic: boolean;
}

export const unowned = { memberId: '', lockExpiryMs: 0, writeId: 0 };

/** Returns a run of records that have never been delivered. */
export function newRun({ firstOffset, lastOffset }: OffsetRun): InFlightRun {
  return {
    firstOffset,
    lastOffset,
    ...unowned,
    state: deliveryStates.available,
    deliveryCount: 0,
    firstBatchSize: 0,
    isRejected: false,
  };
}

export function isAvailable({ state, writeId }: InFlightRun): boolean {
  return state === deliveryStates.available && writeId === 0;
}

export function isAcquired({ state }: InFlightRun): boolean {
  return state === deliveryStates.acquired;
}

export function isArchiving({ state }: InFlightRun): boolean {
  return state === deliveryStates.archiving;
}

export function canMerge(run: InFlightRun, next: InFlightRun): boolean {
  return (
    run.state === next.state &&
    run.deliveryCount === next.deliveryCount &&
    run.memberId === next.memberId &&
    run.lockExpiryMs === next.lockExpiryMs &&
    run.writeId === next.writeId &&
    run.firstBatchSize === next.firstBatchSize &&
    run.isRejected === next.isRejected
  );
}

/** @throws INVALID_RECORD_STATE unless the member holds the records and no write is pending */
export function checkOwner(run: InFlightRun, memberId: string): void {
  const fail = (message: string): never => {
    throw new ApiError(errorCodes.INVALID_RECORD_STATE, message);
  };
  if (run.writeId !== 0) {
    fail('The record state is invalid. The acknowledgement of delivery could not be completed.');
  }
  if (!isAcquired(run)) fail('The batch cannot be acknowledged. The batch is not in the acquired state.');
  if (run.memberId !== memberId) fail('Member is not the owner of batch record');
}

/** @throws INVALID_RECORD_STATE if the group does not allow lock renewal */
export function renewLock(
  run: InFlightRun,
  { canRenew, lockDurationMs }: DeliveryLimits,
  now: number,
): InFlightRun {
  if (canRenew) return { ...run, lockExpiryMs: now + lockDurationMs };
  const message = 'Renewing acquisition locks is not enabled for the group.';
  throw new ApiError(errorCodes.INVALID_RECORD_STATE, message);
}

export function stateAfter(type: number, run: InFlightRun, limits: DeliveryLimits): number {
  if (type === ackTypes.accept) return deliveryStates.acknowledged;
  if (type === ackTypes.release) return releasedState(run, limits);
  return type === ackTypes.reject ? failedState(limits) : deliveryStates.archived;
}

export function releasedState({ deliveryCount }: InFlightRun, limits: DeliveryLimits): number {
  return deliveryCount >= limits.maxDeliveryCount ? failedState(limits) : deliveryStates.available;
}

function failedState({ hasDeadLetterTopic }: DeliveryLimits): number {
  return hasDeadLetterTopic ? deliveryStates.archiving : deliveryStates.archived;
}
