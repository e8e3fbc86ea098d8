/** The only member of a group, which sends raw requests. Its connections close when the cluster ends. */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { offsetCommitApi } from '../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../src/formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { eventually } from '../conformance/support.ts';
import { joinGroup } from './idleGroups.ts';
import { connectRaw } from './rawConnection.ts';
import { findLeaderPort, topic } from './requests.ts';

export interface RawMember {
  /** Returns the offset of the batch. */
  produce(records: Buffer): Promise<number>;
  fetch(offset: number): Promise<void>;
  commit(offset: number): Promise<void>;
}

const maxBytes = 1024 * 1024;
const names = { topic, name: topic, topicId: zeroUuid };

export async function connectMember(servers: string, groupId: string): Promise<RawMember> {
  const leader = connectRaw(`127.0.0.1:${await findLeaderPort(servers)}`, groupId);
  const brokers = servers.split(',').map((address) => connectRaw(address, groupId));
  const { broker, member } = await eventually('the coordinator', () => joinGroup(brokers, groupId));
  await broker.request(offsetFetchApi, 5, { groupId, topics: [{ ...names, partitionIndexes: [0] }] });
  return {
    async produce(records) {
      const topicData = [{ ...names, partitionData: [{ index: 0, records }] }];
      const response = await leader.request(produceApi, 9, {
        transactionalId: null,
        acks: -1,
        timeoutMs: 30_000,
        topicData,
      });
      const result = response?.responses[0]?.partitionResponses[0];
      assert.equal(result?.errorCode, 0);
      return result.baseOffset;
    },
    async fetch(fetchOffset) {
      const topics = [{ ...names, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: maxBytes }] }];
      const response = await leader.request(fetchApi, 12, {
        maxWaitMs: 500,
        minBytes: 1,
        maxBytes,
        topics,
        forgottenTopicsData: [],
      });
      assert.ok(response?.responses[0]?.partitions[0]?.records?.length);
    },
    async commit(committedOffset) {
      const topics = [
        { ...names, partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: '' }] },
      ];
      const response = await broker.request(offsetCommitApi, 7, {
        ...member,
        generationIdOrMemberEpoch: member.generationId,
        topics,
      });
      assert.equal(response?.topics[0]?.partitions[0]?.errorCode, 0);
    },
  };
}
