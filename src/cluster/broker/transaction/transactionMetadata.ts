/**
 * The state of a transactional ID and its transitions, like Kafka's TransactionMetadata. The functions are
 * pure and return the next state or an error code.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { transactionStates } from '../../../formats/protocol/messages/transactionLogRecord.ts';

export type TransactionState = (typeof transactionStates)[number];

export interface ProducerIdAndEpoch {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface TransactionMetadata extends ProducerIdAndEpoch {
  readonly transactionalId: string;
  /** The producer ID before its last change, or -1. */
  readonly previousProducerId: number;
  /**
   * The new producer ID for the next transaction, if the current producer ID has reached its maximum epoch.
   * Otherwise -1.
   */
  readonly nextProducerId: number;
  /**
   * The producer epoch before the last epoch bump, or -1 if the bump has fenced that producer permanently.
   * InitProducerId with this epoch returns the current one.
   */
  readonly previousEpoch: number;
  readonly timeoutMs: number;
  readonly state: TransactionState;
  readonly partitions: PartitionsByTopic;
  /** The start time in epoch milliseconds, or -1 if there is no transaction. */
  readonly startedAt: number;
  readonly updatedAt: number;
  /** The producer's `transaction.version`. From version 2, every transaction has its own epoch (KIP-890). */
  readonly version: number;
}

export type PartitionsByTopic = ReadonlyMap<string, ReadonlySet<number>>;

export type TransitionResult =
  | { readonly next: TransactionMetadata; readonly error?: undefined }
  | { readonly next?: undefined; readonly error: number };

/** The highest epoch is reserved for fencing and is never given to a producer. */
const maxEpoch = 0x7fff;
const noPartitions: PartitionsByTopic = new Map();

export function newTransaction(transactionalId: string, producerId: number): TransactionMetadata {
  return {
    transactionalId,
    producerId,
    producerEpoch: -1,
    previousProducerId: -1,
    nextProducerId: -1,
    previousEpoch: -1,
    timeoutMs: 0,
    state: 'Empty',
    partitions: noPartitions,
    startedAt: -1,
    updatedAt: -1,
    version: 0,
  };
}

export function isEpochExhausted({ producerEpoch }: Pick<ProducerIdAndEpoch, 'producerEpoch'>): boolean {
  return producerEpoch >= maxEpoch - 1;
}

/**
 * Returns the state after InitProducerId, which a producer sends at startup and to recover from an error.
 * @param expected the producer's current ID and epoch, or undefined for a new producer
 * @param newProducerId the ID to use if the epochs are exhausted
 */
export function prepareInitProducerId(
  current: TransactionMetadata,
  expected: ProducerIdAndEpoch | undefined,
  timeoutMs: number,
  now: number,
  newProducerId: number | undefined,
): TransitionResult {
  if (expected !== undefined && !isValidProducerId(current, expected))
    return { error: errorCodes.PRODUCER_FENCED };
  const reset = {
    ...current,
    state: 'Empty',
    partitions: noPartitions,
    startedAt: -1,
    updatedAt: now,
    timeoutMs,
  } as const;
  const isCurrent = expected?.producerEpoch === current.producerEpoch;
  if (newProducerId !== undefined && isEpochExhausted(current) && (expected === undefined || isCurrent)) {
    const previousEpoch = expected === undefined ? -1 : current.producerEpoch;
    const { producerId: previousProducerId } = current;
    return {
      next: { ...reset, producerId: newProducerId, producerEpoch: 0, previousProducerId, previousEpoch },
    };
  }
  const producerEpoch = current.producerEpoch + 1;
  if (expected === undefined) return { next: { ...reset, producerEpoch, previousEpoch: -1 } };
  if (current.producerEpoch === -1 || isCurrent) {
    return { next: { ...reset, producerEpoch, previousEpoch: current.producerEpoch } };
  }
  // The producer is retrying the request that caused the last epoch bump, or its transaction has timed out.
  // No other producer has been initialized since, because that would have reset `previousEpoch`.
  if (expected.producerEpoch === current.previousEpoch) return { next: reset };
  return { error: errorCodes.PRODUCER_FENCED };
}

