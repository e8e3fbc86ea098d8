/** Tests that a limit deletes no message that a running group needs, and how producers wait for it. */
// @slow

import assert from 'node:assert/strict';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../src/formats/protocol/messages/findCoordinator.ts';
import { joinGroupApi } from '../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../src/formats/protocol/messages/leaveGroup.ts';
import { offsetCommitApi } from '../../src/formats/protocol/messages/offsetCommit.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { shareGroupHeartbeatApi } from '../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { syncGroupApi } from '../../src/formats/protocol/messages/syncGroup.ts';
import {
  assertError,
  createBatch,
  fetchBody,
  produceBody,
  type TestCluster,
} from '../unit/cluster/broker/testCluster.ts';
import { encodeAssignment, encodeSubscription } from './clients/consumerProtocol.ts';
import { LimitedCluster, mebibyte } from './limitedCluster.ts';

function findCoordinator(test: TestCluster, groupId: string): number {
  let nodeId = -1;
  test.until('a coordinator', () => {
    test.advance(500);
    const body = { coordinatorKeys: [groupId] };
    nodeId = test.request(1, findCoordinatorApi, body, 4).coordinators[0]?.nodeId ?? -1;
    return nodeId > 0 && test.cluster.broker(nodeId)?.groups.find(groupId).shard !== undefined;
  });
  return nodeId;
}

/** Starts the only member of a group. It owns the partition `load-0`, which node 1 leads. */
function join({ test }: LimitedCluster, groupId: string) {
  const coordinator = findCoordinator(test, groupId);
  const client = test.client(coordinator);
  const protocols = [{ name: 'range', metadata: encodeSubscription('load') }];
  const terms = { sessionTimeoutMs: 1_800_000, rebalanceTimeoutMs: 60_000, protocolType: 'consumer' };
  const joined = client.request(joinGroupApi, { groupId, memberId: '', protocols, ...terms }, 3);
  const { memberId, generationId } = joined;
  const assignments = [{ memberId, assignment: encodeAssignment('load', [0]) }];
  assertError(
    client.request(syncGroupApi, { groupId, memberId, generationId, assignments }, 2).errorCode,
    'NONE',
  );
  const fetcher = test.client(1);
  return {
    coordinator,
    fetch: (offset: number) => fetcher.request(fetchApi, fetchBody('load', offset), 12),
    leave: () => client.request(leaveGroupApi, { groupId, memberId, members: [] }, 2),
    commit(committedOffset: number, partitionIndex = 0): void {
      const partitions = [{ partitionIndex, committedOffset, committedMetadata: null }];
      const topics = [{ name: 'load', topicId: '', partitions }];
      const body = { groupId, memberId, generationIdOrMemberEpoch: generationId, topics };
      assertError(client.request(offsetCommitApi, body, 9).topics[0]?.partitions[0]?.errorCode, 'NONE');
    },
  };
}

