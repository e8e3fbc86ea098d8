/** Tests that the editor finds the MCP server and accepts its tools. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { cliPath } from '../package/mcpClient.ts';
import {
  captureTestEnd,
  openEddy,
  openWorkbench,
  repeatUntil,
  runCommand,
  runViewMenuItem,
  type Workbench,
} from './workbench.ts';

describe('MCP server in the editor', function () {
  this.timeout(300_000);
  let workbench: Workbench;

  before(async () => {
    // The setting that disables the AI features also hides the MCP commands.
    const settings = { 'chat.disableAIFeatures': false, 'json.schemaDownload.enable': false };
    workbench = await openWorkbench(settings, 'orders.kafka');
  });

  after(() => workbench?.close());

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('is registered, and starts from the list of servers', async () => {
    const { page } = workbench;
    const row = (hasText: string) => page.locator('.quick-input-list .monaco-list-row', { hasText }).first();
    await page.locator('.statusbar-item', { hasText: 'Kafka' }).first().waitFor();
    await runCommand(page, 'MCP: List Servers');
    await row('Eddy').click();
    await row('Start Server').click();
    // The workbench may switch the Output view to its own log while the server starts.
    const panel = page.locator('.part.panel');
    const summary = panel.locator('.view-line', { hasText: /Discovered\s\d+\stools/ }).first();
    await repeatUntil(
      page,
      async () => void (await panel.locator('select:visible').selectOption({ label: 'MCP: Eddy' })),
      () => summary.waitFor({ timeout: 10_000 }),
    );
  });

  // The log counts the tools before they are validated. Only the lens in `mcp.json` counts the valid ones.
  it('has only tools whose schemas the editor accepts', async () => {
    const { page, workspace } = workbench;
    const discovered = await page
      .getByText(/Discovered\s\d+\stools/)
      .first()
      .innerText();
    const [, toolCount] = /(\d+)\stools/.exec(discovered) ?? [];
    const server = { command: process.execPath, args: [cliPath, 'mcp', '--workspace', workspace] };
    mkdirSync(join(workspace, '.vscode'), { recursive: true });
    writeFileSync(join(workspace, '.vscode/mcp.json'), JSON.stringify({ servers: { server } }, null, 2));
    await runCommand(page, 'MCP: Open Workspace Folder MCP Configuration');
    const lens = page.locator('.codelens-decoration');
    await lens.getByRole('button', { name: /Start$/ }).click();
    const accepted = lens.getByText(/[1-9]\d*\stools/);
    const rejection = page.locator('.notification-list-item', { hasText: 'invalid parameters' });
    await accepted.or(rejection).first().waitFor();
    assert.deepEqual(await rejection.allInnerTexts(), []);
    assert.match(await accepted.innerText(), new RegExp(`^${toolCount}\\stools`));
  });

  // @checks eddy.mcp.copyConfiguration
  it('starts in another client, from the copied configuration', async () => {
    const { page } = workbench;
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await openEddy(page);
    await runViewMenuItem(page, 'Set Up', 'Copy MCP Configuration');
    await page.locator('.notification-list-item', { hasText: 'Copied the MCP configuration' }).waitFor();
    const { mcpServers } = JSON.parse(await page.evaluate(() => navigator.clipboard.readText()));
    const client = new Client({ name: 'test', version: '1.0.0' });
    try {
      await client.connect(new StdioClientTransport(mcpServers.eddy));
      const { tools } = await client.listTools();
      assert.ok(tools.some(({ name }) => name === 'publish'));
    } finally {
      await client.close();
    }
  });
});
