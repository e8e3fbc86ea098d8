/** Tests that a reset through MCP or the command line needs the cluster's own project, or consent. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '../../src/cluster/server/startCluster.ts';
import { serversVariable, windowVariable } from '../../src/services/project/clusterVariables.ts';
import { announceEditorCluster } from '../../src/services/project/editorCluster.ts';
import { mergeServerOptions } from '../../src/services/project/mergeServerOptions.ts';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';
import { cliPath, connectMcp } from './mcpClient.ts';

describe('the owner of a cluster', () => {
  const cleanups: (() => unknown)[] = [];
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });
  const directory = temporaryDirectory();
  const getFile = (project: string) => join(directory(), project, '.eddy', 'cluster.json');
  const reset = { action: 'reset' };

  /** Starts a cluster for `owner`, and gives each of the projects its port and a seed message. */
  async function start(owner: string | undefined, projects: readonly string[]) {
    const options = mergeServerOptions({ brokers: 1 }, { port: 0, schemaRegistry: false });
    const host = { onFailure: assert.ifError, log() {}, memoryChanged() {} };
    const server = await startCluster({ ...options, clusterFile: owner && getFile(owner) }, host);
    cleanups.push(() => server.close());
    const port = server.listening[0]?.port;
    for (const project of projects) {
      mkdirSync(join(directory(), project, '.eddy'), { recursive: true });
      writeFileSync(getFile(project), JSON.stringify({ brokers: 1, port, seed: ['seed.kafka'] }));
      writeFileSync(join(directory(), project, 'seed.kafka'), `PRODUCER\ntopic: orders\nseed-${project}\n`);
    }
    return { bootstrapServers: [`127.0.0.1:${port}`], clusterId: server.clusterId };
  }

  async function announce(project: string, cluster: Awaited<ReturnType<typeof start>>, changes = {}) {
    const window = { windowId: project, registryUrl: undefined, security: {}, clusterFile: getFile(project) };
    const { env } = process;
    process.env = { ...env, EDDY_STATE_DIR: directory() };
    await announceEditorCluster([join(directory(), project)], { ...cluster, ...window, ...changes }).finally(
      () => {
        process.env = env;
      },
    );
  }

  function addWorktree() {
    const gitDir = join(directory(), 'shop', '.git', 'worktrees', 'branch');
    mkdirSync(gitDir, { recursive: true });
    mkdirSync(join(directory(), 'shop', 'branch'));
    writeFileSync(join(directory(), 'shop', 'branch', '.git'), `gitdir: ${gitDir}`);
  }

  async function openMcp(folder: string, variables = {}) {
    const env = { EDDY_STATE_DIR: directory(), ...variables };
    const mcp = await connectMcp(join(directory(), folder), { env });
    cleanups.push(mcp.close);
    return mcp;
  }

  function runReset(folder: string, variables = {}) {
    const env = { ...process.env, EDDY_STATE_DIR: directory(), ...variables };
    return waitForResult(
      spawn(process.execPath, [cliPath, 'reset'], { cwd: join(directory(), folder), env }),
    );
  }

  it("protects another project on the same port, and resets to that project's seeds with consent", async () => {
    await start('shop', ['shop', 'payroll']);
    const mcp = await openMcp('payroll');
    const read = async () =>
      JSON.stringify(await mcp.call('read', { topic: 'orders' })).match(/valuable|seed-\w+/g);
    await mcp.call('publish', { topic: 'orders', messages: [{ value: 'valuable' }] });
    assert.match(await mcp.fail('cluster', reset), /belongs to .*shop.*Ask the user.*allowDeletion/);
    const { code, stderr } = await runReset('payroll');
    assert.match(stderr, /belongs to .*shop.*Add --yes/s);
    assert.equal(code, 2);
    assert.deepEqual(await read(), ['valuable']);
    assert.equal((await mcp.call('cluster', { ...reset, allowDeletion: true })).clusterFile, getFile('shop'));
    assert.deepEqual(await read(), ['seed-shop']);
  });

  it('is not a window that has attached', async () => {
    await announce('payroll', await start('shop', ['shop', 'payroll']), { isAttached: true });
    assert.match(await (await openMcp('payroll')).fail('cluster', reset), /belongs to .*shop/);
    const { stderr } = await runReset('payroll', { [windowVariable]: 'payroll' });
    assert.match(stderr, /belongs to .*shop.*Add --yes/s);
  });

  it("is not a checkout inside the window's folder", async () => {
    await announce('shop', await start('shop', ['shop', 'shop/branch']));
    assert.match(await (await openMcp('shop/branch')).fail('cluster', reset), /belongs to .*shop/);
    assert.equal((await (await openMcp('shop')).call('cluster', reset)).owner, 'editor');
  });

  it('is not an inner worktree of a project without a cluster file', async () => {
    addWorktree();
    await announce('shop', await start(undefined, []), { clusterFile: undefined });
    assert.match(
      await (await openMcp('shop/branch')).fail('cluster', reset),
      /may belong to another project/,
    );
    assert.equal((await (await openMcp('shop')).call('cluster', reset)).owner, 'editor');
  });

  it('is not an inner worktree that finds the cluster file of its parent', async () => {
    addWorktree();
    await start('shop', ['shop']);
    assert.match((await runReset('shop/branch')).stderr, /belongs to .*shop.*Add --yes/s);
    assert.match(await (await openMcp('shop/branch')).fail('cluster', reset), /belongs to .*shop/);
  });

  it("is not a checkout that inherits the address from a window's terminal", async () => {
    const cluster = await start('shop', ['shop', 'branch']);
    await announce('shop', cluster);
    const variables = { [windowVariable]: 'shop', [serversVariable]: cluster.bootstrapServers.join() };
    assert.match(await (await openMcp('branch', variables)).fail('cluster', reset), /belongs to .*shop/);
    assert.match((await runReset('branch', variables)).stderr, /belongs to .*shop.*Add --yes/s);
  });

  it("needs consent for an attached window's variable only if another project has the cluster", async () => {
    const cluster = await start('shop', ['shop', 'payroll']);
    const inTerminal = (project: string) => ({
      [windowVariable]: project,
      [serversVariable]: cluster.bootstrapServers.join(),
    });
    for (const project of ['shop', 'payroll']) await announce(project, cluster, { isAttached: true });
    const { code, stderr } = await runReset('payroll', inTerminal('payroll'));
    assert.match(stderr, /belongs to .*shop.*Add --yes/s);
    assert.equal(code, 2);
    assert.equal((await runReset('shop', inTerminal('shop'))).stdout, 'reset\n');
    // `eddy exec` replaces the address, and retains the window's ID.
    const other = {
      ...inTerminal('payroll'),
      [serversVariable]: (await start('shop', [])).bootstrapServers.join(),
    };
    assert.equal((await runReset('payroll', other)).stdout, 'reset\n');
  });

  it('is unknown without a file, so the command prompts only if the editor runs another cluster', async () => {
    await start(undefined, ['shop']);
    assert.match(await (await openMcp('shop')).fail('cluster', reset), /may belong to another project/);
    assert.equal((await runReset('shop')).stdout, 'reset\n');
    await announce('shop', await start('shop', []));
    assert.match((await runReset('shop')).stderr, /editor runs this project's cluster at .*Add --yes/s);
  });

  it('needs no consent from a subfolder, through a link, or with a given address', async () => {
    const { bootstrapServers } = await start('link', ['shop', 'payroll']);
    symlinkSync(join(directory(), 'shop'), join(directory(), 'link'), 'junction');
    mkdirSync(join(directory(), 'shop', 'api'));
    const cases = { 'shop/api': {}, payroll: { [serversVariable]: bootstrapServers.join() } };
    for (const [folder, variables] of Object.entries(cases)) {
      assert.equal((await runReset(folder, variables)).stdout, 'reset\n');
      assert.equal((await (await openMcp(folder, variables)).call('cluster', reset)).owner, 'user');
    }
  });
});
