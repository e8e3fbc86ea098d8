/** Tests commands that overlap in one window, with real brokers and a fake VS Code. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePortRange } from '../../../../scripts/codeServer.ts';
import { resolveDataPaths } from '../../../../src/services/clusters/embedded/dataPaths.ts';
import { noSecurity } from '../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { cleanUp, eventually } from '../../../conformance/support.ts';
import { RawClient } from '../../../storedData/rawClient.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { resetUser, stub, user, workspace } from '../../../unit/editor/fakeVscode.ts';

const { LocalCluster } = await import('../../../../src/editor/clusters/localCluster.ts');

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

describe('LocalCluster', function () {
  this.timeout(120_000);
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

  function openWindow(): InstanceType<typeof LocalCluster> {
    const local = new LocalCluster({
      workerFile,
      storagePaths: resolveDataPaths(join(root(), 'workspace', 'eddy')),
      workspaceState: {
        keys: () => [...state.keys()],
        get: <Value>(key: string) => state.get(key) as Value,
        update: async (key, value) => void state.set(key, value),
      },
      log: stub,
      readSecurity: async () => noSecurity,
    });
    clean.defer(() => local.close());
    return local;
  }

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
      const notifications = user.messages.filter((message) => !message.startsWith('status:'));
      assert.match(notifications.join('\n'), /^warning: The seed files did not finish.*$/);
      await local.start();
      assert.deepEqual(await client.read('orders'), ['0:a']);
    });
  }
});
