/**
 * Serves one Fetch request on the partition leader: records a follower's progress, decides when to respond,
 * and reads the records. Consumers read up to the high watermark, followers up to the log end offset. An idle
 * partition is not checked again until it changes.
 */
import type { Fault } from '../../../formats/faults/fault.ts';
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { fetchApi } from '../../../formats/protocol/messages/fetch.ts';
import { encodeBatch } from '../../../formats/protocol/records.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { brokerEndpoints } from '../handlers/brokerList.ts';
import {
  findLeaderPartition,
  findTopic,
  type LeaderLookup,
  leaderHint,
} from '../handlers/leaderPartition.ts';
import { BufferLease, withLease } from '../log/bufferLease.ts';
import type { LogReadResult } from '../log/readLog.ts';
import type { Partition } from '../replica/partition.ts';
import type { ClientPermissions } from '../security/permissions.ts';
import type { FetchedPartition, FetchRequest, FetchSession, PartitionRequest } from './fetchSession.ts';

export type FetchResponse = Encodable<typeof fetchApi.response>;
type TopicResponse = FetchResponse['responses'][number];
type PartitionResponse = TopicResponse['partitions'][number];

/** The data that a fetch has read, by partition. */
export interface FetchReadResult {
  readonly bytes: number;
  readonly parts: readonly PartitionRead[];
  readonly lease: BufferLease;
}

interface PartitionRead {
  readonly fetched: FetchedPartition;
  readonly response: PartitionResponse;
  readonly bytes: number;
}

interface FetchReadOptions {
  /** The request's limit, reduced to what the client's quota allows. */
  readonly maxBytes: number;
  /** True if error responses should name the current leader, which only some clients support. */
  readonly includesLeaderHints: boolean;
  readonly permissions: ClientPermissions;
  /** An injected error for the partitions of one topic. */
  readonly fault?: Fault | undefined;
}

/**
 * Limits a consumer's response from logs on disk, in addition to its `minBytes`. Reading files blocks all
 * brokers, and the response stays in memory until it is sent. Clients allow 50 MiB by default.
 */
const maxDiskResponseBytes = 4 * 1024 * 1024;

export class FetchRead {
  /** The time at which the fetch completes even if it is not satisfied. */
  readonly deadline: number;
  readonly #broker: Broker;
  readonly #request: FetchRequest;
  readonly #session: FetchSession;
  readonly #maxBytes: number;
  readonly #includesLeaderHints: boolean;
  readonly #permissions: ClientPermissions;
  readonly #fault: Fault | undefined;
  /**
   * True for a full fetch, whose response lists every partition. An incremental response lists only changed
   * partitions.
   */
  readonly #isFull: boolean;
  /** True if a new high watermark does not complete this fetch. */
  readonly #lingers: boolean;

