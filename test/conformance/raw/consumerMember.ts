/** A member of a consumer group (KIP-848) that acknowledges every assignment with its next heartbeat. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import type { Encodable } from '../../../src/formats/protocol/schema.ts';
import type { RawConnection } from './connection.ts';
import type { RawTopic } from './topics.ts';

type HeartbeatRequest = Encodable<typeof consumerGroupHeartbeatApi.request>;
export type Subscription = Pick<HeartbeatRequest, 'subscribedTopicNames' | 'subscribedTopicRegex'>;

export class ConsumerMember {
  readonly #coordinator: RawConnection;
  readonly #groupId: string;
  readonly memberId = randomUUID();
  #owned: readonly { readonly topicId: string; readonly partitions: readonly number[] }[] = [];
  epoch = 0;

  constructor(coordinator: RawConnection, groupId: string) {
    this.#coordinator = coordinator;
    this.#groupId = groupId;
  }

  /** Returns the member's partitions of a topic, in ascending order. */
  partitionsOf({ id }: RawTopic): readonly number[] {
    return this.#owned.find(({ topicId }) => topicId === id)?.partitions.toSorted((a, b) => a - b) ?? [];
  }

  join(subscription: Subscription): Promise<void> {
    return this.heartbeat({ ...subscription, rebalanceTimeoutMs: 30_000 });
  }

  async heartbeat(fields: Partial<HeartbeatRequest> = {}): Promise<void> {
    const response = await this.#coordinator.request(consumerGroupHeartbeatApi, 1, {
      groupId: this.#groupId,
      memberId: this.memberId,
      memberEpoch: this.epoch,
      topicPartitions: this.#owned,
      ...fields,
    });
    assert.deepEqual([response.errorCode, response.errorMessage], [0, null]);
    this.epoch = response.memberEpoch;
    this.#owned = response.assignment?.topicPartitions ?? this.#owned;
  }
}
