/**
 * Runs Node.js for Windows in a project that has the packed npm package installed. The project's path
 * contains spaces and Korean letters. `run.ts` prepares it. On Linux, the programs run under Wine.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { endProcess, hasExited, waitForProcess } from '../conformance/deadline.ts';
import { eventually } from '../conformance/support.ts';

export interface ProcessResult {
  /** Null if the process was killed. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface WindowsProcess {
  /** The deadline starts with each access, so a broker can run for longer. */
  readonly exited: Promise<ProcessResult>;
  /** Waits until the standard output matches the pattern. */
  waitForOutput(pattern: RegExp): Promise<RegExpExecArray>;
  /** Ends the process immediately, as a crash does. */
  kill(): Promise<void>;
}

const { EDDY_WINDOWS_PROJECT: project = '', EDDY_WINDOWS_NODE: windowsNode } = process.env;
assert.ok(project, 'Run these tests with "npm run test:wine".');
const outputTimeoutMs = 90_000;

/** The command line, relative to a folder from `createFolder`. */
export const cliPath = '..\\node_modules\\eddy-kafka\\dist\\cli.cjs';

/** Creates a folder in the project. Its scripts can import `eddy-kafka`. */
export function createFolder(files: Readonly<Record<string, string | Uint8Array>> = {}): string {
  const folder = mkdtempSync(join(project, '새 폴더 '));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** Converts an absolute path of this machine. Wine's drive Z: is the root of Linux. */
export function getWindowsPath(path: string): string {
  return windowsNode === undefined ? path : `Z:${path.replaceAll('/', '\\')}`;
}

/** Starts Node.js in the folder. Paths in the arguments must be relative, or come from `getWindowsPath`. */
export function startNode(folder: string, args: readonly string[], input = ''): WindowsProcess {
  // Under Wine, Node.js cannot use the pipes of Linux, so all three streams are files.
  const streams = mkdtempSync(join(project, 'streams-'));
  writeFileSync(join(streams, 'stdin'), input);
  const stdio = ['stdin', 'stdout', 'stderr'].map((name) =>
    openSync(join(streams, name), name === 'stdin' ? 'r' : 'w'),
  );
  const child =
    windowsNode === undefined
      ? spawn(process.execPath, args, { cwd: folder, stdio })
      : spawn('wine', [windowsNode, ...args], { cwd: folder, stdio });
  for (const descriptor of stdio) closeSync(descriptor);
  const read = (name: string): string => readFileSync(join(streams, name), 'utf8');
  const exited = once(child, 'exit').then(([code]) => ({
    code,
    stdout: read('stdout'),
    stderr: read('stderr'),
  }));
  const name = `node ${args.join(' ')}`;
  return {
    get exited() {
      return waitForProcess(`the exit of ${name}`, child, exited);
    },
    async waitForOutput(pattern) {
      const hasEnded = () => hasExited(child) || pattern.test(read('stdout')) || undefined;
      await eventually(`the output ${pattern}`, hasEnded, outputTimeoutMs);
      return pattern.exec(read('stdout')) ?? assert.fail(`The process has exited: ${read('stderr')}`);
    },
    kill: () => endProcess(name, child, 'SIGKILL'),
  };
}

/** Returns the standard output of a Node.js process that must succeed. */
export async function runNode(folder: string, args: readonly string[], input = ''): Promise<string> {
  const { code, stdout, stderr } = await startNode(folder, args, input).exited;
  assert.equal(code, 0, `${args.join(' ')}\n${stdout}${stderr}`);
  return stdout;
}

/** Returns the standard output of a command that must succeed. */
export function runEddy(folder: string, ...args: readonly string[]): Promise<string> {
  return runNode(folder, [cliPath, ...args]);
}

/** Starts `eddy broker` on free ports. `servers` is the option that other commands need to connect to it. */
export async function startBroker(folder: string, ...args: readonly string[]) {
  const broker = startNode(folder, [cliPath, 'broker', '--port', '0', ...args]);
  const [, addresses] = await broker.waitForOutput(/^ready (\S+)\n/m);
  // A spread would read `exited`, and start its deadline.
  return Object.assign(broker, { servers: `--bootstrap-servers=${addresses}` });
}
