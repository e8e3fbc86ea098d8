/**
 * Manages a node's coordinators for one internal topic, like Kafka's CoordinatorRuntime. A shard is the
 * coordinator for one partition of that topic. The node loads the shard from the partition's log when it
 * becomes the partition's leader, and unloads the shard when it loses the leadership.
 */
import { readEndTransactionMarker } from '../../formats/protocol/controlRecords.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import {
  isControl,
  isTransactional,
  readBatchSize,
  readProducerId,
} from '../../formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../../formats/protocol/records.ts';
import type { MetadataImage } from './controller/metadataImage.ts';
import type { AppendRecords, CoordinatorRecord, TransactionalWriter } from './group/coordinatorLog.ts';
import { coordinatorPartition } from './group/coordinatorPartition.ts';
import type { Purgatory } from './purgatory.ts';
import type { Partition } from './replica/partition.ts';
import type { Timers } from './timers.ts';
import { whenReplicated } from './whenReplicated.ts';

export interface CoordinatorRuntimeHost {
  readonly image: MetadataImage;
  readonly timers: Timers;
  readonly purgatory: Purgatory;
}

export interface CoordinatorShard {
  /**
   * Called for every record in the log, in order, before `onLoaded`. `producerId` is -1 for a record outside
   * a transaction.
   */
  replay(key: Buffer, value: Buffer | null, producerId: number): void;
  /** Called for a commit or abort marker in the partition's log. */
  replayMarker?(producerId: number, isCommit: boolean): void;
  /** Called when the whole log has been replayed. */
  onLoaded(): void;
  /** Called when the node loses the leadership or the leader epoch changes. */
  onUnloaded(): void;
}

export interface CoordinatorRuntimeOptions<Shard> {
  readonly topic: string;
  /** How long a write waits for replication before it fails. */
  readonly commitTimeoutMs: number;
  createShard(partition: Partition, append: AppendRecords): Shard;
}

export type ShardLookup<Shard> =
  | { readonly shard: Shard; readonly error?: undefined }
  | { readonly shard: undefined; readonly error: number };

/** The state of a partition that this node leads. */
interface ShardState<Shard> {
  readonly leaderEpoch: number;
  /** Undefined until the partition's log is committed and replayed. */
  shard: Shard | undefined;
  stopWaiting: () => void;
}

const loadChunkBytes = 1024 * 1024;

export class CoordinatorRuntime<Shard extends CoordinatorShard> {
  readonly #host: CoordinatorRuntimeHost;
  readonly #options: CoordinatorRuntimeOptions<Shard>;
  readonly #shardStates = new Map<number, ShardState<Shard>>();

  constructor(host: CoordinatorRuntimeHost, options: CoordinatorRuntimeOptions<Shard>) {
    this.#host = host;
    this.#options = options;
  }

  /**
   * Returns the shard for a group ID or transactional ID, or an error if this node is not its coordinator.
   */
  find(key: string): ShardLookup<Shard> {
    const topic = this.#host.image.topicsByName.get(this.#options.topic);
    if (topic === undefined) return { shard: undefined, error: errorCodes.NOT_COORDINATOR };
    return this.findByPartition(coordinatorPartition(key, topic.partitions.length));
  }

  /** Returns the shard of a partition, or an error if this node does not lead it or is still loading it. */
  findByPartition(partition: number): ShardLookup<Shard> {
    const shardState = this.#shardStates.get(partition);
    if (shardState === undefined) return { shard: undefined, error: errorCodes.NOT_COORDINATOR };
    return shardState.shard === undefined
      ? { shard: undefined, error: errorCodes.COORDINATOR_LOAD_IN_PROGRESS }
      : { shard: shardState.shard };
  }

