/**
 * A transactional producer that also commits a group's offsets. The seed decides whether it uses transaction
 * version 2 or the earlier protocol.
 */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { addOffsetsToTxnApi } from '../../../src/formats/protocol/messages/addOffsetsToTxn.ts';
import { addPartitionsToTxnApi } from '../../../src/formats/protocol/messages/addPartitionsToTxn.ts';
import { endTxnApi } from '../../../src/formats/protocol/messages/endTxn.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { txnOffsetCommitApi } from '../../../src/formats/protocol/messages/txnOffsetCommit.ts';
import { encodeBatch } from '../../../src/formats/protocol/records.ts';
import { type Decoded, zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { type ClientHost, randomInt, requestTimeoutMs } from './clientHost.ts';
import {
  CoordinatorClient,
  coordinatorType,
  type ResponseCode,
  transientErrors,
} from './coordinatorClient.ts';
import { MetadataCache } from './metadataCache.ts';
import { WireClient } from './wireClient.ts';

/**
 * Identifies the group member that commits. Only the current owner of a partition may commit its offsets
 * (KIP-447).
 */
export interface GroupMembership {
  readonly memberId: string;
  readonly generation: number;
}

export interface TransactionalProducerOptions {
  readonly transactionalId: string;
  /** The output topic. */
  readonly topic: string;
  readonly partitions: number;
  readonly group: string;
  /** The topic that the group reads. */
  readonly source: string;
}

/**
 * The API versions select the protocol. With transaction version 2, brokers add partitions implicitly and
 * bump the epoch for each transaction.
 */
const transactionV1Versions = new Map([
  [produceApi.key, 11],
  [endTxnApi.key, 4],
  [txnOffsetCommitApi.key, 4],
  [addPartitionsToTxnApi.key, 3],
  [findCoordinatorApi.key, 3],
  [offsetFetchApi.key, 9],
]);
const transactionV2Versions = new Map([
  [produceApi.key, 12],
  [endTxnApi.key, 5],
  [txnOffsetCommitApi.key, 5],
  [findCoordinatorApi.key, 6],
  [offsetFetchApi.key, 9],
]);
const maxAttempts = 60;
const transactionTimeoutMs = 2_500;

type SuccessCallback = (isDone: boolean) => void;

export class TransactionalProducer {
  readonly name: string;
  readonly #host: ClientHost;
  readonly #options: TransactionalProducerOptions;
  readonly #client: WireClient;
  readonly #metadata: MetadataCache;
  readonly #coordinators: CoordinatorClient;
  readonly #usesTransactionV2: boolean;
  readonly #sequences: number[];
  #producer = { producerId: -1, producerEpoch: -1 };
  #transaction = -1;

  constructor(host: ClientHost, name: string, options: TransactionalProducerOptions) {
    this.name = name;
    this.#host = host;
    this.#options = options;
    this.#usesTransactionV2 = randomInt(host, 2) === 0;
    this.#client = new WireClient(
      host.network,
      name,
      this.#usesTransactionV2 ? transactionV2Versions : transactionV1Versions,
    );
    this.#metadata = new MetadataCache(host, this.#client, [options.topic]);
    this.#coordinators = new CoordinatorClient(host, this.#client, options.group, options.transactionalId);
    this.#sequences = new Array<number>(options.partitions).fill(0);
  }

  /** The number of the current transaction. */
  get transaction(): number {
    return this.#transaction;
  }

  close(): void {
    this.#coordinators.close();
    this.#client.close();
  }

  /**
   * Gets a producer epoch, which ends any open transaction of a predecessor. Retries until it succeeds, then
   * calls `done`.
   */
  initTransactions(done: () => void): void {
    const { transactionalId } = this.#options;
    const body = { transactionalId, transactionTimeoutMs };
    const getErrorCode = ({ errorCode }: { readonly errorCode: number }): number => errorCode;
    const { transaction } = coordinatorType;
    this.#coordinators.request(transaction, initProducerIdApi, body, getErrorCode, (code, response) => {
      if (code !== errorCodes.NONE || response === undefined) {
        this.#coordinators.afterBackoff(() => this.initTransactions(done));
        return;
      }
      this.#setProducer(response);
      this.#transaction = this.#host.transactions.begin();
      this.#host.note(`${this.name} is producer ${response.producerId}/${response.producerEpoch}`);
      done();
    });
  }

  /**
   * Fetches the group's committed offsets by partition, and waits for open transactions. Passes undefined on
   * failure.
   */
  fetchCommittedOffsets(
    partitionIndexes: readonly number[],
    done: (offsets: ReadonlyMap<number, number> | undefined) => void,
  ): void {
    const { group, source } = this.#options;
    const body = {
      groups: [{ groupId: group, topics: [{ name: source, topicId: zeroUuid, partitionIndexes }] }],
      requireStable: true,
    };
    type Response = Decoded<typeof offsetFetchApi.response>;
    const getErrorCode = ({ groups: [groupResponse] }: Response): number =>
      groupResponse?.errorCode || firstError(groupResponse?.topics[0]?.partitions ?? []);
    const { groupEpoch } = this.#coordinators;
    this.#coordinators.requestWithRetries(
      coordinatorType.group,
      offsetFetchApi,
      body,
      getErrorCode,
      (code, response) => {
        if (code !== errorCodes.NONE) return done(undefined);
        // As in Kafka, a stale coordinator returns old offsets, because it does not confirm its leadership on
        // reads.
        if (groupEpoch !== this.#coordinators.groupEpoch || groupEpoch === undefined) {
          if (this.#coordinators.groupEpoch === undefined)
            this.#coordinators.invalidate(coordinatorType.group);
          this.#coordinators.afterBackoff(() => this.fetchCommittedOffsets(partitionIndexes, done));
          return;
        }
        const offsets = new Map<number, number>();
        for (const { partitionIndex, committedOffset, metadata } of response?.groups[0]?.topics[0]
          ?.partitions ?? []) {
          const description = `${source}-${partitionIndex}@${committedOffset} of ${group}`;
          if (committedOffset >= 0) this.#host.transactions.checkVisible(Number(metadata), description);
          offsets.set(partitionIndex, committedOffset);
        }
        done(offsets);
      },
    );
  }

  /** Adds partitions to the transaction. Only needed before transaction version 2. */
  addPartitions(indexes: readonly number[], done: SuccessCallback): void {
    if (this.#usesTransactionV2) {
      done(true);
      return;
    }
    const { transactionalId, topic } = this.#options;
    const body = {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: this.#producer.producerId,
      v3AndBelowProducerEpoch: this.#producer.producerEpoch,
      v3AndBelowTopics: [{ name: topic, partitions: indexes }],
    };
    const getErrorCode = (response: Decoded<typeof addPartitionsToTxnApi.response>): number =>
      response.resultsByTopicV3AndBelow
        .flatMap(({ resultsByPartition }) => resultsByPartition)
        .find(({ partitionErrorCode }) => partitionErrorCode !== errorCodes.NONE)?.partitionErrorCode ??
      errorCodes.NONE;
    const { transaction } = coordinatorType;
    this.#coordinators.requestWithRetries(
      transaction,
      addPartitionsToTxnApi,
      body,
      getErrorCode,
      reportSuccess(done),
    );
  }

  write(index: number, values: readonly string[], done: SuccessCallback, attempt = 0): void {
    const { topic, transactionalId } = this.#options;
    const retry = (): void =>
      this.#coordinators.afterBackoff(() =>
        this.#metadata.refresh(() => this.write(index, values, done, attempt + 1)),
      );
    const leader = this.#metadata.leader(topic, index);
    if (attempt > maxAttempts) {
      done(false);
      return;
    }
    if (leader === undefined) {
      retry();
      return;
    }
    const timestamp = this.#host.timers.now;
    const baseSequence = this.#sequences[index] ?? 0;
    const key = Buffer.from(String(this.#transaction));
    const records = encodeBatch({
      records: values.map((value) => ({ key, value: Buffer.from(value), timestamp })),
      ...this.#producer,
      baseSequence,
      transactional: true,
    });
    const body = {
      transactionalId,
      acks: -1,
      timeoutMs: 1_500,
      topicData: [
        { name: topic, topicId: this.#metadata.topicId(topic), partitionData: [{ index, records }] },
      ],
    };
    this.#client.request(leader.nodeId, produceApi, body, requestTimeoutMs, (response) => {
      const code = response?.responses[0]?.partitionResponses[0]?.errorCode;
      if (code === errorCodes.NONE) {
        this.#sequences[index] = baseSequence + values.length;
        done(true);
      } else if (code === undefined || transientErrors.has(code)) retry();
      else {
        this.#traceFailure(`write ${values.join()}`, code);
        done(false);
      }
    });
  }

  /** @param member The member that commits. Omitted if only the transactional ID fences zombies. */
  commitOffset(partition: number, offset: number, done: SuccessCallback, member?: GroupMembership): void {
    const { transactionalId, group, source } = this.#options;
    const committedMetadata = String(this.#transaction);
    const partitions = [{ partitionIndex: partition, committedOffset: offset, committedMetadata }];
    const producer = { transactionalId, groupId: group, ...this.#producer };
    const body = {
      ...producer,
      ...(member && { memberId: member.memberId, generationIdOrMemberEpoch: member.generation }),
      topics: [{ name: source, topicId: zeroUuid, partitions }],
    };
    const getErrorCode = ({ topics }: Decoded<typeof txnOffsetCommitApi.response>): number =>
      firstError(topics[0]?.partitions ?? []);
    const commit = (): void => {
      const sentAtMs = this.#host.timers.now;
      this.#coordinators.requestWithRetries(
        coordinatorType.group,
        txnOffsetCommitApi,
        body,
        getErrorCode,
        (code) => {
          const isAccepted = code === errorCodes.NONE;
          const partitionName = `${source}-${partition}`;
          if (isAccepted && member)
            this.#host.owners.onCommitAccepted(group, member.memberId, partitionName, sentAtMs);
          if (!isAccepted) this.#traceFailure(`commit ${partitionName}@${offset}`, code);
          done(isAccepted);
        },
      );
    };
    if (this.#usesTransactionV2) {
      commit();
      return;
    }
    this.#coordinators.requestWithRetries(
      coordinatorType.transaction,
      addOffsetsToTxnApi,
      producer,
      ({ errorCode }) => errorCode,
      reportSuccess((isAdded) => (isAdded ? commit() : done(false))),
    );
  }

  /** Commits or aborts the transaction. Passes false to `done` if the outcome is unknown. */
  end(isCommit: boolean, done: SuccessCallback): void {
    const { transactionalId } = this.#options;
    const body = { transactionalId, ...this.#producer, committed: isCommit };
    const getErrorCode = ({ errorCode }: { readonly errorCode: number }): number => errorCode;
    const { transactions } = this.#host;
    const transaction = this.#transaction;
    transactions.onEndRequested(transaction, isCommit);
    this.#coordinators.requestWithRetries(
      coordinatorType.transaction,
      endTxnApi,
      body,
      getErrorCode,
      (code, response) => {
        const isEnded = code === errorCodes.NONE && response !== undefined;
        if (isEnded && response.producerId !== -1) this.#setProducer(response);
        if (isEnded && isCommit) transactions.onCommitted(transaction);
        if (isEnded) this.#transaction = transactions.begin();
        done(isEnded);
      },
    );
  }

  #traceFailure(description: string, code: ResponseCode): void {
    const reason = code === undefined ? 'no response' : errorByCode(code).name;
    this.#host.note(`${this.name} cannot ${description}: ${reason}`);
  }

  #setProducer({ producerId, producerEpoch }: { producerId: number; producerEpoch: number }): void {
    const isSame = this.#producer.producerId === producerId && this.#producer.producerEpoch === producerEpoch;
    this.#producer = { producerId, producerEpoch };
    if (!isSame) this.#sequences.fill(0);
  }
}

function reportSuccess(done: SuccessCallback): (code: number | undefined) => void {
  return (code) => done(code === errorCodes.NONE);
}

function firstError(partitions: readonly { readonly errorCode: number }[]): number {
  return partitions.find(({ errorCode }) => errorCode !== errorCodes.NONE)?.errorCode ?? errorCodes.NONE;
}
