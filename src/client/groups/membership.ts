/**
 * One member of a consumer group, in either of Kafka's protocols: it joins, stays, and joins again when it
 * has to. It reads no records; it tells its owner which partitions it gains, and which it is about to lose.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { pause } from '../../base/retry.ts';
import { zeroUuid } from '../../protocol/bytes.ts';
import { offsetCommitApi } from '../../protocol/messages/offsetCommit.ts';
import { groupByTopic, partitionKey } from '../connection/metadata.ts';
import type { Wire } from '../connection/wire.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import type { PartitionOffset, TopicPartition } from '../model.ts';
import { ClassicMember } from './classicMember.ts';
import { ConsumerMember } from './consumerMember.ts';
import { Coordinator } from './coordinator.ts';
import type { MemberContext, MemberProtocol, MembershipOptions } from './memberProtocol.ts';

/** Kafka's `group.protocol`. */
export type GroupProtocol = 'classic' | 'consumer';

interface MembershipHandlers {
  /** Possibly nothing: without any partition the member is idle. */
  onAssigned(gained: readonly TopicPartition[]): Promise<void>;
  /** They can still be committed, and their next owner waits until this has resolved. */
  onRevoked(lost: readonly TopicPartition[]): Promise<void>;
  /** Every failure but a rebalance; membership goes on after a retriable one and ends with the others. */
  onError(error: KafkaError): void;
}

const protocols: Readonly<Record<GroupProtocol, new (context: MemberContext) => MemberProtocol>> = {
  classic: ClassicMember,
  consumer: ConsumerMember,
};

const retryDelayMs = 500;
/** Joining waits (ms) until the other members have joined, too. */
const joinTimeoutMs = 60_000;
/** A coordinator that does not answer this soon (ms) learns by the session timeout. */
const leaveTimeoutMs = 2_000;

/** Answers of the coordinator that mean: join again. */
const rejoinErrors = new Set([
  'REBALANCE_IN_PROGRESS',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'FENCED_MEMBER_EPOCH',
]);

export class Membership {
  readonly #wire: Wire;
  readonly #joinWire: Wire;
  readonly #options: MembershipOptions;
  readonly #handlers: MembershipHandlers;
  readonly #coordinator: Coordinator;
  readonly #protocol: MemberProtocol;
  readonly #abort = new AbortController();
  /** A generation, or a member epoch; undefined while it is no member. */
  #epoch: number | undefined;
  #partitions: readonly TopicPartition[] | undefined;
  #running: Promise<void> = Promise.resolve();

  constructor(
    protocol: GroupProtocol,
    openWire: (requestTimeoutMs: number) => Wire,
    options: MembershipOptions,
    handlers: MembershipHandlers,
  ) {
    // A coordinator that has been silent for longer knows the member no more, or is none.
    this.#wire = openWire(options.sessionTimeoutMs);
    this.#joinWire = openWire(joinTimeoutMs);
    this.#options = options;
    this.#handlers = handlers;
    this.#coordinator = new Coordinator(this.#wire, options.groupId);
    this.#protocol = new protocols[protocol]({
      options,
      coordinator: this.#coordinator,
      wire: this.#wire,
      joinWire: this.#joinWire,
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

  /** Empty = idle; undefined while it is no member. */
  get partitions(): readonly TopicPartition[] | undefined {
    return this.#partitions;
  }

  start(): void {
    this.#running = this.#run();
  }

  /** @throws {KafkaError} when the coordinator refuses: then nothing of it counts */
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

  /** Tells the coordinator, so that the others get its partitions at once. `onRevoked` comes before. */
  async leave(): Promise<void> {
    const joined = this.#epoch !== undefined;
    this.#abort.abort();
    if (joined) await this.#running;
    await Promise.race([
      this.#protocol.leave().catch(() => undefined),
      sleep(leaveTimeoutMs, undefined, { ref: false }),
    ]);
    await this.#close();
  }

  /** Falls silent, as a process that crashed: the coordinator finds out by the session timeout. */
  async abandon(): Promise<void> {
    this.#epoch = undefined;
    this.#abort.abort();
    await this.#close();
  }

  async #close(): Promise<void> {
    await Promise.all([this.#wire.close(), this.#joinWire.close()]);
    await this.#running;
  }

  async #run(): Promise<void> {
    while (!this.#abort.signal.aborted) {
      try {
        await this.#protocol.join();
      } catch (error) {
        const reason = toKafkaError(error);
        if (this.#abort.signal.aborted) {
          break;
        }
        if (!rejoinErrors.has(reason.name)) {
          this.#handlers.onError(reason);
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
    const before = this.#partitions;
    const lost = subtractPartitions(before ?? [], next);
    const gained = subtractPartitions(next, before ?? []);
    this.#epoch = epoch;
    this.#partitions = next;
    if (lost.length > 0) await this.#handlers.onRevoked(lost);
    if (gained.length > 0 || before === undefined) await this.#handlers.onAssigned(gained);
    return lost.length + gained.length > 0;
  }

  async #revokeAll(): Promise<void> {
    const lost = this.#partitions;
    this.#partitions = undefined;
    // What was silenced by `abandon` commits nothing more.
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
