/**
 * Maintains the membership in a consumer group, with either group protocol, and rejoins when necessary. It
 * reads no records. It notifies its owner when partitions are assigned or about to be revoked.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { pause } from '../../base/async/retry.ts';
import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import { zeroUuid } from '../../formats/protocol/bytes.ts';
import { offsetCommitApi } from '../../formats/protocol/messages/offsetCommit.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { groupByTopic } from '../connection/metadata.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import type { PartitionOffset } from '../model.ts';
import { ClassicMember } from './classicMember.ts';
import { ConsumerMember } from './consumerMember.ts';
import { Coordinator } from './coordinator.ts';
import type { MemberContext, MemberProtocol, MembershipOptions } from './memberProtocol.ts';

/** Kafka's `group.protocol`. */
export type GroupProtocol = 'classic' | 'consumer';

interface MembershipHandlers {
  /** The list can be empty if the member is idle. */
  onAssigned(gained: readonly TopicPartition[]): Promise<void>;
  /**
   * Called before the member releases the partitions, so their offsets can still be committed. The partitions
   * go to their next owner only after this resolves.
   */
  onRevoked(lost: readonly TopicPartition[]): Promise<void>;
  /**
   * Receives all errors except rebalances. The membership continues after a retriable error and ends after
   * any other.
   */
  onError(error: KafkaError): void;
}

const protocols: Readonly<Record<GroupProtocol, new (context: MemberContext) => MemberProtocol>> = {
  classic: ClassicMember,
  consumer: ConsumerMember,
};

const retryDelayMs = 500;
/** JoinGroup waits until the other members have joined too. */
const joinTimeoutMs = 60_000;
/**
 * If the leave request takes longer, the coordinator removes the member after the session timeout instead.
 */
const leaveTimeoutMs = 2_000;

/** Errors that require the member to rejoin. */
const rejoinErrors = new Set([
  'REBALANCE_IN_PROGRESS',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'FENCED_MEMBER_EPOCH',
]);

export class Membership {
  readonly #pool: ConnectionPool;
  readonly #joinPool: ConnectionPool;
  readonly #options: MembershipOptions;
  readonly #handlers: MembershipHandlers;
  readonly #coordinator: Coordinator;
  readonly #protocol: MemberProtocol;
  readonly #abort = new AbortController();
  /** The generation or member epoch. Undefined while not in the group. */
  #epoch: number | undefined;
  #partitions: readonly TopicPartition[] | undefined;
  #runLoop: Promise<void> = Promise.resolve();

  constructor(
    protocol: GroupProtocol,
    openPool: (requestTimeoutMs: number) => ConnectionPool,
    options: MembershipOptions,
    handlers: MembershipHandlers,
  ) {
    // The request timeout equals the session timeout. A later response would be useless, because by then the
    // coordinator has removed the member or has moved to another broker.
    this.#pool = openPool(options.sessionTimeoutMs);
    this.#joinPool = openPool(joinTimeoutMs);
    this.#options = options;
    this.#handlers = handlers;
    this.#coordinator = new Coordinator(this.#pool, options.groupId);
    this.#protocol = new protocols[protocol]({
      options,
      coordinator: this.#coordinator,
      pool: this.#pool,
      joinPool: this.#joinPool,
      signal: this.#abort.signal,
      applyAssignment: (epoch, partitions) => this.#applyAssignment(epoch, partitions),
    });
  }

  get memberId(): string | undefined {
    return this.#epoch === undefined ? undefined : this.#protocol.memberId;
  }

  get coordinator(): Coordinator {
    return this.#coordinator;
  }

  /** Empty if the member is idle, and undefined while it is not in the group. */
  get partitions(): readonly TopicPartition[] | undefined {
    return this.#partitions;
  }

  start(): void {
    this.#runLoop = this.#run();
  }

  /** @throws {KafkaError} if the coordinator rejects the commit. Treat all offsets as uncommitted. */
  async commit(offsets: readonly PartitionOffset[]): Promise<void> {
    if (this.#epoch === undefined || offsets.length === 0) return;
    const topics = groupByTopic(offsets).map(({ topic, items }) => ({
      name: topic,
      topicId: zeroUuid,
      partitions: items.map((item) => ({
        partitionIndex: item.partition,
        committedOffset: item.offset,
        committedMetadata: null,
      })),
    }));
    const { groupId, instanceId } = this.#options;
    const response = await this.#coordinator.request(offsetCommitApi, {
      groupId,
      generationIdOrMemberEpoch: this.#epoch,
      memberId: this.#protocol.memberId,
      groupInstanceId: instanceId ?? null,
      topics,
    });
    for (const topic of response.topics) {
      for (const partition of topic.partitions) this.#coordinator.check(partition.errorCode, topic.name);
    }
  }

  /** Calls `onRevoked` and then leaves the group, so that the partitions are reassigned immediately. */
  async leave(): Promise<void> {
    const hasJoined = this.#epoch !== undefined;
    this.#abort.abort();
    if (hasJoined) await this.#runLoop;
    await Promise.race([
      this.#protocol.leave().catch(() => undefined),
      sleep(leaveTimeoutMs, undefined, { ref: false }),
    ]);
    await this.#close();
  }

  /** Stops like a crashed process. The coordinator removes the member after the session timeout. */
  async abandon(): Promise<void> {
    this.#epoch = undefined;
    this.#abort.abort();
    await this.#close();
  }

  async #close(): Promise<void> {
    await Promise.all([this.#pool.close(), this.#joinPool.close()]);
    await this.#runLoop;
  }

  async #run(): Promise<void> {
    for (let isFirstAttempt = true; !this.#abort.signal.aborted; isFirstAttempt = false) {
      try {
        await this.#protocol.join();
      } catch (error) {
        const reason = toKafkaError(error);
        if (this.#abort.signal.aborted) {
          break;
        }
        if (!rejoinErrors.has(reason.name)) {
          // The first lookup in a new cluster always fails, because it only creates the offsets topic.
          if (!isFirstAttempt || reason.name !== 'COORDINATOR_NOT_AVAILABLE') this.#handlers.onError(reason);
          if (!reason.retriable) {
            break;
          }
          await pause(retryDelayMs, this.#abort.signal);
        }
      }
      await this.#revokeAll();
    }
    await this.#revokeAll();
  }

  async #applyAssignment(epoch: number, next: readonly TopicPartition[]): Promise<boolean> {
    const previous = this.#partitions;
    const lost = subtractPartitions(previous ?? [], next);
    const gained = subtractPartitions(next, previous ?? []);
    this.#epoch = epoch;
    this.#partitions = next;
    if (lost.length > 0) await this.#handlers.onRevoked(lost);
    if (gained.length > 0 || previous === undefined) await this.#handlers.onAssigned(gained);
    return lost.length + gained.length > 0;
  }

  async #revokeAll(): Promise<void> {
    const lost = this.#partitions;
    this.#partitions = undefined;
    // After `abandon`, the member must not commit.
    if (lost !== undefined && this.#epoch !== undefined) {
      await this.#handlers.onRevoked(lost).catch(() => undefined);
    }
    this.#epoch = undefined;
  }
}

function subtractPartitions(
  partitions: readonly TopicPartition[],
  others: readonly TopicPartition[],
): readonly TopicPartition[] {
  const keys = new Set(others.map(({ topic, partition }) => partitionKey(topic, partition)));
  return partitions.filter(({ topic, partition }) => !keys.has(partitionKey(topic, partition)));
}