function isValidProducerId(current: TransactionMetadata, expected: ProducerIdAndEpoch): boolean {
  if (current.producerEpoch === -1 || expected.producerId === current.producerId) return true;
  return expected.producerId === current.previousProducerId && isEpochExhausted(expected);
}

/** Adds partitions to the transaction. The first partition starts it. */
export function prepareAddPartitions(
  current: TransactionMetadata,
  added: PartitionsByTopic,
  now: number,
  version: number,
): TransactionMetadata {
  const isOngoing = current.state === 'Ongoing';
  const partitions = new Map(isOngoing ? current.partitions : noPartitions);
  for (const [topic, indexes] of added) {
    partitions.set(topic, new Set([...(partitions.get(topic) ?? []), ...indexes]));
  }
  const startedAt = isOngoing ? current.startedAt : now;
  return { ...current, state: 'Ongoing', partitions, startedAt, updatedAt: now, version };
}

export function hasPartition({ partitions }: TransactionMetadata, topic: string, index: number): boolean {
  return partitions.get(topic)?.has(index) === true;
}

export interface TransactionOutcome {
  readonly isCommit: boolean;
  /** The `transaction.version` of the client, or of the cluster if the coordinator aborts the transaction. */
  readonly version: number;
  /** True if the transaction has timed out, or another producer takes over the transactional ID. */
  readonly fencesProducer?: boolean;
}

/**
 * Returns the PrepareCommit or PrepareAbort state, after which the markers are written.
 * @param nextProducerId the ID to use if the epochs are exhausted
 */
export function prepareAbortOrCommit(
  current: TransactionMetadata,
  outcome: TransactionOutcome,
  now: number,
  nextProducerId = -1,
): TransactionMetadata {
  const { isCommit, version } = outcome;
  // A transaction without partitions has no start time yet.
  const startedAt = current.state === 'Ongoing' ? current.startedAt : now;
  const partitions = current.state === 'Ongoing' ? current.partitions : noPartitions;
  const state = isCommit ? 'PrepareCommit' : 'PrepareAbort';
  return {
    ...current,
    ...getEpochsAfter(current, outcome),
    state,
    startedAt,
    partitions,
    updatedAt: now,
    version,
    nextProducerId,
  };
}

/**
 * From version 2, each transaction ends with an epoch bump. The producer can then obtain the new epoch with
 * its previous one, also after a timeout. Before version 2, only fencing bumps the epoch, and it is final.
 */
function getEpochsAfter(
  { producerEpoch, previousEpoch }: TransactionMetadata,
  { version, fencesProducer }: TransactionOutcome,
): Pick<TransactionMetadata, 'producerEpoch' | 'previousEpoch'> {
  const bumpedEpoch = Math.min(producerEpoch + 1, maxEpoch);
  if (version >= 2) return { producerEpoch: bumpedEpoch, previousEpoch: producerEpoch };
  if (fencesProducer === true) return { producerEpoch: bumpedEpoch, previousEpoch: -1 };
  return { producerEpoch, previousEpoch };
}

/** Returns the state after all markers are written. */
export function prepareComplete(current: TransactionMetadata, now: number): TransactionMetadata {
  const state = current.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort';
  const previous = current.nextProducerId === -1 ? {} : { previousProducerId: current.producerId };
  return {
    ...current,
    ...nextProducer(current),
    ...previous,
    nextProducerId: -1,
    state,
    partitions: noPartitions,
    updatedAt: now,
  };
}

/** Returns the producer ID and epoch for the next transaction. */
export function nextProducer({
  producerId,
  producerEpoch,
  nextProducerId,
}: TransactionMetadata): ProducerIdAndEpoch {
  return nextProducerId === -1
    ? { producerId, producerEpoch }
    : { producerId: nextProducerId, producerEpoch: 0 };
}

export function isIdle({ state }: TransactionMetadata): boolean {
  return state === 'Empty' || state === 'CompleteCommit' || state === 'CompleteAbort';
}
