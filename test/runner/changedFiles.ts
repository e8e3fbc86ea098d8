/** Lists the files that have changed since a commit, and runs Biome on them. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const biome = 'node_modules/@biomejs/biome/bin/biome';
const configFile = '.config/lint.json';
const biomeOptions = ['--error-on-warnings', `--config-path=${configFile}`, '--files-ignore-unknown=true'];
/** Windows limits a command line to 32,767 characters. */
const maxPathsLength = 30_000;
const allPaths: readonly string[] = ['.'];

/** Includes new and deleted files. Returns undefined without Git, a repository or that commit. */
export function listChangedFiles(commit: string): readonly string[] | undefined {
  const changed = listGitFiles('diff', '--name-only', '--relative', commit, '--');
  const untracked = listGitFiles('ls-files', '--others', '--exclude-standard');
  if (changed === undefined || untracked === undefined) return undefined;
  return [...changed, ...untracked].filter((path) => path !== '');
}

/** Checks every file if the changes are unknown. Returns true if no problem remains. */
export function runBiome(changed: readonly string[] | undefined, ...options: readonly string[]): boolean {
  const args = [biome, 'check', ...biomeOptions, ...options, ...selectPaths(changed)];
  const { error, status } = spawnSync(process.execPath, args, { stdio: 'inherit' });
  if (error !== undefined) throw error;
  return status === 0;
}

function selectPaths(changed: readonly string[] | undefined): readonly string[] {
  if (changed === undefined || changed.includes(configFile)) return allPaths;
  // Biome fails unless it knows the type of at least one file.
  const paths = ['package.json', ...changed].filter((path) => existsSync(path));
  return paths.join(' ').length > maxPathsLength ? allPaths : paths;
}

function listGitFiles(command: string, ...args: readonly string[]): readonly string[] | undefined {
  const { status, stdout } = spawnSync('git', [command, '-z', ...args], { encoding: 'utf8' });
  return status === 0 ? stdout.split('\0') : undefined;
}
