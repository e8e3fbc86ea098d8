/**
 * A member of a classic group: JoinGroup, SyncGroup and Heartbeat. The members assign the partitions among
 * themselves, and all of them stop for that.
 */
import { pause } from '../../base/retry.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { heartbeatApi } from '../../protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../protocol/messages/leaveGroup.ts';
import { syncGroupApi } from '../../protocol/messages/syncGroup.ts';
import type { Decoded } from '../../protocol/schema.ts';
import { byTopic, describeCluster } from '../connection/metadata.ts';
import { toKafkaError } from '../errors.ts';
import {
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  encodeSubscription,
} from './consumerProtocol.ts';
import { Heartbeats, type MemberLink, type MemberProtocol } from './memberProtocol.ts';
import { rangeAssign } from './rangeAssignor.ts';

/** Only `range`: every client that lets its users choose has it, so it can share a group with them. */
const assignor = 'range';
const protocolType = 'consumer';
/** The first version in which members leave together (KIP-345). */
const manyLeave = 3;
/** Milliseconds between a leader's looks for added partitions. */
const partitionCheckInterval = 5_000;

interface Generation {
  readonly id: number;
  readonly leader: boolean;
  /** Partition counts that the leader assigned by. */
  readonly counts: ReadonlyMap<string, number>;
}

export class ClassicMember implements MemberProtocol {
  readonly #link: MemberLink;
  #memberId = '';

  constructor(link: MemberLink) {
    this.#link = link;
  }

  get memberId(): string {
    return this.#memberId;
  }

  async join(): Promise<void> {
    try {
      await this.#heartbeats(await this.#enter());
    } catch (error) {
      const reason = toKafkaError(error);
      if (reason.name === 'UNKNOWN_MEMBER_ID') this.#memberId = '';
      throw reason;
    }
  }

  /**
   * Brokers before 2.4 let members leave one by one. A static member goes without a word, and its place is
   * kept.
   */
  async leave(): Promise<void> {
    const { coordinator, options } = this.#link;
    const memberId = this.#memberId;
    if (memberId === '' || options.instanceId !== undefined) return;
    const many = (await coordinator.version(leaveGroupApi)) >= manyLeave;
    const who = many ? { members: [{ memberId, reason: 'the consumer is being closed' }] } : { memberId };
    await coordinator.request(leaveGroupApi, { groupId: options.groupId, ...who });
  }

  async #enter(): Promise<Generation> {
    const { coordinator, options, joinWire, own } = this.#link;
    const { sessionTimeout, rebalanceTimeout, topics } = options;
    const wish = {
      ...this.#self,
      sessionTimeoutMs: sessionTimeout,
      rebalanceTimeoutMs: rebalanceTimeout,
      protocolType,
      protocols: [{ name: assignor, metadata: encodeSubscription(topics) }],
    };
    const joined = await coordinator.request(joinGroupApi, wish, joinWire);
    // KIP-394: a new member is given its id first and joins with it.
    if (joined.errorCode === errorCodes.MEMBER_ID_REQUIRED) {
      this.#memberId = joined.memberId;
      return await this.#enter();
    }
    coordinator.check(joined.errorCode);
    this.#memberId = joined.memberId;
    const leader = joined.leader === joined.memberId;
    const { counts, assignments } = leader
      ? await this.#assign(joined)
      : { counts: new Map(), assignments: [] };
    const plan = {
      ...this.#self,
      generationId: joined.generationId,
      protocolType,
      protocolName: joined.protocolName,
      assignments,
    };
    const synced = await coordinator.request(syncGroupApi, plan, joinWire);
    coordinator.check(synced.errorCode);
    const partitions = decodeAssignment(synced.assignment).flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition })),
    );
    await own(joined.generationId, partitions);
    return { id: joined.generationId, leader, counts };
  }

  /** The leader's part: divides the partitions among all members. */
  async #assign(joined: Decoded<typeof joinGroupApi.response>): Promise<{
    readonly counts: ReadonlyMap<string, number>;
    readonly assignments: { readonly memberId: string; readonly assignment: Buffer }[];
  }> {
    const members = joined.members.map((member) => ({
      memberId: member.memberId,
      topics: decodeSubscription(member.metadata) ?? [],
    }));
    const counts = await this.#partitionCounts(members.flatMap((member) => member.topics));
    const assigned = rangeAssign(members, counts);
    const assignments = [...assigned].map(([memberId, partitions]) => ({
      memberId,
      assignment: encodeAssignment(
        byTopic(partitions).map(({ topic, items }) => ({
          topic,
          partitions: items.map((item) => item.partition),
        })),
      ),
    }));
    return { counts, assignments };
  }

  async #partitionCounts(topics: readonly string[]): Promise<ReadonlyMap<string, number>> {
    const { cluster } = await describeCluster(this.#link.wire, [...new Set(topics)]);
    return new Map(cluster.topics.map((topic) => [topic.name, topic.partitions.length]));
  }

  /** Returns or throws when the member has to join again. */
  async #heartbeats(generation: Generation): Promise<void> {
    const { coordinator, options, end } = this.#link;
    const heartbeats = new Heartbeats(options);
    let looked = Date.now();
    for (;;) {
      await pause(options.heartbeatInterval, end);
      if (end.aborted) return;
      await heartbeats.beat(async () => {
        const beat = { ...this.#self, generationId: generation.id };
        coordinator.check((await coordinator.request(heartbeatApi, beat)).errorCode);
      });
      if (generation.leader && Date.now() - looked > partitionCheckInterval) {
        looked = Date.now();
        if (await this.#partitionsChanged(generation)) return;
      }
    }
  }

  async #partitionsChanged(generation: Generation): Promise<boolean> {
    const known = [...generation.counts.keys(), ...this.#link.options.topics];
    const counts = await this.#partitionCounts(known).catch(() => generation.counts);
    return [...counts].some(([topic, count]) => generation.counts.get(topic) !== count);
  }

  get #self() {
    const { groupId, instanceId } = this.#link.options;
    return { groupId, memberId: this.#memberId, groupInstanceId: instanceId ?? null };
  }
}
