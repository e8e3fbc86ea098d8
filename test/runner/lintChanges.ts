/**
 * Runs Biome with all rules on the uncommitted files and on the files of the latest commits. Each rule reads
 * only one file, and most of Biome's time does not depend on the rules. `npm run check` checks every file.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const configFile = '.config/lint.json';
const commitCount = 20;
/** Windows limits a command line to 32,767 characters. */
const maxPathsLength = 30_000;
const allPaths: readonly string[] = ['.'];

const biome = 'node_modules/@biomejs/biome/bin/biome';
const options = ['--error-on-warnings', `--config-path=${configFile}`, '--files-ignore-unknown=true'];
const result = spawnSync(process.execPath, [biome, 'check', ...options, ...selectPaths()], {
  stdio: 'inherit',
});
if (result.error !== undefined) throw result.error;
process.exitCode = result.status ?? 1;

function selectPaths(): readonly string[] {
  const changed = listGitFiles('diff', '--name-only', '--relative', `HEAD~${commitCount}`);
  const untracked = listGitFiles('ls-files', '--others', '--exclude-standard');
  if (changed === undefined || untracked === undefined) return allPaths;
  if (changed.includes(configFile)) return allPaths;
  // Biome fails unless it knows the type of at least one file.
  const paths = ['package.json', ...changed, ...untracked].filter((path) => existsSync(path));
  return paths.join(' ').length > maxPathsLength ? allPaths : paths;
}

/** Returns undefined without Git, without a repository, or if the history is too short. */
function listGitFiles(command: string, ...args: readonly string[]): readonly string[] | undefined {
  const { status, stdout } = spawnSync('git', [command, '-z', ...args], { encoding: 'utf8' });
  return status === 0 ? stdout.split('\0') : undefined;
}
