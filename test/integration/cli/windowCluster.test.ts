/** Tests when a command in the editor's terminal uses the cluster of that window. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type ClusterSelection,
  resolveCluster,
  resolveRegistry,
} from '../../../src/cli/common/resolveCluster.ts';
import { announceEditorCluster } from '../../../src/services/project/editorCluster.ts';

const project = { port: 29092 };
const security = { sasl: { mechanism: 'PLAIN', username: 'admin', password: 'secret' } } as const;
const windowAddresses = '127.0.0.1:31000 http://127.0.0.1:31010';

describe("the cluster of a command in the editor's terminal", () => {
  const stateDirectory = process.env.EDDY_STATE_DIR;
  let root: string;

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-window-'));
    process.env.EDDY_STATE_DIR = join(root, 'state');
    for (const folder of ['shop', 'shop/nested']) {
      mkdirSync(join(root, folder, '.eddy'), { recursive: true });
      writeFileSync(join(root, folder, '.eddy/cluster.json'), JSON.stringify(project));
    }
  });

  afterEach(() => {
    if (stateDirectory === undefined) delete process.env.EDDY_STATE_DIR;
    else process.env.EDDY_STATE_DIR = stateDirectory;
    rmSync(root, { recursive: true });
  });

  const announce = (usesFile = true) =>
    announceEditorCluster([join(root, 'shop')], {
      clusterId: 'id',
      windowId: 'first',
      bootstrapServers: ['127.0.0.1:31000'],
      registryUrl: 'http://127.0.0.1:31010',
      security,
      clusterFile: usesFile ? join(root, 'shop/.eddy/cluster.json') : undefined,
    });

  const createContext = (folder: string, variables = {}) => ({
    folder: join(root, folder),
    environment: { EDDY_WINDOW: 'first', ...variables },
    isEddyBroker: async () => false,
    isPortClosed: async (address: string) => !address.endsWith(':29092'),
    warn: assert.fail,
  });

  async function resolve(folder: string, selection: ClusterSelection = {}, variables = {}): Promise<string> {
    const { profile } = await resolveCluster(selection, createContext(folder, variables));
    assert.deepEqual(
      profile.security,
      profile.bootstrapServers[0]?.endsWith(':31000') ? security : undefined,
    );
    return `${profile.bootstrapServers} ${profile.schemaRegistry?.url ?? '-'}`;
  }

  it("has the window's actual ports and login, until the cluster stops", async () => {
    const withdraw = await announce();
    assert.equal(await resolve('shop/src'), windowAddresses);
    assert.equal(await resolve('shop', { project }), windowAddresses);
    assert.equal(await resolve('outside'), windowAddresses);
    assert.deepEqual(await resolveRegistry({}, createContext('shop')), { url: 'http://127.0.0.1:31010' });
    withdraw();
    assert.equal(await resolve('shop'), '127.0.0.1:29092 -');
  });

  it("is the window's if the cluster file was created after the start", async () => {
    await announce(false);
    assert.equal(await resolve('shop'), windowAddresses);
  });

  it('is overridden by options, variables and the cluster file of another project', async () => {
    await announce();
    assert.equal(await resolve('shop', { 'bootstrap-servers': 'option:1' }), 'option:1 -');
    assert.equal(await resolve('shop', {}, { EDDY_BOOTSTRAP_SERVERS: 'exec:1' }), 'exec:1 -');
    assert.equal(await resolve('shop/nested'), '127.0.0.1:29092 -');
    assert.equal(await resolve('shop', { project: { port: 39092 } }), '127.0.0.1:39092 -');
  });

  it('is not the cluster of another window', async () => {
    await announce();
    assert.equal(await resolve('shop', {}, { EDDY_WINDOW: 'second' }), '127.0.0.1:29092 -');
  });
});
