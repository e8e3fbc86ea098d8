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
import { Heartbeats, type MemberLink, type MemberProtocol } from './memberProtocol.ts';

type Answer = Decoded<typeof consumerGroupHeartbeatApi.response>;
type Assigned = NonNullable<Answer['assignment']>['topicPartitions'];

/** Member epochs that mean something else. */
const joins = 0;
const leaves = -1;
/** A static member that will be back: its partitions are kept for it until its session ends. */
const leavesForNow = -2;

export class ConsumerMember implements MemberProtocol {
  /** Members make up their ids (KIP-1082), and keep them when they are fenced. */
  readonly memberId: string = randomUUID();
  readonly #link: MemberLink;
  /** By topic id. */
  readonly #names = new Map<string, string>();
  #epoch = joins;
  #owned: Assigned = [];

  constructor(link: MemberLink) {
    this.#link = link;
  }

  async join(): Promise<void> {
    const { own, options, end } = this.#link;
    this.#epoch = joins;
    this.#owned = [];
    const heartbeats = new Heartbeats(options);
    let target: Assigned = [];
    let interval = options.heartbeatInterval;
    while (!end.aborted) {
      // What nobody has answered at the beginning is an error to tell, and later one to wait for.
      const answer = this.#epoch === joins ? await this.#beat() : await heartbeats.beat(() => this.#beat());
      if (answer !== undefined) {
        this.#epoch = answer.memberEpoch;
        interval = answer.heartbeatIntervalMs;
        target = answer.assignment?.topicPartitions ?? target;
        const { known, partitions } = await this.#named(target);
        const hasChanged = await own(this.#epoch, partitions);
        this.#owned = known;
        // Others wait for what it has given up: the coordinator is told at once.
        if (hasChanged) continue;
      }
      await pause(interval, end);
    }
  }

  async leave(): Promise<void> {
    const { coordinator, options } = this.#link;
    const { groupId, instanceId = null } = options;
    await coordinator.request(consumerGroupHeartbeatApi, {
      groupId,
      instanceId,
      memberId: this.memberId,
      memberEpoch: instanceId === null ? leaves : leavesForNow,
    });
  }

  /** Says all of itself each time: what is the same as before means nothing to the coordinator. */
  async #beat(): Promise<Answer> {
    const { coordinator, options } = this.#link;
    const answer = await coordinator.request(consumerGroupHeartbeatApi, {
      groupId: options.groupId,
      memberId: this.memberId,
      memberEpoch: this.#epoch,
      instanceId: options.instanceId ?? null,
      rebalanceTimeoutMs: options.rebalanceTimeout,
      subscribedTopicNames: options.topics,
      topicPartitions: this.#owned,
    });
    coordinator.check(answer.errorCode);
    return answer;
  }

  /**
   * The coordinator speaks of topic ids. One that no broker knows yet is asked for again with the next
   * heartbeat.
   */
  async #named(
    assigned: Assigned,
  ): Promise<{ readonly known: Assigned; readonly partitions: readonly TopicPartition[] }> {
    if (assigned.some(({ topicId }) => !this.#names.has(topicId))) {
      const { wire, options } = this.#link;
      const described = await describeCluster(wire, options.topics).catch(() => undefined);
      for (const { id, name } of described?.cluster.topics ?? []) this.#names.set(id, name);
    }
    const known = assigned.filter(({ topicId }) => this.#names.has(topicId));
    const partitions = known.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => ({ topic: this.#names.get(topicId) ?? '', partition })),
    );
    return { known, partitions };
  }
}
