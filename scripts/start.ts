/**
 * `npm start`: packages the extension and opens it on a sample workspace with a running cluster. It uses
 * desktop VS Code if the `code` command exists, and otherwise installs the browser workbench.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type CodeServer, installCodeServer, installExtension, startCodeServer } from './codeServer.ts';
import { packageExtension } from './package.ts';
import { shellCommand } from './shellCommand.ts';

const log = (line: string): void => void process.stdout.write(`${line}\n`);

const vsix = await packageExtension();
const root = mkdtempSync(join(tmpdir(), 'eddy-'));
const workspace = join(root, 'shop');
cpSync(join(import.meta.dirname, 'sample'), workspace, { recursive: true });
log(`Packaged ${vsix}`);

if (hasDesktopCode() && !process.argv.includes('--browser')) openDesktop();
else await openInBrowser();

function hasDesktopCode(): boolean {
  return spawnSync(...shellCommand('code', ['--version'], { stdio: 'ignore' })).status === 0;
}

/** Uses a separate profile and extensions folder, so that the user's own VS Code is not affected. */
function openDesktop(): void {
  const profileArgs = [
    '--user-data-dir',
    join(root, 'user-data'),
    '--extensions-dir',
    join(root, 'extensions'),
  ];
  const code = (...args: string[]): void => {
    execFileSync(...shellCommand('code', [...profileArgs, ...args], { stdio: 'inherit' }));
  };
  code('--install-extension', vsix, '--force');
  code('--disable-workspace-trust', '--new-window', workspace, join(workspace, 'checkout.kafka'));
  log(
    'VS Code is open on a sample workspace; the cluster starts with it. Look for the eddy in the activity bar.',
  );
}

async function openInBrowser(): Promise<void> {
  installCodeServer(log);
  installExtension(root, vsix);
  const settings = { 'eddy.cluster.startOnOpen': true };
  const host = await startCodeServer({ root, settings, trustWorkspace: true, port: requestedPort() });
  // The path of a file URL is encoded, and has forward slashes on Windows too.
  const folder = pathToFileURL(workspace).pathname;
  const file = `vscode-remote://${new URL(host.url).host}${folder}/checkout.kafka`;
  const payload = encodeURIComponent(JSON.stringify([['openFile', file]]));
  const page = `${host.url}/?folder=${folder}&payload=${payload}`;
  log(`\nVS Code runs in your browser. Open this page:\n\n  ${page}\n`);
  log('The cluster starts with it, listens on 127.0.0.1:9092, 9093 and 9094, and stops when you close it.');
  log('Press Ctrl+C to stop.');
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => void shutDown(host, root));
}

async function shutDown(host: CodeServer, folder: string): Promise<void> {
  await host.stop();
  rmSync(folder, { recursive: true, force: true });
  process.exit(0);
}

function requestedPort(): number {
  return Number(process.env.PORT ?? 0);
}
