/** Tests the browser workbench of `npm start`: it shows the running sample, but only with the secret. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import type { Browser, Page } from 'playwright-core';
import { WebSocket } from 'ws';
import { findFreePortRange, installExtension } from '../../scripts/codeServer.ts';
import { packageExtension } from '../../scripts/package.ts';
import { type PrivateWorkbench, startPrivateWorkbench } from '../../scripts/privateWorkbench.ts';
import { createWorkspace, packageLauncher } from '../../scripts/runningSample/prepare.ts';
import { quietSettings } from '../../scripts/workbenchSettings.ts';
import { openBrowser } from './browser.ts';
import { prepareExtensions } from './extensions.ts';
import { dashboardFrame, openPage } from './workbench.ts';

describe('the browser workbench of npm start', function () {
  this.timeout(300_000);
  const originalEnvironment = process.env;
  let root: string;
  let workspace: string;
  let workbench: PrivateWorkbench;
  let browser: Browser;
  const forwarder = createServer((socket) => {
    const upstream = connect(Number(new URL(workbench.url).port), '127.0.0.1');
    pipeline(socket, upstream, socket, () => socket.destroy());
  });
  const fetchFile = (base: string): Promise<Response> =>
    fetch(`${base}/vscode-remote-resource?path=${join(root, 'extensions', 'extensions.json')}`);

  before('start the workbench as in the terminal of a remote window', async () => {
    root = mkdtempSync(join(tmpdir(), 'eddy-e2e-'));
    workspace = join(root, 'shop');
    await createSampleOnFreePorts(workspace);
    const prepared = process.env.EDDY_TEST_EXTENSIONS;
    if (prepared === undefined) await prepareExtensions(root, await packageExtension(root));
    else cpSync(join(prepared, 'extensions'), join(root, 'extensions'), { recursive: true });
    const port = await findFreePortRange(1);
    process.env = { ...process.env, PORT: String(port), VSCODE_IPC_HOOK_CLI: join(root, 'editor.sock') };
    await installExtension(root, await packageLauncher(root));
    workbench = await startPrivateWorkbench(port, {
      root,
      builtinExtensions: join(prepared ?? root, 'builtin'),
      environment: { EDDY_STATE_DIR: join(root, 'state') },
      language: 'ko',
      settings: quietSettings,
      trustWorkspace: true,
    });
    browser = await openBrowser();
  });

  after('close the workbench', async () => {
    process.env = originalEnvironment;
    forwarder.close();
    await browser?.close();
    await workbench?.stop();
    rmSync(root, { recursive: true, force: true });
  });

  it('points to the printed address if the secret is missing or wrong', async () => {
    for (const base of [new URL(workbench.url).origin, workbench.url.slice(0, -1)]) {
      const response = await fetch(`${base}/`);
      assert.equal(response.status, 403);
      assert.match(await response.text(), /address that "npm start" printed/);
      await assert.rejects(once(new WebSocket(`${base}/`), 'open'), /socket hang up/);
    }
  });

  it("serves no files and no WebSocket on code-server's own port", async () => {
    assert.equal((await fetchFile(workbench.url)).status, 200);
    assert.equal((await fetchFile(workbench.upstreamUrl)).status, 401);
    await assert.rejects(once(new WebSocket(workbench.upstreamUrl), 'open'), /401/);
  });

  it('shows the running sample in Korean through a forwarded port, also after a reload', async () => {
    await once(forwarder.listen(0, '127.0.0.1'), 'listening');
    const url = new URL(`${workbench.url}/?folder=${workspace}`);
    url.host = `localhost:${(forwarder.address() as AddressInfo).port}`;
    const page = await openPage(browser);
    await page.goto(url.href);
    await waitForSample(page);
    await page.reload();
    await waitForSample(page);
    assert.deepEqual(await page.context().cookies(), []);
  });
});

/** The sample prefers Kafka's default ports, which a parallel test run could take. */
async function createSampleOnFreePorts(workspace: string): Promise<void> {
  await createWorkspace(workspace);
  const file = join(workspace, '.vscode', 'settings.json');
  const port = await findFreePortRange(4);
  const ports = { 'eddy.cluster.port': port, 'eddy.cluster.schemaRegistry.port': port + 3 };
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...ports }));
}

async function waitForSample(page: Page): Promise<void> {
  await dashboardFrame(page).locator('.flow-headline').waitFor();
  await page.getByRole('treeitem', { name: /^파티션 0.*오프셋/ }).waitFor();
  await page.getByRole('heading', { name: '배우기' }).waitFor();
  await page
    .locator('.codelens-decoration', { hasText: /랙\s\d/ })
    .first()
    .waitFor();
}
