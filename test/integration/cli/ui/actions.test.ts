/** Tests the actions of Publish, Groups and Cluster on a host without an editor, with real brokers. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import type { Subject } from '../../../../src/cluster/diagnosis/rule.ts';
import { consumerGroupHeartbeatApi } from '../../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { heartbeatApi } from '../../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../../src/formats/protocol/messages/joinGroup.ts';
import { createActions } from '../../../../src/views/dashboard/createActions.ts';
import { eventually } from '../../../conformance/support.ts';
import { ScriptedHost, type UserInput } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { onOtherMachine, useFolderFixture } from './folderFixture.ts';

describe("the dashboard's actions without an editor", () => {
  const fixture = useFolderFixture();

  /** The group `billing` is at the second of three messages in `orders`. */
  async function start(startEddy = () => fixture.startEddy({ schemaRegistryPort: 0 })) {
    const { client, profile } = await startEddy();
    await client.produce(
      ['a', 'b', 'c'].map((value) => ({ topic: 'orders', key: undefined, value: Buffer.from(value) })),
    );
    await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 1 }]);
    const { cluster, project, openTab } = await fixture.open(profile);
    await eventually('the connection', async () => cluster.access.current);
    const subject: Subject = {
      role: 'consumer',
      groupId: 'billing',
      topic: 'orders',
      partition: 0,
      offset: 1,
    };
    const findings = { state: { findings: [{ id: 'stuck', subject }] } } as never;
    const opened: unknown[] = [];
    const asUser = (...script: readonly UserInput[]) => {
      const host = new ScriptedHost(...script);
      const show = (message: unknown) => opened.push(message);
      return {
        ...createActions({ host, cluster: { ...cluster, findings }, project, show }),
        host,
        shown: host.messages,
      };
    };
    const readOffset = async () => (await client.describeGroup('billing')).partitions[0]?.committed;
    const readTopic = async (name: string) =>
      (await client.metadata()).topics.find((topic) => topic.name === name);
    return { client, cluster, openTab, asUser, opened, readOffset, readTopic };
  }

  it('resets offsets only after the preview is accepted', async () => {
    const { asUser, readOffset } = await start();
    const cancelled = asUser('Latest');
    await cancelled.groupAction('resetOffsets', 'billing');
    assert.deepEqual(cancelled.host.pickers.at(-1), ['Partition 0: 1 → 3 · +2 · lag 0']);
    assert.equal(await readOffset(), 1);
    await asUser('Move by…', 'one', '-1', 'OK').groupAction('resetOffsets', 'billing');
    assert.equal(await readOffset(), 0);
  });

  it('does not reset offsets to a date that does not exist', async () => {
    const { asUser, readOffset } = await start();
    const user = asUser('Date and time…', '2020-11-31T00:00:00Z', '2020-11-30T00:00:00Z', 'OK');
    await user.groupAction('resetOffsets', 'billing');
    assert.match(user.shown[0] ?? '', /^error: Enter a time such as/);
    assert.equal(await readOffset(), 0);
  });

  it('resets offsets to a relative time', async () => {
    const { asUser, readOffset } = await start();
    for (const script of [['1 hour ago'], [{ types: '30m', label: '30m' }], ['Date and time…', '1h']]) {
      await asUser('Latest', 'OK').groupAction('resetOffsets', 'billing');
      await asUser(...script, 'OK').groupAction('resetOffsets', 'billing');
      assert.equal(await readOffset(), 0);
    }
  });

  it('shows the preview again if the group has committed since', async () => {
    const { client, asUser, readOffset } = await start();
    const { host, groupAction } = asUser('Move by…', '-1', 'OK', 'OK');
    const { withProgress } = host;
    host.withProgress = async (title, work) => {
      await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 3 }]);
      return await withProgress(title, work);
    };
    await groupAction('resetOffsets', 'billing');
    assert.match(host.pickers.at(-1)?.[0] ?? '', /3 → 2/);
    assert.equal(await readOffset(), 2);
  });

  it('removes a disconnected dynamic member of the consumer protocol', async () => {
    const { client, asUser, readOffset } = await start();
    const eddy = (await client.eddy()) ?? assert.fail('not an Eddy cluster');
    const consumer = new ConnectionPool(client.profile, { clientId: 'billing-1' });
    fixture.defer(() => consumer.close());
    const member = { groupId: 'billing', memberId: 'billing-1' };
    const { errorCode, memberEpoch } = await consumer.request(consumerGroupHeartbeatApi, 'any', {
      ...member,
      memberEpoch: 0,
      rebalanceTimeoutMs: 600_000,
      subscribedTopicNames: ['orders'],
      topicPartitions: [],
    });
    assert.equal(errorCode, 0);
    await consumer.request(consumerGroupHeartbeatApi, 'any', { ...member, memberEpoch });
    await consumer.close();
    await eddy.request({ type: 'advance', by: '10s' }, 'done');
    await asUser('Earliest', 'OK').groupAction('resetOffsets', 'billing');
    assert.equal(await readOffset(), 0);
  });

  it('waits for a running member, and removes it when it has disconnected', async () => {
    const { client, asUser, readOffset } = await start();
    const eddy = (await client.eddy()) ?? assert.fail('not an Eddy cluster');
    const consumer = new ConnectionPool(client.profile, { clientId: 'billing-1' });
    fixture.defer(() => consumer.close());
    const request = {
      groupId: 'billing',
      memberId: '',
      groupInstanceId: 'billing-1',
      sessionTimeoutMs: 600_000,
      rebalanceTimeoutMs: 600_000,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: Buffer.alloc(10) }],
    };
    const { memberId, generationId } = await consumer.request(joinGroupApi, 'any', request);
    await consumer.request(heartbeatApi, 'any', { groupId: 'billing', memberId, generationId });
    const { host, groupAction } = asUser('Earliest', 'OK');
    const reports: string[] = [];
    host.withProgress = (_title, work) =>
      work(new AbortController().signal, { report: ({ message }) => reports.push(message) });
    const reset = groupAction('resetOffsets', 'billing');
    await eventually('the instruction', async () => reports.find((text) => text.includes('(running: 1)')));
    assert.equal(await readOffset(), 1);
    await consumer.close();
    await eddy.request({ type: 'advance', by: '10s' }, 'done');
    await reset;
    assert.equal(await readOffset(), 0);
  });

  it('opens the message of a finding, and skips it only after a confirmation', async () => {
    const { asUser, opened, readOffset } = await start();
    await asUser().findingAction('openMessage', 'stuck');
    assert.deepEqual(opened, [
      { type: 'show', view: 'messages', topic: 'orders', start: { partition: 0, offset: 1 } },
    ]);
    await asUser().findingAction('skipMessage', 'stuck');
    assert.equal(await readOffset(), 1);
    await asUser('Skip This Message').findingAction('skipMessage', 'stuck');
    assert.equal(await readOffset(), 2);
    await assert.rejects(asUser().findingAction('skipMessage', 'ended'), /no longer reported/);
  });

  it('creates a topic from a name and a partition count', async () => {
    const { asUser, readTopic } = await start();
    await asUser(
      { types: 'invoices', label: 'invoices' },
      { types: '2', label: 'Create Topic' },
    ).promptForTopic();
    assert.equal((await eventually('the topic', () => readTopic('invoices'))).partitions.length, 2);
  });

  it('creates a topic, with a step back and with configs that the cluster validates', async () => {
    const { asUser, readTopic } = await start();
    const user = asUser(
      { types: 'invoices', label: 'invoices' },
      { types: '2', label: 'Set Replication Factor and Configs…' },
      'Back',
      { types: '4', label: 'Set Replication Factor and Configs…' },
      '1',
      'retention.ms=soon',
      'retention.ms=60000',
    );
    await user.promptForTopic();
    assert.match(user.shown[0] ?? '', /^error: .*retention\.ms/);
    assert.equal(user.shown[1], 'status: Created topic invoices.');
    assert.equal((await eventually('the topic', () => readTopic('invoices'))).partitions.length, 4);
  });

  it('selects a schema file of the folder, registers it, and publishes an upload with it', async () => {
    const { client, cluster, asUser } = await start();
    const schema = { type: 'record', name: 'Order', fields: [{ name: 'id', type: 'int' }] };
    await writeFile(join(fixture.folder.root, 'order.avsc'), JSON.stringify(schema));
    const registry = cluster.access.current?.registry;
    const { formSchemas, shown } = asUser('Schema file…', 'order.avsc', 'With a schema ID');
    const picked = (await formSchemas.pick('orders', 'value', registry)) ?? assert.fail('no schema');
    const { failure } = await formSchemas.load({ ...picked, topic: 'orders', side: 'value' }, registry);
    await formSchemas.register(failure?.toRegister ?? assert.fail('nothing to register'));
    assert.deepEqual(shown, ['status: Registered order.avsc as orders-value, version 1.']);

    const user = asUser('orders', 'Publish', 'Publish Anyway');
    const upload = Buffer.from('{"id":1}\n');
    user.host.openFile = async () => ({
      ...{ name: 'orders.jsonl', path: undefined, sizeBytes: upload.length },
      async *read() {
        yield upload;
      },
    });
    await user.publishFile(undefined);
    assert.equal(user.shown.at(-1), 'status: Messages sent to orders: 1');
    assert.equal((await client.offsets(['orders']))[0]?.high, 4);
  });

  it('starts the example, which outlives a tab, and removes it', async () => {
    const { cluster, openTab, asUser, opened, readTopic } = await start();
    await asUser().exampleAction('start');
    const { topic, group } = cluster.example?.view ?? assert.fail('no example');
    assert.deepEqual(opened.at(-1), { type: 'show', view: 'groups', topic, group });
    await openTab().session.close();
    assert.equal(cluster.example?.view?.isRunning, true);
    await asUser().exampleAction('remove');
    await eventually('the deletion', async () => (await readTopic(topic)) === undefined || undefined);
  });

  it('explains that a cluster is read-only instead of prompting', async () => {
    const { asUser } = await start(() => onOtherMachine(() => fixture.startEddy()));
    const user = asUser();
    await user.groupAction('resetOffsets', 'billing');
    await user.findingAction('skipMessage', 'stuck');
    await user.promptForTopic();
    await user.publishFile('orders');
    await user.abortTransaction('payments');
    assert.equal(user.shown.length, 5);
    for (const message of user.shown) assert.match(message, /is read-only.*--allow-writes/);
  });
});
