/**
 * A share group member (KIP-932) that sends raw requests. It has one connection to its coordinator and one to
 * the leader of the topic's first partition.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mergeRuns } from '../../../src/cluster/broker/share/offsetRuns.ts';
import { shareAcknowledgeApi } from '../../../src/formats/protocol/messages/shareAcknowledge.ts';
import { shareFetchApi } from '../../../src/formats/protocol/messages/shareFetch.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { type CleanUp, eventually, unique } from '../support.ts';
import { alterConfigs, set } from './configs.ts';
import type { RawConnection } from './connection.ts';
import { connectCoordinator, connectLeader, decodeValues, type RawTopic } from './topics.ts';

const groupResource = 32;

/** An offset range with its acknowledge types: either one for all records, or one per record. */
export type Acknowledgement = readonly [firstOffset: number, lastOffset: number, ...types: number[]];

/** Configures a new group that starts at the earliest offset, and returns its ID. */
export async function createShareGroup(
  connection: RawConnection,
  configs: Readonly<Record<string, string>> = {},
): Promise<string> {
  const groupId = unique('conformance.share');
  const all = { 'share.auto.offset.reset': 'earliest', ...configs };
  const changes = Object.entries(all).map(([name, value]) => [name, set, value] as const);
  assert.equal((await alterConfigs(connection, [groupResource, groupId], changes))[0], 0);
  return groupId;
}

export class ShareMember {
  readonly memberId = randomUUID();
  readonly groupId: string;
  readonly topic: RawTopic;
  readonly coordinator: RawConnection;
  readonly leader: RawConnection;
  readonly #version: number;
  memberEpoch = 0;
  sessionEpoch = 0;

  private constructor(
    groupId: string,
    topic: RawTopic,
    [coordinator, leader]: readonly [RawConnection, RawConnection],
    version: number,
  ) {
    this.groupId = groupId;
    this.topic = topic;
    this.coordinator = coordinator;
    this.leader = leader;
    this.#version = version;
  }

  /** Joins the group and waits until the topic's first partition is assigned. */
  static async join(
    clean: CleanUp,
    groupId: string,
    topic: RawTopic,
    version = shareFetchApi.maxVersion,
  ): Promise<ShareMember> {
    const coordinator = await connectCoordinator(clean, groupId);
    const member = new ShareMember(groupId, topic, [coordinator, await connectLeader(clean, topic)], version);
    await eventually('an assignment', async () => {
      const { errorCode, memberEpoch, assignment } = await member.heartbeat([topic.name]);
      assert.equal(errorCode, 0);
      member.memberEpoch = memberEpoch;
      return assignment?.topicPartitions[0]?.partitions.includes(0) ? true : undefined;
    });
    return member;
  }

  heartbeat(subscribedTopicNames: readonly string[] | null = null, memberEpoch = this.memberEpoch) {
    const { groupId, memberId } = this;
    const request = { groupId, memberId, memberEpoch, subscribedTopicNames };
    return this.coordinator.request(shareGroupHeartbeatApi, 1, request);
  }

  /** Acquires records from the topic's first partition, and acknowledges earlier ones. */
  async fetch(
    acknowledgements: readonly Acknowledgement[] = [],
    options: { readonly maxWaitMs?: number; readonly maxRecords?: number; readonly isExact?: boolean } = {},
  ) {
    const { maxWaitMs = 1_000, maxRecords = 500, isExact = false } = options;
    const response = await this.leader.request(shareFetchApi, this.#version, {
      ...this.#request(acknowledgements),
      maxWaitMs,
      minBytes: 1,
      maxRecords,
      batchSize: 500,
      ...(this.#version >= 2 && { shareAcquireMode: isExact ? 1 : 0 }),
      forgottenTopicsData: [],
    });
    const partition = response.responses[0]?.partitions[0];
    return {
      errorCode: response.errorCode || (partition?.errorCode ?? 0),
      throttleTimeMs: response.throttleTimeMs,
      acknowledgeErrorCode: partition?.acknowledgeErrorCode ?? 0,
      values: decodeValues(partition?.records),
      /**
       * Formatted as `0-4 x1`: first offset, last offset and delivery count. Adjacent ranges are merged,
       * because brokers may split them.
       */
      acquired: mergeRuns(
        partition?.acquiredRecords ?? [],
        (run, next) => run.deliveryCount === next.deliveryCount,
      ).map(({ firstOffset, lastOffset, deliveryCount }) => `${firstOffset}-${lastOffset} x${deliveryCount}`),
    };
  }

  /** Acknowledges records and returns the error code. */
  async acknowledge(...acknowledgements: readonly Acknowledgement[]): Promise<number> {
    const response = await this.leader.request(
      shareAcknowledgeApi,
      this.#version,
      this.#request(acknowledgements),
    );
    return response.errorCode || (response.responses[0]?.partitions[0]?.errorCode ?? 0);
  }

  /** Releases the acquired records and leaves the group. */
  async leave(): Promise<void> {
    if (this.sessionEpoch > 0) {
      this.sessionEpoch = -1;
      assert.equal(await this.acknowledge(), 0);
    }
    assert.equal((await this.heartbeat(null, -1)).errorCode, 0);
    // A leader drops its cached state of a group when the group's last connection closes.
    this.leader.socket.destroy();
  }

  #request(acknowledgements: readonly Acknowledgement[]) {
    const shareSessionEpoch = this.sessionEpoch;
    if (shareSessionEpoch >= 0) this.sessionEpoch += 1;
    const acknowledgementBatches = acknowledgements.map(([firstOffset, lastOffset, ...acknowledgeTypes]) => ({
      firstOffset,
      lastOffset,
      acknowledgeTypes,
    }));
    const includesTopic = shareSessionEpoch === 0 || acknowledgements.length > 0;
    const partitions = [{ partitionIndex: 0, acknowledgementBatches }];
    const { groupId, memberId, topic } = this;
    const topics = includesTopic ? [{ topicId: topic.id, partitions }] : [];
    return { groupId, memberId, shareSessionEpoch, topics };
  }
}
