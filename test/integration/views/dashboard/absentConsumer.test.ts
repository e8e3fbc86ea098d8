/** Tests that all front ends agree on a consumer that has stopped without leaving, or is only paused. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { ProgressReader } from '../../../../src/client/diagnosis/progressReader.ts';
import { executeOffsetDeletion, planOffsetDeletion } from '../../../../src/client/groups/deleteOffsets.ts';
import { removeStoppedMembers, requireStopped } from '../../../../src/client/groups/requireStopped.ts';
import { SentOffsets } from '../../../../src/client/produce/send/sentOffsets.ts';
import { describeStatus } from '../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { consumerGroupHeartbeatApi } from '../../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { shareGroupHeartbeatApi } from '../../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { streamsGroupHeartbeatApi } from '../../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import { OutcomeWaiter } from '../../../../src/services/outcomes/outcomeWaiter.ts';
import { deleteGroup } from '../../../../src/views/dashboard/groups/groupDialogs.ts';
import { confirmAndSkip } from '../../../../src/views/dashboard/groups/skipDialogs.ts';
import { cleanUp, eventually } from '../../../conformance/support.ts';
import { ScriptedHost } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { useFolderFixture } from '../../cli/ui/folderFixture.ts';

const groupId = 'billing';
const topic = 'orders';
const requirement = { groupId, action: 'reset offsets', assumesStopped: false, option: '--assume-stopped' };
const declaration = { ...requirement, assumesStopped: true };

describe('an absent consumer', () => {
  const fixture = useFolderFixture();
  const clean = cleanUp();
  afterEach(() => mock.restoreAll());

  /** Starts a consumer that sends no request after it has joined. */
  async function start(type: 'consumer' | 'share' | 'streams' = 'consumer', configs = {}) {
    const topics = [topic, 'refunds'].map((name) => ({ name, partitions: 1, replicationFactor: 1 }));
    const { server, client: service } = await fixture.startEddy({ ports: [0], topics, configs });
    await service.produce([{ topic, value: Buffer.from('a') }]);
    const offsets = topics.map(({ name }) => ({ topic: name, partition: 0, offset: 0 }));
    await service.admin.alterGroupOffsets(type === 'consumer' ? groupId : 'other', offsets);
    const [broker = assert.fail('no broker')] = (await service.metadata()).brokers;
    const pool = new ConnectionPool(service.profile, { clientId: 'shop' });
    clean.defer(() => pool.close());
    const member = { groupId, memberId: 'member-1', memberEpoch: 0, rebalanceTimeoutMs: 60_000 };
    const subscriber = { ...member, subscribedTopicNames: [topic], topicPartitions: [] };
    const join = {
      consumer: () => pool.request(consumerGroupHeartbeatApi, broker, subscriber),
      share: () => pool.request(shareGroupHeartbeatApi, broker, subscriber),
      streams: () =>
        pool.request(streamsGroupHeartbeatApi, broker, {
          ...{ ...member, endpointInformationEpoch: 0, processId: 'process-1' },
          ...{ activeTasks: [], standbyTasks: [], warmupTasks: [] },
          topology: { epoch: 0, subtopologies: [] },
        }),
    }[type];
    await eventually('the join', async () => (await join()).errorCode === 0 || undefined);
    const countMembers = async () => (await service.describeGroup(groupId)).members.length;
    const expireSession = async (): Promise<void> => {
      server.advance('2m');
      await eventually('the empty group', async () => (await countMembers()) === 0 || undefined);
    };
    return { server, service, pool, countMembers, expireSession };
  }

  function skipRealTime(durationMs: number): void {
    const { now } = Date;
    mock.method(Date, 'now', () => now() + durationMs);
  }

  for (const type of ['consumer', 'share', 'streams'] as const) {
    it(`is removed from a ${type} group only if it is silent and declared stopped`, async () => {
      const { service, countMembers } = await start(type);
      await assert.rejects(removeStoppedMembers(service, declaration), /1 active member.*after 30 s/);
      skipRealTime(31_000);
      await assert.rejects(
        removeStoppedMembers(service, requirement),
        /billing may still be running. shop sends no heartbeats, but is still connected.*--assume-stopped/,
      );
      await requireStopped(service, declaration);
      await assert.rejects(requireStopped(service, requirement), /still connected/);
      assert.equal(await countMembers(), 1);
      await removeStoppedMembers(service, declaration);
      assert.equal(await countMembers(), 0);
      await requireStopped(service, requirement);
    });
  }

  it('is removed without a declaration if it has closed its connection', async () => {
    const { server, service, pool, countMembers } = await start();
    await pool.close();
    const { consumers } = server.monitor.groups;
    await eventually('the closed connection', () => consumers.judgeGroup(groupId).absent?.[0]);
    skipRealTime(4_700);
    await removeStoppedMembers(service, requirement);
    assert.equal(await countMembers(), 0);
  });

  it('retains its connection beyond the idle timeout', async () => {
    const { server, expireSession } = await start('consumer', { 'connections.max.idle.ms': '500' });
    await expireSession();
    const { consumers } = server.monitor.groups;
    const checks = mock.method(consumers, 'hasConsumer').mock;
    await eventually('two idle timeouts', () => checks.calls.filter(({ result }) => result)[1]);
    assert.equal(consumers.judgeGroup(groupId).absent?.[0]?.state, 'connected');
    assert.deepEqual(consumers.judgeGroup(groupId).absent?.[0]?.topics, [topic]);
  });

  it('is not called stopped, and is awaited after a send, until it closes its connection', async () => {
    const { service, pool, expireSession } = await start();
    await expireSession();
    const readStatus = async (): Promise<string> => {
      const [group] = await new ProgressReader(service).addProgress([await service.describeGroup(groupId)]);
      return describeStatus(group?.progress ?? assert.fail('no progress'), englishLocalizer);
    };
    const waiter = await OutcomeWaiter.start(service, { topic, groups: [], failureTopics: [] });
    const sent = new SentOffsets();
    for (const record of await service.produce([{ topic, value: Buffer.from('b') }])) sent.add(record);
    const outcomes = await waiter.wait(sent, { timeoutMs: 300, signal: new AbortController().signal });
    assert.deepEqual([outcomes.groups[0]?.state, outcomes.isSettled], ['waiting', false]);
    assert.equal(await readStatus(), 'no heartbeats');
    await pool.close();
    await eventually('the new status', async () => (await readStatus()) === 'stopped' || undefined);
  });

  it('prevents the deletion of offsets only in its own topics', async () => {
    const { service, expireSession } = await start();
    await expireSession();
    const group = await service.describeGroup(groupId);
    const deleteIn = (name: string) =>
      executeOffsetDeletion(service, planOffsetDeletion(service, group, name));
    await assert.rejects(deleteIn(topic), /still connected/);
    assert.equal((await deleteIn('refunds')).status, 'done');
  });

  it('needs its own confirmation in a dialog, whose default is to wait', async () => {
    const { server, service, expireSession } = await start();
    await expireSession();
    const cancelling = new ScriptedHost('Delete');
    await deleteGroup(cancelling, { service, group: groupId });
    assert.deepEqual(cancelling.confirmations[1]?.actions, ['Wait', 'Treat as Stopped']);
    assert.match(cancelling.confirmations[1]?.detail ?? '', /^shop sends no heartbeats/);
    assert.equal((await service.describeGroup(groupId)).state, 'Empty');
    const skipping = new ScriptedHost('Skip This Message', 'Treat as Stopped');
    await confirmAndSkip(skipping, service, { groupId, topic, partition: 0, offset: 0 });
    assert.match(skipping.messages.join(), /The message was skipped/);
    assert.deepEqual(server.monitor.groups.consumers.judgeGroup(groupId).absent, []);
  });

  it('delays a confirmed change until it has stopped', async () => {
    const { service, pool, expireSession } = await start();
    await expireSession();
    const host = new ScriptedHost('Delete', 'Wait');
    const messages: string[] = [];
    host.withProgress = (_title, work) =>
      work(new AbortController().signal, { report: ({ message }) => void messages.push(message) });
    const deletion = deleteGroup(host, { service, group: groupId });
    assert.match(await eventually('the wait', () => messages[1]), /^Stop the consumers.*running: 1/);
    const [broker = assert.fail('no broker')] = (await service.metadata()).brokers;
    await pool.request(consumerGroupHeartbeatApi, broker, { groupId, memberId: 'member-1', memberEpoch: -1 });
    await deletion;
    assert.equal((await service.describeGroup(groupId)).state, 'Dead');
  });
});
