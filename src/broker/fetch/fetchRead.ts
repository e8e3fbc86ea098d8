/**
 * One fetch as the leader of the partitions sees it: what a follower says with it, whether its answer is due,
 * and what there is to read. Consumers read below the high watermark, followers up to the log's end. What has
 * nothing to tell is looked at once, and then not before it changes.
 */
import { zeroUuid } from '../../protocol/bytes.ts';
import { errorCodes } from '../../protocol/errors.ts';
import type { fetchApi } from '../../protocol/messages/fetch.ts';
import type { Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { endpointsOf } from '../handlers/brokerList.ts';
import { currentLeader, type Found, leaderPartition, topicOf } from '../handlers/leaderPartition.ts';
import type { Partition } from '../replica/partition.ts';
import type { Rights } from '../security/rights.ts';
import type { FetchedPartition, FetchRequest, FetchSession, PartitionRequest } from './fetchSession.ts';

export type FetchResponse = Encodable<typeof fetchApi.response>;
type TopicResponse = FetchResponse['responses'][number];
type PartitionResponse = TopicResponse['partitions'][number];

/** What a fetch has found, partition by partition. */
export interface FetchReadResult {
  readonly bytes: number;
  readonly parts: readonly {
    readonly fetched: FetchedPartition;
    readonly response: PartitionResponse;
    readonly bytes: number;
  }[];
}

export class FetchRead {
  readonly #broker: Broker;
  readonly #request: FetchRequest;
  readonly #session: FetchSession;
  readonly #includesLeaderHints: boolean;
  readonly #permissions: Rights;
  /** The answer names every partition; else only those of which there is news. */
  readonly #isFull: boolean;

  /** @param tellsLeaders whether the client understands whom to turn to instead */
  constructor(
    broker: Broker,
    request: FetchRequest,
    session: FetchSession,
    { includesLeaderHints, rights }: { readonly includesLeaderHints: boolean; readonly rights: Rights },
  ) {
    this.#broker = broker;
    this.#request = request;
    this.#session = session;
    this.#includesLeaderHints = includesLeaderHints;
    this.#permissions = rights;
    this.#isFull = request.sessionEpoch <= 0;
    const updated = session.update(request, broker.timers.now);
    if (!this.#isFollower) return;
    broker.replicas.heardOf(session.replicaId);
    broker.purgatory.together(() => {
      for (const fetched of updated) this.#acknowledge(fetched);
    });
  }

  /** Whether the answer should go out now: enough bytes, an error, or news for a follower. */
  isSatisfied(): boolean {
    const { maxWaitMs, minBytes } = this.#request;
    if (maxWaitMs <= 0 || this.#session.isEmpty) return true;
    // Until it knows its session, a follower cannot say what else it follows by now.
    if (this.#isFollower && this.#isFull && this.#session.id !== 0) return true;
    let bytes = 0;
    for (const fetched of this.#session.dirtyPartitions) {
      const { request } = fetched;
      const { partition } = this.#findPartition(fetched);
      if (partition === undefined || isOutOfRange(partition, request)) return true;
      if (this.#isFollower && partition.awaits(this.#session.replicaId)) this.#acknowledge(fetched);
      if (findDivergingEpoch(partition, request) !== undefined) return true;
      if (this.#isFollower && hasFollowerUpdate(partition, fetched)) return true;
      const bound = this.#upperBound(partition);
      if (request.fetchOffset >= bound) {
        if (this.#isFull || !hasUnsentOffsets(partition, fetched))
          this.#session.markIdle(fetched, partition.key);
        continue;
      }
      bytes += partition.log.read(request.fetchOffset, request.partitionMaxBytes, bound, true).bytes;
      if (bytes >= minBytes && bytes > 0) return true;
    }
    return bytes >= minBytes;
  }

  /** Reads everything that is there now, within the limits. Nobody has been told of it before `response`. */
  readAll(): FetchReadResult {
    let remainingBytes = Math.min(this.#request.maxBytes, this.#broker.configs.number('fetch.max.bytes'));
    let bytes = 0;
    const parts = Array.from(
      this.#isFull ? this.#session.partitions : this.#session.dirtyPartitions,
      (fetched) => {
        const read = this.#read(fetched, remainingBytes, bytes === 0);
        remainingBytes -= read.bytes;
        bytes += read.bytes;
        return { fetched, ...read };
      },
    );
    return { bytes, parts };
  }

  response({ parts }: FetchReadResult): FetchResponse {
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
    const nodeEndpoints = endpointsOf(this.#broker.image, leaders);
    return { errorCode: errorCodes.NONE, sessionId: this.#session.id, responses, nodeEndpoints };
  }

  get #isFollower(): boolean {
    return this.#session.replicaId >= 0;
  }

  /** What a session goes on fetching is looked at each time: rights may have been taken away since. */
  #findPartition({ topic: name, topicId, request }: FetchedPartition): Found {
    const topic = topicOf(this.#broker, name, topicId);
    const mayRead = this.#isFollower || this.#permissions.may('read', 'topic', topic?.name ?? name);
    const isNameKnown = topic !== undefined || topicId === zeroUuid;
    if (isNameKnown && !mayRead)
      return { partition: undefined, error: errorCodes.TOPIC_AUTHORIZATION_FAILED };
    return leaderPartition(this.#broker, topic, topicId, request.partition, request.currentLeaderEpoch);
  }

  /**
   * A follower's fetch from an offset says that it has everything before it, unless its log has parted from
   * ours.
   */
  #acknowledge(fetched: FetchedPartition): void {
    const { partition } = this.#findPartition(fetched);
    if (partition === undefined || findDivergingEpoch(partition, fetched.request) !== undefined) return;
    const { fetchOffset, logStartOffset } = fetched.request;
    if (fetchOffset > partition.log.logEndOffset) return;
    const { replicaId, replicaEpoch } = this.#session;
    partition.followerFetched(replicaId, replicaEpoch, fetchOffset, logStartOffset);
  }

  #upperBound(partition: Partition): number {
    if (this.#isFollower) return partition.log.logEndOffset;
    return this.#request.isolationLevel === 1 ? partition.lastStableOffset : partition.highWatermark;
  }

  #read(
    fetched: FetchedPartition,
    maxBytes: number,
    minOneBatch: boolean,
  ): { readonly response: PartitionResponse; readonly bytes: number } {
    const { partition: partitionIndex, fetchOffset, partitionMaxBytes } = fetched.request;
    const { partition, error } = this.#findPartition(fetched);
    if (partition === undefined) return { response: this.#errorResponse(fetched, error), bytes: 0 };
    const { log } = partition;
    const positions = {
      partitionIndex,
      highWatermark: partition.highWatermark,
      lastStableOffset: partition.lastStableOffset,
      logStartOffset: log.logStartOffset,
    };
    const divergingEpoch = findDivergingEpoch(partition, fetched.request);
    if (divergingEpoch !== undefined) {
      const errorCode = errorCodes.NONE;
      return {
        response: { ...positions, errorCode, divergingEpoch, abortedTransactions: null, records: noRecords },
        bytes: 0,
      };
    }
    if (isOutOfRange(partition, fetched.request)) {
      const failed = this.#errorResponse(fetched, errorCodes.OFFSET_OUT_OF_RANGE);
      // A follower begins anew where the leader begins; Kafka's would ask with ListOffsets, which consumers
      // have to.
      return { response: this.#isFollower ? { ...failed, ...positions } : failed, bytes: 0 };
    }
    const limit = Math.max(0, Math.min(maxBytes, partitionMaxBytes));
    const read = log.read(fetchOffset, limit, this.#upperBound(partition), minOneBatch);
    const readsCommitted = this.#request.isolationLevel === 1;
    const abortedTransactions = readsCommitted
      ? log.producers.abortedTransactions(fetchOffset, read.nextOffset)
      : null;
    return {
      response: { ...positions, errorCode: errorCodes.NONE, abortedTransactions, records: read.records },
      bytes: read.bytes,
    };
  }

  #errorResponse({ topic: name, topicId, request }: FetchedPartition, errorCode: number): PartitionResponse {
    const topic = topicOf(this.#broker, name, topicId);
    const leader = this.#includesLeaderHints ? currentLeader(topic, request.partition, errorCode) : undefined;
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

function isOutOfRange({ log }: Partition, { fetchOffset }: PartitionRequest): boolean {
  return fetchOffset < log.logStartOffset || fetchOffset > log.logEndOffset;
}

/** Where the client's log parts from this one; undefined when what it has is what we have (KIP-595). */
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
 * What a follower is told without records: a newer high watermark, or a log start that it has not reached.
 * Kafka lets the latter wait for the end of the fetch; whoever deletes records would wait with it.
 */
function hasFollowerUpdate({ highWatermark, log }: Partition, fetched: FetchedPartition): boolean {
  const hasAdvanced = fetched.followsHighWatermark && fetched.sentHighWatermark < highWatermark;
  return hasAdvanced || fetched.sentLogStartOffset < log.logStartOffset;
}

function hasUnsentOffsets({ highWatermark, log }: Partition, fetched: FetchedPartition): boolean {
  return fetched.sentHighWatermark !== highWatermark || fetched.sentLogStartOffset !== log.logStartOffset;
}

/** Notes what the client now knows. @returns whether it did not know it before */
function markSent(fetched: FetchedPartition, response: PartitionResponse, bytes: number): boolean {
  const { errorCode, divergingEpoch, highWatermark, logStartOffset = -1 } = response;
  const hasError = errorCode !== errorCodes.NONE || divergingEpoch !== undefined;
  const hasChanged =
    fetched.sentHighWatermark !== highWatermark || fetched.sentLogStartOffset !== logStartOffset;
  // Once the trouble is over the partition is told anew, as in Kafka.
  fetched.sentHighWatermark = hasError ? -1 : highWatermark;
  fetched.sentLogStartOffset = logStartOffset;
  return hasError || bytes > 0 || hasChanged;
}
