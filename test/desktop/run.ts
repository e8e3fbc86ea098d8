/**
 * `npm run test:desktop [-- PATH]` runs `smoke.ts` and `restart.ts` in a temporary profile of a desktop editor.
 * PATH is the executable of an installed editor. Without it, the latest VS Code is downloaded.
 */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { downloadAndUnzipVSCode } from '@vscode/test-electron';
import { packagedVsix } from '../../scripts/package.ts';
import { runQuietly } from '../../scripts/runQuietly.ts';
import { screenshotDir } from '../e2e/workbench.ts';
import { resolveElectron } from '../runner/resolveElectron.ts';
import { buildTestExtension, prepareSmokeTest } from './prepareSmokeTest.ts';
import type { RestartStep } from './restart.ts';

const editorTimeoutMs = 600_000;
/** With a virtual display, the window can hang while Chromium tries to use a GPU. */
const editorFlags = [
  '--disable-gpu',
  '--disable-updates',
  '--disable-workspace-trust',
  '--skip-welcome',
  '--skip-release-notes',
];
const [installedPath] = process.argv.slice(2);
const executable = installedPath === undefined ? await downloadEditor() : resolveElectron(installedPath);
const cli = findCli();

// The profile contains a socket, and macOS limits the path of a socket to 103 bytes.
const root = mkdtempSync(join(tmpdir(), 'eddy-'));
const userData = join(root, 'user-data');
const [logs, savedLogs] = [join(userData, 'logs'), join(screenshotDir, 'desktop-logs')];
console.log(`If the test fails, the editor's logs are copied to ${savedLogs}`);
process.on('exit', (code) => {
  if (code !== 0 && existsSync(logs)) cpSync(logs, savedLogs, { recursive: true });
});
const { workspace, testPaths, environment, settings } = await prepareSmokeTest(root);
mkdirSync(join(userData, 'User'), { recursive: true });
writeFileSync(join(userData, 'User', 'settings.json'), JSON.stringify(settings));

const profile = ['--user-data-dir', userData, '--extensions-dir', join(root, 'extensions')];
// Recent versions store some state outside the user data, by default in the user's home folder.
profile.push(`--shared-data-dir=${join(root, 'shared-data')}`);
await runQuietly(executable, [cli, ...profile, '--install-extension', packagedVsix], {
  env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
});
runEditor(workspace, testPaths);
console.log('passed: the smoke test');
await checkRestart();
console.log('passed: a message survives a quit of the editor');
rmSync(root, { recursive: true, force: true, maxRetries: 10 });

async function downloadEditor(): Promise<string> {
  const cachePath = join(import.meta.dirname, '..', '..', '.cache', 'desktop');
  mkdirSync(cachePath, { recursive: true });
  return await downloadAndUnzipVSCode({ cachePath });
}

/** Returns the script behind the shell command. Forks rename that command, but not the script. */
function findCli(): string {
  const cwd = dirname(executable);
  // On Windows, the resources can be in a folder for each version. On macOS, they are in the parent folder.
  const folders = ['resources', '*/resources', '../Resources'];
  const [path] = folders.flatMap((folder) => globSync(`${folder}/app/out/cli.js`, { cwd }));
  if (path !== undefined) return resolve(cwd, path);
  console.error(`${executable} is not VS Code or a fork of it, because it has no resources/app/out/cli.js.`);
  process.exit(2);
}

/** Uses a new folder, because the smoke test has changed the settings of its own. */
async function checkRestart(): Promise<void> {
  const folder = join(root, 'restart-workspace');
  mkdirSync(folder);
  const extensionDevelopmentPath = await buildTestExtension(root, 'restart', ['onStartupFinished']);
  const value = randomUUID();
  for (const action of ['publish', 'consume'] as const) {
    const step: RestartStep = { action, value, resultFile: join(root, `${action}.txt`) };
    writeFileSync(step.resultFile, 'the editor exited early');
    runEditor(folder, { extensionDevelopmentPath }, { EDDY_RESTART_STEP: JSON.stringify(step) });
    const result = readFileSync(step.resultFile, 'utf8');
    assert.ok(result === 'passed', `The step "${action}" of the restart failed: ${result}`);
  }
}

/** Opens the folder, and returns when the editor has exited. Throws unless the exit code is 0. */
function runEditor(
  folder: string,
  options: Readonly<Record<string, string>>,
  variables: NodeJS.ProcessEnv = {},
): void {
  const args = [folder, ...profile, ...editorFlags];
  for (const [name, value] of Object.entries(options)) args.push(`--${name}=${value}`);
  // Chromium's sandbox rejects root. On Linux, it also needs a setuid helper, which a download lacks.
  if (process.getuid?.() === 0 || installedPath === undefined) args.push('--no-sandbox');
  const env = { ...process.env, ...environment, ...variables, ELECTRON_RUN_AS_NODE: undefined };
  execFileSync(executable, args, { env, stdio: 'inherit', timeout: editorTimeoutMs });
}
