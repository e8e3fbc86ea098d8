/**
 * The follower's side of replication: a loop of Fetch requests to one leader broker. The loop covers all
 * partitions that this broker replicates from that leader. It uses a fetch session (KIP-227), so each request
 * lists only the partitions that changed. The fetch offsets in a request acknowledge the records that the
 * follower has appended.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { fetchApi } from '../../../formats/protocol/messages/fetch.ts';
import { readBaseOffset, readLastOffset } from '../../../formats/protocol/recordBatch.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { getLease } from '../log/bufferLease.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Peers } from '../peers.ts';
import type { Timer, Timers } from '../timers.ts';
import type { Partition } from './partition.ts';

/**
 * The Fetch version of followers. It supports topic IDs, diverging epochs, replica epochs and high watermarks
 * (KIP-516, 595, 903, 1166).
 */
const fetchVersion = 18;
const retryBackoffMs = 100;
/** A follower can learn of an election just before the new leader, which then rejects its first fetch. */
const firstBackoffMs = 5;
/** The pause between two checks of whether the fetched batches have been written. */
const backlogPauseMs = 1;

type FetchRequest = Decoded<typeof fetchApi.request>;
type FetchPartitionRequest = FetchRequest['topics'][number]['partitions'][number];
type FetchResponse = Encodable<typeof fetchApi.response>;
type PartitionResponse = FetchResponse['responses'][number]['partitions'][number];

export interface FetcherHost {
  readonly nodeId: number;
  readonly configs: BrokerConfigs;
  readonly timers: Timers;
  readonly peers: Peers;
  readonly disk?: { readonly hasBacklog: boolean };
  brokerEpoch(): number;
  clusterId(): string;
}

interface FollowedPartition {
  readonly partition: Partition;
  /** The ID of the latest fetch that listed this partition. Responses to earlier fetches are stale. */
  lastListedFetchId: number;
  /** True if the leader has returned an error for the partition since it was added. */
  hasFailed: boolean;
  /** The end of the log after its last truncation since the partition was added. */
  truncatedTo?: LogEnd;
}

interface LogEnd {
  readonly offset: number;
  /** -1 if the log has no epoch. */
  readonly epoch: number;
}

interface TopicItems<Item> {
  readonly topic: string;
  readonly topicId: string;
  readonly partitions: Item[];
}

/** The follower's state of its fetch session. */
interface FetcherSession {
  /** 0 until the first response. */
  id: number;
  /** The epoch of the next fetch. Epoch 0 creates the session and lists every partition. */
  epoch: number;
  /**
   * This broker's epoch when the session was created. The leader ignores the session after it has seen a
   * newer epoch of this broker.
   */
  readonly brokerEpoch: number;
}

export class ReplicaFetcher {
  readonly leader: number;
  readonly #host: FetcherHost;
  /** By partition key. */
  readonly #followed = new Map<string, FollowedPartition>();
  /** Partitions that changed since they were last sent. The next fetch lists them. */
  readonly #changed = new Set<FollowedPartition>();
  /** Partitions that the next fetch removes from the session. */
  readonly #forgotten = new Map<string, Partition>();
  /** Partitions that are skipped briefly after an error, so that they do not delay the others. */
  readonly #delayed = new Set<FollowedPartition>();
  #session: FetcherSession;
  #lastFetchId = 0;
  /**
   * Increases with each restart of the fetch loop. A response from an older loop is applied, but triggers no
   * further fetch.
   */
  #generation = 0;
  #retryTimer: Timer | undefined;

  constructor(host: FetcherHost, leader: number) {
    this.#host = host;
    this.leader = leader;
    this.#session = this.#newSession();
  }

  get isIdle(): boolean {
    return this.#followed.size === 0;
  }

  /** Starts following a partition. Call `restart` once after adding all partitions. */
  add(partition: Partition): void {
    this.remove(partition);
    const followed = { partition, lastListedFetchId: 0, hasFailed: false };
    this.#followed.set(partition.key, followed);
    this.#changed.add(followed);
    this.#forgotten.delete(partition.key);
  }

  /** Stops following a partition. Returns false if it was not followed. */
  remove(partition: Partition): boolean {
    const followed = this.#followed.get(partition.key);
    if (followed === undefined) return false;
    this.#followed.delete(partition.key);
    this.#changed.delete(followed);
    this.#delayed.delete(followed);
    this.#forgotten.set(partition.key, partition);
    return true;
  }

