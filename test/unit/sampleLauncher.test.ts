/** Tests the extension that `npm start` installs next to Eddy. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { window, workspace } from './editor/fakeVscode.ts';

describe("the sample's launcher", () => {
  let root: string;

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-launcher-'));
    mkdirSync(join(root, '.vscode'));
    writeFileSync(join(root, '.vscode', 'launcher.json'), '{ "services": [], "openFile": "main.js" }');
    Object.assign(workspace, { workspaceFolders: [{ uri: { fsPath: root } }] });
  });
  afterEach(() => {
    mock.restoreAll();
    Object.assign(workspace, { workspaceFolders: undefined });
    rmSync(root, { recursive: true });
  });

  it('keeps its log open while the services stop', async () => {
    const log = { dispose: mock.fn() };
    mock.method(window, 'createOutputChannel', () => log);
    const subscriptions: { dispose(): void }[] = [];
    const launcher = createRequire(import.meta.url)('../../scripts/runningSample/launcher/launcher.js');
    await launcher.activate({ subscriptions });
    for (const subscription of subscriptions) subscription.dispose();
    assert.equal(log.dispose.mock.callCount(), 0);
  });
});