  /**
   * True while any shard is still loading. The results of requests such as ListGroups can then be incomplete.
   */
  get isLoading(): boolean {
    return [...this.#shardStates.values()].some(({ shard }) => shard === undefined);
  }

  *shards(): IterableIterator<Shard> {
    for (const { shard } of this.#shardStates.values()) if (shard !== undefined) yield shard;
  }

  /** Loads or unloads a shard after a local replica has changed its role or was removed. */
  partitionChanged(partition: Partition, removed: boolean): void {
    if (partition.topic.name !== this.#options.topic) return;
    const isLeader = partition.role === 'leader' && !removed;
    const shardState = this.#shardStates.get(partition.index);
    if (isLeader && shardState?.leaderEpoch === partition.leaderEpoch) return;
    this.#shardStates.delete(partition.index);
    shardState?.stopWaiting();
    shardState?.shard?.onUnloaded();
    if (isLeader) this.#loadWhenCommitted(partition);
  }

  /**
   * Loads the shard once the whole log is committed. The previous leader's last writes may not be on all
   * in-sync replicas yet. If the shard were loaded earlier, a failover could lose writes that clients have
   * already read.
   */
  #loadWhenCommitted(partition: Partition): void {
    const { purgatory } = this.#host;
    const { leaderEpoch } = partition;
    const { logEndOffset } = partition.log;
    const shardState: ShardState<Shard> = { leaderEpoch, shard: undefined, stopWaiting: () => {} };
    this.#shardStates.set(partition.index, shardState);
    const operation = {
      tryComplete: () => {
        if (partition.highWatermark < logEndOffset) return false;
        shardState.shard = this.#load(partition);
        shardState.shard.onLoaded();
        return true;
      },
      expire: () => {},
    };
    shardState.stopWaiting = purgatory.tryCompleteElseWatch(
      operation,
      [partition.key],
      Number.POSITIVE_INFINITY,
    );
  }

  /** Creates a shard and restores its state from the log. */
  #load(partition: Partition): Shard {
    const { leaderEpoch } = partition;
    const shard = this.#options.createShard(partition, (records, done, writer) =>
      this.#append(partition, leaderEpoch, records, done, writer),
    );
    replayLog(partition, shard);
    return shard;
  }

  /**
   * Appends a shard's records as one batch, and calls `done` when the batch is replicated or the write has
   * failed.
   */
  #append(
    partition: Partition,
    leaderEpoch: number,
    records: readonly CoordinatorRecord[],
    done: (error: number) => void,
    writer: TransactionalWriter | undefined,
  ): void {
    if (partition.role !== 'leader' || partition.leaderEpoch !== leaderEpoch) {
      done(errorCodes.NOT_LEADER_OR_FOLLOWER);
      return;
    }
    if (partition.underMinIsr) {
      done(errorCodes.NOT_ENOUGH_REPLICAS);
      return;
    }
    const timestamp = this.#host.timers.now;
    const batch = encodeBatch({
      records: records.map((record) => ({ ...record, timestamp })),
      ...(writer && { ...writer, transactional: true }),
    });
    const result = partition.append(batch, 'coordinator');
    if (result.error !== errorCodes.NONE) {
      done(result.error);
      return;
    }
    const written = { leaderEpoch, lastOffset: result.lastOffset };
    whenReplicated(this.#host, partition, written, this.#options.commitTimeoutMs, done);
  }
}

function replayLog({ log }: Partition, shard: CoordinatorShard): void {
  for (let offset = log.logStartOffset; offset < log.logEndOffset;) {
    const read = log.read(offset, loadChunkBytes, log.logEndOffset, true);
    for (const buffer of read.records) {
      for (let position = 0; position < buffer.length; position += readBatchSize(buffer, position))
        replayBatch(buffer, position, shard);
    }
    offset = read.nextOffset;
  }
}

function replayBatch(buffer: Buffer, position: number, shard: CoordinatorShard): void {
  if (isControl(buffer, position)) {
    const marker = readEndTransactionMarker(buffer, position);
    if (marker !== undefined)
      shard.replayMarker?.(readProducerId(buffer, position), marker.type === 'commit');
    return;
  }
  const producerId = isTransactional(buffer, position) ? readProducerId(buffer, position) : -1;
  for (const { key, value } of decodeRecords(buffer.subarray(position))) {
    if (key !== null) shard.replay(key, value, producerId);
  }
}
