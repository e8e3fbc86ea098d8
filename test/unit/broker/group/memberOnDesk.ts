/**
 * A member of a group of the new protocol, as a client is one: it does what the answers to its heartbeats
 * say.
 */
import {
  type ConsumerHeartbeatRequest,
  type ConsumerHeartbeatResponse,
  validateConsumerHeartbeat,
} from '../../../../src/broker/group/consumer/heartbeat.ts';
import { groupByTopic, partitionSet } from '../../../../src/broker/group/consumer/partitions.ts';
import { allPermissions, type ClientPermissions } from '../../../../src/broker/security/permissions.ts';
import { errorByCode } from '../../../../src/protocol/errors.ts';
import { context, groupId, type ShardHarness } from './shardHarness.ts';

export class MemberOnDesk {
  harness: ShardHarness;
  readonly #memberId: string;
  readonly #instanceId: string | null;
  readonly #rights: ClientPermissions;
  epoch = 0;
  /** Partition keys, sorted. */
  owned: readonly string[] = [];
  /** The name of the last answer's error. */
  error = '';
  /** It hears what it shall have, and does nothing about it. */
  answersOnly = false;

  /** What it shall have, as far as it was told. */
  #told: readonly string[] = [];

  /** Joins. */
  constructor(
    harness: ShardHarness,
    memberId: string,
    topics: readonly string[] | null,
    request: Partial<ConsumerHeartbeatRequest> = {},
    rights = allPermissions,
  ) {
    this.#rights = rights;
    this.harness = harness;
    this.#memberId = memberId;
    this.#instanceId = request.instanceId ?? null;
    this.#send({ subscribedTopicNames: topics, rebalanceTimeoutMs: 60_000, ...request });
  }

  beat(): void {
    this.#send({});
  }

  leave(memberEpoch = -1): void {
    this.#send({ memberEpoch, topicPartitions: null });
  }

  #send(request: Partial<ConsumerHeartbeatRequest>): void {
    const full: ConsumerHeartbeatRequest = {
      groupId,
      memberId: this.#memberId,
      memberEpoch: this.epoch,
      instanceId: this.#instanceId,
      rackId: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      serverAssignor: null,
      topicPartitions: groupByTopic(this.owned),
      ...request,
    };
    const refused = validateConsumerHeartbeat(full, 1);
    if (refused !== undefined) this.#receive(refused);
    else
      this.harness.shard.consumerHeartbeat(full, { ...context(1), permissions: this.#rights }, (response) =>
        this.#receive(response),
      );
  }

  #receive({ errorCode, memberEpoch, assignment }: ConsumerHeartbeatResponse): void {
    this.error = errorByCode(errorCode).name;
    if (errorCode !== 0 || memberEpoch < 0) return;
    this.epoch = memberEpoch;
    if (assignment) this.#told = [...partitionSet(assignment.topicPartitions)].sort();
    if (!this.answersOnly) this.owned = this.#told;
  }
}
