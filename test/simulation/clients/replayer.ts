/**
 * Repeatedly reads a compacted partition from start to end, like a service that stores its state in a topic.
 * A replay is discarded if the leader changes, because the new leader may have removed a tombstone earlier.
 */
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { batchPositions, readLastOffset } from '../../../src/formats/protocol/recordBatch.ts';
import type { DecodedRecord } from '../../../src/formats/protocol/records.ts';
import { dataRecords } from '../checkers/clusterInspector.ts';
import { type CompactionChecker, type ReplayExpectation, toKeyState } from '../checkers/compactionChecker.ts';
import { type ClientHost, randomInt, requestTimeoutMs, schedule } from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { WireClient } from './wireClient.ts';

/** The maximum pause between two replays. */
const maxPauseMs = 1_000;

interface Replay {
  readonly leader: { readonly nodeId: number; readonly epoch: number };
  readonly expected: ReplayExpectation;
  readonly records: DecodedRecord[];
  next: number;
}

export class Replayer {
  readonly #host: ClientHost;
  readonly #checker: CompactionChecker;
  readonly #topic: string;
  readonly #partition: number;
  readonly #client: WireClient;
  readonly #metadata: MetadataCache;
  #closed = false;

  constructor(host: ClientHost, checker: CompactionChecker, topic: string, partition: number) {
    this.#host = host;
    this.#checker = checker;
    this.#topic = topic;
    this.#partition = partition;
    this.#client = new WireClient(host.network, `replay of ${topic}/${partition}`);
    this.#metadata = new MetadataCache(host, this.#client, [topic]);
  }

  start(): void {
    schedule(this.#host, 1 + randomInt(this.#host, maxPauseMs), () => {
      if (!this.#closed) this.#metadata.refresh(() => this.#startReplay());
    });
  }

  close(): void {
    this.#closed = true;
    this.#client.close();
  }

  #startReplay(): void {
    const leader = this.#metadata.leader(this.#topic, this.#partition);
    if (leader === undefined) {
      this.start();
      return;
    }
    const expected = this.#checker.acknowledgedSoFar(this.#partition);
    this.#fetch({ leader, expected, records: [], next: 0 });
  }

  #fetch(replay: Replay): void {
    const { leader, next } = replay;
    const fetchPartition = {
      partition: this.#partition,
      currentLeaderEpoch: leader.epoch,
      fetchOffset: next,
      logStartOffset: -1,
      partitionMaxBytes: 2_000,
    };
    const topic = {
      topic: this.#topic,
      topicId: this.#metadata.topicId(this.#topic),
      partitions: [fetchPartition],
    };
    const body = {
      replicaState: {},
      maxWaitMs: 0,
      minBytes: 0,
      maxBytes: 10_000,
      isolationLevel: 0,
      topics: [topic],
      forgottenTopicsData: [],
    };
    this.#client.request(leader.nodeId, fetchApi, body, requestTimeoutMs, (response) => {
      const result = response?.responses[0]?.partitions[0];
      if (result?.errorCode !== errorCodes.NONE) this.start();
      else this.#handleRecords(replay, result.records ?? Buffer.alloc(0), result.highWatermark);
    });
  }

  #handleRecords(replay: Replay, bytes: Buffer, highWatermark: number): void {
    for (const position of batchPositions(bytes)) replay.next = readLastOffset(bytes, position) + 1;
    replay.records.push(...dataRecords([bytes]));
    if (bytes.length > 0 && replay.next < highWatermark) {
      this.#fetch(replay);
      return;
    }
    // Skip the check for a stale leader, which may lack records that the new leader has acknowledged.
    const currentEpoch = this.#host.leaderEpoch(replay.leader.nodeId, this.#topic, this.#partition);
    if (currentEpoch !== undefined && currentEpoch === replay.leader.epoch) {
      this.#host.note(`${this.#topic}-${this.#partition} is replayed up to ${replay.next}`);
      const description = `a replay of ${this.#topic}-${this.#partition}`;
      this.#checker.onReplayed(description, toKeyState(replay.records), replay.next, replay.expected);
    }
    this.start();
  }
}
