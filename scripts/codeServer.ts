/**
 * Runs the real VS Code workbench without a desktop, using code-server from npm. It is installed in a cache
 * folder outside the checkout, because it takes 600 MB and is not shipped with Eddy. It is installed on first
 * use and whenever the pinned version changes.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { errorMessage } from '../src/base/errors.ts';
import { rename, rm } from '../src/base/files/retryingFs.ts';
import { isOwnProcess } from '../src/base/process/processState.ts';
import { type DisplayLanguage, prepareLanguage } from './displayLanguage.ts';
import { replaceNativeModules } from './replaceNativeModules.ts';
import { runQuietly } from './runQuietly.ts';
import { shellCommand } from './shellCommand.ts';
import { waitForWorkbench } from './waitForWorkbench.ts';
import { offlineSettings } from './workbenchSettings.ts';

/**
 * `engines` in `package.json` also allows VS Code 1.101 and 1.102, but CI's registry has neither. Later
 * versions than `newest` have a pnpm lockfile, which npm cannot read.
 */
const versions = { newest: '4.139.1', oldest: '4.103.2' };
/** The oldest version runs on the Node.js of its time. On Node.js 26, its installation of a VSIX never ends. */
const oldestNodeVersion = '22.19.0';
export const codeServerCache = join(
  process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'),
  'eddy-workbench',
);
const progressIntervalMs = 3_000;
const startTimeoutMs = 120_000;

export interface CodeServer {
  readonly url: string;
  /** Returns the workbench's log, for diagnosing failures. */
  log(): string;
  /** Merges values into the user settings. They take effect when the workbench is next loaded. */
  changeSettings(settings: Readonly<Record<string, unknown>>): void;
  stop(): Promise<void>;
}

export interface CodeServerOptions {
  /** The folder for all files that this run writes. */
  readonly root: string;
  /** Defaults to the extensions that come with code-server. */
  readonly builtinExtensions?: string;
  /** The user settings, in addition to `offlineSettings`. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** The required value of the session cookie. Without it, every local user can open the workbench. */
  readonly sessionKey?: string;
  readonly trustWorkspace: boolean;
  /** Defaults to the language in the profile's `argv.json`. */
  readonly language?: DisplayLanguage;
  /** How long an extension host keeps running after it loses its connection. Defaults to 2. */
  readonly graceSeconds?: number;
  readonly environment?: Readonly<Record<string, string>>;
}

/** Returns true if the environment variable `EDDY_WORKBENCH` selects the oldest version. */
export function usesOldestWorkbench(): boolean {
  return process.env.EDDY_WORKBENCH === 'oldest';
}

const getVersion = (): string => (usesOldestWorkbench() ? versions.oldest : versions.newest);
const getHome = (): string => join(codeServerCache, `code-server-${getVersion()}`);

function getNodePath(): string {
  if (!usesOldestWorkbench()) return process.execPath;
  return join(getHome(), 'node', 'node_modules', 'node', 'bin', basename(process.execPath));
}

export function hasCodeServer(): boolean {
  return existsSync(join(getHome(), 'ready')) && existsSync(getNodePath());
}

/** Returns the folder of the package, which exists after `installCodeServer`. */
export function getCodeServerFolder(): string {
  return join(getHome(), 'node_modules', 'code-server');
}

/**
 * Installs code-server unless it is cached, which takes about 30 seconds.
 * @param onProgress Receives the number of bytes that are unpacked so far.
 */
export async function installCodeServer(onProgress?: (sizeBytes: number) => void): Promise<void> {
  if (hasCodeServer()) return;
  const home = getHome();
  const partial = `${home}.${process.pid}`;
  rmSync(home, { recursive: true, force: true });
  mkdirSync(partial, { recursive: true });
  removeInterruptedDownloads(codeServerCache);
  const timer = onProgress && setInterval(() => onProgress(measureFolder(partial)), progressIntervalMs);
  try {
    await downloadCodeServer(partial);
    // On Windows, the rename fails while a virus scanner reads one of the new files.
    await rename(partial, home);
  } catch (error) {
    // Another run may have completed the installation in the meantime.
    if (!hasCodeServer()) throw error;
  } finally {
    clearInterval(timer);
    await rm(partial, { recursive: true, force: true });
  }
}

/** Ctrl+C during a download leaves up to 600 MB in a folder whose name ends with the process ID. */
export function removeInterruptedDownloads(cache: string): void {
  for (const name of readdirSync(cache)) {
    const pid = /^code-server-\d+\.\d+\.\d+\.(\d+)$/.exec(name)?.[1];
    if (pid === undefined || isOwnProcess(Number(pid))) continue;
    rmSync(join(cache, name), { recursive: true, force: true });
  }
}

