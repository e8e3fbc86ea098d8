/** Runs uses with one build of Eddy. Each use has its own network namespace, so it can use the default ports. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { maskOutput } from './maskOutput.ts';
import type { RecordedStep } from './recording.ts';
import type { ScriptUse } from './uses.ts';

export interface UseResult {
  /** Has fewer steps than the use has commands if the script has ended early or timed out. */
  readonly steps: readonly RecordedStep[];
  /** The standard error of each step, which is not recorded. */
  readonly logs: readonly string[];
}

const unshareOptions = process.getuid?.() === 0 ? ['--net'] : ['--map-root-user', '--net'];
const concurrency = 4;
const useTimeoutMs = 180_000;

/**
 * Returns the results by title.
 * @param build the folder that contains `package.json` and `dist`
 */
export async function runUses(
  uses: readonly ScriptUse[],
  build: string,
): Promise<ReadonlyMap<string, UseResult>> {
  checkRequirements();
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'eddy-replay-')));
  const results = new Map<string, UseResult>();
  const queue = uses.values();
  const work = async (): Promise<void> => {
    for (const use of queue) results.set(use.title, await runUse(use, root));
  };
  try {
    install(realpathSync(build), root);
    await Promise.all(Array.from({ length: concurrency }, work));
    return results;
  } finally {
    rmSync(root, { recursive: true, force: true, maxRetries: 5 });
  }
}

function checkRequirements(): void {
  const { status, error, stderr } = spawnSync('unshare', [
    ...unshareOptions,
    'bash',
    '-c',
    'hash jq kcat perl script && ip link set lo up',
  ]);
  if (status === 0) return;
  throw new Error(
    `The uses need Linux with user namespaces, iproute2, jq, kcat, script and Perl: ${error?.message ?? stderr}`,
  );
}

/** Provides the command `eddy` and the package `eddy-kafka` to the folders in `root`. */
function install(build: string, root: string): void {
  mkdirSync(join(root, 'node_modules/.bin'), { recursive: true });
  symlinkSync(build, join(root, 'node_modules/eddy-kafka'));
  // Other shells drop the functions that `shell.sh` exports.
  const launcher = '#!/bin/bash\nexec node "$HOME/node_modules/eddy-kafka/dist/cli.cjs" "$@"\n';
  writeFileSync(join(root, 'node_modules/.bin/eddy'), launcher, { mode: 0o755 });
}

async function runUse({ commands }: ScriptUse, root: string): Promise<UseResult> {
  const folder = mkdtempSync(join(root, 'use-'));
  const cwd = join(folder, 'library');
  cpSync(join(import.meta.dirname, 'files'), cwd, { recursive: true });
  const script = [
    'exec > ../stdout 2> ../stderr; source "$0"',
    ...commands.map((command) => `${command}\nprintf '<exit %d>' $?; echo '<end of step>' >&2`),
  ];
  const env: NodeJS.ProcessEnv = {
    PATH: [join(root, 'node_modules/.bin'), dirname(process.execPath), process.env.PATH].join(':'),
    // The uses share only the code cache.
    HOME: root,
    EDDY_STATE_DIR: join(folder, 'state'),
    EDDY_CACHE_DIR: join(folder, 'cache'),
    TMPDIR: folder,
    TZ: 'UTC',
  };
  const args = [...unshareOptions, 'bash', '-c', script.join('\n'), join(import.meta.dirname, 'shell.sh')];
  // `timeout` ends the whole process group, even if this process has ended.
  const limit = ['--signal=KILL', `${useTimeoutMs / 1000}s`];
  await once(spawn('timeout', [...limit, 'unshare', ...args], { cwd, env, stdio: 'ignore' }), 'exit');
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8').replaceAll(folder, '');
  const steps = [...read('stdout').matchAll(/(.*?)<exit (\d+)>/gs)].map(([, output = '', code], index) => ({
    command: commands[index] ?? '',
    result: toResult(output, Number(code)),
  }));
  return { steps, logs: read('stderr').split('<end of step>\n') };
}

function toResult(output: string, exitCode: number): string {
  const lines = maskOutput(output).replace(/[^\n]$/, '$&[no line end]\n');
  return exitCode === 0 ? lines : `${lines}[exit ${exitCode}]\n`;
}
