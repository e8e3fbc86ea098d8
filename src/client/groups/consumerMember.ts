/**
 * A member of a group of the new protocol (KIP-848): one request, ConsumerGroupHeartbeat, says what it has
 * and hears what it shall have. The coordinator assigns, and gives a partition to its next owner when the one
 * before has said that it is free.
 */

import { randomUUID } from 'node:crypto';
import { pause } from '../../base/retry.ts';
import { consumerGroupHeartbeatApi } from '../../protocol/messages/consumerGroupHeartbeat.ts';
import type { Decoded } from '../../protocol/schema.ts';
import { describeCluster } from '../connection/metadata.ts';
import type { TopicPartition } from '../model.ts';
import { Heartbeats, type MemberContext, type MemberProtocol } from './memberProtocol.ts';

type HeartbeatResponse = Decoded<typeof consumerGroupHeartbeatApi.response>;
type TopicAssignments = NonNullable<HeartbeatResponse['assignment']>['topicPartitions'];

/** Member epochs that mean something else. */
const joinEpoch = 0;
const leaveEpoch = -1;
/** A static member that will be back: its partitions are kept for it until its session ends. */
const staticLeaveEpoch = -2;

export class ConsumerMember implements MemberProtocol {
  /** Members make up their ids (KIP-1082), and keep them when they are fenced. */
  readonly memberId: string = randomUUID();
  readonly #context: MemberContext;
  /** By topic id. */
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
      // What nobody has answered at the beginning is an error to tell, and later one to wait for.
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
        // Others wait for what it has given up: the coordinator is told at once.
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

  /** Says all of itself each time: what is the same as before means nothing to the coordinator. */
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
   * The coordinator speaks of topic ids. One that no broker knows yet is asked for again with the next
   * heartbeat.
   */
  async #resolveTopicNames(
    assigned: TopicAssignments,
  ): Promise<{ readonly known: TopicAssignments; readonly partitions: readonly TopicPartition[] }> {
    if (assigned.some(({ topicId }) => !this.#topicNames.has(topicId))) {
      const { wire, options } = this.#context;
      const described = await describeCluster(wire, options.topics).catch(() => undefined);
      for (const { id, name } of described?.cluster.topics ?? []) this.#topicNames.set(id, name);
    }
    const known = assigned.filter(({ topicId }) => this.#topicNames.has(topicId));
    const partitions = known.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => ({ topic: this.#topicNames.get(topicId) ?? '', partition })),
    );
    return { known, partitions };
  }
}
