/**
 * A consumer group member. It combines membership, a fetch loop for the assigned partitions, and periodic
 * commits. An offset is committed only after its record was processed.
 */

import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { IsolationOption } from '../adminService.ts';
import type { ConsumeFrom } from '../clusterService.ts';
import { ConnectionPool } from '../connection/connectionPool.ts';
import { describeCluster } from '../connection/metadata.ts';
import { requireWritable } from '../connection/writeGuard.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import { type GroupProtocol, Membership } from '../groups/membership.ts';
import type { ClusterProfile, PartitionOffset } from '../model.ts';
import { type FetchHandlers, FetchLoop } from './fetchLoop.ts';
import { listOffsets } from './offsets.ts';

export interface GroupReaderOptions extends IsolationOption {
  readonly profile: ClusterProfile;
  readonly groupId: string;
  readonly topics: readonly string[];
  readonly clientId: string;
  /** Defaults to `classic`. */
  readonly protocol?: GroupProtocol | undefined;
  /** The instance ID of a static member. */
  readonly instanceId?: string | undefined;
  /** The start position for partitions without a committed offset. */
  readonly from: ConsumeFrom;
  /**
   * The session timeout. The default is only 10 seconds, so that users can watch the session of a killed
   * member expire. With `group.protocol=consumer`, the group's config determines the timeout instead.
   */
  readonly sessionTimeoutMs?: number | undefined;
}

interface GroupReaderHandlers extends FetchHandlers {
  /**
   * Receives the full assignment after each rebalance. It is empty if the member is idle, and undefined while
   * the member rejoins.
   */
  onAssignment?(partitions: readonly TopicPartition[] | undefined): void;
}

/** The default time after which the coordinator removes a killed member. */
export const defaultSessionTimeoutMs = 10_000;
const commitIntervalMs = 500;

export class GroupReader {
  readonly #options: GroupReaderOptions;
  readonly #handlers: GroupReaderHandlers;
  readonly #membership: Membership;
  readonly #metadataPool: ConnectionPool;
  readonly #loop: FetchLoop;
  readonly #commitTimer: NodeJS.Timeout;
  /** The offsets to commit next, for partitions with uncommitted progress. */
  readonly #offsetsToCommit = new Map<string, PartitionOffset>();
  #committing: Promise<void> | undefined;
  #stopping = false;
  #closed = false;

