/**
 * A follower's side of replication: one endless Fetch to one leader for all the partitions that this node
 * follows there, in a session (KIP-227). A fetch names the partitions of which there is something to say:
 * what has been written, which is also the acknowledgement. The leader knows the others from before.
 */
import { zeroUuid } from '../../protocol/bytes.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { fetchApi } from '../../protocol/messages/fetch.ts';
import { readBaseOffset, readLastOffset } from '../../protocol/recordBatch.ts';
import type { Decoded, Encodable } from '../../protocol/schema.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Peers } from '../peers.ts';
import type { Timer, Timers } from '../timers.ts';
import type { Partition } from './partition.ts';

/**
 * The version followers speak: topic ids, diverging epochs, replica epochs, high watermarks (KIP-516, 595,
 * 903, 1166).
 */
const fetchVersion = 18;
const retryBackoffMs = 100;

type FetchRequest = Decoded<typeof fetchApi.request>;
type FetchPartitionRequest = FetchRequest['topics'][number]['partitions'][number];
type FetchResponse = Encodable<typeof fetchApi.response>;
type PartitionResponse = FetchResponse['responses'][number]['partitions'][number];

export interface FetcherHost {
  readonly nodeId: number;
  readonly configs: BrokerConfigs;
  readonly timers: Timers;
  readonly peers: Peers;
  brokerEpoch(): number;
  clusterId(): string;
}

interface FollowedPartition {
  readonly partition: Partition;
  /**
   * Number of the latest fetch that named it: what an earlier one brings is about another state of the log.
   */
  lastListedFetchId: number;
}

/** What this fetcher knows of its session with the leader. */
interface FetcherSession {
  /** 0 until the first answer. */
  id: number;
  /** Of the next fetch; 0 opens the session and names every partition. */
  epoch: number;
  /** Of the start that speaks: a leader that has heard of another one counts this no more. */
  readonly brokerEpoch: number;
}

export class ReplicaFetcher {
  readonly leader: number;
  readonly #host: FetcherHost;
  /** By the key of the partition. */
  readonly #followed = new Map<string, FollowedPartition>();
  /** What the leader was told of these is not how they are now: the next fetch names them. */
  readonly #changed = new Set<FollowedPartition>();
  /** The leader still believes that they are followed. */
  readonly #forgotten = new Map<string, Partition>();
  /** Had an error: left out for a moment, so that the others need not wait. */
  readonly #delayed = new Set<FollowedPartition>();
  #session: FetcherSession;
  #lastFetchId = 0;
  /**
   * Grows with each new loop: a reply of an older loop may still bring its records, but is not followed by a
   * fetch.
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

  /** Follows a partition from now on; the caller then calls `restart` once for all that it added. */
  add(partition: Partition): void {
    this.remove(partition);
    const followed = { partition, namedIn: 0 };
    this.#followed.set(partition.key, followed);
    this.#changed.add(followed);
    this.#forgotten.delete(partition.key);
  }

  /** @returns whether the partition was followed here */
  remove(partition: Partition): boolean {
    const followed = this.#followed.get(partition.key);
    if (followed === undefined) return false;
    this.#followed.delete(partition.key);
    this.#changed.delete(followed);
    this.#delayed.delete(followed);
    this.#forgotten.set(partition.key, partition);
    return true;
  }

  /** The log of a partition is another than the leader was told: the next fetch says so. */
  markChanged(partition: Partition): void {
    const followed = this.#followed.get(partition.key);
    if (followed !== undefined && !this.#delayed.has(followed)) this.#changed.add(followed);
  }

  /** Fetches at once with the present partitions, so that a new one need not wait for an old long poll. */
  restart(): void {
    this.#retryTimer?.cancel();
    this.#retryTimer = undefined;
    this.#generation += 1;
    // The first answer, which tells the id of the session, is still under way: it is not waited for.
    if (this.#session.id === 0) this.#session = this.#newSession();
    this.#fetch(this.#generation);
  }

  #fetch(generation: number): void {
    if (this.#followed.size === this.#delayed.size) return;
    const { configs, peers } = this.#host;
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
      } else if (session === this.#session) {
        // The leader may believe that we know what a lost answer told.
        this.#session = this.#newSession();
      }
      if (generation !== this.#generation) return;
      // A leader that has forgotten the session is well otherwise.
      if (succeeded || (response !== undefined && body.sessionEpoch > 0)) this.#fetch(generation);
      else this.#retryLater(generation);
    });
  }