async function downloadCodeServer(folder: string): Promise<void> {
  // npm 12 ignores the lockfile of a dependency, so code-server is unpacked and installed as a project.
  const server = join(folder, 'node_modules', 'code-server');
  const archive = `code-server-${getVersion()}.tgz`;
  mkdirSync(server, { recursive: true });
  await runNpm(server, 'pack', `code-server@${getVersion()}`);
  await runQuietly('tar', ['-xzf', archive, '--strip-components=1'], { cwd: server });
  await rm(join(server, archive));
  // Earlier versions of argon2 have no binary unless their install script runs.
  const replacements = usesOldestWorkbench() ? ['argon2@0.44.0'] : [];
  await installShrinkwrap(server, ...replacements);
  await installShrinkwrap(join(server, 'lib', 'vscode'));
  await installShrinkwrap(join(server, 'lib', 'vscode', 'extensions'));
  if (usesOldestWorkbench()) await downloadOldestNode(join(folder, 'node'));
  writeFileSync(join(folder, 'ready'), `${getVersion()}\n`);
}

async function downloadOldestNode(folder: string): Promise<void> {
  mkdirSync(folder);
  await runNpm(folder, 'install', '--prefix=.', '--no-audit', '--no-fund', `node@${oldestNodeVersion}`);
  // This is the package's installation script, which downloads the program for this platform.
  const cwd = join(folder, 'node_modules', 'node');
  await runQuietly(process.execPath, ['installArchSpecificPackage'], { cwd, env: npmEnvironment() });
}

/** Installs the versions in the folder's `npm-shrinkwrap.json`. npm 12 reads only `package-lock.json`. */
export async function installShrinkwrap(folder: string, ...replacements: string[]): Promise<void> {
  copyFileSync(join(folder, 'npm-shrinkwrap.json'), join(folder, 'package-lock.json'));
  await runNpm(folder, 'install', '--omit=dev', '--no-audit', '--no-fund', ...replacements);
}

/**
 * Skips install scripts, which need a compiler. `replaceNativeModules` replaces the required modules.
 * The workbench declares an older Node.js, and `npm run` passes on this project's `engine-strict`.
 */
function runNpm(cwd: string, ...args: string[]): Promise<void> {
  const options = { cwd, env: npmEnvironment() };
  const flags = ['--ignore-scripts', '--no-engine-strict', '--loglevel=error'];
  return runQuietly(...shellCommand('npm', [...args, ...flags], options));
}

/** Returns the size of a file or folder in bytes. A path that npm removes during the walk counts as 0. */
function measureFolder(path: string): number {
  try {
    const stats = lstatSync(path);
    if (!stats.isDirectory()) return stats.size;
    return readdirSync(path).reduce((sum, name) => sum + measureFolder(join(path, name)), 0);
  } catch {
    return 0;
  }
}

/** Installs VSIX files into `extensions` below `root`, where `startCodeServer` looks for them. */
export async function installExtension(root: string, ...vsixFiles: string[]): Promise<void> {
  await installCodeServer();
  const args = [...prepareArguments(root), ...vsixFiles.flatMap((vsix) => ['--install-extension', vsix])];
  await runQuietly(getNodePath(), args, { cwd: getCodeServerFolder(), env: codeServerEnvironment() });
}

/** Creates code-server's files below `root`, and returns the Node.js arguments that use them. */
function prepareArguments(root: string, sessionKey?: string): string[] {
  const config = join(root, 'config.yaml');
  const extensions = join(root, 'extensions');
  mkdirSync(extensions, { recursive: true });
  // code-server's session cookie is the hash of its password. A random hash has no known password.
  const auth =
    sessionKey === undefined ? { auth: 'none' } : { auth: 'password', 'hashed-password': sessionKey };
  writeFileSync(config, JSON.stringify(auth), { mode: 0o600 });
  const entry = join(getCodeServerFolder(), 'out', 'node', 'entry.js');
  return [
    entry,
    '--config',
    config,
    '--user-data-dir',
    join(root, 'user-data'),
    '--extensions-dir',
    extensions,
  ];
}

