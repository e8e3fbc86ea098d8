/**
 * One client's incremental fetch session (KIP-227). Requests and responses list only the partitions that
 * changed. The session tracks which partitions may have new data, so idle partitions add no cost to a fetch.
 * It does not read logs.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import type { fetchApi } from '../../../formats/protocol/messages/fetch.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Purgatory, PurgatoryListener } from '../purgatory.ts';
import { HighWatermarkLinger } from './highWatermarkLinger.ts';

export type FetchRequest = Decoded<typeof fetchApi.request>;
export type PartitionRequest = FetchRequest['topics'][number]['partitions'][number];

const maxInt32 = 0x7fffffff;

/** A partition in a session, with its latest request and the offsets that the client knows. */
export class FetchedPartition implements PurgatoryListener {
  readonly topic: string;
  readonly topicId: string;
  request: PartitionRequest;
  /** The high watermark that was last sent to or reported by the client, or -1. */
  sentHighWatermark = -1;
  sentLogStartOffset = -1;
  /** While the partition is idle, it listens for changes under this purgatory key. */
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
   * True if a change of the high watermark completes the fetch. A follower enables this by sending its own
   * high watermark in the request (KIP-1166).
   */
  get followsHighWatermark(): boolean {
    return this.request.highWatermark < Number.POSITIVE_INFINITY;
  }

  updateRequest(request: PartitionRequest): void {
    this.request = request;
    // The follower may have missed or ignored a response. The offsets in its request therefore replace the
    // offsets that were last sent to it.
    if (this.followsHighWatermark) this.sentHighWatermark = request.highWatermark;
    if (request.logStartOffset >= 0) this.sentLogStartOffset = request.logStartOffset;
  }

  touched(): void {
    this.#session.markDirty(this);
  }
}

export class FetchSession {
  /** 0 for a sessionless fetch, which ends with its response. */
  readonly id: number;
  /** -1 for consumers. */
  readonly replicaId: number;
  /** The follower's broker epoch (KIP-903). */
  readonly replicaEpoch: number;
  /** The session epoch of the latest request. */
  epoch = 0;
  lastUsedMs = 0;
  isClosed = false;
  /** Undefined for consumers. */
  readonly linger: HighWatermarkLinger | undefined;
  readonly #purgatory: Purgatory;
  readonly #partitions = new Map<string, FetchedPartition>();
  /**
   * The partitions that may have new data. Partitions that recently returned records come last, so that every
   * partition is eventually read.
   */
  readonly #dirtyPartitions = new Set<FetchedPartition>();
  #usesTopicIds = false;

  constructor(id: number, replicaId: number, replicaEpoch: number, purgatory: Purgatory) {
    this.id = id;
    this.replicaId = replicaId;
    this.replicaEpoch = replicaEpoch;
    this.linger = replicaId >= 0 ? new HighWatermarkLinger() : undefined;
    this.#purgatory = purgatory;
  }

  get nextEpoch(): number {
    return this.epoch === maxInt32 ? 1 : this.epoch + 1;
  }

  get isEmpty(): boolean {
    return this.#partitions.size === 0;
  }

  /** All partitions, in the order in which they were added. */
  get partitions(): Iterable<FetchedPartition> {
    return this.#partitions.values();
  }

  get dirtyPartitions(): Iterable<FetchedPartition> {
    return this.#dirtyPartitions;
  }

  /**
   * Returns false if the request switches between topic names and topic IDs, which a session does not allow.
   */
  accepts(request: FetchRequest): boolean {
    return request.topics.every(({ topicId }) => (topicId !== zeroUuid) === this.#usesTopicIds);
  }

  /** Adds, updates and removes the partitions listed in the request. Returns the added and updated ones. */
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

  /** Skips the partition in later fetches until the purgatory reports a change for `key`. */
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
    if (this.#dirtyPartitions.size === 1 && this.#dirtyPartitions.has(fetched)) return;
    this.#dirtyPartitions.delete(fetched);
    this.#dirtyPartitions.add(fetched);
  }

  /** Closes the session and wakes any fetch that is still waiting. */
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
