/**
 * What one client fetches, from request to request (KIP-227): requests name only what changed, answers tell
 * only what is new. It knows which of its partitions may have something to tell, so that a fetch over
 * thousands of quiet ones costs what the few others cost. It reads no log.
 */
import { zeroUuid } from '../../protocol/bytes.ts';
import type { fetchApi } from '../../protocol/messages/fetch.ts';
import type { Decoded } from '../../protocol/schema.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Purgatory, PurgatoryListener } from '../purgatory.ts';

export type FetchRequest = Decoded<typeof fetchApi.request>;
export type PartitionRequest = FetchRequest['topics'][number]['partitions'][number];

const largestInt32 = 0x7fffffff;

/** A partition of a session: what is asked of it, and what the client knows of it. */
export class FetchedPartition implements PurgatoryListener {
  readonly topic: string;
  readonly topicId: string;
  request: PartitionRequest;
  /** What the client knows, as far as it was told or tells itself; -1 for nothing. */
  toldHighWatermark = -1;
  toldLogStart = -1;
  /** What the purgatory is listened to for, while there is nothing to tell. */
  key: string | undefined;
  readonly #session: FetchSession;

  constructor(session: FetchSession, topic: string, topicId: string, request: PartitionRequest) {
    this.#session = session;
    this.topic = topic;
    this.topicId = topicId;
    this.request = request;
    this.ask(request);
  }

  /**
   * Whether an answer is due when the high watermark moves: a follower that tells its own asks for that
   * (KIP-1166).
   */
  get followsHighWatermark(): boolean {
    return this.request.highWatermark < Number.POSITIVE_INFINITY;
  }

  ask(request: PartitionRequest): void {
    this.request = request;
    // An answer may have been lost, or passed over: what a follower says counts more than what it was told.
    if (this.followsHighWatermark) this.toldHighWatermark = request.highWatermark;
    if (request.logStartOffset >= 0) this.toldLogStart = request.logStartOffset;
  }

  touched(): void {
    this.#session.touched(this);
  }
}

export class FetchSession {
  /** 0: it ends with its answer. */
  readonly id: number;
  /** -1 for consumers. */
  readonly replicaId: number;
  /** The start of the follower that speaks (KIP-903). */
  readonly replicaEpoch: number;
  /** Of the latest request. */
  epoch = 0;
  lastUsed = 0;
  isClosed = false;
  readonly #purgatory: Purgatory;
  readonly #partitions = new Map<string, FetchedPartition>();
  /** All that may have something to tell; those that were served last come last, so that nobody starves. */
  readonly #unsettled = new Set<FetchedPartition>();
  #usesTopicIds = false;

  constructor(id: number, replicaId: number, replicaEpoch: number, purgatory: Purgatory) {
    this.id = id;
    this.replicaId = replicaId;
    this.replicaEpoch = replicaEpoch;
    this.#purgatory = purgatory;
  }

  get nextEpoch(): number {
    return this.epoch === largestInt32 ? 1 : this.epoch + 1;
  }

  get isEmpty(): boolean {
    return this.#partitions.size === 0;
  }

  /** In the order in which they were first asked for. */
  get partitions(): Iterable<FetchedPartition> {
    return this.#partitions.values();
  }

  get unsettled(): Iterable<FetchedPartition> {
    return this.#unsettled;
  }

  /** A session begun with topic names cannot go on with ids, or the other way round. */
  accepts(request: FetchRequest): boolean {
    return request.topics.every(({ topicId }) => (topicId !== zeroUuid) === this.#usesTopicIds);
  }

  /** Takes over what a request names. @returns the partitions it names */
  update(request: FetchRequest, now: number): readonly FetchedPartition[] {
    this.lastUsed = now;
    const named: FetchedPartition[] = [];
    for (const { topic, topicId, partitions } of request.topics) {
      this.#usesTopicIds = topicId !== zeroUuid;
      for (const partition of partitions) named.push(this.#ask(topic, topicId, partition));
    }
    for (const { topic, topicId, partitions } of request.forgottenTopicsData) {
      for (const partition of partitions) this.#forget(keyOf(topic, topicId, partition));
    }
    return named;
  }

  /** There is nothing to tell of a partition until the purgatory says that `key` was touched. */
  settle(fetched: FetchedPartition, key: string): void {
    this.#unsettled.delete(fetched);
    if (fetched.key === key) return;
    this.#stopListening(fetched);
    fetched.key = key;
    this.#purgatory.listen(key, fetched);
  }

  touched(fetched: FetchedPartition): void {
    this.#unsettled.add(fetched);
    this.#purgatory.touch(this);
  }

  served(fetched: FetchedPartition): void {
    this.#unsettled.delete(fetched);
    this.#unsettled.add(fetched);
  }

  /** Whoever still waits is told so. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    for (const fetched of this.#partitions.values()) this.#stopListening(fetched);
    this.#purgatory.touch(this);
  }

  #ask(topic: string, topicId: string, request: PartitionRequest): FetchedPartition {
    const key = keyOf(topic, topicId, request.partition);
    let fetched = this.#partitions.get(key);
    if (fetched === undefined) {
      fetched = new FetchedPartition(this, topic, topicId, request);
      this.#partitions.set(key, fetched);
    } else fetched.ask(request);
    this.#unsettled.add(fetched);
    return fetched;
  }

  #forget(key: string): void {
    const fetched = this.#partitions.get(key);
    if (fetched === undefined) return;
    this.#partitions.delete(key);
    this.#unsettled.delete(fetched);
    this.#stopListening(fetched);
  }

  #stopListening(fetched: FetchedPartition): void {
    if (fetched.key !== undefined) this.#purgatory.unlisten(fetched.key, fetched);
    fetched.key = undefined;
  }
}

function keyOf(topic: string, topicId: string, partition: number): string {
  return partitionKey(topicId === zeroUuid ? topic : topicId, partition);
}
