/**
 * Sends the heartbeats of a KIP-848 consumer, which subscribes to one topic and receives its assigned
 * partitions.
 */
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { requestTimeoutMs } from './clientHost.ts';
import {
  type HeartbeatResult,
  type Heartbeats,
  type MemberHeartbeat,
  rebalanceTimeoutMs,
} from './heartbeats.ts';
import type { WireClient } from './wireClient.ts';

export class ConsumerHeartbeats implements Heartbeats {
  readonly #topic: string;
  #topicId = '';

  constructor(topic: string) {
    this.#topic = topic;
  }

  send(
    client: WireClient,
    coordinator: number,
    { partitions, isFull, ...identity }: MemberHeartbeat,
    onResponse: (response: HeartbeatResult | undefined) => void,
  ): void {
    const body = {
      ...identity,
      ...(isFull ? { subscribedTopicNames: [this.#topic], rebalanceTimeoutMs } : {}),
      topicPartitions: partitions.length === 0 ? [] : [{ topicId: this.#topicId, partitions }],
    };
    client.request(coordinator, consumerGroupHeartbeatApi, body, requestTimeoutMs, (response) => {
      const assigned = response?.assignment?.topicPartitions;
      this.#topicId = assigned?.[0]?.topicId ?? this.#topicId;
      onResponse(response && { ...response, partitions: assigned && (assigned[0]?.partitions ?? []) });
    });
  }
}
