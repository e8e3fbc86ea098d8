/**
 * Reads like a consumer with `isolation.level=read_committed`: it stops at the first open transaction and
 * skips aborted ones.
 */
import { createTransactionLookup } from '../../../src/client/consume/transactionReader.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import {
  batchPositions,
  batchView,
  isControl,
  readLastOffset,
} from '../../../src/formats/protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords } from '../../../src/formats/protocol/records.ts';
import { readTransactionNumber } from '../checkers/transactionLedger.ts';
import { backoffMs, type ClientHost, randomInt, requestTimeoutMs, schedule } from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { WireClient } from './wireClient.ts';

const maxWaitMs = 100;
/** Small enough that a transaction spans several fetches. */
const maxBytes = 400;

export class CommittedReader {
  readonly #host: ClientHost;
  readonly #client: WireClient;
  readonly #metadata: MetadataCache;
  readonly #topic: string;
  #closed = false;

  constructor(host: ClientHost, name: string, topic: string) {
    this.#host = host;
    this.#client = new WireClient(host.network, name);
    this.#metadata = new MetadataCache(host, this.#client, [topic]);
    this.#topic = topic;
  }

  close(): void {
    this.#closed = true;
    this.#client.close();
  }

  /** Fetches once, and calls `done` with the records (possibly none) and the next offset. */
  read(
    partition: number,
    from: number,
    done: (records: readonly DecodedRecord[], next: number) => void,
  ): void {
    if (this.#closed) return;
    const topic = this.#topic;
    const returnEmpty = (): void =>
      schedule(this.#host, backoffMs, () => {
        if (!this.#closed) this.#metadata.refresh(() => done([], from));
      });
    const leader = this.#metadata.leader(topic, partition);
    if (leader === undefined) {
      returnEmpty();
      return;
    }
    const fetchPartition = {
      partition,
      currentLeaderEpoch: leader.epoch,
      fetchOffset: from,
      logStartOffset: -1,
      partitionMaxBytes: maxBytes,
    };
    const body = {
      replicaState: {},
      maxWaitMs: randomInt(this.#host, maxWaitMs),
      minBytes: 1,
      maxBytes,
      isolationLevel: 1,
      topics: [{ topic, topicId: this.#metadata.topicId(topic), partitions: [fetchPartition] }],
      forgottenTopicsData: [],
    };
    this.#client.request(leader.nodeId, fetchApi, body, requestTimeoutMs, (response) => {
      const result = response?.responses[0]?.partitions[0];
      if (result?.errorCode !== errorCodes.NONE) {
        returnEmpty();
        return;
      }
      const transactionOf = createTransactionLookup(
        { topic, partition },
        { isolation: 'read_committed', aborted: result.abortedTransactions ?? [] },
      );
      const bytes = result.records ?? Buffer.alloc(0);
      const records: DecodedRecord[] = [];
      let next = from;
      for (const position of batchPositions(bytes)) {
        const batch = batchView(bytes, position);
        const isAborted = transactionOf(batch) !== undefined;
        if (!isAborted && !isControl(batch, 0)) records.push(...decodeRecords(batch));
        next = readLastOffset(batch, 0) + 1;
      }
      const visible = records.filter(({ offset }) => offset >= from);
      for (const record of visible) {
        this.#host.transactions.checkVisible(
          readTransactionNumber(record),
          `${topic}-${partition}@${record.offset}`,
        );
      }
      done(visible, next);
    });
  }
}
