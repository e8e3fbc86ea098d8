/**
 * Reads committed records, as consumers with `isolation.level=read_committed` do: up to the first open
 * transaction, without aborted ones.
 */
import { createTransactionLookup } from '../../../src/client/consume/transactionReader.ts';
import { errorCodes } from '../../../src/protocol/errors.ts';
import { fetchApi } from '../../../src/protocol/messages/fetch.ts';
import { batchPositions, batchView, isControl, readLastOffset } from '../../../src/protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords } from '../../../src/protocol/records.ts';
import { transactionIn } from '../checkers/transactionLedger.ts';
import { after, backoffMs, below, type ClientHost, requestTimeoutMs } from './clientHost.ts';
import { ClusterView } from './clusterView.ts';
import { WireClient } from './wireClient.ts';

const waitMs = 100;
/** Small, so that a transaction is read in pieces. */
const maxBytes = 400;

export class CommittedReader {
  readonly #host: ClientHost;
  readonly #client: WireClient;
  readonly #view: ClusterView;
  readonly #topic: string;
  #closed = false;

  constructor(host: ClientHost, name: string, topic: string) {
    this.#host = host;
    this.#client = new WireClient(host.network, name);
    this.#view = new ClusterView(host, this.#client, [topic]);
    this.#topic = topic;
  }

  close(): void {
    this.#closed = true;
    this.#client.close();
  }

  /** Calls `done` with what there is, which may be nothing, and with the offset to go on from. */
  read(
    partition: number,
    from: number,
    done: (records: readonly DecodedRecord[], next: number) => void,
  ): void {
    if (this.#closed) return;
    const topic = this.#topic;
    const nothing = (): void =>
      after(this.#host, backoffMs, () => {
        if (!this.#closed) this.#view.refresh(() => done([], from));
      });
    const leader = this.#view.leader(topic, partition);
    if (leader === undefined) {
      nothing();
      return;
    }
    const asked = {
      partition,
      currentLeaderEpoch: leader.epoch,
      fetchOffset: from,
      logStartOffset: -1,
      partitionMaxBytes: maxBytes,
    };
    const body = {
      replicaState: {},
      maxWaitMs: below(this.#host, waitMs),
      minBytes: 1,
      maxBytes,
      isolationLevel: 1,
      topics: [{ topic, topicId: this.#view.topicId(topic), partitions: [asked] }],
      forgottenTopicsData: [],
    };
    this.#client.ask(leader.nodeId, fetchApi, body, requestTimeoutMs, (response) => {
      const answer = response?.responses[0]?.partitions[0];
      if (answer?.errorCode !== errorCodes.NONE) {
        nothing();
        return;
      }
      const transactionOf = createTransactionLookup(
        { topic, partition },
        { isolation: 'read_committed', aborted: answer.abortedTransactions ?? [] },
      );
      const bytes = answer.records ?? Buffer.alloc(0);
      const records: DecodedRecord[] = [];
      let next = from;
      for (const position of batchPositions(bytes)) {
        const batch = batchView(bytes, position);
        const isAborted = transactionOf(batch) !== undefined;
        if (!isAborted && !isControl(batch, 0)) records.push(...decodeRecords(batch));
        next = readLastOffset(batch, 0) + 1;
      }
      const shown = records.filter(({ offset }) => offset >= from);
      for (const record of shown) {
        this.#host.transactions.shown(transactionIn(record), `${topic}-${partition}@${record.offset}`);
      }
      done(shown, next);
    });
  }
}
