/**
 * Opens a workbench like a user's: all built-in extensions, default settings, an untrusted Git repository,
 * and another extension that provides lenses. Only the network access is switched off.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { createVSIX } from '@vscode/vsce';
import { installExtension, startCodeServer } from '../../scripts/codeServer.ts';
import { openBrowser } from './browser.ts';
import { createFolders, openWindow, type Workbench } from './workbench.ts';

const defaultGraceSeconds = 3 * 60 * 60;

export async function openStockWorkbench(
  files: Readonly<Record<string, string>>,
  openFile: string,
): Promise<Workbench> {
  const { root, workspace } = await createFolders(files);
  runGit(workspace, 'init', '--initial-branch=main');
  runGit(workspace, 'add', '--all');
  runGit(workspace, 'commit', '--message=Add the sample');
  await installSlowExtension(root);
  const proxy = await startRejectingProxy();
  const proxyUrl = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const host = await startCodeServer({
    root,
    settings: { 'http.proxy': proxyUrl },
    environment: {
      // Chat and Git must not read the developer's configuration and accounts.
      HOME: root,
      HTTP_PROXY: proxyUrl,
      HTTPS_PROXY: proxyUrl,
      EDDY_STATE_DIR: join(root, 'state'),
    },
    trustWorkspace: false,
    graceSeconds: defaultGraceSeconds,
  });
  const browser = await openBrowser([`--proxy-server=${proxyUrl}`]);
  browser.once('disconnected', () => proxy.close());
  return await openWindow({ root, workspace, host, browser }, openFile);
}

/** Runs Git without the developer's configuration, and returns its output. */
export function runGit(cwd: string, ...args: string[]): string {
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
  const env = { ...process.env, GIT_CONFIG_GLOBAL: devNull };
  return execFileSync('git', [...identity, ...args], { cwd, env, encoding: 'utf8', stdio: 'pipe' });
}

/** Returns whether hot exit has stored an untitled file with this text. Until then, a reload would lose it. */
export function hasBackup({ root }: Workbench, text: string): boolean {
  const backups = globSync('user-data/User/Backups/*/untitled/*', { cwd: root });
  return backups.some((backup) => readFileSync(join(root, backup), 'utf8').includes(text));
}

/** Installs a VSIX, because VS Code does not adapt its lens delay in extension development mode. */
async function installSlowExtension(root: string): Promise<void> {
  const cwd = join(import.meta.dirname, 'slowExtension');
  const packagePath = join(root, 'slow.vsix');
  await createVSIX({
    cwd,
    packagePath,
    dependencies: false,
    allowMissingRepository: true,
    skipLicense: true,
  });
  await installExtension(root, packagePath);
}

/** Catches the requests that no setting switches off. Node closes CONNECT requests that have no listener. */
async function startRejectingProxy(): Promise<Server> {
  const proxy = createServer((_request, response) => response.writeHead(403).end());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return proxy;
}
