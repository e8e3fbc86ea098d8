/**
 * Follows the README's first steps on the default cluster, while a simulated virus scanner holds its files.
 * `test/wine/storage.test.ts` also runs this file with Node.js for Windows.
 */
import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { Emitter } from '../../../../../src/base/async/emitter.ts';
import { every } from '../../../../../src/base/async/every.ts';
import { exampleGroup } from '../../../../../src/base/kafka/eddyIds.ts';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import { startPracticeConsumer } from '../../../../../src/client/consume/practiceConsumer.ts';
import { Activities } from '../../../../../src/services/clusters/live/activities.ts';
import { LiveCluster } from '../../../../../src/services/clusters/live/liveCluster.ts';
import { TemplateFunctionLoader } from '../../../../../src/services/run/templates.ts';
import { Example } from '../../../../../src/views/dashboard/example/example.ts';
import { PracticePool } from '../../../../../src/views/dashboard/groups/practicePool.ts';
import { eventually } from '../../../../conformance/support.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { createFileError, useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { ScriptedHost } from '../../../../unit/views/dashboard/host/scriptedHost.ts';
import { TestWindow } from './testWindow.ts';

const heldFunctions = 'mkdir open readdir readFile rename rm stat truncate utimes writeFile'.split(' ');
const timeoutMs = 60_000;

describe('the first steps with a virus scanner', function () {
  this.timeout(300_000);
  const fileSystem = useFileSystemDoubles();
  let window: TestWindow;
  afterEach(() => window.run('close'));
  const root = temporaryDirectory();
  /** Each step fails the first call of each function for each file name. */
  const failedCalls = new Set<string>();

  function startScanner(code: string): void {
    for (const name of heldFunctions) {
      fileSystem.intercept(name, (call, args) => {
        const path = String(args[0]);
        const key = `${name} ${basename(path)}`;
        if (!path.startsWith(window.paths.dataDirectory) || failedCalls.has(key)) return call(...args);
        failedCalls.add(key);
        throw createFileError(code);
      });
    }
  }

  async function step(action: () => Promise<unknown>): Promise<void> {
    failedCalls.clear();
    await action();
    assert.equal(window.lifecycle.state, 'onDisk');
  }

  /** Other steps may only append to files that are already open. */
  async function startStep(start: () => Promise<readonly string[]>): Promise<void> {
    await step(async () => assert.deepEqual(await start(), []));
    assert.ok(failedCalls.size > 0, 'the start has used no file');
  }

  for (const code of ['EBUSY', 'EPERM']) {
    it(`shows no error and loses nothing if files fail with ${code}`, async () => {
      window = new TestWindow(root());
      window.settings.brokers = 3;
      startScanner(code);
      await startStep(() => window.run('start'));
      await runExample();
      await startStep(() => window.reload());
      assert.deepEqual(await window.client.topics(), ['__consumer_offsets', 'payments']);
      assert.deepEqual(await window.client.read('payments'), ['0:a']);
      await startStep(() => window.run('discardAndRestart'));
      assert.deepEqual(await window.client.topics(), []);
    });
  }

  async function runExample(): Promise<void> {
    const { embedded } = window;
    const { bootstrapServers } = embedded;
    const service = new ClusterClient({ profile: { id: 'embedded', name: 'example', bootstrapServers } });
    const current = { service, startPracticeConsumer };
    const { event } = new Emitter();
    const live = new LiveCluster({
      current,
      remote: undefined,
      control: undefined,
      onDidChange: event,
      onDidChangeStatus: event,
    });
    const activities = new Activities();
    const practice = new PracticePool(activities, live);
    const example = new Example({
      clusters: { embedded, current },
      practice,
      activities,
      workspaceState: new ScriptedHost().state,
      templates: new TemplateFunctionLoader(),
      every,
      topicsChanged: async () => {},
    });
    const readTopic = (): string => example.view?.topic ?? assert.fail('the example is not running');
    const countOrders = async (): Promise<number> => {
      const offsets = await service.offsets([readTopic()]);
      return offsets.reduce((sum, { high }) => sum + high, 0);
    };
    const waitForOrders = async (): Promise<void> => {
      const count = await eventually('the offsets', countOrders, timeoutMs);
      await eventually('more orders', async () => (await countOrders()) > count || undefined, timeoutMs);
    };
    try {
      await step(() => example.start().then(waitForOrders));
      await step(async () => {
        const starter = { profile: service.profile, start: startPracticeConsumer };
        await practice.set(starter, { group: exampleGroup, topic: readTopic() }, 5);
        const hasJoined = async () =>
          (await service.describeGroup(exampleGroup))?.members.length === 5 || undefined;
        await eventually('five consumers', hasJoined, timeoutMs);
        await waitForOrders();
      });
      await step(() => embedded.changeNode({ type: 'killNode', nodeId: 2 }).then(waitForOrders));
      await step(() => embedded.changeNode({ type: 'startNode', nodeId: 2 }).then(waitForOrders));
      await step(async () => {
        await window.client.createTopic('payments', {});
        await window.client.produce('payments', ['a']);
      });
      await step(async () => assert.equal(await example.remove(), 'all'));
    } finally {
      example.stop();
      live.dispose();
      await practice.switchCluster(undefined);
      await service.close();
    }
  }
});
