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

export interface Producer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface Transaction extends Producer {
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

export type Transition =
  | { readonly next: Transaction; readonly error?: undefined }
  | { readonly next?: undefined; readonly error: number };

/** The last one serves to fence a producer, and is never given out. */
const lastEpoch = 0x7fff;
const none: PartitionsByTopic = new Map();

export function newTransaction(transactionalId: string, producerId: number): Transaction {
  return {
    transactionalId,
    producerId,
    producerEpoch: -1,
    previousProducerId: -1,
    nextProducerId: -1,
    previousEpoch: -1,
    timeoutMs: 0,
    state: 'Empty',
    partitions: none,
    startedAt: -1,
    updatedAt: -1,
    version: 0,
  };
}

export function isExhausted({ producerEpoch }: Pick<Producer, 'producerEpoch'>): boolean {
  return producerEpoch >= lastEpoch - 1;
}

/**
 * A producer begins, or begins anew after an error.
 * @param expected what it believes to be; undefined for a new one
 * @param newProducerId where the epochs are exhausted
 */
export function initialised(
  known: Transaction,
  expected: Producer | undefined,
  timeoutMs: number,
  now: number,
  newProducerId: number | undefined,
): Transition {
  if (expected !== undefined && !mayBe(known, expected)) return { error: errorCodes.PRODUCER_FENCED };
  const fresh = {
    ...known,
    state: 'Empty',
    partitions: none,
    startedAt: -1,
    updatedAt: now,
    timeoutMs,
  } as const;
  const isCurrent = expected?.producerEpoch === known.producerEpoch;
  if (newProducerId !== undefined && isExhausted(known) && (expected === undefined || isCurrent)) {
    const previousEpoch = expected === undefined ? -1 : known.producerEpoch;
    const { producerId: previousProducerId } = known;
    return {
      next: { ...fresh, producerId: newProducerId, producerEpoch: 0, previousProducerId, previousEpoch },
    };
  }
  const producerEpoch = known.producerEpoch + 1;
  if (expected === undefined) return { next: { ...fresh, producerEpoch, previousEpoch: -1 } };
  if (known.producerEpoch === -1 || isCurrent) {
    return { next: { ...fresh, producerEpoch, previousEpoch: known.producerEpoch } };
  }
  // It has not heard of the last bump: nobody else has asked since, or that would have forgotten its epoch.
  if (expected.producerEpoch === known.previousEpoch) return { next: fresh };
  return { error: errorCodes.PRODUCER_FENCED };
}

function mayBe(known: Transaction, expected: Producer): boolean {
  if (known.producerEpoch === -1 || expected.producerId === known.producerId) return true;
  return expected.producerId === known.previousProducerId && isExhausted(expected);
}

/** The transaction writes to these partitions, too; it begins with the first. */
export function withPartitions(
  known: Transaction,
  added: PartitionsByTopic,
  now: number,
  version: number,
): Transaction {
  const isOngoing = known.state === 'Ongoing';
  const partitions = new Map(isOngoing ? known.partitions : none);
  for (const [topic, indexes] of added) {
    partitions.set(topic, new Set([...(partitions.get(topic) ?? []), ...indexes]));
  }
  const startedAt = isOngoing ? known.startedAt : now;
  return { ...known, state: 'Ongoing', partitions, startedAt, updatedAt: now, version };
}

export function includes({ partitions }: Transaction, topic: string, index: number): boolean {
  return partitions.get(topic)?.has(index) === true;
}

/**
 * It is decided how the transaction ends; markers are to follow.
 * @param version of the client that ends it; from 2 on the next transaction has another epoch
 * @param nextProducerId where there is none left
 */
export function prepared(
  known: Transaction,
  { isCommit, version }: { readonly isCommit: boolean; readonly version: number },
  now: number,
  nextProducerId = -1,
): Transaction {
  const bump =
    version >= 2 ? { producerEpoch: known.producerEpoch + 1, previousEpoch: known.producerEpoch } : {};
  // Without a partition there was no beginning.
  const startedAt = known.state === 'Ongoing' ? known.startedAt : now;
  const partitions = known.state === 'Ongoing' ? known.partitions : none;
  const state = isCommit ? 'PrepareCommit' : 'PrepareAbort';
  return { ...known, ...bump, state, startedAt, partitions, updatedAt: now, version, nextProducerId };
}

/**
 * Another producer takes over, or this one has been silent for too long: its epoch is over, and so is its
 * transaction.
 */
export function fenced(known: Transaction, now: number): Transaction {
  const producerEpoch = Math.min(known.producerEpoch + 1, lastEpoch);
  return { ...known, producerEpoch, previousEpoch: -1, state: 'PrepareAbort', updatedAt: now, version: 0 };
}

/** Every partition has its marker. */
export function completed(known: Transaction, now: number): Transaction {
  const state = known.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort';
  const previous = known.nextProducerId === -1 ? {} : { previousProducerId: known.producerId };
  return {
    ...known,
    ...nextProducer(known),
    ...previous,
    nextProducerId: -1,
    state,
    partitions: none,
    updatedAt: now,
  };
}

/** What the next transaction is written with. */
export function nextProducer({ producerId, producerEpoch, nextProducerId }: Transaction): Producer {
  return nextProducerId === -1
    ? { producerId, producerEpoch }
    : { producerId: nextProducerId, producerEpoch: 0 };
}

export function isIdle({ state }: Transaction): boolean {
  return state === 'Empty' || state === 'CompleteCommit' || state === 'CompleteAbort';
}