  #retryLater(generation: number): void {
    const { timers } = this.#host;
    this.#retryTimer = timers.schedule(timers.now + retryBackoffMs, () => {
      if (generation === this.#generation) this.#fetch(generation);
    });
  }

  #newSession(): FetcherSession {
    return { id: 0, epoch: 0, brokerEpoch: this.#host.brokerEpoch() };
  }

  #request(session: FetcherSession, fetchId: number, maxWaitMs: number): FetchRequest {
    const { configs, nodeId } = this.#host;
    const isFull = session.epoch === 0;
    const listed = [...(isFull ? this.#followed.values() : this.#changed)].filter(
      (followed) => !this.#delayed.has(followed),
    );
    const forgotten = isFull ? [] : [...this.#forgotten.values()];
    this.#changed.clear();
    this.#forgotten.clear();
    for (const followed of listed) followed.lastListedFetchId = fetchId;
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
      topics: groupByTopic(listed.map(({ partition }) => partition)).map(({ topicId, partitions }) => ({
        topic: '',
        topicId,
        partitions: partitions.map((partition) => toPartitionRequest(partition, maxBytes)),
      })),
      forgottenTopicsData: groupByTopic(forgotten).map(({ topicId, partitions }) => ({
        topic: '',
        topicId,
        partitions: partitions.map(({ index }) => index),
      })),
      rackId: '',
    };
  }

  #apply(fetchId: number, response: FetchResponse): void {
    for (const { topicId = zeroUuid, partitions } of response.responses) {
      for (const fetched of partitions) {
        const followed = this.#followed.get(partitionKey(topicId, fetched.partitionIndex));
        if (followed === undefined || this.#delayed.has(followed)) continue;
        // The leader forgets what it has told of a partition that a later fetch names, and tells it anew.
        const isStale = followed.lastListedFetchId > fetchId || this.#changed.has(followed);
        if (isStale) continue;
        this.#changed.add(followed);
        if (!this.#applyPartition(followed.partition, fetched)) this.#delayPartition(followed);
      }
    }
  }

  /** To ask the same again at once would never end. */
  #delayPartition(followed: FollowedPartition): void {
    const { timers } = this.#host;
    if (this.#delayed.size === 0) timers.schedule(timers.now + retryBackoffMs, () => this.#resumeDelayed());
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

  #applyPartition(partition: Partition, fetched: PartitionResponse): boolean {
    if (partition.role !== 'follower' || partition.leader !== this.leader) return true;
    if (fetched.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) {
      this.#resolveOutOfRange(partition, fetched.logStartOffset ?? -1);
      return false;
    }
    if (fetched.errorCode !== errorCodes.NONE) return false;
    const { epoch = -1, endOffset = -1 } = fetched.divergingEpoch ?? {};
    if (endOffset !== -1) {
      return this.#truncate(partition, epoch, endOffset);
    }
    const batches = toBuffers(fetched.records);
    const [first] = batches;
    if (first !== undefined && !canAppend(partition, first)) {
      // The logs have parted and the leader has deleted what would tell where: it keeps nothing of what ours
      // has.
      const leaderLogStart = fetched.logStartOffset ?? -1;
      if (leaderLogStart < partition.log.logEndOffset) return true;
      partition.restartAt(leaderLogStart);
      return false;
    }
    partition.appendFetched(batches, fetched.highWatermark, fetched.logStartOffset ?? -1);
    return true;
  }

  /** The leader's log parted from ours: keep what both have of that epoch, ask again (KIP-101, 279, 595). */
  #truncate(partition: Partition, leaderEpoch: number, leaderEndOffset: number): boolean {
    const before = { end: partition.log.logEndOffset, epoch: partition.log.epochs.latestEpoch };
    const localEnd = partition.log.epochs.endOffsetFor(leaderEpoch, partition.log.logEndOffset);
    // Without an epoch in common that far back, the leader's end is the only mark there is.
    const common =
      localEnd.epoch === leaderEpoch ? Math.min(leaderEndOffset, localEnd.endOffset) : localEnd.endOffset;
    const targetOffset = localEnd.epoch === -1 ? leaderEndOffset : common;
    partition.truncateTo(Math.min(targetOffset, partition.log.logEndOffset));
    // To ask the same again at once would never end.
    return partition.log.logEndOffset < before.end || partition.log.epochs.latestEpoch !== before.epoch;
  }

  /**
   * Ours ends before the leader's log begins, or beyond its end without an epoch that would show where they
   * part (a log that was emptied, and an unclean election since): there is nothing to keep.
   */
  #resolveOutOfRange(partition: Partition, leaderLogStart: number): void {
    const end = partition.log.logEndOffset;
    if (leaderLogStart > end || (leaderLogStart >= 0 && partition.log.epochs.latestEpoch === undefined)) {
      partition.restartAt(leaderLogStart);
    }
  }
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

/** Neighbours of one topic together, as a request lists them. */
function groupByTopic(
  partitions: readonly Partition[],
): readonly { readonly topicId: string; readonly partitions: readonly Partition[] }[] {
  const topics = new Map<string, Partition[]>();
  for (const partition of partitions) {
    const group = topics.get(partition.topic.id);
    if (group === undefined) topics.set(partition.topic.id, [partition]);
    else group.push(partition);
  }
  return Array.from(topics, ([topicId, group]) => ({ topicId, partitions: group }));
}

function toBuffers(records: Buffer | readonly Buffer[] | null): readonly Buffer[] {
  if (records === null) return [];
  const list = Buffer.isBuffer(records) ? [records] : records;
  return list.filter((bytes) => bytes.length > 0);
}

/**
 * Compaction may have left a gap in front of the batch. An empty log also takes one that begins before its
 * start: DeleteRecords may have cut the leader's in two.
 */
function canAppend({ log }: Partition, batch: Buffer): boolean {
  const baseOffset = readBaseOffset(batch, 0);
  const end = log.logEndOffset;
  return (
    baseOffset >= end || (log.logStartOffset === end && baseOffset < end && readLastOffset(batch, 0) >= end)
  );
}
