/** Classic groups with raw requests: generations, rebalances, timeouts and errors. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { createStableMember, RawMember } from './members.ts';
import { createRawTopic } from './topics.ts';

describe('classic group: rebalances', () => {
  const clean = cleanUp();

  it("starts a new generation when a second member joins, and followers wait for the leader's assignment", async () => {
    const first = await createStableMember(clean, { metadata: 'first' });
    assert.equal(first.generationId, 1);
    const second = await RawMember.connect(clean, first.groupId, { metadata: 'second' });
    second.memberId = (await second.sendJoin()()).memberId;
    const joining = second.sendJoin();
    await eventually('a rebalance', async () => ((await first.heartbeat()) === 27 ? true : undefined));
    const leader = await first.join();
    const follower = await joining();
    second.applyJoinResponse(follower);
    assert.deepEqual([leader.generationId, follower.generationId], [2, 2]);
    assert.deepEqual([leader.leader, follower.leader], [first.memberId, first.memberId]);
    assert.deepEqual(follower.members, [], 'only the leader receives the member list');
    assert.deepEqual(
      new Map(leader.members.map(({ memberId, metadata }) => [memberId, metadata.toString()])),
      new Map([
        [first.memberId, 'first'],
        [second.memberId, 'second'],
      ]),
    );
    const waiting = second.sendSync();
    const synced = await first.sync({ [first.memberId]: 'one', [second.memberId]: 'two' });
    assert.equal(synced.assignment.toString(), 'one');
    assert.equal((await waiting()).assignment.toString(), 'two');
    assert.deepEqual([await first.heartbeat(), await second.heartbeat()], [0, 0]);
  });

  it('rebalances when a member leaves', async () => {
    const first = await createStableMember(clean);
    const second = await RawMember.connect(clean, first.groupId);
    second.memberId = (await second.sendJoin()()).memberId;
    const joining = second.sendJoin();
    await eventually('a rebalance', async () => ((await first.heartbeat()) === 27 ? true : undefined));
    await first.join();
    second.applyJoinResponse(await joining());
    await first.sync({});
    assert.equal(await second.leave(), 0);
    assert.equal(await first.heartbeat(), 27, 'REBALANCE_IN_PROGRESS');
    const again = await first.join();
    assert.equal(again.generationId, 3);
    assert.equal(again.members.length, 1);
  });

  it('removes a member that does not rejoin within the rebalance timeout', async () => {
    const absent = await createStableMember(clean, { rebalanceTimeoutMs: 2000, sessionTimeoutMs: 30_000 });
    const present = await RawMember.connect(clean, absent.groupId, { rebalanceTimeoutMs: 2000 });
    const joined = await present.join();
    assert.equal(joined.errorCode, 0);
    assert.equal(joined.leader, present.memberId);
    assert.equal(joined.members.length, 1);
    assert.equal(await absent.heartbeat(), 25, 'UNKNOWN_MEMBER_ID');
  });

  it('removes a member without heartbeats after its session timeout', async () => {
    const member = await createStableMember(clean, { sessionTimeoutMs: 6000 });
    const state = async () => {
      const request = { groups: [member.groupId] };
      const { groups } = await member.connection.request(describeGroupsApi, 5, request);
      return groups[0]?.groupState;
    };
    // Use up part of the session, so that the heartbeat has something to extend.
    await sleep(2000);
    assert.equal(await state(), 'Stable');
    const heartbeatAt = performance.now();
    assert.equal(await member.heartbeat(), 0);
    await eventually('empty', async () => ((await state()) === 'Empty' ? true : undefined), 14_000);
    assert.ok(performance.now() - heartbeatAt > 5900, 'the heartbeat gave it another six seconds');
    assert.equal(await member.heartbeat(), 25);
  });

  it('selects a protocol that all members support', async () => {
    const first = await createStableMember(clean, { protocols: ['sticky', 'range'] });
    const second = await RawMember.connect(clean, first.groupId, { protocols: ['roundrobin', 'range'] });
    second.memberId = (await second.sendJoin()()).memberId;
    const joining = second.sendJoin();
    await eventually('a rebalance', async () => ((await first.heartbeat()) === 27 ? true : undefined));
    assert.equal((await first.join()).protocolName, 'range');
    assert.equal((await joining()).protocolName, 'range');
  });

  it('accepts a rejoin with unchanged or changed metadata, and returns the new metadata', async () => {
    const member = await createStableMember(clean);
    const unchanged = await member.join();
    assert.equal(unchanged.errorCode, 0);
    const changed = await member.join({ metadata: 'another subscription' });
    assert.equal(changed.errorCode, 0);
    assert.equal(changed.members[0]?.metadata.toString(), 'another subscription');
  });
});

describe('classic group: errors', () => {
  const clean = cleanUp();

  it('rejects requests with a wrong generation or an unknown member ID', async () => {
    const topic = await createRawTopic(clean);
    const member = await createStableMember(clean);
    assert.equal(await member.heartbeat(7), 22, 'ILLEGAL_GENERATION');
    assert.equal((await member.sync({}, 7)).errorCode, 22);
    assert.equal(await member.commit(topic, 7), 22);
    const unknownMember = await RawMember.connect(clean, member.groupId, { memberId: 'stranger' });
    assert.equal(await unknownMember.heartbeat(1), 25, 'UNKNOWN_MEMBER_ID');
    assert.equal((await unknownMember.sync({}, 1)).errorCode, 25);
    assert.equal(await unknownMember.commit(topic, 1), 25);
    assert.equal(await unknownMember.leave(), 25);
    assert.equal((await unknownMember.sendJoin()()).errorCode, 25);
  });

  it('accepts commits only from members while the group has members', async () => {
    const topic = await createRawTopic(clean);
    const member = await createStableMember(clean);
    assert.equal(await member.commit(topic), 0);
    const partitions = [{ partitionIndex: 0, committedOffset: 9, committedMetadata: null }];
    const request = {
      groupId: member.groupId,
      memberId: '',
      topics: [{ name: topic.name, topicId: topic.id, partitions }],
    };
    const response = await member.connection.request(offsetCommitApi, 8, request);
    assert.equal(response.topics[0]?.partitions[0]?.errorCode, 25);
  });

  it('rejects commits for unknown partitions and with oversized metadata', async () => {
    const topic = await createRawTopic(clean);
    const groupId = unique('conformance.group');
    const { connection } = await RawMember.connect(clean, groupId);
    const commit = async (name: string, partitionIndex: number, metadata: string) => {
      const partitions = [{ partitionIndex, committedOffset: 1, committedMetadata: metadata }];
      const request = { groupId, memberId: '', topics: [{ name, topicId: topic.id, partitions }] };
      const response = await connection.request(offsetCommitApi, 8, request);
      return response.topics[0]?.partitions[0]?.errorCode;
    };
    assert.equal(await commit(topic.name, 8, ''), 3);
    assert.equal(await commit(unique('conformance.missing'), 0, ''), 3);
    assert.equal(await commit(topic.name, 0, 'x'.repeat(4096)), 0);
    assert.equal(await commit(topic.name, 0, 'x'.repeat(4097)), 12, 'OFFSET_METADATA_TOO_LARGE');
  });

  for (const sessionTimeoutMs of [5999, 1_800_001]) {
    it(`rejects a session timeout of ${sessionTimeoutMs} ms with INVALID_SESSION_TIMEOUT`, async () => {
      const member = await RawMember.connect(clean, unique('conformance.group'), { sessionTimeoutMs });
      assert.equal((await member.join()).errorCode, 26);
    });
  }

  it('rejects an empty group ID with INVALID_GROUP_ID', async () => {
    const { connection } = await RawMember.connect(clean, unique('conformance.group'));
    const joined = await connection.request(joinGroupApi, 8, {
      groupId: '',
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 10_000,
      memberId: '',
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: Buffer.alloc(0) }],
    });
    assert.equal(joined.errorCode, 24);
  });

  it('rejects incompatible protocols with INCONSISTENT_GROUP_PROTOCOL', async () => {
    const member = await createStableMember(clean);
    for (const options of [{ protocols: ['other'] }, { protocolType: 'connect' }, { protocols: [] }]) {
      const other = await RawMember.connect(clean, member.groupId, options);
      assert.equal((await other.join()).errorCode, 23, JSON.stringify(options));
    }
    assert.equal(await member.heartbeat(), 0, 'the group has not rebalanced');
  });
});

describe('classic group: static members (KIP-345)', () => {
  const clean = cleanUp();

  it('lets a new process take over the instance and its assignment without a rebalance', async () => {
    const old = await createStableMember(clean, { instanceId: 'one' });
    const restarted = await RawMember.connect(clean, old.groupId, { instanceId: 'one' });
    const joined = await restarted.sendJoin()();
    restarted.applyJoinResponse(joined);
    assert.equal(joined.errorCode, 0);
    assert.equal(joined.generationId, old.generationId);
    assert.notEqual(joined.memberId, old.memberId);
    assert.equal((await restarted.sync()).assignment.toString(), 'everything');
    assert.equal(await old.heartbeat(), 82, 'FENCED_INSTANCE_ID');
    assert.equal((await old.sync()).errorCode, 82);
    assert.equal(await old.commit(await createRawTopic(clean)), 82);
    assert.equal(await restarted.heartbeat(), 0);
  });

  it('removes a static member by its instance ID alone', async () => {
    const member = await createStableMember(clean, { instanceId: 'one' });
    const admin = await RawMember.connect(clean, member.groupId, { instanceId: 'one' });
    assert.equal(await admin.leave(), 0);
    assert.equal(await member.heartbeat(), 25);
  });

  it('rejects an unknown instance ID with UNKNOWN_MEMBER_ID', async () => {
    const member = await createStableMember(clean, { instanceId: 'one' });
    const other = await RawMember.connect(clean, member.groupId, { instanceId: 'two' });
    assert.equal(await other.leave(), 25);
  });
});
