/** Tests which consumers count as stopped, for a group whose coordinator has changed at second 100. */
import assert from 'node:assert/strict';
import type { GroupMembers } from '../../../../../src/cluster/broker/group/shard.ts';
import { ConnectionIndex } from '../../../../../src/cluster/diagnosis/connections/connectionIndex.ts';
import type { ClientActivity, ObservedClient } from '../../../../../src/cluster/diagnosis/events.ts';
import { listMemberContacts } from '../../../../../src/cluster/diagnosis/progress/listMemberContacts.ts';
import { MemberIndex } from '../../../../../src/cluster/diagnosis/progress/memberIndex.ts';
import { judgeStoppedMembers } from '../../../../../src/cluster/server/monitor/judgeStoppedMembers.ts';

const groupId = 'billing';
const process = { id: 1, pid: 100 };
const toMap = (memberIds: readonly string[]) => new Map(memberIds.map((memberId) => [memberId, 'app']));

describe('judgeStoppedMembers', () => {
  let connections: ConnectionIndex;
  let members: MemberIndex;
  let connectionCount = 0;

  beforeEach(() => {
    connections = new ConnectionIndex();
    members = new MemberIndex(connections);
  });

  function observe(activity: ClientActivity): void {
    connections.observe(activity);
    members.observe(activity);
  }

  /** Sends a heartbeat on a new connection. */
  function connect(memberId: string, second: number): ObservedClient {
    const client = { connectionId: ++connectionCount, clientId: 'app', family: 'kafkajs' } as const;
    observe({ type: 'memberActive', client, groupId, memberId, at: second * 1_000 });
    return client;
  }

  function disconnect(client: ObservedClient, second: number, isClosedByBroker: boolean): void {
    observe({ type: 'disconnected', client, isClosedByBroker, at: second * 1_000 });
  }

  function joinAndLeave(memberId: string, second: number): ObservedClient {
    const client = connect(memberId, second);
    observe({ type: 'leaveSent', client, groupId, memberId, at: second * 1_000 });
    return client;
  }

  /** Returns the stopped members, the lost members, and the wait in seconds. */
  function judge(second: number, current: string[], overrides: Partial<GroupMembers> = {}) {
    const now = second * 1_000;
    const loaded = toMap(['app-1']);
    const group = { kind: 'classic', current: toMap(current), loaded, loadedAt: 100_000 } as const;
    const contacts = listMemberContacts({ members, connections }, groupId, now);
    const result = judgeStoppedMembers({ ...group, ...overrides }, contacts, (at) => now - at);
    return [result.memberIds, result.lostIds, (result.rejoinWaitMs ?? 0) / 1_000];
  }

  it('waits for a consumer whose connection a broker has closed, also after its session has expired', () => {
    disconnect(connect('app-1', 95), 97, true);
    assert.deepEqual(judge(110, ['app-1']), [[], ['app-1'], 80]);
    assert.deepEqual(judge(150, []), [[], [], 40]);
    assert.deepEqual(judge(190, []), [[], [], 0]);
    assert.deepEqual(judge(190, ['app-1']), [['app-1'], [], 0]);
  });

  it('does not count the time without a coordinator', () => {
    disconnect(connect('app-1', 1), 2, true);
    assert.deepEqual(judge(101, ['app-1']), [[], ['app-1'], 89]);
  });

  it('waits for a member that a stored cluster has restored', () => {
    assert.deepEqual(judge(101, ['app-1']), [[], ['app-1'], 89]);
    assert.deepEqual(judge(150, []), [[], [], 40]);
  });

  it('waits for a consumer that is still connected after its session has expired', () => {
    connect('app-1', 120);
    assert.deepEqual(judge(140, ['app-1']), [[], [], 0]);
    assert.deepEqual(judge(160, []), [[], [], 50]);
  });

  it('does not wait for a consumer that has closed its own connection', () => {
    disconnect(connect('app-1', 90), 91, false);
    assert.deepEqual(judge(101, ['app-1']), [['app-1'], [], 0]);
    assert.deepEqual(judge(101, []), [[], [], 0]);
  });

  it('does not wait for a consumer whose process has exited', () => {
    const client = connect('app-1', 95);
    observe({ type: 'processFound', client, process, at: 95_000 });
    disconnect(client, 97, true);
    observe({ type: 'processExited', process, at: 101_000 });
    assert.deepEqual(judge(101, ['app-1']), [['app-1'], [], 0]);
  });

  it('does not wait for a consumer that has returned and left', () => {
    disconnect(connect('app-1', 95), 97, true);
    joinAndLeave('app-1', 105);
    assert.deepEqual(judge(106, []), [[], [], 0]);
  });

  it('does not wait for a member of the consumer protocol that Eddy has removed with a heartbeat', () => {
    const memberId = 'Zq3x';
    disconnect(connect(memberId, 101), 102, false);
    const client = { connectionId: ++connectionCount, clientId: 'eddy', family: 'kafkajs' } as const;
    for (const type of ['memberActive', 'leaveSent'] as const)
      observe({ type, client, groupId, memberId, at: 110_000 });
    assert.deepEqual(judge(111, [], { kind: 'consumer', loaded: toMap([memberId]) }), [[], [], 0]);
  });

  it('lets each new member ID account for one lost consumer', () => {
    for (const memberId of ['app-1', 'app-2']) disconnect(connect(memberId, 95), 97, true);
    const loaded = toMap(['app-1', 'app-2']);
    joinAndLeave('app-3', 150);
    assert.deepEqual(judge(151, [], { loaded }), [[], [], 39]);
    joinAndLeave('app-4', 152);
    assert.deepEqual(judge(153, [], { loaded }), [[], [], 0]);
  });

  it('does not take a member in another process for the lost consumer', () => {
    const client = connect('app-1', 95);
    observe({ type: 'processFound', client, process, at: 95_000 });
    disconnect(client, 97, true);
    const other = joinAndLeave('app-2', 150);
    observe({ type: 'processFound', client: other, process: { id: 2, pid: 200 }, at: 150_000 });
    assert.deepEqual(judge(151, []), [[], [], 39]);
  });

  it('never takes the member of a share group for stopped', () => {
    assert.deepEqual(judge(500, ['app-1'], { kind: 'share' }), [[], [], 0]);
  });
});
