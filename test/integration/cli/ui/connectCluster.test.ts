/** Tests how `eddy ui` follows the cluster behind an address. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { ClusterProbe } from '../../../../src/cli/ui/connectProbe.ts';
import { resolveUiProfile } from '../../../../src/cli/ui/connectProfile.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import type { DashboardCluster } from '../../../../src/views/dashboard/dashboardInputs.ts';
import { eventually } from '../../../conformance/support.ts';
import { FakeBroker, handleApi } from '../../../unit/client/fakeBroker.ts';
import { onOtherMachine, useFolderFixture } from './folderFixture.ts';

const record = { topic: 'orders', value: Buffer.from('a') };
const schema = { kind: 'AVRO', text: '"string"', references: [] } as const;

function waitForConnection({ access }: DashboardCluster, isReadOnly: boolean) {
  return eventually(`a connection with readOnly=${isReadOnly}`, () =>
    access.current?.service.profile.readOnly === isReadOnly ? access.current : undefined,
  );
}

describe('the cluster of eddy ui', () => {
  const { startEddy, open, defer, folder } = useFolderFixture();

  it('waits for a cluster, and decides again after each restart whether it is writable', async () => {
    const first = await startEddy();
    await first.close();
    const { cluster, openTab } = await open(first.profile);
    const { session, last } = openTab();
    await session.receive({ type: 'ready', view: 'cluster' });
    const waitForStatus = (status: string) =>
      eventually(`the status ${status}`, async () => {
        await session.poll();
        return last('cluster')?.cluster.status === status || undefined;
      });
    await waitForStatus('stopped');
    const local = await startEddy({ ports: [first.port] });
    await waitForStatus('running');
    await (await waitForConnection(cluster, false)).service.produce([record]);
    await local.close();
    await waitForStatus('stopped');
    await onOtherMachine(() => startEddy({ ports: [first.port] }));
    await waitForStatus('running');
    const { service } = await waitForConnection(cluster, true);
    await assert.rejects(service.produce([record]), { name: 'READ_ONLY', message: /--allow-writes/ });
  });

  it('sends nothing to another Kafka that takes over the port between two probes', async () => {
    const eddy = await startEddy();
    const { cluster } = await open(eddy.profile);
    // Practice consumers also create their own client from the profile.
    const client = new ClusterClient({ profile: (await waitForConnection(cluster, false)).service.profile });
    defer(() => client.close());
    await client.produce([record], { acks: '1' });
    await eddy.close();
    let produceCount = 0;
    const other = await FakeBroker.startAt(
      eddy.port,
      handleApi(produceApi, 7, () => void produceCount++),
    );
    defer(async () => other.close());
    await assert.rejects(client.produce([record], { acks: '1' }), {
      name: 'READ_ONLY',
      message: /no longer an Eddy/,
    });
    assert.equal(produceCount, 0);
    await waitForConnection(cluster, true);
  });

  it('reports a slow cluster as connecting, and not as stopped', async () => {
    const silent = createServer((socket) => socket.resume().on('error', () => {}));
    await once(silent.listen(0, '127.0.0.1'), 'listening');
    defer(async () => void silent.close());
    const address = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
    const { session, last } = (
      await open({ id: 'terminal', name: '', bootstrapServers: [address] }, { waitsForProbe: false })
    ).openTab();
    await session.receive({ type: 'ready', view: 'cluster' });
    assert.deepEqual([last('cluster')?.cluster.status, last('cluster')?.cluster.name], ['loading', address]);
  });

  it('probes another Kafka without listing its topics', async () => {
    const requested: unknown[] = [];
    const broker: FakeBroker = await FakeBroker.start(
      handleApi(metadataApi, 7, ({ topics }) => {
        requested.push(topics);
        return broker.metadata('t');
      }),
    );
    defer(async () => broker.close());
    const probe = new ClusterProbe({ id: 'terminal', name: '', bootstrapServers: [broker.address] });
    defer(() => probe.close());
    assert.deepEqual(await probe.probe(), await probe.probe());
    assert.deepEqual(requested, [[]]);
    broker.close();
    await eventually('a stopped cluster', async () => (await probe.probe()) === 'stopped' || undefined);
  });

  it('keeps the connection while its bootstrap broker is killed', async () => {
    const { profile } = await startEddy({ ports: [0, 0, 0] });
    const { cluster } = await open(profile);
    const connection = await waitForConnection(cluster, false);
    const control = await eventually('the nodes', () => cluster.access.control);
    await control.changeNode({ type: 'killNode', nodeId: 1 });
    await eventually('two brokers', async () =>
      (await connection.service.metadata()).brokers.length === 2 ? true : undefined,
    );
    await control.changeNode({ type: 'startNode', nodeId: 1 });
    assert.equal(cluster.access.current, connection);
  });

  it("finds a local cluster's own registry, and changes no other one", async () => {
    const [local, other] = [
      await startEddy({ schemaRegistryPort: 0 }),
      await startEddy({ schemaRegistryPort: 0 }),
    ];
    const own = (await waitForConnection((await open(local.profile)).cluster, false)).registry;
    assert.equal((await own?.register('orders-value', schema))?.version, 1);
    const url = (await waitForConnection((await open(other.profile)).cluster, false)).registry?.url ?? '';
    const mixed = await open({ ...local.profile, schemaRegistry: { url } });
    const { registry } = await waitForConnection(mixed.cluster, false);
    await assert.rejects(async () => await registry?.register('orders-value', schema), /--allow-writes/);
    assert.deepEqual(await registry?.subjects(), []);
  });

  it('shares the practice consumers between tabs, also after one closes', async () => {
    const { cluster, openTab } = await open((await startEddy()).profile);
    await waitForConnection(cluster, false);
    const [first, second] = [openTab(), openTab()];
    await first.session.receive({ type: 'ready', view: 'groups' });
    const watch = { group: 'readers', topic: 'orders' };
    await first.session.receive({ type: 'practice', watch, count: 1, protocol: 'classic' });
    await first.session.close();
    await second.session.receive({ type: 'ready', view: 'groups' });
    assert.equal(second.last('practice')?.practice.consumers.length, 1);
  });

  it('uses the port of the cluster file while it is closed', async () => {
    folder.write({ '.eddy/cluster.json': '{ "port": 19092 }' });
    const context = {
      folder: folder.root,
      environment: {},
      isEddyBroker: async () => false,
      isPortClosed: async () => true,
      warn: assert.fail,
    };
    assert.deepEqual((await resolveUiProfile({}, context)).bootstrapServers, ['127.0.0.1:19092']);
  });
});
