/**
 * A member of a classic group, which uses JoinGroup, SyncGroup and Heartbeat. The group leader assigns the
 * partitions, and all members stop during a rebalance.
 */

import { pause } from '../../base/async/retry.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { heartbeatApi } from '../../formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../formats/protocol/messages/leaveGroup.ts';
import { syncGroupApi } from '../../formats/protocol/messages/syncGroup.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import { describeCluster, groupByTopic } from '../connection/metadata.ts';
import { toKafkaError } from '../errors.ts';
import {
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  encodeSubscription,
} from './consumerProtocol.ts';
import { Heartbeats, type MemberContext, type MemberProtocol } from './memberProtocol.ts';
import { rangeAssign } from './rangeAssignor.ts';

/**
 * This member offers only the `range` assignor. All clients with configurable assignors support `range`, so
 * they can join the same group.
 */
const assignor = 'range';
const protocolType = 'consumer';
/** The first LeaveGroup version that takes a list of members (KIP-345). */
const minBatchLeaveVersion = 3;
/** How often the group leader checks for new partitions. */
const partitionCheckIntervalMs = 5_000;

interface Generation {
  readonly id: number;
  readonly leader: boolean;
  /** The partition counts that the leader used for the assignment. */
  readonly counts: ReadonlyMap<string, number>;
}

export class ClassicMember implements MemberProtocol {
  readonly #context: MemberContext;
  #memberId = '';

  constructor(context: MemberContext) {
    this.#context = context;
  }

  get memberId(): string {
    return this.#memberId;
  }

  async join(): Promise<void> {
    try {
      await this.#runHeartbeats(await this.#joinAndSync());
    } catch (error) {
      const reason = toKafkaError(error);
      if (reason.name === 'UNKNOWN_MEMBER_ID') this.#memberId = '';
      throw reason;
    }
  }

  /**
   * Sends LeaveGroup. Before Kafka 2.4, the request has a single member ID instead of a list. A static member
   * sends no LeaveGroup, so that it keeps its partitions.
   */
  async leave(): Promise<void> {
    const { coordinator, options } = this.#context;
    const memberId = this.#memberId;
    if (memberId === '' || options.instanceId !== undefined) return;
    const isBatched = (await coordinator.version(leaveGroupApi)) >= minBatchLeaveVersion;
    const identity = isBatched
      ? { members: [{ memberId, reason: 'the consumer is being closed' }] }
      : { memberId };
    await coordinator.request(leaveGroupApi, { groupId: options.groupId, ...identity });
  }

  async #joinAndSync(): Promise<Generation> {
    const { coordinator, options, joinPool, applyAssignment } = this.#context;
    const { sessionTimeoutMs, rebalanceTimeoutMs, topics } = options;
    const joinRequest = {
      ...this.#identity,
      sessionTimeoutMs,
      rebalanceTimeoutMs,
      protocolType,
      protocols: [{ name: assignor, metadata: encodeSubscription(topics) }],
    };
    const joinResponse = await coordinator.request(joinGroupApi, joinRequest, joinPool);
    // A new member first receives its ID and then joins again with it (KIP-394).
    if (joinResponse.errorCode === errorCodes.MEMBER_ID_REQUIRED) {
      this.#memberId = joinResponse.memberId;
      return await this.#joinAndSync();
    }
    coordinator.check(joinResponse.errorCode);
    this.#memberId = joinResponse.memberId;
    const leader = joinResponse.leader === joinResponse.memberId;
    const { counts, assignments } = leader
      ? await this.#assign(joinResponse)
      : { counts: new Map(), assignments: [] };
    const syncRequest = {
      ...this.#identity,
      generationId: joinResponse.generationId,
      protocolType,
      protocolName: joinResponse.protocolName,
      assignments,
    };
    const syncResponse = await coordinator.request(syncGroupApi, syncRequest, joinPool);
    coordinator.check(syncResponse.errorCode);
    const partitions = decodeAssignment(syncResponse.assignment).flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition })),
    );
    await applyAssignment(joinResponse.generationId, partitions);
    return { id: joinResponse.generationId, leader, counts };
  }

  /** Assigns the partitions to all members. Runs only on the group leader. */
  async #assign(joinResponse: Decoded<typeof joinGroupApi.response>): Promise<{
    readonly counts: ReadonlyMap<string, number>;
    readonly assignments: { readonly memberId: string; readonly assignment: Buffer }[];
  }> {
    const members = joinResponse.members.map((member) => ({
      memberId: member.memberId,
      topics: decodeSubscription(member.metadata) ?? [],
    }));
    const counts = await this.#partitionCounts(members.flatMap((member) => member.topics));
    const assigned = rangeAssign(members, counts);
    const assignments = [...assigned].map(([memberId, partitions]) => ({
      memberId,
      assignment: encodeAssignment(
        groupByTopic(partitions).map(({ topic, items }) => ({
          topic,
          partitions: items.map((item) => item.partition),
        })),
      ),
    }));
    return { counts, assignments };
  }

  async #partitionCounts(topics: readonly string[]): Promise<ReadonlyMap<string, number>> {
    const { cluster } = await describeCluster(this.#context.pool, [...new Set(topics)]);
    return new Map(cluster.topics.map((topic) => [topic.name, topic.partitions.length]));
  }

  /** Returns or throws when the member must rejoin. */
  async #runHeartbeats(generation: Generation): Promise<void> {
    const { coordinator, options, signal } = this.#context;
    const heartbeats = new Heartbeats(options);
    let lastCheckMs = monotonicNow();
    for (;;) {
      await pause(options.heartbeatIntervalMs, signal);
      if (signal.aborted) return;
      await heartbeats.beat(async () => {
        const request = { ...this.#identity, generationId: generation.id };
        coordinator.check((await coordinator.request(heartbeatApi, request)).errorCode);
      });
      if (generation.leader && monotonicNow() - lastCheckMs > partitionCheckIntervalMs) {
        lastCheckMs = monotonicNow();
        if (await this.#partitionsChanged(generation)) return;
      }
    }
  }

  async #partitionsChanged(generation: Generation): Promise<boolean> {
    const topics = [...generation.counts.keys(), ...this.#context.options.topics];
    const counts = await this.#partitionCounts(topics).catch(() => generation.counts);
    return [...counts].some(([topic, count]) => generation.counts.get(topic) !== count);
  }

  get #identity() {
    const { groupId, instanceId } = this.#context.options;
    return { groupId, memberId: this.#memberId, groupInstanceId: instanceId ?? null };
  }
}
