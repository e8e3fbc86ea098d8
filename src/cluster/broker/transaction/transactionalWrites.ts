/**
 * Verifies transactional writes on the partition leader (KIP-890). Before a transaction's first write to a
 * partition, the leader checks with the coordinator that the partition belongs to the transaction. Without
 * this check, a delayed Produce request could start a transaction that never ends.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { addPartitionsToTxnApi } from '../../../formats/protocol/messages/addPartitionsToTxn.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import { coordinatorPartition } from '../group/coordinatorPartition.ts';
import { transactionTopicName } from '../internalTopics.ts';
import type { Peers } from '../peers.ts';
import type { Partition } from '../replica/partition.ts';
import type { ProducerIdAndEpoch } from './transactionMetadata.ts';

export interface TransactionalWrite extends ProducerIdAndEpoch {
  readonly transactionalId: string;
  /** Returns the partitions that have no ongoing transaction for this producer yet. */
  partitions(): readonly Partition[];
  /**
   * True if the leader must add the partitions to the transaction, because the producer does not do so
   * itself.
   */
  readonly addsPartitions: boolean;
  /**
   * Called if the write has to wait for a verification. The request's records point into the connection's
   * buffer, so they must be copied first.
   */
  copyBuffers?(): void;
}

/** The error codes of the rejected partitions, by partition key. */
export type PartitionErrors = ReadonlyMap<string, number>;

interface PendingVerification {
  readonly producerId: number;
  /** The keys of the partitions in which the transaction ended during the verification. */
  readonly endedPartitions: Set<string>;
}

type Response = Encodable<typeof addPartitionsToTxnApi.response>;

const requestTimeoutMs = 5_000;
const noErrors: PartitionErrors = new Map();

export class TransactionalWrites {
  readonly #image: MetadataImage;
  readonly #peers: Peers;
  readonly #verifications = new Set<PendingVerification>();
  /** The queued writes by producer ID. A write waits for the earlier ones to preserve the sequence order. */
  readonly #waiting = new Map<number, (() => void)[]>();

  constructor(image: MetadataImage, peers: Peers) {
    this.#image = image;
    this.#peers = peers;
  }

  /** Verifies a write. Calls `proceed` synchronously if no request to the coordinator is needed. */
  verify(write: TransactionalWrite, proceed: (partitionErrors: PartitionErrors) => void): void {
    const waiting = this.#waiting.get(write.producerId);
    if (waiting !== undefined) {
      write.copyBuffers?.();
      waiting.push(() => this.verify(write, proceed));
      return;
    }
    const partitions = write.partitions();
    if (partitions.length === 0) {
      proceed(noErrors);
      return;
    }
    write.copyBuffers?.();
    this.#waiting.set(write.producerId, []);
    this.#sendVerification(write, partitions, (partitionErrors) => {
      const next = this.#waiting.get(write.producerId) ?? [];
      this.#waiting.delete(write.producerId);
      proceed(partitionErrors);
      for (const run of next) run();
    });
  }

  /** Invalidates the pending verifications for a partition in which the producer's transaction has ended. */
  onTransactionEnded(partition: Partition, producerId: number): void {
    for (const verification of this.#verifications) {
      if (verification.producerId === producerId) verification.endedPartitions.add(partition.key);
    }
  }

  #sendVerification(
    write: TransactionalWrite,
    partitions: readonly Partition[],
    done: (partitionErrors: PartitionErrors) => void,
  ): void {
    const { transactionalId, producerId, producerEpoch, addsPartitions } = write;
    const topic = this.#image.topicsByName.get(transactionTopicName);
    const index = coordinatorPartition(transactionalId, topic?.partitions.length ?? 1);
    const coordinator = topic?.partitions[index]?.leader ?? -1;
    const failAll = (error: number): PartitionErrors => new Map(partitions.map(({ key }) => [key, error]));
    if (coordinator < 0) {
      done(failAll(errorCodes.NOT_ENOUGH_REPLICAS));
      return;
    }
    const verification: PendingVerification = { producerId, endedPartitions: new Set() };
    this.#verifications.add(verification);
    const transaction = {
      transactionalId,
      producerId,
      producerEpoch,
      verifyOnly: !addsPartitions,
      topics: groupByTopic(partitions),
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
      this.#verifications.delete(verification);
      const errors = readErrors(response);
      const partitionErrors = partitions.flatMap((partition) => {
        const {
          key,
          topic: { name },
          index: partitionIndex,
        } = partition;
        const coordinatorError = errors.get(`${partitionIndex} ${name}`) ?? errorCodes.NOT_ENOUGH_REPLICAS;
        const error = verification.endedPartitions.has(key)
          ? errorCodes.CONCURRENT_TRANSACTIONS
          : coordinatorError;
        return error === errorCodes.NONE ? [] : [[key, toProduceError(error, addsPartitions)] as const];
      });
      done(new Map(partitionErrors));
    });
  }
}

function groupByTopic(partitions: readonly Partition[]): { name: string; partitions: number[] }[] {
  const byName = Map.groupBy(partitions, ({ topic }) => topic.name);
  return [...byName].map(([name, group]) => ({ name, partitions: group.map(({ index }) => index) }));
}

function readErrors(response: Response | undefined): ReadonlyMap<string, number> {
  const results = response?.resultsByTransaction?.flatMap(({ topicResults }) => topicResults) ?? [];
  return new Map(
    results.flatMap(({ name, resultsByPartition }) =>
      resultsByPartition.map(
        (result) => [`${result.partitionIndex} ${name}`, result.partitionErrorCode] as const,
      ),
    ),
  );
}

/**
 * Maps a coordinator error to an error that producers can handle in a Produce response. Without this mapping,
 * older producers would treat some transient errors as fatal.
 */
function toProduceError(error: number, isTransactionV2: boolean): number {
  switch (error) {
    case errorCodes.PRODUCER_FENCED:
      return errorCodes.INVALID_PRODUCER_EPOCH;
    case errorCodes.TRANSACTION_ABORTABLE:
      return isTransactionV2 ? error : errorCodes.INVALID_TXN_STATE;
    case errorCodes.CONCURRENT_TRANSACTIONS:
      return isTransactionV2 ? error : errorCodes.NOT_ENOUGH_REPLICAS;
    case errorCodes.INVALID_PRODUCER_ID_MAPPING:
      return error;
    default:
      return errorCodes.NOT_ENOUGH_REPLICAS;
  }
}