/** Starts the workbench, and resolves when it serves requests. */
export async function startCodeServer(options: CodeServerOptions): Promise<CodeServer> {
  const { root, builtinExtensions, trustWorkspace, language } = options;
  await installCodeServer();
  await replaceNativeModules(getCodeServerFolder());
  const userData = join(root, 'user-data');
  mkdirSync(join(userData, 'User'), { recursive: true });
  let settings: Readonly<Record<string, unknown>> = {};
  const changeSettings = (changes: Readonly<Record<string, unknown>>): void => {
    settings = { ...settings, ...changes };
    writeFileSync(join(userData, 'User', 'settings.json'), JSON.stringify(settings));
  };
  changeSettings({ ...offlineSettings, ...options.settings });
  const port = await findFreePort();
  const logFile = join(root, 'workbench.log');
  const output = openSync(logFile, 'w');
  const flags = ['--bind-addr', `127.0.0.1:${port}`, '--disable-telemetry'];
  flags.push('--disable-update-check', '--disable-getting-started-override');
  // The oldest version rejects this option.
  if (!usesOldestWorkbench()) flags.push('--reconnection-grace-time', String(options.graceSeconds ?? 2));
  if (language !== undefined) flags.push('--locale', prepareLanguage(userData, language, process.stdout));
  if (trustWorkspace) flags.push('--disable-workspace-trust');
  if (builtinExtensions !== undefined) flags.push('--builtin-extensions-dir', builtinExtensions);
  const child = spawn(getNodePath(), [...prepareArguments(root, options.sessionKey), ...flags], {
    cwd: getCodeServerFolder(),
    // Use a separate process group. The extension host outlives its parent, so `stop` signals the whole
    // group. On Windows, a detached process has no console, so each of its children would open a window.
    detached: process.platform !== 'win32',
    stdio: ['ignore', output, output],
    env: { ...codeServerEnvironment(), EXTENSIONS_GALLERY: '{}', ...options.environment },
  });
  const log = (): string => readFileSync(logFile, 'utf8');
  const url = `http://127.0.0.1:${port}`;
  try {
    const headers = getSessionHeaders(options.sessionKey);
    await waitForWorkbench(url, { child, headers, timeoutMs: startTimeoutMs });
  } catch (error) {
    await stop(child);
    throw new Error(
      `VS Code for the browser did not start. ${errorMessage(error)}\n\nIts log:\n${log()}\n` +
        `To download it again, delete ${getHome()} and repeat the command.`,
    );
  }
  return { url, log, changeSettings, stop: () => stop(child) };
}

/** Returns the headers that a request needs if the workbench has a session key. */
export function getSessionHeaders(sessionKey: string | undefined): Record<string, string> {
  return sessionKey === undefined ? {} : { cookie: `code-server-session=${sessionKey}` };
}

/** Resolves when nothing listens on the port. */
export async function waitForFreePort(port: number): Promise<void> {
  while (!(await isFree(port))) await new Promise((resolve) => setTimeout(resolve, 100));
}

/** Returns the first of `count` consecutive ports that are currently free. */
export async function findFreePortRange(count: number): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt += 1) {
    // Stay below the ephemeral port range, where an outgoing connection could take a port before the cluster
    // starts.
    const first = 10_000 + ((await findFreePort()) % 20_000);
    const areFree = await Promise.all(Array.from({ length: count }, (_, index) => isFree(first + index)));
    if (areFree.every(Boolean)) return first;
  }
  throw new Error(`no ${count} free ports in a row`);
}

export async function isFree(port: number): Promise<boolean> {
  return (await listenOnce(port).catch(() => undefined)) === port;
}

const findFreePort = (): Promise<number> => listenOnce(0);

function listenOnce(port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer().once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      const address = server.address();
      server.close(() => resolve(address !== null && typeof address === 'object' ? address.port : 0));
    });
  });
}

async function stop(child: ChildProcess): Promise<void> {
  const exited = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  signalGroup(child, 'SIGTERM');
  if (isRunning(child)) await exited;
  signalGroup(child, 'SIGKILL');
}

const isRunning = (child: ChildProcess): boolean => child.exitCode === null && child.signalCode === null;

function signalGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined) return;
  if (process.platform === 'win32') {
    killWindowsTree(child);
    return;
  }
  try {
    process.kill(-child.pid, signal);
  } catch {
    // All processes in the group have already exited.
  }
}

/** Windows has no process groups, but can end a process with its descendants. */
function killWindowsTree(child: ChildProcess): void {
  if (!isRunning(child)) return;
  const { status } = spawnSync('taskkill', ['/pid', `${child.pid}`, '/t', '/f'], { stdio: 'ignore' });
  // On Windows, the end of a Node.js process also ends its children, unless they are detached.
  if (status !== 0) child.kill();
}

/**
 * Removes the variables that override code-server's address and login, and those of the editor whose terminal
 * runs this script. With `VSCODE_IPC_HOOK_CLI`, code-server would pass its arguments to that editor and exit.
 */
function codeServerEnvironment(): NodeJS.ProcessEnv {
  const entries = Object.entries(process.env).filter(
    ([name]) => !/^(PORT|(HASHED_)?PASSWORD|(CODE_SERVER|VSCODE)_.*)$/.test(name),
  );
  return Object.fromEntries(entries);
}

/** Removes the variables set by the parent `npm run`, which would otherwise affect the child npm. */
function npmEnvironment(): NodeJS.ProcessEnv {
  const entries = Object.entries(process.env).filter(
    ([name]) => !/^npm_(package|lifecycle|command)/.test(name),
  );
  return Object.fromEntries(entries);
}
