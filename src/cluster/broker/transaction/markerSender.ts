/**
 * Sends the commit or abort marker of a transaction to the leaders of all its partitions. Retries until the
 * marker is written to every partition. Deleted partitions are skipped.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { writeTxnMarkersApi } from '../../../formats/protocol/messages/writeTxnMarkers.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Peers } from '../peers.ts';
import type { Timers } from '../timers.ts';
import type { TransactionMetadata } from './transactionMetadata.ts';

export interface MarkerSenderHost {
  readonly image: MetadataImage;
  readonly timers: Timers;
  readonly peers: Peers;
}

type Response = Encodable<typeof writeTxnMarkersApi.response>;
type Topics = Decoded<typeof writeTxnMarkersApi.request>['markers'][number]['topics'];

const requestTimeoutMs = 5_000;
const retryDelayMs = 20;

export class MarkerSender {
  readonly #host: MarkerSenderHost;
  readonly #coordinatorEpoch: number;
  #isClosed = false;

  constructor(host: MarkerSenderHost, coordinatorEpoch: number) {
    this.#host = host;
    this.#coordinatorEpoch = coordinatorEpoch;
  }

  /** Calls `done` once, when every partition has its marker. */
  send(transaction: TransactionMetadata, done: () => void): void {
    const pending = new Set<string>();
    for (const [topic, indexes] of transaction.partitions) {
      for (const index of indexes) pending.add(`${index} ${topic}`);
    }
    this.#sendPending(transaction, pending, done);
  }

  /** Stops sending. The next coordinator sends the remaining markers. */
  close(): void {
    this.#isClosed = true;
  }

  #sendPending(transaction: TransactionMetadata, pending: Set<string>, done: () => void): void {
    if (this.#isClosed) return;
    const byLeader = this.#groupByLeader(pending);
    if (pending.size === 0) {
      done();
      return;
    }
    const { timers, peers } = this.#host;
    let outstanding = byLeader.size;
    const onResponse = (response: Response | undefined): void => {
      for (const partition of completedPartitions(response)) pending.delete(partition);
      outstanding -= 1;
      if (outstanding > 0 || this.#isClosed) return;
      if (pending.size === 0) done();
      else timers.schedule(timers.now + retryDelayMs, () => this.#sendPending(transaction, pending, done));
    };
    if (outstanding === 0)
      timers.schedule(timers.now + retryDelayMs, () => this.#sendPending(transaction, pending, done));
    for (const [leader, topics] of byLeader) {
      const marker = {
        producerId: transaction.producerId,
        producerEpoch: transaction.producerEpoch,
        transactionResult: transaction.state === 'PrepareCommit',
        topics,
        coordinatorEpoch: this.#coordinatorEpoch,
        transactionVersion: transaction.version,
      };
      peers.send(
        leader,
        writeTxnMarkersApi,
        writeTxnMarkersApi.maxVersion,
        { markers: [marker] },
        requestTimeoutMs,
        onResponse,
      );
    }
  }

  /**
   * Groups the pending partitions by leader. Deleted partitions are removed from `pending`. Partitions
   * without a leader stay in `pending` for the next attempt.
   */
  #groupByLeader(pending: Set<string>): ReadonlyMap<number, Topics> {
    const byLeader = new Map<number, { name: string; partitionIndexes: number[] }[]>();
    for (const partition of pending) {
      const [index, name] = parsePartitionKey(partition);
      const registration = this.#host.image.topicsByName.get(name)?.partitions[index];
      if (registration === undefined) pending.delete(partition);
      else if (registration.leader >= 0) {
        const topics = byLeader.get(registration.leader) ?? [];
        byLeader.set(registration.leader, topics);
        const topic = topics.find((candidate) => candidate.name === name);
        if (topic === undefined) topics.push({ name, partitionIndexes: [index] });
        else topic.partitionIndexes.push(index);
      }
    }
    return byLeader;
  }
}

function parsePartitionKey(partition: string): readonly [index: number, topic: string] {
  const space = partition.indexOf(' ');
  return [Number(partition.slice(0, space)), partition.slice(space + 1)];
}

/**
 * Yields the partitions that need no retry. INVALID_PRODUCER_EPOCH means that the partition already has a
 * marker with a newer epoch.
 */
function* completedPartitions(response: Response | undefined): Generator<string> {
  for (const { topics } of response?.markers ?? []) {
    for (const { name, partitions } of topics) {
      for (const { partitionIndex, errorCode } of partitions) {
        if (errorCode === errorCodes.NONE || errorCode === errorCodes.INVALID_PRODUCER_EPOCH)
          yield `${partitionIndex} ${name}`;
      }
    }
  }
}
