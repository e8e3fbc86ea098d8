/** One ShareFetch that takes records: whether there are enough, and then which. */
import { errorCodes } from '../../protocol/errors.ts';
import type { shareFetchApi } from '../../protocol/messages/shareFetch.ts';
import {
  batchPositions,
  batchView,
  isTransactional,
  readBaseOffset,
  readLastOffset,
  readProducerId,
} from '../../protocol/recordBatch.ts';
import type { Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { findLeaderPartition } from '../handlers/leaderPartition.ts';
import type { AbortedTransaction } from '../log/abortedTransactions.ts';
import type { Rights } from '../security/rights.ts';
import type { LedSharePartition } from './ledSharePartition.ts';
import type { Acquired, FetchedBatch } from './sharePartition.ts';
import type { SessionPartition } from './shareSessions.ts';

export interface ShareReadRequest {
  readonly groupId: string;
  readonly memberId: string;
  readonly minBytes: number;
  readonly maxBytes: number;
  readonly maxRecords: number;
  readonly batchSize: number;
  /** Whether `maxRecords` may not be exceeded. */
  readonly isExact: boolean;
}

type PartitionAnswer = Encodable<typeof shareFetchApi.response>['responses'][number]['partitions'][number];

export interface TakenPartition extends SessionPartition {
  readonly errorCode: number;
  readonly records: readonly Buffer[];
  readonly acquiredRecords: PartitionAnswer['acquiredRecords'];
}

interface ReadBatch extends FetchedBatch {
  readonly bytes: Buffer;
}

/** A partition that was asked for: where its records are, or why there are none. */
interface Found {
  readonly asked: SessionPartition;
  readonly led: LedSharePartition | undefined;
  readonly error: number;
}

export class ShareRead {
  readonly #broker: Broker;
  readonly #request: ShareReadRequest;
  readonly #rights: Rights;
  readonly #partitions: readonly Found[];

  constructor(
    broker: Broker,
    request: ShareReadRequest,
    partitions: readonly SessionPartition[],
    rights: Rights,
  ) {
    this.#broker = broker;
    this.#request = request;
    this.#rights = rights;
    this.#partitions = partitions.map((asked) => this.#find(asked));
  }

  /** What may bring records: more of them in a log, or others that come back. */
  get watched(): readonly (string | object)[] {
    return this.#partitions.flatMap(({ led }) => (led === undefined ? [] : [led, led.partition.key]));
  }

  isSatisfied(): boolean {
    const isReady = this.#partitions.some(({ led }) => led?.mayAcquire);
    if (!isReady) return this.#partitions.every((found) => errorOf(found) !== errorCodes.NONE);
    return this.bytes >= this.#request.minBytes;
  }

  /** How much there is to take. */
  get bytes(): number {
    return this.#partitions.reduce((sum, { led }) => sum + (led?.mayAcquire ? this.#read(led).bytes : 0), 0);
  }

  /** Those partitions of which there is something to tell. */
  take(): readonly TakenPartition[] {
    let room = this.#request.maxRecords;
    return this.#partitions.flatMap((found) => {
      const { asked, led } = found;
      const errorCode = errorOf(found);
      if (errorCode !== errorCodes.NONE) return { ...asked, errorCode, records: [], acquiredRecords: [] };
      if (led === undefined || room <= 0 || !led.mayAcquire) return [];
      const { records, acquired: acquiredRecords } = this.#takeFrom(led, room);
      for (const { firstOffset, lastOffset } of acquiredRecords) room -= lastOffset - firstOffset + 1;
      return acquiredRecords.length === 0 ? [] : { ...asked, errorCode, records, acquiredRecords };
    });
  }

  #takeFrom(
    led: LedSharePartition,
    maxRecords: number,
  ): { readonly records: readonly Buffer[]; readonly acquired: readonly Acquired[] } {
    const { offset: fetchOffset, records, aborted } = this.#read(led);
    const batches = records.flatMap((part) => readBatches(part, aborted));
    const acquired = led.acquire({ ...this.#request, fetchOffset, batches, maxRecords });
    const first = acquired[0]?.firstOffset ?? Infinity;
    const last = acquired.at(-1)?.lastOffset ?? -1;
    return {
      acquired,
      records: batches
        .filter(({ firstOffset, lastOffset }) => lastOffset >= first && firstOffset <= last)
        .map(({ bytes }) => bytes),
    };
  }

  #read(led: LedSharePartition): {
    readonly offset: number;
    readonly bytes: number;
    readonly records: readonly Buffer[];
    readonly aborted: readonly AbortedTransaction[];
  } {
    const { log } = led.partition;
    const { offset, upperBound } = led.nextFetch;
    const maxBytes = Math.floor(this.#request.maxBytes / this.#partitions.length);
    const { bytes, records, nextOffset } = log.read(offset, maxBytes, upperBound, true);
    const aborted = led.configs.readsCommitted ? log.producers.abortedTransactions(offset, nextOffset) : [];
    return { offset, bytes, records, aborted };
  }

  #find(asked: SessionPartition): Found {
    const { topicId, partition: index } = asked;
    const topic = this.#broker.image.topicsById.get(topicId);
    if (topic !== undefined && !this.#rights.may('read', 'topic', topic.name)) {
      return { asked, led: undefined, error: errorCodes.TOPIC_AUTHORIZATION_FAILED };
    }
    const { partition, error } = findLeaderPartition(this.#broker, topic, topicId, index);
    if (partition === undefined) return { asked, led: undefined, error };
    const led = this.#broker.shareGroups.partitions.open(this.#request.groupId, partition);
    return { asked, led, error: errorCodes.NONE };
  }
}

function errorOf({ led, error }: Found): number {
  return led?.failure ?? error;
}

function readBatches(part: Buffer, aborted: readonly AbortedTransaction[]): readonly ReadBatch[] {
  return Array.from(batchPositions(part), (at) => {
    const firstOffset = readBaseOffset(part, at);
    const producerId = readProducerId(part, at);
    const isAborted =
      isTransactional(part, at) &&
      aborted.some(
        (one) =>
          one.producerId === producerId && one.firstOffset <= firstOffset && one.lastOffset > firstOffset,
      );
    return { firstOffset, lastOffset: readLastOffset(part, at), isAborted, bytes: batchView(part, at) };
  });
}
