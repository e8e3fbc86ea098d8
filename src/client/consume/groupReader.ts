/**
 * A real group member that reads: membership, a fetch loop over the partitions it owns, and commits of what
 * its owner has processed. Nothing is committed before it was processed.
 */
import type { StoredRecord } from '../../messages/message.ts';
import type { IsolationOption } from '../adminService.ts';
import type { ConsumeFrom } from '../clusterService.ts';
import { describeCluster, partitionKey } from '../connection/metadata.ts';
import { Wire } from '../connection/wire.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import { type GroupProtocol, Membership } from '../groups/membership.ts';
import type { ClusterProfile, PartitionOffset, TopicPartition } from '../model.ts';
import { type FetchHandlers, FetchLoop } from './fetchLoop.ts';
import { listOffsets } from './offsets.ts';

interface GroupReaderOptions extends IsolationOption {
  readonly profile: ClusterProfile;
  readonly groupId: string;
  readonly topics: readonly string[];
  readonly clientId: string;
  /** `classic` unless told. */
  readonly protocol?: GroupProtocol | undefined;
  /** Of a static member. */
  readonly instanceId?: string | undefined;
  /** Where to start in a partition that the group has committed nothing for. */
  readonly from: ConsumeFrom;
  /**
   * Milliseconds; 10 s unless told, so that a killed member is noticed while one watches. The new protocol
   * has it from the group.
   */
  readonly sessionTimeout?: number | undefined;
}

interface GroupReaderHandlers extends FetchHandlers {
  /** All that it has after every rebalance; empty = idle, undefined = it is no member and joins again. */
  onAssignment?(partitions: readonly TopicPartition[] | undefined): void;
}

/** Milliseconds after which a member that was killed is missed, unless told otherwise. */
export const defaultSessionTimeoutMs = 10_000;
const commitIntervalMs = 500;

export class GroupReader {
  readonly #options: GroupReaderOptions;
  readonly #handlers: GroupReaderHandlers;
  readonly #membership: Membership;
  readonly #control: Wire;
  readonly #loop: FetchLoop;
  readonly #commitTimer: NodeJS.Timeout;
  /** The offset after the last processed one, of partitions where it is not committed yet. */
  readonly #processed = new Map<string, PartitionOffset>();
  #committing: Promise<void> | undefined;
  #stopping = false;
  #closed = false;

  constructor(options: GroupReaderOptions, handlers: GroupReaderHandlers) {
    this.#options = options;
    this.#handlers = handlers;
    const { profile, clientId } = options;
    this.#control = new Wire(profile, { clientId });
    this.#loop = new FetchLoop(
      new Wire(profile, { clientId }),
      {
        ...handlers,
        onRecord: (record) => this.#process(record),
        onSkipped: (position) => this.#markProcessed(position),
      },
      { isolation: options.isolation },
    );
    this.#membership = new Membership(
      options.protocol ?? 'classic',
      (requestTimeoutMs) => new Wire(profile, { clientId, requestTimeoutMs }),
      {
        groupId: options.groupId,
        topics: options.topics,
        instanceId: options.instanceId,
        sessionTimeoutMs: options.sessionTimeout ?? defaultSessionTimeoutMs,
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

  /** Stops like a process that crashed: nothing is committed, nobody is told. */
  async kill(): Promise<void> {
    this.#stopping = true;
    this.#closed = true;
    clearInterval(this.#commitTimer);
    this.#processed.clear();
    this.#loop.remove();
    await this.#membership.abandon();
    await this.#end();
  }

  async #end(): Promise<void> {
    this.#closed = true;
    await this.#loop.close();
    await this.#control.close();
  }

  #process(record: StoredRecord): void {
    this.#handlers.onRecord(record);
    const { topic, partition, offset } = record;
    this.#markProcessed({ topic, partition, offset: offset + 1 });
  }

  #markProcessed(position: PartitionOffset): void {
    this.#processed.set(partitionKey(position.topic, position.partition), position);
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
    for (const { topic, partition } of lost) this.#processed.delete(partitionKey(topic, partition));
    if (!this.#stopping) this.#handlers.onAssignment?.(this.#membership.partitions);
  }

  /** Committed offsets, and `from` where there are none. */
  async #resolveStartOffsets(partitions: readonly TopicPartition[]): Promise<readonly PartitionOffset[]> {
    const committed = await this.#fetchCommitted();
    const missing = partitions.filter((item) => !committed.has(partitionKey(item.topic, item.partition)));
    if (missing.length > 0) {
      const { cluster } = await describeCluster(this.#control, [
        ...new Set(missing.map((item) => item.topic)),
      ]);
      const { from, isolation } = this.#options;
      for (const range of await listOffsets(this.#control, cluster, missing, isolation)) {
        const offset = from === 'earliest' ? range.low : range.high;
        committed.set(partitionKey(range.topic, range.partition), offset);
      }
    }
    // A partition without a leader cannot say: an impossible offset makes its leader say it later.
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

  /** What cannot be committed now is tried again with the next. */
  async #commit(): Promise<void> {
    const offsets = [...this.#processed];
    if (offsets.length === 0) return;
    try {
      await this.#membership.commit(offsets.map(([, offset]) => offset));
      for (const [key, offset] of offsets) {
        if (this.#processed.get(key) === offset) this.#processed.delete(key);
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

/** The group moves on without this commit; the next owner reads those records again. */
const rebalanceErrors = new Set([
  'REBALANCE_IN_PROGRESS',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'STALE_MEMBER_EPOCH',
]);