  /** Includes the partition in the next fetch, because its log has changed. */
  markChanged(partition: Partition): void {
    const followed = this.#followed.get(partition.key);
    if (followed !== undefined && !this.#delayed.has(followed)) this.#changed.add(followed);
  }

  /** Sends a new fetch immediately, so that added partitions do not wait for the current long poll. */
  restart(): void {
    this.#retryTimer?.cancel();
    this.#retryTimer = undefined;
    this.#generation += 1;
    // The session ID is still unknown, because the first response has not arrived. Create a new session
    // instead of waiting for it.
    if (this.#session.id === 0) this.#session = this.#newSession();
    this.#fetch(this.#generation);
  }

  #fetch(generation: number): void {
    if (this.#followed.size === this.#delayed.size) return;
    const { configs, peers, disk } = this.#host;
    // Otherwise, a follower that is far behind would copy the leader's files into memory.
    if (disk?.hasBacklog) {
      this.#retryLater(generation, backlogPauseMs);
      return;
    }
    if (this.#session.brokerEpoch !== this.#host.brokerEpoch()) this.#session = this.#newSession();
    const session = this.#session;
    const fetchId = ++this.#lastFetchId;
    const waitMs = configs.number('replica.fetch.wait.max.ms');
    const body = this.#request(session, fetchId, waitMs);
    session.epoch = session.epoch === 0x7fffffff ? 1 : session.epoch + 1;
    peers.send(this.leader, fetchApi, fetchVersion, body, waitMs + 2000, (response) => {
      const succeeded = response !== undefined && response.errorCode === errorCodes.NONE;
      if (succeeded) {
        if (session.id === 0) session.id = response.sessionId ?? 0;
        this.#apply(fetchId, response);
        getLease(response)?.release();
      } else if (session === this.#session) {
        // The request failed, but the leader may assume that this follower received the response. The session
        // is then out of sync, so create a new one.
        this.#session = this.#newSession();
      }
      if (generation !== this.#generation) return;
      // A session error needs no backoff, because the leader is otherwise healthy.
      if (succeeded || (response !== undefined && body.sessionEpoch > 0)) this.#fetch(generation);
      else this.#retryLater(generation);
    });
  }

  #retryLater(generation: number, delayMs = retryBackoffMs): void {
    const { timers } = this.#host;
    this.#retryTimer = timers.schedule(timers.now + delayMs, () => {
      if (generation === this.#generation) this.#fetch(generation);
    });
  }

  #newSession(): FetcherSession {
    return { id: 0, epoch: 0, brokerEpoch: this.#host.brokerEpoch() };
  }

  #request(session: FetcherSession, fetchId: number, maxWaitMs: number): FetchRequest {
    const { configs, nodeId } = this.#host;
    const isFull = session.epoch === 0;
    const requested: Partition[] = [];
    for (const followed of isFull ? this.#followed.values() : this.#changed) {
      if (this.#delayed.has(followed)) continue;
      followed.lastListedFetchId = fetchId;
      requested.push(followed.partition);
    }
    const forgotten = isFull || this.#forgotten.size === 0 ? [] : [...this.#forgotten.values()];
    this.#changed.clear();
    // `clear` allocates a new table, even if the map is empty.
    if (this.#forgotten.size > 0) this.#forgotten.clear();
    const maxBytes = configs.number('replica.fetch.max.bytes');
    return {
      clusterId: this.#host.clusterId(),
      replicaId: -1,
      replicaState: { replicaId: nodeId, replicaEpoch: session.brokerEpoch },
      maxWaitMs,
      minBytes: 1,
      maxBytes: configs.number('replica.fetch.response.max.bytes'),
      isolationLevel: 0,
      sessionId: session.id,
      sessionEpoch: session.epoch,
      topics: groupByTopic(requested, (partition) => toPartitionRequest(partition, maxBytes)),
      forgottenTopicsData: groupByTopic(forgotten, ({ index }) => index),
      rackId: '',
    };
  }

  #apply(fetchId: number, response: FetchResponse): void {
    for (const { topicId = zeroUuid, partitions } of response.responses) {
      for (const fetched of partitions) {
        const followed = this.#followed.get(partitionKey(topicId, fetched.partitionIndex));
        if (followed === undefined || this.#delayed.has(followed)) continue;
        // Skip the data if a newer fetch lists the partition, or the next fetch will list it. The leader
        // sends the data again in its response to that fetch.
        const isStale = followed.lastListedFetchId > fetchId || this.#changed.has(followed);
        if (isStale) continue;
        this.#changed.add(followed);
        if (!this.#applyPartition(followed, fetched)) this.#delayPartition(followed);
      }
    }
  }

  /**
   * Pauses fetching for a partition after an error or a fetch without progress. An immediate retry would get
   * the same response, and cause a busy loop.
   */
  #delayPartition(followed: FollowedPartition): void {
    const { timers } = this.#host;
    const backoffMs = followed.hasFailed ? retryBackoffMs : firstBackoffMs;
    followed.hasFailed = true;
    if (this.#delayed.size === 0) timers.schedule(timers.now + backoffMs, () => this.#resumeDelayed());
    this.#changed.delete(followed);
    this.#delayed.add(followed);
    this.#forgotten.set(followed.partition.key, followed.partition);
  }

  #resumeDelayed(): void {
    for (const delayed of this.#delayed) {
      this.#changed.add(delayed);
      this.#forgotten.delete(delayed.partition.key);
    }
    this.#delayed.clear();
    this.restart();
  }

  /** Returns false if the next fetch of the partition must wait. */
  #applyPartition(followed: FollowedPartition, fetched: PartitionResponse): boolean {
    const { partition } = followed;
    if (partition.role !== 'follower' || partition.leader !== this.leader) return true;
    if (fetched.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) {
      this.#resolveOutOfRange(partition, fetched.logStartOffset ?? -1);
      return false;
    }
    if (fetched.errorCode !== errorCodes.NONE) return false;
    const { epoch = -1, endOffset = -1 } = fetched.divergingEpoch ?? {};
    if (endOffset !== -1) return this.#truncate(followed, epoch, endOffset);
    const batches = toBuffers(fetched.records);
    const [first] = batches;
    if (first !== undefined && !canAppend(partition, first)) {
      // The logs have diverged, but the leader has deleted the records that would show at which offset. If
      // the leader's log starts at or after the local log end, the leader has none of the local records, so
      // discard them.
      const leaderLogStart = fetched.logStartOffset ?? -1;
      if (leaderLogStart >= partition.log.logEndOffset) partition.truncateFullyAndStartAt(leaderLogStart);
      return false;
    }
    if (partition.log.overflow?.lacksRoomFor(batches)) return false;
    partition.appendFetched(batches, fetched.highWatermark, fetched.logStartOffset ?? -1);
    return true;
  }

  /**
   * Truncates the local log to the point where it diverges from the leader's log (KIP-101, 279, 595). Returns
   * false if the log has not changed, or has only lost what it fetched since its last truncation.
   */
  #truncate(followed: FollowedPartition, leaderEpoch: number, leaderEndOffset: number): boolean {
    const { partition } = followed;
    const before = getLogEnd(partition);
    const localEnd = partition.log.epochs.endOffsetFor(leaderEpoch, partition.log.logEndOffset);
    // If the local log has no such epoch, fall back to the leader's end offset.
    const commonEndOffset =
      localEnd.epoch === leaderEpoch ? Math.min(leaderEndOffset, localEnd.endOffset) : localEnd.endOffset;
    const targetOffset = localEnd.epoch === -1 ? leaderEndOffset : commonEndOffset;
    partition.truncateTo(Math.min(targetOffset, partition.log.logEndOffset));
    const after = getLogEnd(partition);
    const hasProgress = isEarlier(after, before) && isEarlier(after, followed.truncatedTo ?? before);
    followed.truncatedTo = after;
    return hasProgress;
  }

  /**
   * Resets the log to the leader's log start offset if no local record can be kept. There are two such cases:
   * - The local log ends before the leader's log starts.
   * - The local log has no leader epoch with which to detect divergence, because it was emptied before an
   *   unclean election.
   */
  #resolveOutOfRange(partition: Partition, leaderLogStart: number): void {
    const end = partition.log.logEndOffset;
    if (leaderLogStart > end || (leaderLogStart >= 0 && partition.log.epochs.latestEpoch === undefined)) {
      partition.truncateFullyAndStartAt(leaderLogStart);
    }
  }
}

