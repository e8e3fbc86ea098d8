/** Tests overlapping commands and the cluster file of a window, with real brokers and a fake VS Code. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { findFreePortRange } from '../../../../scripts/codeServer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { compareClusterFile } from '../../../../src/services/clusters/embedded/compareClusterFile.ts';
import { resolveDataPaths } from '../../../../src/services/clusters/embedded/dataPaths.ts';
import { noSecurity } from '../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { writeAppliedFile } from '../../../../src/services/project/appliedFile.ts';
import { listFileEntries } from '../../../../src/services/project/baseline.ts';
import { loadClusterFile } from '../../../../src/services/project/loadClusterFile.ts';
import { mergeCluster } from '../../../../src/services/project/mergeCluster.ts';
import { cleanUp, eventually } from '../../../conformance/support.ts';
import { RawClient } from '../../../storedData/rawClient.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';
import {
  commands,
  EventEmitter,
  resetUser,
  stub,
  user,
  window,
  withStubs,
  workspace,
} from '../../../unit/editor/fakeVscode.ts';

const { LocalCluster } = await import('../../../../src/editor/clusters/localCluster.ts');
const { registerClusterCommands } = await import('../../../../src/editor/clusters/clusterCommands.ts');
const { ClusterFileTracker } = await import('../../../../src/editor/project/clusterFileTracker.ts');
const { applyPendingChanges } = await import('../../../../src/editor/project/applyPendingChanges.ts');
const { clusterDataCommands } = await import('../../../../src/editor/project/clusterDataCommands.ts');

const workerFile = join(import.meta.dirname, '../../../../src/cluster/server/worker.ts');
const slowSeed = `PRODUCER
topic: orders
a

###

CONSUMER waits for a message that never arrives
topic: orders
-- @expect: key == "missing"
-- @within: 5m
`;

describe('LocalCluster', () => {
  const clean = cleanUp();
  const root = temporaryDirectory();
  const state = new Map<string, unknown>();
  let port: number;

  beforeEach(async () => {
    resetUser();
    state.clear();
    port = await findFreePortRange(2);
    user.settings = {
      'eddy.cluster.port': port,
      'eddy.cluster.brokers': 1,
      'eddy.cluster.schemaRegistry.port': 0,
    };
    Object.assign(workspace, { workspaceFolders: [{ uri: { scheme: 'file', fsPath: root() } }] });
  });

  afterEach(() => {
    resetUser();
    Object.assign(workspace, { workspaceFolders: undefined });
  });

  function openWindow(name = 'workspace'): InstanceType<typeof LocalCluster> {
    const local = new LocalCluster({
      workerFile,
      storagePaths: resolveDataPaths(join(root(), name, 'eddy')),
      workspaceState: {
        keys: () => [...state.keys()],
        get: <Value>(key: string) => state.get(key) as Value,
        update: async (key, value) => void state.set(key, value),
      },
      log: stub,
      listSavedClusters: () => [],
      readSecurity: async () => noSecurity,
    });
    clean.defer(() => local.close());
    return local;
  }

  function selectProject(name: string, content: object): string {
    const folder = join(root(), name);
    mkdirSync(join(folder, '.eddy'), { recursive: true });
    writeFileSync(join(folder, '.eddy', 'cluster.json'), JSON.stringify(content));
    Object.assign(workspace, { workspaceFolders: [{ uri: { scheme: 'file', fsPath: folder } }] });
    return folder;
  }

  function openTrackedWindow(name: string): InstanceType<typeof LocalCluster> {
    const local = openWindow(name);
    const tracker = new ClusterFileTracker(local, stub, stub);
    clean.defer(async () => tracker.dispose());
    return local;
  }

  it("offers its topics and seeds to another project's cluster, and keeps its own data", async () => {
    const content = { topics: { salaries: { partitions: 1 } }, seed: ['seed.kafka'] };
    const seedPath = join(selectProject('payroll', content), 'seed.kafka');
    writeFileSync(seedPath, 'PRODUCER\ntopic: salaries\nown');
    const [payroll, shop] = [openTrackedWindow('payroll'), openWindow('shop')];
    await payroll.start();
    await payroll.stop();
    selectProject('shop', { topics: { orders: {} } });
    await shop.start();
    selectProject('payroll', content);
    writeFileSync(seedPath, 'PRODUCER\ntopic: salaries\nshared');
    await payroll.start();
    const change = await eventually('the pending topic', () => payroll.project.pending?.changes[0]);
    assert.equal(change.text, 'create topic salaries (partitions: 1)');
    const { status } = payroll;
    assert.ok(status.kind === 'attached');
    assert.deepEqual([status.services?.project?.name, status.savedData !== undefined], ['shop', true]);

    const client = new RawClient(port);
    user.selects = 'Apply';
    await applyPendingChanges(payroll, stub);
    assert.deepEqual(await client.read('salaries'), []);
    user.selects = 'Run Seed Files';
    await applyPendingChanges(payroll, stub);
    assert.deepEqual(await client.read('salaries'), ['0:shared']);

    await shop.stop();
    await eventually('the stop', () => payroll.status.kind === 'gone' || undefined, 60_000);
    await payroll.start();
    assert.deepEqual(await client.read('salaries'), ['0:own']);
  });

  it('reports no restore after another window has deleted the data', async () => {
    const local = openWindow();
    await local.start();
    await local.stop();
    rmSync(local.storagePaths.dataDirectory, { recursive: true });
    await local.start();
    assert.deepEqual([local.status.kind, user.messages], ['running', []]);
    await local.stop();
    await local.start();
    assert.deepEqual(user.messages, ['status: Kafka cluster restored']);
  });

  it('notices the deletion of its data when the window gets the focus', async () => {
    const stateChanged = new EventEmitter<{ focused: boolean }>();
    Object.assign(window, { onDidChangeWindowState: stateChanged.event });
    clean.defer(async () => Reflect.deleteProperty(window, 'onDidChangeWindowState'));
    const local = openWindow();
    await local.start();
    await local.stop();
    const hasSavedData = (): boolean => 'savedData' in local.status && local.status.savedData !== undefined;
    assert.ok(hasSavedData());
    rmSync(local.storagePaths.dataDirectory, { recursive: true });
    stateChanged.fire({ focused: true });
    await eventually('the status without data', () => !hasSavedData() || undefined);
  });

  it('has a pending change after a schema changes outside the editor', async () => {
    const changed = new EventEmitter<object>();
    Object.assign(workspace, { createFileSystemWatcher: () => withStubs({ onDidChange: changed.event }) });
    clean.defer(async () => Reflect.deleteProperty(workspace, 'createFileSystemWatcher'));
    user.settings = { ...user.settings, 'eddy.cluster.schemaRegistry.port': port + 1 };
    const content = { schemas: { 'ids-value': 'id.avsc' } };
    const path = join(selectProject('shop', content), 'id.avsc');
    writeFileSync(path, '"int"');
    const local = openTrackedWindow('shop');
    await local.start();
    assert.deepEqual((await eventually('the comparison', () => local.project.pending)).changes, []);
    writeFileSync(path, '"long"');
    changed.fire({ path, fsPath: path });
    const change = await eventually('the pending schema', () => local.project.pending?.changes[0]);
    assert.equal(change.text, 'register id.avsc in subject ids-value');
  });

  it('records only what it has created as the baseline of a merge, and keeps it after an Apply and a reload', async () => {
    // The settings turn the registry off, so the subject is never created.
    const schemas = { 'ids-value': 'id.avsc' };
    writeFileSync(join(selectProject('shop', { topics: { orders: {} }, schemas }), 'id.avsc'), '"int"');
    const first = openTrackedWindow('shop');
    await first.start();
    await eventually('the comparison', () => first.project.pending);
    const baseline = listFileEntries({ topics: { orders: {} } });
    assert.deepEqual(first.project.getBaseline(undefined), baseline);
    selectProject('shop', { topics: { renamed: {} } });
    user.selects = 'Apply';
    await applyPendingChanges(first, stub);
    await first.close();
    const second = openTrackedWindow('shop');
    await second.start();
    await eventually('the comparison', () => second.project.pending);
    assert.deepEqual(
      second.project.getBaseline(undefined),
      listFileEntries({ topics: { orders: {}, renamed: {} } }),
    );
  });

  it('records what another program has applied before the next edit of the file', async () => {
    selectProject('shop', {});
    const local = openWindow();
    const tracker = new ClusterFileTracker(local, stub, stub);
    clean.defer(async () => tracker.dispose());
    await local.start();
    const edit = async (content: object, changeCount: number): Promise<void> => {
      selectProject('shop', content);
      tracker.schedule();
      await eventually(
        'the comparison',
        () => local.project.pending?.changes.length === changeCount || undefined,
      );
    };
    const content = { topics: { orders: {} } };
    await edit(content, 1);
    await new RawClient(port).createTopic('orders', {});
    await edit({}, 0);
    assert.deepEqual(local.project.getBaseline(undefined), listFileEntries(content));
  });

  it("merges an application's change from before the first comparison without a conflict", async () => {
    const folder = selectProject('shop', { topics: { orders: { partitions: 1 } } });
    const local = openWindow();
    await local.start();
    const { service, registry } = local.connection ?? assert.fail('no connection');
    await service.admin.createPartitions('orders', 2);
    await eventually('the new partition', async () => (await service.offsets(['orders']))[1]);
    const file = await loadClusterFile(join(folder, '.eddy', 'cluster.json'));
    const baseline = local.project.getBaseline(undefined);
    const { content, notes } = await mergeCluster(
      { service, registry },
      file,
      { baseline, selected: [] },
      englishLocalizer,
    );
    assert.deepEqual(
      notes.map(({ text }) => text(englishLocalizer)),
      [],
    );
    assert.equal(content.topics?.orders?.partitions, 2);
  });

  it('uses the applied file of 0.16.0 as the baseline', async () => {
    const content = { topics: { orders: { configs: { 'retention.ms': 60_000 } } } };
    const path = join(selectProject('shop', content), '.eddy', 'cluster.json');
    const local = openWindow();
    await local.start();
    await local.stop();
    await writeAppliedFile(local.storagePaths.dataDirectory, { path, content });
    selectProject('shop', {});
    await local.start();
    assert.deepEqual(local.project.getBaseline(undefined), listFileEntries(content));
  });

  it('stores the baseline of a remote cluster until its address changes', async () => {
    const profile = { id: 'staging', name: 'staging', bootstrapServers: ['staging.example:9092'] };
    const baseline = listFileEntries({ topics: { orders: {} } });
    await openWindow().project.setBaseline(profile, baseline);
    const { project } = openWindow();
    const moved = { ...profile, bootstrapServers: ['test.example:9092'] };
    assert.deepEqual(
      [profile, moved, undefined].map((other) => project.getBaseline(other)),
      [baseline, {}, {}],
    );
  });

  it('keeps its ports after a reload if a start arrives during activation', async () => {
    const first = openWindow();
    await first.start();
    await first.close();
    user.settings = { ...user.settings, 'eddy.cluster.port': port + 1 };
    const second = openWindow();
    await second.start();
    assert.deepEqual(
      [second.embedded?.nodes[0]?.port, user.messages],
      [port, ['status: Kafka cluster restored']],
    );
  });

  it('runs a seed file that was added later only at a reset', async () => {
    const topics = { orders: { partitions: 1 } };
    writeFileSync(join(selectProject('shop', { topics }), 'seed.kafka'), 'PRODUCER\ntopic: orders\na');
    const local = openWindow();
    const client = new RawClient(port);
    await local.start();
    selectProject('shop', { topics, seed: ['seed.kafka'] });
    await local.project.markApplied(await loadClusterFile(local.project.file?.path ?? ''));
    await local.restart();
    assert.deepEqual(await client.read('orders'), []);
    await local.reset();
    await local.restart();
    assert.deepEqual(await client.read('orders'), ['0:a']);
  });

  for (const command of ['stop', 'restart', 'restartOnSamePorts'] as const) {
    it(`confirms the loss of a temporary cluster at ${command}`, async () => {
      user.settings = { ...user.settings, 'eddy.cluster.persistence': 'none' };
      const local = openWindow();
      const client = new RawClient(port);
      await local.start();
      await client.createTopic('orders', {});
      await local[command]();
      assert.deepEqual(await client.topics(), ['orders']);
      user.selects = command === 'stop' ? 'Delete and Stop' : 'Delete and Restart';
      await local[command]();
      await local.start();
      assert.deepEqual(await client.topics(), []);
    });
  }

  for (const [command, button] of [
    ['discardAndStop', 'Delete and Stop'],
    ['discardAndRestart', 'Delete and Restart'],
  ] as const) {
    it(`deletes the stored data at ${command} only after a confirmation`, async () => {
      const local = openWindow();
      const handlers = registerClusterCommands(stub, local, stub, stub);
      const run = handlers[`eddy.cluster.${command}`];
      const client = new RawClient(port);
      await assert.rejects(run(), /not running/);
      await local.start();
      await client.createTopic('orders', {});
      await run();
      assert.deepEqual(await client.topics(), ['orders']);
      user.selects = button;
      await run();
      assert.equal(local.status.kind, command === 'discardAndStop' ? 'stopped' : 'running');
      await local.start();
      assert.deepEqual(await client.topics(), []);
    });
  }

  for (const key of ['port', 'configs'] as const) {
    it(`keeps its data when it applies "${key}" while a switch to "none" is pending`, async () => {
      selectProject('shop', { port });
      user.settings = { ...user.settings, 'eddy.cluster.port': undefined };
      const local = openTrackedWindow('shop');
      await local.start();
      await new RawClient(port).createTopic('orders', {});
      user.settings = { ...user.settings, 'eddy.cluster.persistence': 'none' };
      const changes = { port: port + 1, configs: { 'message.max.bytes': 500_000 } };
      const content = { port, [key]: changes[key] };
      selectProject('shop', content);
      const { connection } = local;
      user.selects = 'Apply';
      await applyPendingChanges(local, stub);
      assert.notEqual(local.connection, connection);
      assert.deepEqual(await new RawClient(content.port).topics(), ['orders']);
      await local.restart();
      assert.equal(local.isPersistent, false);
    });
  }

  it('stores the data if the settings still have the removed value "memory"', async () => {
    user.settings = { ...user.settings, 'eddy.cluster.persistence': 'memory' };
    const local = openWindow();
    await local.start();
    assert.equal(local.isPersistent, true);
  });

  for (const command of ['stop', 'restart'] as const) {
    it(`does not wait for a seed file at a ${command}, and reports the incomplete seed`, async () => {
      mkdirSync(join(root(), '.eddy'));
      const file = { topics: { orders: { partitions: 1 } }, seed: ['seed.kafka'] };
      writeFileSync(join(root(), '.eddy', 'cluster.json'), JSON.stringify(file));
      writeFileSync(join(root(), 'seed.kafka'), slowSeed);
      const local = openWindow();
      const client = new RawClient(port);
      void local.start();
      await eventually('the start', () => local.embedded, 60_000);
      await eventually('the first seed message', async () => (await client.read('orders'))[0]);
      await local[command]();
      await local.start();
      await local.restart();
      const notifications = user.messages.filter((message) => !message.startsWith('status:'));
      assert.match(notifications.join('\n'), /^warning: The seed files did not finish.*$/);
      assert.deepEqual(await client.read('orders'), ['0:a']);
    });
  }

  describe('with a seed file', () => {
    const content = { topics: { orders: { partitions: 1 } }, seed: ['first.kafka'] };
    const writeSeed = (name: string, text: string) =>
      writeFileSync(join(root(), 'shop', name), `PRODUCER\ntopic: orders\n${text}`);
    const listWarnings = () => user.messages.splice(0).filter((message) => message.startsWith('warning:'));

    async function startWithFailedSeed(): Promise<InstanceType<typeof LocalCluster>> {
      selectProject('shop', content);
      writeSeed('first.kafka', 'partition: 7\na');
      const local = openWindow();
      await local.start();
      assert.match(user.messages.join('\n'), /some of its data is missing/);
      writeSeed('first.kafka', 'a');
      return local;
    }

    it('reports at the next start that the seed has failed', async () => {
      const local = await startWithFailedSeed();
      await local.restart();
      assert.match(listWarnings().join('\n'), /^warning: The seed files did not finish.*$/);
    });

    it('reports nothing once a reset has run the corrected file', async () => {
      const local = await startWithFailedSeed();
      await local.reset();
      await local.restart();
      assert.deepEqual(listWarnings(), []);
      assert.deepEqual(await new RawClient(port).read('orders'), ['0:a']);
    });

    it('offers Apply before a reset if the seed list is pending', async () => {
      selectProject('shop', content);
      writeSeed('first.kafka', 'a');
      const local = openWindow();
      await local.start();
      renameSync(join(root(), 'shop', 'first.kafka'), join(root(), 'shop', 'renamed.kafka'));
      writeSeed('second.kafka', 'b');
      selectProject('shop', { ...content, seed: ['renamed.kafka', 'second.kafka'] });
      const handlers = clusterDataCommands(local, stub, (reason) => applyPendingChanges(local, stub, reason));
      const reset = async (button: string): Promise<string> => {
        Object.assign(user, { selects: button, messages: [] });
        await handlers['eddy.cluster.reset']({ id: 'embedded' } as never);
        return user.messages.join('\n');
      };
      assert.match(await reset('Reset'), /^information: Apply .* to the embedded cluster\?$/);
      assert.match(await reset('Apply'), /Applied .*\nwarning: Reset the embedded cluster\?$/);
      assert.match(await reset('Reset'), /^warning: Reset .*\nstatus: The cluster was reset$/);
      assert.deepEqual(await new RawClient(port).read('orders'), ['1:a', '2:b']);
    });
  });

  describe('with a seeded Avro topic', () => {
    const seeded = { topics: { orders: { partitions: 1 } }, seed: ['seed.kafka'] };
    const content = { ...seeded, schemas: { 'orders-value': 'order.avsc' } };
    const readOrders = () => new RawClient(port).read('orders');

    function writeProject(file: object): void {
      const folder = selectProject('shop', file);
      writeFileSync(join(folder, 'order.avsc'), '"int"');
      writeFileSync(join(folder, 'seed.kafka'), 'PRODUCER\ntopic: orders\n7');
    }

    it('offers Apply before a reset deletes anything, and then seeds with the schema', async () => {
      user.settings = { ...user.settings, 'eddy.cluster.schemaRegistry.port': port + 1 };
      writeProject(seeded);
      const local = openWindow();
      await local.start();
      const command = commands.registerCommand('eddy.project.apply', (reason: unknown) =>
        applyPendingChanges(local, stub, String(reason)),
      );
      clean.defer(async () => command.dispose());
      writeProject(content);
      await assert.rejects(local.reset(), /declares the subject orders-value.*Apply Cluster File/);
      assert.deepEqual(await readOrders(), ['0:7']);
      user.selects = 'Apply';
      await local.reset();
      assert.match((await readOrders()).join(), /^1:\0/);
    });

    it('seeds at the first start that has a registry, and only then', async () => {
      user.settings = { ...user.settings, 'eddy.cluster.schemaRegistry.port': port + 1 };
      const blocker = createServer().listen(port + 1, '127.0.0.1');
      clean.defer(async () => void blocker.close());
      await once(blocker, 'listening');
      writeProject(content);
      const local = openWindow();
      await local.start();
      await local.restart();
      assert.match(user.messages.join('\n'), new RegExp(`seed files wait.*Port ${port + 1} .*not available`));
      assert.deepEqual(await readOrders(), []);
      await once(blocker.close(), 'close');
      user.messages = [];
      await local.restart();
      await local.restart();
      assert.match((await readOrders()).join(), /^0:\0[^,]*$/);
      assert.doesNotMatch(user.messages.join('\n'), /warning|error/);
    });

    it('sends nothing and names the setting that turns the registry off', async () => {
      writeProject(content);
      const local = openWindow();
      await local.start();
      const advice = /declares the subject orders-value.*The setting eddy.cluster.schemaRegistry.port turns/;
      assert.match(user.messages.join('\n'), advice);
      await assert.rejects(local.reset(), advice);
      assert.deepEqual(await readOrders(), []);
    });
  });

  describe('after a typo in the file', () => {
    async function restartWithTypo(): Promise<InstanceType<typeof LocalCluster>> {
      selectProject('shop', { topics: { orders: {} } });
      const local = openWindow();
      await local.start();
      selectProject('shop', { topics: { orders: { partitons: 1 } } });
      user.selects = 'Delete and Restart';
      await local.restart();
      assert.equal(local.status.kind, 'running');
      return local;
    }

    it('restarts a stored cluster with the applied file, and reports the line', async () => {
      const local = await restartWithTypo();
      assert.deepEqual(local.projectFile?.content.topics, { orders: {} });
      assert.match(
        user.messages.join('\n'),
        /starts with the file that was last applied: .*cluster.json:1: /,
      );
    });

    it('does not stop a temporary cluster', async () => {
      user.settings = { ...user.settings, 'eddy.cluster.persistence': 'none' };
      await restartWithTypo();
      assert.match(user.messages.join('\n'), /was not restarted.*cluster.json:1: /);
    });
  });

  describe('with another number of brokers', () => {
    const question = 'warning: The number of brokers of the embedded cluster has changed from 1 to 2.';
    const listDialogs = () => user.messages.splice(0).filter((message) => !message.startsWith('status:'));
    const configs = { 'message.max.bytes': 500_000 };

    async function startWithData(): Promise<InstanceType<typeof LocalCluster>> {
      user.settings = { ...user.settings, 'eddy.cluster.brokers': undefined };
      selectProject('shop', { brokers: 1 });
      const local = openWindow();
      await local.start();
      await new RawClient(port).createTopic('orders', {});
      return local;
    }

    async function listPending(local: InstanceType<typeof LocalCluster>): Promise<readonly string[]> {
      const file = await loadClusterFile(join(root(), 'shop', '.eddy', 'cluster.json'));
      const comparison = await compareClusterFile(local, file, englishLocalizer);
      return comparison?.changes.map(({ text }) => text) ?? assert.fail('the cluster is not running');
    }

    for (const command of ['start', 'restart'] as const) {
      it(`prompts once at a ${command}, and leaves the file pending until the data is deleted`, async () => {
        const local = await startWithData();
        selectProject('shop', { brokers: 2, configs });
        const run = async (button: string): Promise<void> => {
          if (command === 'start') await local.stop();
          user.selects = button;
          await local[command]();
          assert.deepEqual(listDialogs(), [question]);
        };
        await run('Start with Saved Data');
        assert.deepEqual(await new RawClient(port).topics(), ['orders']);
        assert.deepEqual(await listPending(local), [
          'set brokers: 1 -> 2',
          'set broker config message.max.bytes: not set -> 500000',
        ]);
        await run('Delete Data and Start');
        assert.deepEqual([local.embedded?.nodes.length, await listPending(local)], [2, []]);
      });
    }

    it('leaves the number of a setting pending, also after a reload', async () => {
      const local = await startWithData();
      user.settings = { ...user.settings, 'eddy.cluster.brokers': 2 };
      user.selects = 'Start with Saved Data';
      await local.restart();
      assert.deepEqual([listDialogs(), await listPending(local)], [[question], ['set brokers: 1 -> 2']]);
      await local.close();
      const reloaded = openWindow();
      await reloaded.pendingStart;
      assert.deepEqual(await listPending(reloaded), ['set brokers: 1 -> 2']);
      user.selects = 'Delete Data and Apply';
      await applyPendingChanges(reloaded, stub);
      assert.deepEqual([reloaded.embedded?.nodes.length, await listPending(reloaded)], [2, []]);
    });

    it('applies no other change without a prompt if the new number fits the data', async () => {
      user.settings = { ...user.settings, 'eddy.cluster.brokers': 1 };
      selectProject('shop', { brokers: 2 });
      const local = openWindow();
      await local.start();
      await local.stop();
      user.settings = { ...user.settings, 'eddy.cluster.brokers': undefined };
      selectProject('shop', { brokers: 1, configs });
      await local.start();
      assert.deepEqual(await listPending(local), ['set broker config message.max.bytes: not set -> 500000']);
    });
  });
});
