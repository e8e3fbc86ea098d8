/** Tests which consumers count as running, with the requests of all group protocols. */
import assert from 'node:assert/strict';
import type { ClientConnection } from '../../../../../src/cluster/broker/clusterObserver.ts';
import { ConsumerTracker } from '../../../../../src/cluster/server/monitor/consumerTracker.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { consumerGroupHeartbeatApi } from '../../../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { heartbeatApi } from '../../../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../../../src/formats/protocol/messages/leaveGroup.ts';
import { offsetCommitApi } from '../../../../../src/formats/protocol/messages/offsetCommit.ts';
import { shareGroupHeartbeatApi } from '../../../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { streamsGroupHeartbeatApi } from '../../../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import type { Api } from '../../../../../src/formats/protocol/schema.ts';

const groupId = 'billing';
const process = { id: 1, pid: 100 };
/** Version 0 of a subscription to `orders`, without user data. */
const subscription = Buffer.from('\0\0\0\0\0\x01\0\x06orders\0\0\0\0');
const hourSeconds = 3_600;

describe('ConsumerTracker', () => {
  let tracker: ConsumerTracker;
  let members: Set<string>;
  let nowMs: number;
  let isReconnecting: boolean;
  let isProcessRunning: boolean;

  beforeEach(() => {
    [members, nowMs, isReconnecting, isProcessRunning] = [new Set(), 0, false, true];
    tracker = new ConsumerTracker({
      now: () => nowMs,
      hasMember(_groupId, memberId) {
        return members.has(memberId);
      },
      findTopicName: (topicId) => `topic-${topicId}`,
      isReconnecting: () => isReconnecting,
      isProcessRunning: () => isProcessRunning,
    });
  });

  const wait = (seconds: number): number => (nowMs += seconds * 1_000);
  const connect = (clientId = 'app'): ClientConnection => ({ clientId, software: { name: '', version: '' } });

  function begin(connection: ClientConnection, api: Api, body: object) {
    const { clientId } = connection;
    return tracker.onRequest({ at: 0, connection, clientId, api, version: 0, body: { groupId, ...body } });
  }

  function send(connection: ClientConnection, api: Api, body: object, response: object = {}): void {
    begin(connection, api, body)?.({ errorCode: errorCodes.NONE, ...response });
  }

  function join(memberId: string, connection = connect(), groupInstanceId: string | null = null) {
    const body = { memberId: '', groupInstanceId, protocolType: 'consumer' };
    send(connection, joinGroupApi, { ...body, protocols: [{ metadata: subscription }] }, { memberId });
    members.add(memberId);
    return connection;
  }

  function leave(memberId: string, connection: ClientConnection, reason: string | null = null): void {
    send(connection, leaveGroupApi, { memberId: '', members: [{ memberId, reason }] });
    members.delete(memberId);
  }

  function load(...memberIds: readonly string[]): void {
    const member = { clientId: 'app', subscription: ['orders'], assignment: [] };
    const loaded = memberIds.map((memberId) => ({ ...member, memberId }));
    members = new Set(memberIds);
    tracker.onGroupLoaded({ groupId, kind: 'classic', state: 'Stable', members: loaded, offsets: [] });
  }

  /** Describes all but the active members. */
  function judge(): readonly string[] {
    const { memberIds, absent, rejoinWaitMs } = tracker.judgeGroup(groupId);
    assert.equal(rejoinWaitMs === 0, absent.length === 0);
    return [
      ...memberIds.map((memberId) => `${memberId} stopped`),
      ...absent.map(({ memberId, state, waitMs }) =>
        waitMs === undefined ? `${memberId} ${state}` : `${memberId} ${state} ${waitMs / 1_000} s`,
      ),
    ];
  }

  it('does not replace a silent static member with another instance of its application', () => {
    join('a', connect(), 'first');
    wait(60);
    members.clear();
    join('b', connect(), 'second');
    assert.deepEqual(judge(), ['a connected']);
  });

  it('counts a connected consumer as running, however long ago its session has expired', () => {
    join('a');
    wait(30);
    assert.deepEqual(judge(), []);
    wait(1);
    assert.deepEqual(judge(), ['a connected']);
    members.clear();
    wait(hourSeconds);
    assert.deepEqual(judge(), ['a connected']);
    assert.deepEqual(tracker.judgeGroup(groupId).absent?.[0]?.topics, ['orders']);
    assert.deepEqual(tracker.judgeGroup('stock').absent, []);
  });

  it('counts a consumer that has left as stopped, although its process and connection remain', () => {
    const connection = join('a');
    tracker.onProcessFound(connection, process);
    assert.equal(tracker.hasConsumer(connection), true);
    leave('a', connection);
    send(connection, heartbeatApi, { memberId: 'a' }, { errorCode: errorCodes.UNKNOWN_MEMBER_ID });
    assert.deepEqual(judge(), []);
    assert.equal(tracker.hasConsumer(connection), false);
  });

  it('takes neither a poll timeout nor a removal by an administrator for leaving', () => {
    leave('a', join('a'), 'consumer poll timeout has expired.');
    join('b');
    leave('b', connect('admin'));
    assert.deepEqual(judge(), ['a connected', 'b connected']);
  });

  it('gives a consumer 5 s to replace a connection that it has closed', () => {
    const connection = join('a');
    tracker.onProcessFound(connection, process);
    tracker.onConnectionClosed(connection, false);
    wait(1);
    assert.deepEqual(judge(), ['a closing 4 s']);
    wait(4);
    assert.deepEqual(judge(), ['a stopped']);
    send(connect(), heartbeatApi, { memberId: 'a' });
    assert.deepEqual(judge(), []);
  });

  it('waits for a paused Java consumer that is replacing its connection', () => {
    tracker.onConnectionClosed(join('a'), false);
    isReconnecting = true;
    wait(60);
    assert.deepEqual(judge(), ['a connected']);
  });

  it('counts a consumer as running while any of its connections is open', () => {
    join('a');
    const other = connect();
    send(other, offsetCommitApi, { memberId: 'a' });
    tracker.onConnectionClosed(other, false);
    wait(60);
    assert.deepEqual(judge(), ['a connected']);
  });

  it('gives a consumer 90 s after a broker has closed its connection, and again at a new coordinator', () => {
    tracker.onConnectionClosed(join('a'), true);
    members.clear();
    wait(89);
    assert.deepEqual(judge(), ['a interrupted 1 s']);
    wait(1);
    assert.deepEqual(judge(), []);
    load('a');
    members.clear();
    assert.deepEqual(judge(), ['a interrupted 90 s']);
  });

  it('waits for an interrupted consumer for as long as its known process runs', () => {
    const connection = join('a');
    tracker.onProcessFound(connection, process);
    tracker.onConnectionClosed(connection, true);
    wait(hourSeconds);
    assert.deepEqual(judge(), ['a interrupted']);
    tracker.onProcessExited(process);
    assert.deepEqual(judge(), ['a stopped']);
  });

  it('notices an exit before it is reported, unless another process still has the connection', () => {
    const connection = connect();
    tracker.onProcessFound(connection, process);
    join('a', connection);
    isProcessRunning = false;
    assert.deepEqual(judge(), []);
    tracker.onConnectionClosed(connection, false);
    assert.deepEqual(judge(), ['a stopped']);
  });

  it('waits for restored members, but not for one that had already stopped', () => {
    tracker.onConnectionClosed(join('a'), false);
    wait(5);
    load('a', 'b');
    assert.deepEqual(judge(), ['a stopped', 'b interrupted 90 s']);
  });

  it('lets each new member with the same client ID replace one interrupted consumer', () => {
    load('a', 'b');
    members.clear();
    join('c', connect('other'));
    leave('d', join('d'));
    assert.deepEqual(judge(), ['b interrupted 90 s']);
    leave('e', join('e'));
    assert.deepEqual(judge(), []);
  });

  it('replaces a consumer with a known process only by a member of that process', () => {
    const connection = join('a');
    tracker.onProcessFound(connection, process);
    tracker.onConnectionClosed(connection, true);
    tracker.onProcessFound(join('b'), { id: 2, pid: 200 });
    assert.deepEqual(judge(), ['a interrupted']);
    tracker.onProcessFound(join('c'), process);
    assert.deepEqual(judge(), ['a stopped']);
  });

  it('does not replace a paused consumer by another instance, or a member by one in its process', () => {
    join('a');
    members.clear();
    for (const memberId of ['b', 'c']) tracker.onProcessFound(join(memberId), process);
    assert.deepEqual(judge(), ['a connected']);
  });

  it('replaces a consumer that rejoins on its connection, or whose instance ID is taken over', () => {
    const connection = join('a');
    join('b', connect('old'), 'node-1');
    members.clear();
    leave('c', join('c', connection));
    join('d', connect('new'), 'node-1');
    assert.deepEqual(judge(), []);
  });

  it('accepts a declaration only for an absent consumer, and only until it returns', () => {
    const connection = join('a');
    tracker.declareStopped(groupId, 'a');
    wait(31);
    assert.deepEqual(judge(), ['a connected']);
    tracker.declareStopped(groupId, 'a');
    assert.deepEqual(judge(), ['a stopped']);
    send(connection, heartbeatApi, { memberId: 'a' });
    members.clear();
    assert.deepEqual(judge(), ['a connected']);
    tracker.declareStopped(groupId, 'a');
    assert.deepEqual(judge(), []);
  });

  it('does not call a member absent that waits for a rebalance', () => {
    const respond = begin(join('a'), joinGroupApi, { memberId: 'a', protocols: [] });
    wait(60);
    assert.deepEqual(judge(), []);
    respond?.({ errorCode: errorCodes.NONE, memberId: 'a' });
    wait(31);
    assert.deepEqual(judge(), ['a connected']);
  });

  it('does not count a connection that closed before the response as open', () => {
    const connection = connect();
    const respond = begin(connection, joinGroupApi, { memberId: '', protocols: [] });
    tracker.onConnectionClosed(connection, false);
    respond?.({ errorCode: errorCodes.NONE, memberId: 'a' });
    members.add('a');
    wait(5);
    assert.deepEqual(judge(), ['a stopped']);
  });

  it('ignores rejected clients, commits without a member, and former practice consumers', () => {
    const errorCode = errorCodes.GROUP_AUTHORIZATION_FAILED;
    send(connect(), consumerGroupHeartbeatApi, { memberId: 'a', memberEpoch: 0 }, { errorCode });
    send(connect(), offsetCommitApi, { memberId: '' });
    join('b', connect('practice-1'));
    members.clear();
    assert.deepEqual(judge(), []);
  });

  const subtopology = { sourceTopics: ['orders'], repartitionSourceTopics: [{ name: 'topic-7' }] };
  const assignment = { topicPartitions: [{ topicId: '7' }] };
  for (const [api, fields, response] of [
    [consumerGroupHeartbeatApi, { subscribedTopicNames: ['orders'] }, { assignment }],
    [shareGroupHeartbeatApi, { subscribedTopicNames: ['orders'] }, { assignment }],
    [streamsGroupHeartbeatApi, { topology: { subtopologies: [subtopology] } }, {}],
  ] as const) {
    it(`retains the topics of ${api.name} until the consumer leaves`, () => {
      const connection = connect();
      send(connection, api, { memberId: 'a', memberEpoch: 0, ...fields }, response);
      send(connection, api, { memberId: 'a', memberEpoch: 1 }, { assignment: { topicPartitions: [] } });
      assert.deepEqual(tracker.judgeGroup(groupId).absent?.[0]?.topics, ['orders', 'topic-7']);
      send(connection, api, { memberId: 'a', memberEpoch: -1 });
      assert.deepEqual(judge(), []);
    });
  }
});
