/**
 * Runs the desktop's smoke test in the browser workbench. That workbench ignores `extensionTestsPath`, so a
 * small extension calls the test module and writes the result to a file.
 */
import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createVSIX } from '@vscode/vsce';
import { installExtension, startCodeServer } from '../../scripts/codeServer.ts';
import { eventually } from '../conformance/support.ts';
import { prepareSmokeTest } from '../desktop/prepareSmokeTest.ts';
import { openBrowser } from './browser.ts';
import { captureTestEnd, createFolders, openPage, runCommand, type Workbench } from './workbench.ts';

describe('smoke test of the packaged extension', function () {
  this.timeout(600_000);
  let workbench: Omit<Workbench, 'close'> | undefined;
  let resultFile: string;

  before('install the VSIX and the test', async () => {
    const { root } = await createFolders({});
    const { workspace, testPaths, environment, settings } = await prepareSmokeTest(root);
    resultFile = join(root, 'result.txt');
    writeFileSync(resultFile, '');
    await installExtension(root, await packageLauncher(testPaths.extensionDevelopmentPath, resultFile));
    const browser = await openBrowser();
    const builtinExtensions = join(process.env.EDDY_TEST_EXTENSIONS ?? root, 'builtin');
    const host = await startCodeServer({
      root,
      builtinExtensions,
      environment,
      settings,
      trustWorkspace: true,
    });
    workbench = { root, workspace, host, browser, page: await openPage(browser) };
    await workbench.page.goto(`${host.url}/?folder=${workspace}`);
  });

  after('close the workbench', async () => {
    if (workbench === undefined) return;
    await workbench.browser.close();
    await workbench.host.stop();
    rmSync(workbench.root, { recursive: true, force: true });
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('passes the checks of messages, the linter, the launcher, the disk, TLS and the dashboard', async () => {
    const result = await eventually(
      'the result',
      () => readFileSync(resultFile, 'utf8') || undefined,
      480_000,
    );
    assert.ok(result === 'passed', result);
  });

  // @checks eddy.cluster.showLog
  it('shows the log that a bug report needs', async () => {
    assert.ok(workbench);
    await runCommand(workbench.page, 'Eddy Kafka: Show Log');
    await workbench.page.locator('.output-view .view-line', { hasText: '[info]' }).first().waitFor();
  });
});

/** Makes the empty extension in `folder` run the test at startup. Returns the path of its VSIX. */
async function packageLauncher(folder: string, resultFile: string): Promise<string> {
  const launcher = `
    const report = (text) => require('node:fs').writeFileSync(${JSON.stringify(resultFile)}, text);
    exports.activate = () => {
      require('./smoke.cjs').run().then(() => report('passed'), (error) => report(String(error)));
    };`;
  writeFileSync(join(folder, 'launcher.js'), launcher);
  const manifestFile = join(folder, 'package.json');
  const manifest = JSON.parse(readFileSync(manifestFile, 'utf8'));
  const changes = { main: 'launcher.js', activationEvents: ['onStartupFinished'], files: ['*js'] };
  writeFileSync(manifestFile, JSON.stringify({ ...manifest, ...changes }));
  const packagePath = `${folder}.vsix`;
  await createVSIX({
    cwd: folder,
    packagePath,
    dependencies: false,
    allowMissingRepository: true,
    skipLicense: true,
  });
  return packagePath;
}