  constructor(
    broker: Broker,
    request: FetchRequest,
    session: FetchSession,
    { maxBytes, includesLeaderHints, permissions, fault }: FetchReadOptions,
  ) {
    this.#broker = broker;
    this.#request = request;
    this.#session = session;
    this.#maxBytes = maxBytes;
    this.#includesLeaderHints = includesLeaderHints;
    this.#permissions = permissions;
    this.#fault = fault;
    this.#isFull = request.sessionEpoch <= 0;
    const { now } = broker.timers;
    const lingerDeadline = session.linger?.getDeadline(now);
    this.#lingers = lingerDeadline !== undefined;
    this.deadline = Math.min(now + request.maxWaitMs, lingerDeadline ?? Number.POSITIVE_INFINITY);
    const updated = session.update(request, now);
    // An idle partition is not read, so it would not report the injected error.
    if (fault !== undefined) for (const fetched of session.partitions) session.markDirty(fetched);
    if (!this.#isFollower) return;
    broker.replicas.recordFetchFrom(session.replicaId);
    broker.purgatory.batch(() => {
      for (const fetched of updated) this.#acknowledge(fetched);
    });
  }

  /** True if a follower has nothing to acknowledge, and any update would complete its fetch immediately. */
  get isRoutine(): boolean {
    return this.#isFollower && !this.#lingers && this.#request.topics.length === 0;
  }

  /** Returns true if the response is due: there are enough bytes, an error, or new offsets for a follower. */
  isSatisfied(): boolean {
    const minBytes = Math.min(this.#request.minBytes, this.#maxBytes);
    if (this.#request.maxWaitMs <= 0 || this.#session.isEmpty) return true;
    // Respond immediately to a follower's full fetch. The follower needs the session ID from the response
    // before it can add more partitions.
    if (this.#isFollower && this.#isFull && this.#session.id !== 0) return true;
    let bytes = 0;
    for (const fetched of this.#session.dirtyPartitions) {
      const { request } = fetched;
      const { partition } = this.#findPartition(fetched);
      if (partition === undefined) return true;
      const fetchOffset = this.#fetchOffset(partition, request);
      if (isOutOfRange(partition, fetchOffset)) return true;
      if (this.#isFollower && partition.awaitsFirstFetch(this.#session.replicaId)) this.#acknowledge(fetched);
      if (findDivergingEpoch(partition, request) !== undefined) return true;
      if (this.#isFollower && hasFollowerUpdate(partition, fetched, this.#lingers)) return true;
      const bound = this.#upperBound(partition);
      if (fetchOffset >= bound) {
        if (fetchOffset === request.fetchOffset && (this.#isFull || !hasUnsentOffsets(partition, fetched)))
          this.#session.markIdle(fetched, partition.key);
        continue;
      }
      const lease = new BufferLease();
      bytes += partition.log.read(fetchOffset, request.partitionMaxBytes, bound, true, lease).bytes;
      lease.release();
      if (bytes >= minBytes && bytes > 0) return true;
    }
    return bytes >= minBytes;
  }

  /**
   * Reads the available records within the size limits. The session is not updated until `response` is
   * called.
   */
  readAll(): FetchReadResult {
    const maxBytes = Math.min(this.#maxBytes, this.#broker.configs.number('fetch.max.bytes'));
    let bytes = 0;
    const parts: PartitionRead[] = [];
    const lease = new BufferLease();
    for (const fetched of this.#isFull ? this.#session.partitions : this.#session.dirtyPartitions) {
      const read = this.#read(fetched, maxBytes, bytes, lease);
      bytes += read.bytes;
      parts.push(read);
    }
    return { bytes, parts, lease };
  }

  response({ parts, bytes: totalBytes, lease }: FetchReadResult): FetchResponse {
    if (totalBytes > 0) this.#session.linger?.onRecordsSent(this.#broker.timers.now);
    const responses: (TopicResponse & { readonly partitions: PartitionResponse[] })[] = [];
    const leaders: number[] = [];
    for (const { fetched, response, bytes } of parts) {
      if (bytes > 0) this.#session.moveToEnd(fetched);
      if (!markSent(fetched, response, bytes) && !this.#isFull) continue;
      if (response.currentLeader?.leaderId !== undefined) leaders.push(response.currentLeader.leaderId);
      const { topic, topicId } = fetched;
      const last = responses.at(-1);
      if (last?.topic === topic && last.topicId === topicId) last.partitions.push(response);
      else responses.push({ topic, topicId, partitions: [response] });
    }
    const nodeEndpoints = brokerEndpoints(this.#broker.image, leaders);
    const response = { errorCode: errorCodes.NONE, sessionId: this.#session.id, responses, nodeEndpoints };
    return withLease(response, lease);
  }

  get #isFollower(): boolean {
    return this.#session.replicaId >= 0;
  }

  /** Looks up the partition. Authorizes on every fetch, because ACLs can change during a session. */
  #findPartition({ topic: name, topicId, request }: FetchedPartition): LeaderLookup {
    const topic = findTopic(this.#broker, name, topicId);
    const mayRead = this.#isFollower || this.#permissions.allows('read', 'topic', topic?.name ?? name);
    const isNameKnown = topic !== undefined || topicId === zeroUuid;
    if (isNameKnown && !mayRead)
      return { partition: undefined, error: errorCodes.TOPIC_AUTHORIZATION_FAILED };
    if (this.#fault?.effect.kind === 'error' && this.#fault.topic === (topic?.name ?? name))
      return { partition: undefined, error: errorCodes[this.#fault.effect.error] };
    return findLeaderPartition(this.#broker, topic, topicId, request.partition, request.currentLeaderEpoch);
  }

  /**
   * Records the follower's progress. The fetch offset acknowledges all earlier records, unless the logs have
   * diverged.
   */
  #acknowledge(fetched: FetchedPartition): void {
    const { partition } = this.#findPartition(fetched);
    if (partition === undefined || findDivergingEpoch(partition, fetched.request) !== undefined) return;
    const { fetchOffset, logStartOffset } = fetched.request;
    if (fetchOffset > partition.log.logEndOffset) return;
    const { replicaId, replicaEpoch } = this.#session;
    if (Math.max(-fetchOffset, Math.abs(logStartOffset), replicaEpoch) > Number.MAX_SAFE_INTEGER) return;
    partition.recordFollowerFetch(replicaId, replicaEpoch, fetchOffset, logStartOffset);
  }

  /** Returns the offset to read from. A consumer skips the offsets that a reset has removed. */
  #fetchOffset({ key }: Partition, { fetchOffset }: PartitionRequest): number {
    if (this.#isFollower || fetchOffset < 0) return fetchOffset;
    return Math.max(fetchOffset, this.#broker.messageReset.getOffset(key));
  }

  #upperBound(partition: Partition): number {
    if (this.#isFollower) return partition.log.logEndOffset;
    return this.#request.isolationLevel === 1 ? partition.lastStableOffset : partition.highWatermark;
  }

  #maxResponseBytes({ log }: Partition, maxBytes: number): number {
    if (this.#isFollower || log.cache === undefined) return maxBytes;
    return Math.min(maxBytes, maxDiskResponseBytes + Math.max(0, this.#request.minBytes));
  }

  /** @param usedBytes the size of the records that the response already has */
  #read(fetched: FetchedPartition, maxBytes: number, usedBytes: number, lease: BufferLease): PartitionRead {
    const { partition, error } = this.#findPartition(fetched);
    if (partition === undefined) return { fetched, response: this.#errorResponse(fetched, error), bytes: 0 };
    const { log } = partition;
    const divergingEpoch = findDivergingEpoch(partition, fetched.request);
    if (divergingEpoch !== undefined)
      return { fetched, response: { ...toResponse(partition), divergingEpoch }, bytes: 0 };
    const fetchOffset = this.#fetchOffset(partition, fetched.request);
    if (isOutOfRange(partition, fetchOffset)) {
      const errorCode = errorCodes.OFFSET_OUT_OF_RANGE;
      // Followers get the leader's offsets with the error, so that they can reset their log. Consumers must
      // request the offsets with ListOffsets. In Kafka, followers must do that too.
      const response = this.#isFollower
        ? { ...toResponse(partition), errorCode }
        : this.#errorResponse(fetched, errorCode);
      return { fetched, response, bytes: 0 };
    }
    const freeBytes = this.#maxResponseBytes(partition, maxBytes) - usedBytes;
    const limit = Math.max(0, Math.min(freeBytes, fetched.request.partitionMaxBytes));
    const logRead = log.read(fetchOffset, limit, this.#upperBound(partition), usedBytes === 0, lease);
    const isSkipping = logRead.bytes === 0 && fetchOffset > fetched.request.fetchOffset;
    const read = isSkipping ? readEmptyBatchBefore(fetchOffset) : logRead;
    const readsCommitted = this.#request.isolationLevel === 1;
    const abortedTransactions = readsCommitted
      ? log.producers.abortedTransactions(fetchOffset, read.nextOffset)
      : null;
    return { fetched, response: toResponse(partition, read.records, abortedTransactions), bytes: read.bytes };
  }

  #errorResponse({ topic: name, topicId, request }: FetchedPartition, errorCode: number): PartitionResponse {
    const topic = findTopic(this.#broker, name, topicId);
    const leader = this.#includesLeaderHints ? leaderHint(topic, request.partition, errorCode) : undefined;
    return {
      partitionIndex: request.partition,
      errorCode,
      highWatermark: -1,
      abortedTransactions: null,
      records: noRecords,
      ...(leader === undefined ? {} : { currentLeader: leader }),
    };
  }
}

const noRecords: readonly Buffer[] = [];

function toResponse(
  { index, highWatermark, lastStableOffset, log }: Partition,
  records = noRecords,
  abortedTransactions: PartitionResponse['abortedTransactions'] = null,
): PartitionResponse {
  return {
    partitionIndex: index,
    errorCode: errorCodes.NONE,
    highWatermark,
    lastStableOffset,
    logStartOffset: log.logStartOffset,
    abortedTransactions,
    records,
  };
}

/**
 * Returns a batch without records, like the ones that compaction leaves. It moves a consumer to `offset`, so
 * that a consumer which reads up to the end offset does not wait forever.
 */
function readEmptyBatchBefore(offset: number): LogReadResult {
  const batch = encodeBatch({ records: [], baseOffset: offset - 1 });
  return { records: [batch], bytes: batch.length, nextOffset: offset };
}

function isOutOfRange({ log }: Partition, fetchOffset: number): boolean {
  return fetchOffset < log.logStartOffset || fetchOffset > log.logEndOffset;
}

/** Returns the point where the client's log diverges from this log, or undefined if they match (KIP-595). */
function findDivergingEpoch(
  { log }: Partition,
  request: PartitionRequest,
): PartitionResponse['divergingEpoch'] {
  const { lastFetchedEpoch, fetchOffset } = request;
  if (lastFetchedEpoch < 0) return undefined;
  const { epoch, endOffset } = log.epochs.endOffsetFor(lastFetchedEpoch, log.logEndOffset);
  if (epoch === lastFetchedEpoch && endOffset >= fetchOffset) return undefined;
  return epoch === -1 ? undefined : { epoch, endOffset };
}

/**
 * Returns true if there is a new high watermark or log start offset that the follower has not received. Kafka
 * sends a new log start offset only when the fetch times out. Eddy sends it immediately, so that
 * DeleteRecords is not delayed.
 */
function hasFollowerUpdate(
  { highWatermark, log }: Partition,
  fetched: FetchedPartition,
  lingers: boolean,
): boolean {
  const hasAdvanced = !lingers && fetched.followsHighWatermark && fetched.sentHighWatermark < highWatermark;
  return hasAdvanced || fetched.sentLogStartOffset < log.logStartOffset;
}

function hasUnsentOffsets({ highWatermark, log }: Partition, fetched: FetchedPartition): boolean {
  return fetched.sentHighWatermark !== highWatermark || fetched.sentLogStartOffset !== log.logStartOffset;
}

/**
 * Records the offsets that are sent to the client. Returns true if the partition belongs in an incremental
 * response.
 */
function markSent(fetched: FetchedPartition, response: PartitionResponse, bytes: number): boolean {
  const { errorCode, divergingEpoch, highWatermark, logStartOffset = -1 } = response;
  const hasError = errorCode !== errorCodes.NONE || divergingEpoch !== undefined;
  const hasChanged =
    fetched.sentHighWatermark !== highWatermark || fetched.sentLogStartOffset !== logStartOffset;
  // As in Kafka, the partition is included again in the first response after an error.
  fetched.sentHighWatermark = hasError ? -1 : highWatermark;
  fetched.sentLogStartOffset = logStartOffset;
  return hasError || bytes > 0 || hasChanged;
}
