/**
 * Reads the records for one ShareFetch request. It checks whether enough data is available and then acquires
 * the records.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { shareFetchApi } from '../../../formats/protocol/messages/shareFetch.ts';
import {
  batchPositions,
  batchView,
  isTransactional,
  readBaseOffset,
  readLastOffset,
  readProducerId,
} from '../../../formats/protocol/recordBatch.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { findLeaderPartition } from '../handlers/leaderPartition.ts';
import type { AbortedTransaction } from '../log/abortedTransactions.ts';
import type { ClientPermissions } from '../security/permissions.ts';
import type { LeaderSharePartition } from './leaderSharePartition.ts';
import type { AcquiredRecords, FetchedBatch } from './sharePartition.ts';
import type { SessionPartition } from './shareSessions.ts';

export interface ShareReadRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly minBytes: number;
  readonly maxBytes: number;
  readonly maxRecords: number;
  readonly batchSize: number;
  /** If true, `maxRecords` is a strict limit. */
  readonly isRecordLimit: boolean;
}

type PartitionResponse = Encodable<typeof shareFetchApi.response>['responses'][number]['partitions'][number];

export interface ShareReadResult extends SessionPartition {
  readonly errorCode: number;
  readonly records: readonly Buffer[];
  readonly acquiredRecords: PartitionResponse['acquiredRecords'];
}

interface ReadBatch extends FetchedBatch {
  readonly bytes: Buffer;
}

/** A requested partition, with either its `LeaderSharePartition` or the error from looking it up. */
interface ResolvedPartition {
  readonly requested: SessionPartition;
  readonly sharePartition: LeaderSharePartition | undefined;
  readonly error: number;
}

export class ShareRead {
  readonly #broker: Broker;
  readonly #request: ShareReadRequest;
  readonly #permissions: ClientPermissions;
  readonly #partitions: readonly ResolvedPartition[];

  constructor(
    broker: Broker,
    request: ShareReadRequest,
    partitions: readonly SessionPartition[],
    permissions: ClientPermissions,
  ) {
    this.#broker = broker;
    this.#request = request;
    this.#permissions = permissions;
    this.#partitions = partitions.map((requested) => this.#resolve(requested));
  }

  /**
   * The purgatory keys that a waiting fetch watches. They are triggered when records are appended or
   * released.
   */
  get watchKeys(): readonly (string | object)[] {
    return this.#partitions.flatMap(({ sharePartition }) =>
      sharePartition === undefined ? [] : [sharePartition, sharePartition.partition.key],
    );
  }

  isSatisfied(): boolean {
    const isReady = this.#partitions.some(({ sharePartition }) => sharePartition?.canAcquire);
    if (!isReady) return this.#partitions.every((resolved) => partitionError(resolved) !== errorCodes.NONE);
    return this.bytes >= this.#request.minBytes;
  }

  /** The number of bytes that are available to acquire. */
  get bytes(): number {
    return this.#partitions.reduce(
      (sum, { sharePartition }) => sum + (sharePartition?.canAcquire ? this.#read(sharePartition).bytes : 0),
      0,
    );
  }

  /** Acquires records and returns the partitions that have records or an error. */
  acquire(): readonly ShareReadResult[] {
    let remainingRecords = this.#request.maxRecords;
    return this.#partitions.flatMap((resolved) => {
      const { requested, sharePartition } = resolved;
      const errorCode = partitionError(resolved);
      if (errorCode !== errorCodes.NONE) return { ...requested, errorCode, records: [], acquiredRecords: [] };
      if (sharePartition === undefined || remainingRecords <= 0 || !sharePartition.canAcquire) return [];
      const { records, acquired: acquiredRecords } = this.#acquireFrom(sharePartition, remainingRecords);
      for (const { firstOffset, lastOffset } of acquiredRecords)
        remainingRecords -= lastOffset - firstOffset + 1;
      return acquiredRecords.length === 0 ? [] : { ...requested, errorCode, records, acquiredRecords };
    });
  }

  #acquireFrom(
    sharePartition: LeaderSharePartition,
    maxRecords: number,
  ): { readonly records: readonly Buffer[]; readonly acquired: readonly AcquiredRecords[] } {
    const { offset: fetchOffset, records, aborted } = this.#read(sharePartition);
    const batches = records.flatMap((part) => readBatches(part, aborted));
    const acquired = sharePartition.acquire({ ...this.#request, fetchOffset, batches, maxRecords });
    const first = acquired[0]?.firstOffset ?? Infinity;
    const last = acquired.at(-1)?.lastOffset ?? -1;
    return {
      acquired,
      records: batches
        .filter(({ firstOffset, lastOffset }) => lastOffset >= first && firstOffset <= last)
        .map(({ bytes }) => bytes),
    };
  }

  #read(sharePartition: LeaderSharePartition): {
    readonly offset: number;
    readonly bytes: number;
    readonly records: readonly Buffer[];
    readonly aborted: readonly AbortedTransaction[];
  } {
    const { log } = sharePartition.partition;
    const { offset, upperBound } = sharePartition.nextFetch;
    const maxBytes = Math.floor(this.#request.maxBytes / this.#partitions.length);
    const { bytes, records, nextOffset } = log.read(offset, maxBytes, upperBound, true);
    const aborted = sharePartition.configs.readsCommitted
      ? log.producers.abortedTransactions(offset, nextOffset)
      : [];
    return { offset, bytes, records, aborted };
  }

  #resolve(requested: SessionPartition): ResolvedPartition {
    const { topicId, partition: index } = requested;
    const topic = this.#broker.image.topicsById.get(topicId);
    if (topic !== undefined && !this.#permissions.allows('read', 'topic', topic.name)) {
      return { requested, sharePartition: undefined, error: errorCodes.TOPIC_AUTHORIZATION_FAILED };
    }
    const { partition, error } = findLeaderPartition(this.#broker, topic, topicId, index);
    if (partition === undefined) return { requested, sharePartition: undefined, error };
    const sharePartition = this.#broker.shareGroups.partitions.open(this.#request.groupId, partition);
    return { requested, sharePartition, error: errorCodes.NONE };
  }
}

function partitionError({ sharePartition, error }: ResolvedPartition): number {
  return sharePartition?.errorCode ?? error;
}

function readBatches(part: Buffer, aborted: readonly AbortedTransaction[]): readonly ReadBatch[] {
  return Array.from(batchPositions(part), (position) => {
    const firstOffset = readBaseOffset(part, position);
    const producerId = readProducerId(part, position);
    const isAborted =
      isTransactional(part, position) &&
      aborted.some(
        (transaction) =>
          transaction.producerId === producerId &&
          transaction.firstOffset <= firstOffset &&
          transaction.lastOffset > firstOffset,
      );
    return {
      firstOffset,
      lastOffset: readLastOffset(part, position),
      isAborted,
      bytes: batchView(part, position),
    };
  });
}
