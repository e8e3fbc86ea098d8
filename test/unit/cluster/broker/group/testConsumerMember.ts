/** A simulated consumer group member (KIP-848) that follows its heartbeat responses. */
import {
  type ConsumerHeartbeatRequest,
  type ConsumerHeartbeatResponse,
  validateConsumerHeartbeat,
} from '../../../../../src/cluster/broker/group/consumer/heartbeat.ts';
import { groupByTopic, partitionSet } from '../../../../../src/cluster/broker/group/consumer/partitions.ts';
import {
  allPermissions,
  type ClientPermissions,
} from '../../../../../src/cluster/broker/security/permissions.ts';
import { errorByCode } from '../../../../../src/formats/protocol/errors.ts';
import { context, groupId, type ShardHarness } from './shardHarness.ts';

export class TestConsumerMember {
  harness: ShardHarness;
  readonly #memberId: string;
  readonly #instanceId: string | null;
  readonly #permissions: ClientPermissions;
  epoch = 0;
  /** Partition keys, sorted. */
  owned: readonly string[] = [];
  /** The error name of the last response. */
  error = '';
  /** If true, the member receives assignments but does not apply or acknowledge them. */
  skipsAcknowledgement = false;

  /** The last assignment received. */
  #assigned: readonly string[] = [];

  /** Joins the group. */
  constructor(
    harness: ShardHarness,
    memberId: string,
    topics: readonly string[] | null,
    request: Partial<ConsumerHeartbeatRequest> = {},
    permissions = allPermissions,
  ) {
    this.#permissions = permissions;
    this.harness = harness;
    this.#memberId = memberId;
    this.#instanceId = request.instanceId ?? null;
    this.#send({ subscribedTopicNames: topics, rebalanceTimeoutMs: 60_000, ...request });
  }

  heartbeat(): void {
    this.#send({});
  }

  leave(memberEpoch = -1): void {
    this.#send({ memberEpoch, topicPartitions: null });
  }

  #send(request: Partial<ConsumerHeartbeatRequest>): void {
    const fullRequest: ConsumerHeartbeatRequest = {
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
    const errorResponse = validateConsumerHeartbeat(fullRequest, 1, ['uniform', 'range']);
    if (errorResponse !== undefined) this.#receive(errorResponse);
    else
      this.harness.shard.consumerHeartbeat(
        fullRequest,
        { ...context(1), permissions: this.#permissions },
        (response) => this.#receive(response),
      );
  }

  #receive({ errorCode, memberEpoch, assignment }: ConsumerHeartbeatResponse): void {
    this.error = errorByCode(errorCode).name;
    if (errorCode !== 0 || memberEpoch < 0) return;
    this.epoch = memberEpoch;
    if (assignment) this.#assigned = [...partitionSet(assignment.topicPartitions)].sort();
    if (!this.skipsAcknowledgement) this.owned = this.#assigned;
  }
}
