/** Runs `eddy ui` or `eddy broker --ui`, and reads the addresses that it prints. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { registryVariable, serversVariable } from '../../src/services/project/clusterVariables.ts';
import { ClusterLog, endProcess, waitForProcess } from '../conformance/deadline.ts';

export const builtCli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');

export interface EddyProcess {
  readonly processId: number | undefined;
  /** Returns the rest of the output line that starts with this word, such as the link after `ui`. */
  printed(word: 'ui' | 'forwarded' | 'ready' | 'registry'): string;
  /** Sends a control command, such as `kill 2`, to the standard input of `eddy broker`. */
  control(command: string): void;
  log(): string;
  stop(): Promise<void>;
}

export interface EddyProcessOptions {
  readonly cli: string;
  readonly cwd: string;
  /** The folder for the secret of the link and the stored state, instead of the user's. */
  readonly stateDir: string;
}

/** Resolves when the process has printed its link. */
export async function startEddy(
  args: readonly string[],
  { cli, cwd, stateDir }: EddyProcessOptions,
): Promise<EddyProcess> {
  const name = `eddy ${args.join(' ')}`;
  const env: NodeJS.ProcessEnv = { ...process.env, EDDY_STATE_DIR: stateDir };
  for (const variable of [serversVariable, registryVariable]) delete env[variable];
  const child = spawn(process.execPath, [cli, ...args, '--no-open'], { cwd, env });
  const log = new ClusterLog(name);
  createInterface({ input: child.stderr }).on('line', (line) => log.append(line));
  const values = new Map<string, string>();
  const hasLink = new Promise<void>((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', (line) => {
      const [word = '', value = ''] = line.split(' ');
      values.set(word, value);
      if (word === 'ui') resolve();
    });
    child.once('close', (code) => reject(new Error(`${name} exited with ${code}. ${log.format()}`)));
  });
  await waitForProcess(`the link of ${name}`, child, hasLink);
  return {
    processId: child.pid,
    printed: (word) => values.get(word) ?? '',
    control: (command) => void child.stdin.write(`${command}\n`),
    log: () => log.format(),
    stop: async () => {
      await endProcess(name, child, 'SIGTERM');
      log.close();
    },
  };
}
