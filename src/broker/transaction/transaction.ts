/**
 * What a coordinator knows of one transactional id, and how that may change: Kafka's TransactionMetadata, as
 * plain data. Pure. Each function gives the next state, or the error of the wire.
 */
import { errorCodes } from '../../protocol/errors.ts';

/** As Kafka names them; where they stand is their number in the log. */
export const transactionStates = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
] as const;

export type TransactionState = (typeof transactionStates)[number];

export interface ProducerIdAndEpoch {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface TransactionMetadata extends ProducerIdAndEpoch {
  readonly transactionalId: string;
  /** Before the last change of the producer id; -1 when there was none. */
  readonly previousProducerId: number;
  /** Of the next transaction, once this one is over and its epochs are exhausted; else -1. */
  readonly nextProducerId: number;
  /**
   * Before the last bump that its producer has asked for: one that asks again has not heard of it. Else -1.
   */
  readonly previousEpoch: number;
  readonly timeoutMs: number;
  readonly state: TransactionState;
  readonly partitions: PartitionsByTopic;
  /** Milliseconds since the epoch; -1 while there is no transaction. */
  readonly startedAt: number;
  readonly updatedAt: number;
  /**
   * Kafka's `transaction.version` as the producer has it: from 2 on each transaction has an epoch of its own
   * (KIP-890).
   */
  readonly version: number;
}

export type PartitionsByTopic = ReadonlyMap<string, ReadonlySet<number>>;

export type TransitionResult =
  | { readonly next: TransactionMetadata; readonly error?: undefined }
  | { readonly next?: undefined; readonly error: number };

/** The last one serves to fence a producer, and is never given out. */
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
 * A producer begins, or begins anew after an error.
 * @param expected what it believes to be; undefined for a new one
 * @param newProducerId where the epochs are exhausted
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
  // It has not heard of the last bump: nobody else has asked since, or that would have forgotten its epoch.
  if (expected.producerEpoch === current.previousEpoch) return { next: reset };
  return { error: errorCodes.PRODUCER_FENCED };
}

function isValidProducerId(current: TransactionMetadata, expected: ProducerIdAndEpoch): boolean {
  if (current.producerEpoch === -1 || expected.producerId === current.producerId) return true;
  return expected.producerId === current.previousProducerId && isEpochExhausted(expected);
}

/** The transaction writes to these partitions, too; it begins with the first. */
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

/**
 * It is decided how the transaction ends; markers are to follow.
 * @param version of the client that ends it; from 2 on the next transaction has another epoch
 * @param nextProducerId where there is none left
 */
export function prepareAbortOrCommit(
  current: TransactionMetadata,
  { isCommit, version }: { readonly isCommit: boolean; readonly version: number },
  now: number,
  nextProducerId = -1,
): TransactionMetadata {
  const bump =
    version >= 2 ? { producerEpoch: current.producerEpoch + 1, previousEpoch: current.producerEpoch } : {};
  // Without a partition there was no beginning.
  const startedAt = current.state === 'Ongoing' ? current.startedAt : now;
  const partitions = current.state === 'Ongoing' ? current.partitions : noPartitions;
  const state = isCommit ? 'PrepareCommit' : 'PrepareAbort';
  return { ...current, ...bump, state, startedAt, partitions, updatedAt: now, version, nextProducerId };
}

/**
 * Another producer takes over, or this one has been silent for too long: its epoch is over, and so is its
 * transaction.
 */
export function prepareFenceProducer(current: TransactionMetadata, now: number): TransactionMetadata {
  const producerEpoch = Math.min(current.producerEpoch + 1, maxEpoch);
  return { ...current, producerEpoch, previousEpoch: -1, state: 'PrepareAbort', updatedAt: now, version: 0 };
}

/** Every partition has its marker. */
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

/** What the next transaction is written with. */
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
