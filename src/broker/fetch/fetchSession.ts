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

const maxInt32 = 0x7fffffff;

/** A partition of a session: what is asked of it, and what the client knows of it. */
export class FetchedPartition implements PurgatoryListener {
  readonly topic: string;
  readonly topicId: string;
  request: PartitionRequest;
  /** What the client knows, as far as it was told or tells itself; -1 for nothing. */
  sentHighWatermark = -1;
  sentLogStartOffset = -1;
  /** What the purgatory is listened to for, while there is nothing to tell. */
  watchKey: string | undefined;
  readonly #session: FetchSession;

  constructor(session: FetchSession, topic: string, topicId: string, request: PartitionRequest) {
    this.#session = session;
    this.topic = topic;
    this.topicId = topicId;
    this.request = request;
    this.updateRequest(request);
  }

  /**
   * Whether an answer is due when the high watermark moves: a follower that tells its own asks for that
   * (KIP-1166).
   */
  get followsHighWatermark(): boolean {
    return this.request.highWatermark < Number.POSITIVE_INFINITY;
  }

  updateRequest(request: PartitionRequest): void {
    this.request = request;
    // An answer may have been lost, or passed over: what a follower says counts more than what it was told.
    if (this.followsHighWatermark) this.sentHighWatermark = request.highWatermark;
    if (request.logStartOffset >= 0) this.sentLogStartOffset = request.logStartOffset;
  }

  touched(): void {
    this.#session.markDirty(this);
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
  lastUsedMs = 0;
  isClosed = false;
  readonly #purgatory: Purgatory;
  readonly #partitions = new Map<string, FetchedPartition>();
  /** All that may have something to tell; those that were served last come last, so that nobody starves. */
  readonly #dirtyPartitions = new Set<FetchedPartition>();
  #usesTopicIds = false;

  constructor(id: number, replicaId: number, replicaEpoch: number, purgatory: Purgatory) {
    this.id = id;
    this.replicaId = replicaId;
    this.replicaEpoch = replicaEpoch;
    this.#purgatory = purgatory;
  }

  get nextEpoch(): number {
    return this.epoch === maxInt32 ? 1 : this.epoch + 1;
  }

  get isEmpty(): boolean {
    return this.#partitions.size === 0;
  }

  /** In the order in which they were first asked for. */
  get partitions(): Iterable<FetchedPartition> {
    return this.#partitions.values();
  }

  get dirtyPartitions(): Iterable<FetchedPartition> {
    return this.#dirtyPartitions;
  }

  /** A session begun with topic names cannot go on with ids, or the other way round. */
  accepts(request: FetchRequest): boolean {
    return request.topics.every(({ topicId }) => (topicId !== zeroUuid) === this.#usesTopicIds);
  }

  /** Takes over what a request names. @returns the partitions it names */
  update(request: FetchRequest, now: number): readonly FetchedPartition[] {
    this.lastUsedMs = now;
    const updated: FetchedPartition[] = [];
    for (const { topic, topicId, partitions } of request.topics) {
      this.#usesTopicIds = topicId !== zeroUuid;
      for (const partition of partitions) updated.push(this.#addOrUpdate(topic, topicId, partition));
    }
    for (const { topic, topicId, partitions } of request.forgottenTopicsData) {
      for (const partition of partitions) this.#remove(toSessionKey(topic, topicId, partition));
    }
    return updated;
  }

  /** There is nothing to tell of a partition until the purgatory says that `watchKey` was touched. */
  markIdle(fetched: FetchedPartition, key: string): void {
    this.#dirtyPartitions.delete(fetched);
    if (fetched.watchKey === key) return;
    this.#stopListening(fetched);
    fetched.watchKey = key;
    this.#purgatory.listen(key, fetched);
  }

  markDirty(fetched: FetchedPartition): void {
    this.#dirtyPartitions.add(fetched);
    this.#purgatory.touch(this);
  }

  moveToEnd(fetched: FetchedPartition): void {
    this.#dirtyPartitions.delete(fetched);
    this.#dirtyPartitions.add(fetched);
  }

  /** Whoever still waits is told so. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    for (const fetched of this.#partitions.values()) this.#stopListening(fetched);
    this.#purgatory.touch(this);
  }

  #addOrUpdate(topic: string, topicId: string, request: PartitionRequest): FetchedPartition {
    const key = toSessionKey(topic, topicId, request.partition);
    let fetched = this.#partitions.get(key);
    if (fetched === undefined) {
      fetched = new FetchedPartition(this, topic, topicId, request);
      this.#partitions.set(key, fetched);
    } else fetched.updateRequest(request);
    this.#dirtyPartitions.add(fetched);
    return fetched;
  }

  #remove(key: string): void {
    const fetched = this.#partitions.get(key);
    if (fetched === undefined) return;
    this.#partitions.delete(key);
    this.#dirtyPartitions.delete(fetched);
    this.#stopListening(fetched);
  }

  #stopListening(fetched: FetchedPartition): void {
    if (fetched.watchKey !== undefined) this.#purgatory.unlisten(fetched.watchKey, fetched);
    fetched.watchKey = undefined;
  }
}

function toSessionKey(topic: string, topicId: string, partition: number): string {
  return partitionKey(topicId === zeroUuid ? topic : topicId, partition);
}