function getLogEnd({ log }: Partition): LogEnd {
  return { offset: log.logEndOffset, epoch: log.epochs.latestEpoch ?? -1 };
}

function isEarlier(end: LogEnd, other: LogEnd): boolean {
  return end.offset < other.offset || (end.offset === other.offset && end.epoch < other.epoch);
}

function toPartitionRequest(partition: Partition, partitionMaxBytes: number): FetchPartitionRequest {
  return {
    partition: partition.index,
    currentLeaderEpoch: partition.leaderEpoch,
    fetchOffset: partition.log.logEndOffset,
    lastFetchedEpoch: partition.log.epochs.latestEpoch ?? -1,
    logStartOffset: partition.log.logStartOffset,
    partitionMaxBytes,
    replicaDirectoryId: zeroUuid,
    highWatermark: partition.highWatermark,
  };
}

/**
 * Groups adjacent partitions of the same topic, as a request lists them. A topic can occur more than once,
 * as in the requests of Kafka's followers.
 */
function groupByTopic<Item>(
  partitions: readonly Partition[],
  toItem: (partition: Partition) => Item,
): readonly TopicItems<Item>[] {
  const topics: TopicItems<Item>[] = [];
  for (const partition of partitions) {
    const last = topics.at(-1);
    if (last?.topicId === partition.topic.id) last.partitions.push(toItem(partition));
    else topics.push({ topic: '', topicId: partition.topic.id, partitions: [toItem(partition)] });
  }
  return topics;
}

function toBuffers(records: Buffer | readonly Buffer[] | null): readonly Buffer[] {
  if (records === null) return [];
  const list = Buffer.isBuffer(records) ? [records] : records;
  return list.filter((bytes) => bytes.length > 0);
}

/**
 * Returns true if the batch follows the log end, possibly after a gap from compaction. An empty log also
 * accepts a batch that starts earlier, because DeleteRecords can move the log start into a batch.
 */
function canAppend({ log }: Partition, batch: Buffer): boolean {
  const baseOffset = readBaseOffset(batch, 0);
  const end = log.logEndOffset;
  return (
    baseOffset >= end || (log.logStartOffset === end && baseOffset < end && readLastOffset(batch, 0) >= end)
  );
}