for (const place of ['in memory', 'on disk'] as const) {
  describe(`a running group at the limit ${place}`, () => {
    let cluster: LimitedCluster;
    const getEndOffset = (): number => cluster.log('load').logEndOffset;
    const getStartOffset = (): number => cluster.log('load').logStartOffset;

    beforeEach(() => {
      cluster = new LimitedCluster(place, 1, 16 * mebibyte);
      cluster.create('load');
    });

    it('keeps what it has fetched but not committed, and is named in the rejection', () => {
      const member = join(cluster, 'archive');
      cluster.write('load', 8);
      member.commit(20);
      member.fetch(getEndOffset());
      assert.match(cluster.write('load', 32) ?? '', /running group archive .* set retention\.bytes on load/);
      assert.ok(getStartOffset() > 0 && getStartOffset() <= 20, `${getStartOffset()}`);
    });

    for (const remedy of ['commit', 'leave', 'retention.bytes'])
      it(`lets producers continue after the remedy: ${remedy}`, () => {
        const member = join(cluster, 'archive');
        assert.ok(cluster.write('load', 32));
        assert.equal(getStartOffset(), 0);
        if (remedy === 'commit') member.commit(getEndOffset());
        else if (remedy === 'leave') member.leave();
        else cluster.configure('load', remedy, String(4 * mebibyte));
        cluster.test.advance(100);
        const value = 'x'.repeat(500_000);
        for (let count = 0; count < 10; count++)
          assertError(cluster.test.produce(1, 'load', [value])?.errorCode, 'NONE');
      });

    it('does not stop a load test on a topic with retention.bytes, before the next retention check', () => {
      cluster.configure('load', 'retention.bytes', String(8 * mebibyte));
      join(cluster, 'archive').commit(0);
      const startMs = cluster.test.now;
      assert.equal(cluster.write('load', 48), undefined);
      assert.ok(cluster.test.now - startMs < 5_000);
      assert.ok(cluster.log('load').sizeBytes >= 8 * mebibyte);
    });

    it('delays a producer until its next commit, and no other topic loses messages', () => {
      const { test } = cluster;
      cluster.create('other');
      cluster.write('other', 4);
      const member = join(cluster, 'archive');
      member.commit(0);
      const producer = test.client(1);
      let delayCount = 0;
      for (let count = 0; count < 200; count++) {
        const body = produceBody('load', createBatch(['x'.repeat(400_000)], test.now));
        const pending = producer.sendRequest(produceApi, body, 12);
        test.until('a response', () => pending.response !== undefined, 5_000, false);
        if (pending.response === undefined) {
          delayCount += 1;
          member.commit(getEndOffset());
          test.advance(100);
        }
        assertError(pending.response?.responses[0]?.partitionResponses[0]?.errorCode, 'NONE');
      }
      assert.ok(delayCount >= 5, `${delayCount}`);
      assert.deepEqual(cluster.trimmed, ['load']);
    });

    it('keeps only what it has yet to fetch, if it never commits', () => {
      const member = join(cluster, 'tail');
      for (let round = 0; round < 12; round++) {
        assert.equal(cluster.write('load', 4), undefined);
        member.fetch(getEndOffset());
      }
      const position = getEndOffset();
      assert.match(cluster.write('load', 32) ?? '', /running group tail/);
      assert.ok(getStartOffset() <= position);
    });

    it('keeps what it has fetched from a partition, if it has only committed another one', () => {
      cluster.delete('load');
      cluster.create('load', {}, [1, 2, 3], 2);
      const member = join(cluster, 'archive');
      member.commit(0, 1);
      cluster.write('load', 8);
      member.fetch(getEndOffset());
      assert.match(cluster.write('load', 32) ?? '', /running group archive/);
      assert.equal(getStartOffset(), 0);
    });

    it('does not stop a load test after it has committed and left', () => {
      const member = join(cluster, 'archive');
      member.commit(0);
      member.leave();
      assert.equal(cluster.write('load', 32), undefined);
    });

    it('is not taken for a faster group with the same client ID', () => {
      const [slow, fast] = [join(cluster, 'slow'), join(cluster, 'fast')];
      cluster.write('load', 8);
      slow.fetch(0);
      fast.fetch(getEndOffset());
      assert.ok(cluster.write('load', 32));
      assert.equal(getStartOffset(), 0);
    });

    it('ignores the connection of the previous owner', () => {
      cluster.test.request(1, fetchApi, fetchBody('load', 0), 12);
      const member = join(cluster, 'tail');
      for (let round = 0; round < 8; round++) {
        assert.equal(cluster.write('load', 4), undefined);
        member.fetch(getEndOffset());
      }
    });

    it('keeps its messages while its coordinator moves', () => {
      const member = join(cluster, 'archive');
      cluster.delete('load');
      cluster.create('load', {}, [(member.coordinator % 3) + 1]);
      member.commit(0);
      cluster.test.cluster.killNode(member.coordinator);
      assert.ok(cluster.write('load', 32));
      assert.equal(getStartOffset(), 0);
    });

    it('keeps its messages if it is a share group', () => {
      const { test } = cluster;
      const body = {
        groupId: 'jobs',
        memberId: 'worker',
        memberEpoch: 0,
        rackId: null,
        subscribedTopicNames: ['load'],
      };
      assertError(
        test.request(findCoordinator(test, 'jobs'), shareGroupHeartbeatApi, body).errorCode,
        'NONE',
      );
      assert.match(cluster.write('load', 32) ?? '', /running group jobs/);
      assert.equal(getStartOffset(), 0);
    });

    it('does not delay or stop the load test of another topic', () => {
      cluster.create('other');
      join(cluster, 'archive');
      cluster.write('load', 2);
      const startMs = cluster.test.now;
      assert.equal(cluster.write('other', 48), undefined);
      assert.ok(cluster.test.now - startMs < 5_000);
      assert.deepEqual(cluster.trimmed, ['other']);
    });
  });

  it(`a topic with unlimited retention is trimmed only after it gets retention.bytes, ${place}`, () => {
    const cluster = new LimitedCluster(place, 1, 16 * mebibyte);
    cluster.create('ledger', { 'retention.ms': '-1' });
    assert.match(
      cluster.write('ledger', 32) ?? '',
      /ledger, has unlimited retention\. Set its retention\.bytes/,
    );
    assert.deepEqual(cluster.trimmed, []);
    cluster.configure('ledger', 'retention.bytes', String(1_000 * mebibyte));
    assert.equal(cluster.write('ledger', 32), undefined);
  });
}

it('an almost full disk rejects the writes of a topic whose running group lags', () => {
  const cluster = new LimitedCluster('on disk', 1, 1_000 * mebibyte);
  cluster.create('load');
  join(cluster, 'archive');
  cluster.freeBytes = 40 * mebibyte;
  assert.match(cluster.write('load', 64) ?? '', /less than 2 GiB free.* running group archive/);
  assert.deepEqual(cluster.trimmed, []);
});