  constructor(options: GroupReaderOptions, handlers: GroupReaderHandlers) {
    requireWritable(options.profile);
    this.#options = options;
    this.#handlers = handlers;
    const { profile, clientId } = options;
    this.#metadataPool = new ConnectionPool(profile, { clientId });
    this.#loop = new FetchLoop(
      new ConnectionPool(profile, { clientId }),
      {
        ...handlers,
        onRecord: (record) => this.#process(record),
        onSkipped: (position) => this.#markProcessed(position),
      },
      { isolation: options.isolation },
    );
    this.#membership = new Membership(
      options.protocol ?? 'classic',
      (requestTimeoutMs) => new ConnectionPool(profile, { clientId, requestTimeoutMs }),
      {
        groupId: options.groupId,
        topics: options.topics,
        instanceId: options.instanceId,
        sessionTimeoutMs: options.sessionTimeoutMs ?? defaultSessionTimeoutMs,
        rebalanceTimeoutMs: 10_000,
        heartbeatIntervalMs: 1_000,
      },
      {
        onAssigned: (gained) => this.#assign(gained),
        onRevoked: (lost) => this.#revoke(lost),
        onError: (error) => this.#report(error),
      },
    );
    this.#commitTimer = setInterval(() => {
      this.#committing ??= this.#commit().finally(() => {
        this.#committing = undefined;
      });
    }, commitIntervalMs);
    this.#membership.start();
  }

  get memberId(): string | undefined {
    return this.#membership.memberId;
  }

  /** Commits and leaves the group. */
  async close(): Promise<void> {
    this.#stopping = true;
    clearInterval(this.#commitTimer);
    this.#loop.remove();
    await this.#membership.leave();
    await this.#end();
  }

  /** Stops like a crashed process, without committing or leaving the group. */
  async kill(): Promise<void> {
    this.#stopping = true;
    this.#closed = true;
    clearInterval(this.#commitTimer);
    this.#offsetsToCommit.clear();
    this.#loop.remove();
    await this.#membership.abandon();
    await this.#end();
  }

  async #end(): Promise<void> {
    this.#closed = true;
    await this.#loop.close();
    await this.#metadataPool.close();
  }

  #process(record: StoredRecord): void {
    this.#handlers.onRecord(record);
    const { topic, partition, offset } = record;
    this.#markProcessed({ topic, partition, offset: offset + 1 });
  }

  #markProcessed(position: PartitionOffset): void {
    this.#offsetsToCommit.set(partitionKey(position.topic, position.partition), position);
  }

  async #assign(gained: readonly TopicPartition[]): Promise<void> {
    const positions = gained.length === 0 ? [] : await this.#resolveStartOffsets(gained);
    if (!this.#stopping) {
      this.#loop.add(positions);
      this.#handlers.onAssignment?.(this.#membership.partitions);
    }
  }

  async #revoke(lost: readonly TopicPartition[]): Promise<void> {
    this.#loop.remove(lost);
    await this.#committing;
    await this.#commit();
    for (const { topic, partition } of lost) this.#offsetsToCommit.delete(partitionKey(topic, partition));
    if (!this.#stopping) this.#handlers.onAssignment?.(this.#membership.partitions);
  }

  /** Returns the committed offsets, and falls back to `from` for partitions that have none. */
  async #resolveStartOffsets(partitions: readonly TopicPartition[]): Promise<readonly PartitionOffset[]> {
    const committed = await this.#fetchCommitted();
    const missing = partitions.filter((item) => !committed.has(partitionKey(item.topic, item.partition)));
    if (missing.length > 0) {
      const { cluster } = await describeCluster(this.#metadataPool, [
        ...new Set(missing.map((item) => item.topic)),
      ]);
      const { from, isolation } = this.#options;
      for (const range of await listOffsets(this.#metadataPool, cluster, missing, isolation)) {
        const offset = from === 'earliest' ? range.low : range.high;
        committed.set(partitionKey(range.topic, range.partition), offset);
      }
    }
    // The offsets of a partition without a leader are unknown, so the lowest or highest possible offset is
    // used. When the partition has a leader again, the fetch loop moves this offset into the valid range.
    const fallbackOffset = this.#options.from === 'earliest' ? 0 : Number.MAX_SAFE_INTEGER;
    return partitions.map((item) => {
      const offset = committed.get(partitionKey(item.topic, item.partition)) ?? fallbackOffset;
      return { ...item, offset };
    });
  }

  async #fetchCommitted(): Promise<Map<string, number>> {
    const { coordinator } = this.#membership;
    const response = await coordinator.fetchCommitted();
    coordinator.check(response?.errorCode ?? 0);
    const committed = new Map<string, number>();
    for (const topic of response?.topics ?? []) {
      for (const partition of topic.partitions) {
        coordinator.check(partition.errorCode, topic.name);
        if (partition.committedOffset >= 0) {
          committed.set(partitionKey(topic.name, partition.partitionIndex), partition.committedOffset);
        }
      }
    }
    return committed;
  }

  /** Offsets that fail to commit are retried with the next commit. */
  async #commit(): Promise<void> {
    const offsets = [...this.#offsetsToCommit];
    if (offsets.length === 0) return;
    try {
      await this.#membership.commit(offsets.map(([, offset]) => offset));
      for (const [key, offset] of offsets) {
        if (this.#offsetsToCommit.get(key) === offset) this.#offsetsToCommit.delete(key);
      }
    } catch (error) {
      const reason = toKafkaError(error);
      if (!rebalanceErrors.has(reason.name)) this.#report(reason);
    }
  }

  #report(error: KafkaError): void {
    if (!this.#closed) {
      this.#handlers.onError(error);
    }
  }
}

/**
 * These commit errors are expected during a rebalance. The partition's next owner reads the records again.
 */
const rebalanceErrors = new Set([
  'REBALANCE_IN_PROGRESS',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'STALE_MEMBER_EPOCH',
]);
