/**
 * `npm start`: builds and packages the extension, and opens it on a sample workspace, whose cluster and
 * services run. It uses desktop VS Code if the `code` command exists, and otherwise the browser workbench.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  codeServerCache,
  hasCodeServer,
  installCodeServer,
  installExtension,
  isFree,
  startCodeServer,
} from './codeServer.ts';
import { packagedVsix } from './package.ts';
import { createWorkspace, packageLauncher } from './runningSample/prepare.ts';
import { runQuietly } from './runQuietly.ts';
import { runStep } from './runStep.ts';
import { shellCommand } from './shellCommand.ts';
import { quietSettings } from './workbenchSettings.ts';

const log = (line: string): void => void process.stdout.write(`${line}\n`);

const root = mkdtempSync(join(tmpdir(), 'eddy-'));
const workspace = join(root, 'shop');

try {
  await runStep('Building Eddy', () => runScript('build.mjs', '--production'));
  const extensions = await runStep('Packaging the extension', async () => {
    await runScript('package.ts');
    return [packagedVsix, await packageLauncher(root)];
  });
  const port = await runStep('Creating the sample', () => createWorkspace(workspace));
  if (hasDesktopCode() && !process.argv.includes('--browser')) await openDesktop(extensions);
  else await openInBrowser(extensions);
  log(
    `The cluster and the sample's services run while the window is open. Kafka's address is 127.0.0.1:${port}.`,
  );
} catch (error) {
  process.stderr.write(`\n${error instanceof Error ? error.message : error}\n`);
  rmSync(root, { recursive: true, force: true });
  process.exitCode = 1;
}

function runScript(name: string, ...args: string[]): Promise<void> {
  const cwd = join(import.meta.dirname, '..');
  return runQuietly(process.execPath, [join('scripts', name), ...args], { cwd });
}

function hasDesktopCode(): boolean {
  return spawnSync(...shellCommand('code', ['--version'], { stdio: 'ignore' })).status === 0;
}

/** Uses a separate profile and extensions folder, so that the user's own VS Code is not affected. */
async function openDesktop(extensions: readonly string[]): Promise<void> {
  const profileArgs = [
    '--user-data-dir',
    join(root, 'user-data'),
    '--extensions-dir',
    join(root, 'extensions'),
  ];
  const code = (...args: string[]): Promise<void> =>
    runQuietly(...shellCommand('code', [...profileArgs, ...args], {}));
  await runStep('Installing the extension', async () => {
    for (const extension of extensions) await code('--install-extension', extension, '--force');
  });
  await runStep('Starting VS Code', async () => {
    // The window can inherit the output streams and keep them open, so they must not be pipes.
    const args = [...profileArgs, '--disable-workspace-trust', '--new-window', workspace];
    execFileSync(...shellCommand('code', args, { stdio: 'inherit' }));
  });
  log('\nVS Code is open on the sample.');
}

async function openInBrowser(extensions: readonly string[]): Promise<void> {
  if (!hasCodeServer()) {
    log(`The first start stores VS Code for the browser (about 600 MB) in ${codeServerCache}.`);
    await runStep('Downloading VS Code', (showProgress) =>
      installCodeServer((sizeBytes) => showProgress(`${Math.round(sizeBytes / 1e6)} MB`)),
    );
  }
  await runStep('Installing the extension', () => installExtension(root, ...extensions));
  const port = Number(process.env.PORT ?? 0);
  if (port !== 0 && !(await isFree(port)))
    throw new Error(`Port ${port} is in use. Set PORT to a free port, or remove the variable.`);
  const host = await runStep('Starting VS Code', () =>
    startCodeServer({ root, settings: quietSettings, trustWorkspace: true, port }),
  );
  const shutDown = async (): Promise<void> => {
    await host.stop();
    rmSync(root, { recursive: true, force: true });
    process.exit(0);
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, shutDown);
  // The path of a file URL is encoded, and has forward slashes on Windows too.
  const folder = pathToFileURL(workspace).pathname;
  log(`\nOpen this page in your browser. Press Ctrl+C here to stop.\n\n  ${host.url}/?folder=${folder}\n`);
}
