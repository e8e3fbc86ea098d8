/**
 * Before a producer's first write of a transaction to a partition, the partition's leader asks the
 * coordinator (KIP-890): without that, a message that was long on its way could open a transaction that
 * nobody ends.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { addPartitionsToTxnApi } from '../../protocol/messages/addPartitionsToTxn.ts';
import type { Encodable } from '../../protocol/schema.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import { coordinatorPartition } from '../group/coordinatorPartition.ts';
import { transactionTopicName } from '../internalTopics.ts';
import type { Peers } from '../peers.ts';
import type { Partition } from '../replica/partition.ts';
import type { Producer } from './transaction.ts';

export interface TransactionalWrite extends Producer {
  readonly transactionalId: string;
  /** Those that the producer has not written to in this transaction, as far as they know. */
  partitions(): readonly Partition[];
  /** The producer does not tell the coordinator itself: it is told now. */
  readonly adds: boolean;
  /** It has to wait: bytes that belong to the connection are to be copied. */
  keep?(): void;
}

/** Why a partition may not be written to, by its key. */
export type Refusals = ReadonlyMap<string, number>;

interface Question {
  readonly producerId: number;
  /** Partitions in which the transaction has ended meanwhile. */
  readonly ended: Set<string>;
}

type Response = Encodable<typeof addPartitionsToTxnApi.response>;

const requestTimeoutMs = 5_000;
const none: Refusals = new Map();

export class TransactionalWrites {
  readonly #image: MetadataImage;
  readonly #peers: Peers;
  readonly #questions = new Set<Question>();
  /** By producer: a write waits for the ones before it, or its sequence would come too early. */
  readonly #waiting = new Map<number, (() => void)[]>();

  constructor(image: MetadataImage, peers: Peers) {
    this.#image = image;
    this.#peers = peers;
  }

  /** Calls back at once unless somebody has to be asked. */
  admit(write: TransactionalWrite, proceed: (refusals: Refusals) => void): void {
    const waiting = this.#waiting.get(write.producerId);
    if (waiting !== undefined) {
      write.keep?.();
      waiting.push(() => this.admit(write, proceed));
      return;
    }
    const partitions = write.partitions();
    if (partitions.length === 0) {
      proceed(none);
      return;
    }
    write.keep?.();
    this.#waiting.set(write.producerId, []);
    this.#ask(write, partitions, (refusals) => {
      const next = this.#waiting.get(write.producerId) ?? [];
      this.#waiting.delete(write.producerId);
      proceed(refusals);
      for (const run of next) run();
    });
  }

  /** The answer to a question that is under way came too late. */
  ended(partition: Partition, producerId: number): void {
    for (const question of this.#questions) {
      if (question.producerId === producerId) question.ended.add(partition.key);
    }
  }

  #ask(
    write: TransactionalWrite,
    partitions: readonly Partition[],
    done: (refusals: Refusals) => void,
  ): void {
    const { transactionalId, producerId, producerEpoch, adds } = write;
    const topic = this.#image.topicsByName.get(transactionTopicName);
    const index = coordinatorPartition(transactionalId, topic?.partitions.length ?? 1);
    const coordinator = topic?.partitions[index]?.leader ?? -1;
    const refuseAll = (error: number): Refusals => new Map(partitions.map(({ key }) => [key, error]));
    if (coordinator < 0) {
      done(refuseAll(errorCodes.NOT_ENOUGH_REPLICAS));
      return;
    }
    const question: Question = { producerId, ended: new Set() };
    this.#questions.add(question);
    const transaction = {
      transactionalId,
      producerId,
      producerEpoch,
      verifyOnly: !adds,
      topics: topicsOf(partitions),
    };
    const body = {
      transactions: [transaction],
      v3AndBelowTransactionalId: '',
      v3AndBelowProducerId: 0,
      v3AndBelowProducerEpoch: 0,
      v3AndBelowTopics: [],
    };
    const { maxVersion } = addPartitionsToTxnApi;
    this.#peers.send(coordinator, addPartitionsToTxnApi, maxVersion, body, requestTimeoutMs, (response) => {
      this.#questions.delete(question);
      const errors = errorsIn(response);
      const refusals = partitions.flatMap((partition) => {
        const {
          key,
          topic: { name },
          index: partitionIndex,
        } = partition;
        const answer = errors.get(`${partitionIndex} ${name}`) ?? errorCodes.NOT_ENOUGH_REPLICAS;
        const error = question.ended.has(key) ? errorCodes.CONCURRENT_TRANSACTIONS : answer;
        return error === errorCodes.NONE ? [] : [[key, forProducer(error, adds)] as const];
      });
      done(new Map(refusals));
    });
  }
}

function topicsOf(partitions: readonly Partition[]): { name: string; partitions: number[] }[] {
  const byName = new Map<string, number[]>();
  for (const { topic, index } of partitions)
    byName.set(topic.name, [...(byName.get(topic.name) ?? []), index]);
  return [...byName].map(([name, indexes]) => ({ name, partitions: indexes }));
}

function errorsIn(response: Response | undefined): ReadonlyMap<string, number> {
  const results = response?.resultsByTransaction?.flatMap(({ topicResults }) => topicResults) ?? [];
  return new Map(
    results.flatMap(({ name, resultsByPartition }) =>
      resultsByPartition.map((one) => [`${one.partitionIndex} ${name}`, one.partitionErrorCode] as const),
    ),
  );
}

/** Producers know some errors from Produce alone, and older ones would give up on what passes. */
function forProducer(error: number, isNew: boolean): number {
  switch (error) {
    case errorCodes.PRODUCER_FENCED:
      return errorCodes.INVALID_PRODUCER_EPOCH;
    case errorCodes.TRANSACTION_ABORTABLE:
      return isNew ? error : errorCodes.INVALID_TXN_STATE;
    case errorCodes.CONCURRENT_TRANSACTIONS:
      return isNew ? error : errorCodes.NOT_ENOUGH_REPLICAS;
    case errorCodes.INVALID_PRODUCER_ID_MAPPING:
      return error;
    default:
      return errorCodes.NOT_ENOUGH_REPLICAS;
  }
}
