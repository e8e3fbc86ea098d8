/**
 * A member of a group that uses the consumer protocol (KIP-848). Each ConsumerGroupHeartbeat reports the
 * owned partitions and returns the target assignment. The coordinator reassigns a partition after its
 * previous owner has released it.
 */

import { randomUUID } from 'node:crypto';
import { pause } from '../../base/async/retry.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { consumerGroupHeartbeatApi } from '../../formats/protocol/messages/consumerGroupHeartbeat.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import { describeCluster } from '../connection/metadata.ts';
import { Heartbeats, type MemberContext, type MemberProtocol } from './memberProtocol.ts';

type HeartbeatResponse = Decoded<typeof consumerGroupHeartbeatApi.response>;
type TopicAssignments = NonNullable<HeartbeatResponse['assignment']>['topicPartitions'];

/** Member epochs with a special meaning. */
const joinEpoch = 0;
const leaveEpoch = -1;
/**
 * The epoch with which a static member leaves temporarily. The member keeps its partitions until its session
 * expires.
 */
const staticLeaveEpoch = -2;

export class ConsumerMember implements MemberProtocol {
  /** Members generate their own IDs (KIP-1082) and keep them when they are fenced. */
  readonly memberId: string = randomUUID();
  readonly #context: MemberContext;
  /** Keyed by topic ID. */
  readonly #topicNames = new Map<string, string>();
  #epoch = joinEpoch;
  #owned: TopicAssignments = [];

  constructor(context: MemberContext) {
    this.#context = context;
  }

  async join(): Promise<void> {
    const { applyAssignment, options, signal } = this.#context;
    this.#epoch = joinEpoch;
    this.#owned = [];
    const heartbeats = new Heartbeats(options);
    let target: TopicAssignments = [];
    let intervalMs = options.heartbeatIntervalMs;
    while (!signal.aborted) {
      // A failure of the first heartbeat is reported. Later failures are retried until the session expires.
      const response =
        this.#epoch === joinEpoch
          ? await this.#sendHeartbeat()
          : await heartbeats.beat(() => this.#sendHeartbeat());
      if (response !== undefined) {
        this.#epoch = response.memberEpoch;
        intervalMs = response.heartbeatIntervalMs;
        target = response.assignment?.topicPartitions ?? target;
        const { known, partitions } = await this.#resolveTopicNames(target);
        const hasChanged = await applyAssignment(this.#epoch, partitions);
        this.#owned = known;
        // Acknowledges the change immediately, because other members may be waiting for the released
        // partitions.
        if (hasChanged) continue;
      }
      await pause(intervalMs, signal);
    }
  }

  async leave(): Promise<void> {
    const { coordinator, options } = this.#context;
    const { groupId, instanceId = null } = options;
    await coordinator.request(consumerGroupHeartbeatApi, {
      groupId,
      instanceId,
      memberId: this.memberId,
      memberEpoch: instanceId === null ? leaveEpoch : staticLeaveEpoch,
    });
  }

  /** Sends all fields every time. The coordinator ignores those that are unchanged. */
  async #sendHeartbeat(): Promise<HeartbeatResponse> {
    const { coordinator, options } = this.#context;
    const response = await coordinator.request(consumerGroupHeartbeatApi, {
      groupId: options.groupId,
      memberId: this.memberId,
      memberEpoch: this.#epoch,
      instanceId: options.instanceId ?? null,
      rebalanceTimeoutMs: options.rebalanceTimeoutMs,
      subscribedTopicNames: options.topics,
      topicPartitions: this.#owned,
    });
    coordinator.check(response.errorCode);
    return response;
  }

  /**
   * Maps the coordinator's topic IDs to names. An ID that is not in the metadata yet is looked up again after
   * the next heartbeat.
   */
  async #resolveTopicNames(
    assigned: TopicAssignments,
  ): Promise<{ readonly known: TopicAssignments; readonly partitions: readonly TopicPartition[] }> {
    if (assigned.some(({ topicId }) => !this.#topicNames.has(topicId))) {
      const { pool, options } = this.#context;
      const described = await describeCluster(pool, options.topics).catch(() => undefined);
      for (const { id, name } of described?.cluster.topics ?? []) this.#topicNames.set(id, name);
    }
    const known = assigned.filter(({ topicId }) => this.#topicNames.has(topicId));
    const partitions = known.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => ({ topic: this.#topicNames.get(topicId) ?? '', partition })),
    );
    return { known, partitions };
  }
}
