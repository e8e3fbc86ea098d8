/** Tests that a limit deletes no message that a running group needs, and how producers wait for it. */
// @slow

import assert from 'node:assert/strict';
import { consumerGroupHeartbeatApi } from '../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { deleteGroupsApi } from '../../src/formats/protocol/messages/deleteGroups.ts';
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
    fetch(offset: number, partition = 0): void {
      const body = fetchBody('load', offset);
      for (const request of body.topics.flatMap(({ partitions }) => partitions))
        request.partition = partition;
      fetcher.request(fetchApi, body, 12);
    },
    leave: () => client.request(leaveGroupApi, { groupId, memberId, members: [] }, 2),
    commit(committedOffset: number, partitionIndex = 0): void {
      const partitions = [{ partitionIndex, committedOffset, committedMetadata: null }];
      const topics = [{ name: 'load', topicId: '', partitions }];
      const body = { groupId, memberId, generationIdOrMemberEpoch: generationId, topics };
      assertError(client.request(offsetCommitApi, body, 9).topics[0]?.partitions[0]?.errorCode, 'NONE');
    },
  };
}

/** Like `join`, but with the protocol of KIP-848. */
function joinByHeartbeat({ test }: LimitedCluster, groupId: string) {
  const client = test.client(findCoordinator(test, groupId));
  const fetcher = test.client(1);
  let memberEpoch = 0;
  const sendHeartbeat = (): void => {
    const terms = { instanceId: null, rackId: null, serverAssignor: null, subscribedTopicRegex: null };
    const response = client.request(consumerGroupHeartbeatApi, {
      ...terms,
      groupId,
      memberId: 'reader',
      memberEpoch,
      rebalanceTimeoutMs: 60_000,
      subscribedTopicNames: ['load'],
      topicPartitions: memberEpoch === 0 ? [] : null,
    });
    assertError(response.errorCode, 'NONE');
    memberEpoch = response.memberEpoch;
  };
  sendHeartbeat();
  test.advance(2_000);
  sendHeartbeat();
  return { fetch: (offset: number) => void fetcher.request(fetchApi, fetchBody('load', offset), 12) };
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
      cluster.create('other');
      cluster.write('other', 16);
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
        test.until('a response', () => pending.response !== undefined, 1_000, false);
        if (pending.response === undefined) {
          delayCount += 1;
          member.commit(getEndOffset());
          test.advance(200);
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

    it('keeps only what it has yet to fetch from a partition, if it has only committed another one', () => {
      cluster.delete('load');
      cluster.create('load', {}, [1, 2, 3], 2);
      const member = join(cluster, 'archive');
      member.commit(0, 1);
      cluster.write('load', 6);
      const position = getEndOffset();
      member.fetch(position);
      // A client omits a partition while it has buffered records.
      member.fetch(0, 1);
      assert.match(cluster.write('load', 32) ?? '', /running group archive/);
      assert.ok(getStartOffset() > 0 && getStartOffset() <= position, `${getStartOffset()}`);
    });

    it('has its messages counted as lost if they are deleted after it has left', () => {
      const [early, late] = [join(cluster, 'early'), join(cluster, 'late')];
      cluster.write('load', 4);
      early.commit(3);
      early.leave();
      for (let round = 0; round < 8; round++) {
        late.commit(getEndOffset());
        cluster.write('load', 4);
      }
      assert.deepEqual(cluster.usage.trimmedTopics?.[0]?.losses, [
        { groupId: 'early', count: getStartOffset() - 3 },
      ]);
      cluster.test.request(early.coordinator, deleteGroupsApi, { groupsNames: ['early'] });
      assert.deepEqual(cluster.usage.trimmedTopics?.[0]?.losses, []);
    });

    for (const offset of [2, 4])
      it(`is not stuck after it has fetched from offset 4, and first commits ${offset}`, () => {
        cluster.write('load', 12);
        const member = join(cluster, 'streams');
        member.fetch(4);
        while (cluster.usage.throttledTopics?.length === 0) cluster.write('load', 0.1);
        cluster.test.advance(60_000);
        member.commit(offset);
        cluster.test.advance(40_000);
        assert.equal(cluster.write('load', 0.01, 20_000), undefined);
      });

    describe('with a slowed topic', () => {
      let member: ReturnType<typeof join>;
      const createBody = (acks = -1) => produceBody('load', createBatch(['x'], cluster.test.now), acks);

      beforeEach(() => {
        member = join(cluster, 'archive');
        member.commit(0);
        while (cluster.usage.throttledTopics?.length === 0) cluster.write('load', 0.1);
      });

      it('is reported from half of the limit, until shortly after its commit', () => {
        const { throttledTopics, refusing, heldBytes } = cluster.usage;
        assert.deepEqual(throttledTopics, [{ name: 'load', groupId: 'archive', rejectionReason: undefined }]);
        assert.ok(!refusing && heldBytes > 8 * mebibyte && heldBytes < 9.5 * mebibyte, `${heldBytes}`);
        member.commit(getEndOffset());
        cluster.test.advance(11_000);
        assert.deepEqual(cluster.usage.throttledTopics, []);
      });

      it('delays the first request of a new connection by 5 s', () => {
        const startMs = cluster.test.now;
        const { responses } = cluster.test.request(1, produceApi, createBody(), 12);
        assertError(responses[0]?.partitionResponses[0]?.errorCode, 'NONE');
        assert.equal(Math.round((cluster.test.now - startMs) / 100), 50);
      });

      it('appends the queued requests with acks=0 of a client that exits, and no others', () => {
        const endOffset = getEndOffset();
        const producer = cluster.test.client(1);
        for (const acks of [0, 0, 1, 0]) producer.sendRequest(produceApi, createBody(acks), 12);
        assert.equal(getEndOffset(), endOffset);
        producer.disconnect();
        assert.equal(getEndOffset(), endOffset + 3);
      });

      // The second commit returns the backlog to its share.
      for (const freedMebibytes of [3.5, 6.5])
        it(`gives writers about half of the ${freedMebibytes} MiB that a commit frees`, () => {
          cluster.delete('load');
          cluster.create('load');
          member.leave();
          cluster.write('load', 14);
          const late = join(cluster, 'late');
          late.commit(0);
          while (cluster.usage.throttledTopics?.length === 0) cluster.write('load', 0.01, 50_000);
          late.commit(Math.floor((getEndOffset() * freedMebibytes) / 14));
          cluster.test.advance(200);
          const startMs = cluster.test.now;
          cluster.write('load', freedMebibytes * 0.37, 100_000);
          assert.ok(cluster.test.now - startMs < 1_000);
          cluster.write('load', freedMebibytes * 0.25, 100_000);
          assert.ok(cluster.test.now - startMs >= 5_000);
        });

      it('does not count a return to the share as a commit', () => {
        cluster.delete('load');
        cluster.create('load');
        cluster.create('table', { 'retention.ms': '-1' });
        cluster.write('table', 2);
        while (cluster.usage.throttledTopics?.length === 0) cluster.write('load', 0.1);
        cluster.test.advance(70_000);
        cluster.write('load', 0.01, 20_000);
        cluster.delete('table');
        cluster.test.advance(200);
        const startMs = cluster.test.now;
        assert.match(cluster.write('load', 32, 20_000) ?? '', /group archive/);
        assert.ok(cluster.test.now - startMs < 25_000, `${cluster.test.now - startMs}`);
      });

      it('is reported as rejected after 90 s, also if no write has arrived since', () => {
        cluster.test.advance(91_000);
        assert.match(cluster.usage.throttledTopics?.[0]?.rejectionReason ?? '', /group archive/);
      });

      it('is rejected after 90 s without a commit, and the other topics of a request succeed', () => {
        cluster.create('other');
        const startMs = cluster.test.now;
        assert.match(
          cluster.write('load', 32, 20_000) ?? '',
          /backlog of load .* group archive .* deletes unread records/,
        );
        assert.ok(Math.abs(cluster.test.now - startMs - 85_000) < 6_000, `${cluster.test.now - startMs}`);
        assert.ok(cluster.usage.heldBytes < 14 * mebibyte);
        const other = produceBody('other', createBatch(['x'], cluster.test.now));
        const body = { ...other, topicData: [...createBody().topicData, ...other.topicData] };
        const { responses } = cluster.test.request(1, produceApi, body, 12);
        assertError(responses[0]?.partitionResponses[0]?.errorCode, 'POLICY_VIOLATION');
        assertError(responses[1]?.partitionResponses[0]?.errorCode, 'NONE');
      });

      it('waits below the ceiling if many connections write, and leaves room for other topics', () => {
        cluster.create('other');
        const body = produceBody('load', createBatch(['x'.repeat(200_000)], cluster.test.now));
        for (let count = 0; count < 80; count++) cluster.test.client(1).sendRequest(produceApi, body, 12);
        cluster.test.advance(6_000);
        assert.ok(!cluster.usage.refusing && cluster.usage.heldBytes < 19.6 * mebibyte);
        assert.equal(cluster.write('other', 0.2, 50_000), undefined);
      });
    });

    it('can fill a topic with unlimited retention if it keeps up, and leaves room for other topics', () => {
      cluster.configure('load', 'retention.ms', '-1');
      cluster.create('other');
      const member = join(cluster, 'archive');
      const startMs = cluster.test.now;
      let reason: string | undefined;
      for (let count = 0; count < 200 && reason === undefined; count++) {
        member.commit(getEndOffset());
        reason = cluster.write('load', 0.01, 200_000);
      }
      assert.match(reason ?? '', /unlimited retention/);
      assert.equal(reason?.includes('deletes all records'), place === 'in memory');
      assert.ok(cluster.usage.heldBytes > 15 * mebibyte && cluster.usage.heldBytes < 17 * mebibyte);
      assert.equal(cluster.write('other', 16), undefined);
      assert.ok(cluster.test.now - startMs < 5_000);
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

    for (const [protocol, start] of Object.entries({ classic: join, consumer: joinByHeartbeat })) {
      it(`is not taken for a faster consumer that has the same client ID and no group: ${protocol}`, () => {
        const member = start(cluster, 'slow');
        cluster.write('load', 7);
        cluster.test.advance(100);
        member.fetch(0);
        cluster.test.advance(100);
        cluster.test.client(1).request(fetchApi, fetchBody('load', getEndOffset()), 12);
        cluster.create('other');
        assert.equal(cluster.write('other', 32), undefined);
        assert.equal(getStartOffset(), 0);
      });

      it(`ignores the connection of the previous owner: ${protocol}`, () => {
        cluster.test.request(1, fetchApi, fetchBody('load', 0), 12);
        const member = start(cluster, 'tail');
        for (let round = 0; round < 8; round++) {
          assert.equal(cluster.write('load', 4), undefined);
          member.fetch(getEndOffset());
        }
        assert.ok(getStartOffset() > 0);
      });
    }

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
      cluster.write('load', 9);
      assert.equal(cluster.usage.throttledTopics?.[0]?.groupId, 'jobs');
      cluster.create('other');
      cluster.write('other', 24);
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
    cluster.test.advance(2_000);
    assert.ok(cluster.usage.refusing);
    cluster.configure('ledger', 'retention.bytes', String(1_000 * mebibyte));
    assert.deepEqual(cluster.usage.rejectionReasons, [], 'the report ends without another write');
    assert.deepEqual(cluster.trimmed, []);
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
