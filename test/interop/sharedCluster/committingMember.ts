/**
 * The only member of a group. It commits without fetching, which costs little CPU time. Another client cannot
 * see the difference.
 */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { joinGroup } from '../../bench/idleGroups.ts';
import type { RawConnection } from '../../bench/rawConnection.ts';
import { eventually } from '../../conformance/support.ts';
import { partitionIndexes } from './teams.ts';

export interface CommittingMember {
  readonly memberId: string;
  /** Takes one offset for each partition. A commit also renews the session, which lasts two minutes. */
  commit(offsets: readonly number[]): Promise<void>;
}

export async function joinCommittingMember(
  brokers: readonly RawConnection[],
  groupId: string,
  topic: string,
): Promise<CommittingMember> {
  const join = () => joinGroup(brokers, groupId, { topic, partitions: partitionIndexes });
  const { broker, member } = await eventually(`the coordinator of ${groupId}`, join, 60_000);
  return {
    memberId: member.memberId,
    async commit(offsets) {
      const partitions = offsets.map((committedOffset, partitionIndex) => ({
        partitionIndex,
        committedOffset,
        committedMetadata: '',
      }));
      const response = await broker.request(offsetCommitApi, 7, {
        ...member,
        generationIdOrMemberEpoch: member.generationId,
        topics: [{ name: topic, topicId: zeroUuid, partitions }],
      });
      assert.equal(response?.topics[0]?.partitions[0]?.errorCode, 0, `The commit of ${groupId} failed.`);
    },
  };
}
