/**
 * Installs the large tools of this workspace at the end of `npm ci` or `npm install`, from the same lockfile
 * and into the same `node_modules`. `.npmrc` excludes them from the installation itself, because npm also
 * runs that installation for every project that installs Eddy from a Git URL.
 */
import { spawnSync } from 'node:child_process';

const { _PACOTE_NO_PREPARE_, npm_config_user_agent: userAgent = '', npm_execpath: npm = '' } = process.env;
// npm's downloader sets this variable while it builds a Git dependency.
const isGitDependency = _PACOTE_NO_PREPARE_ !== undefined;
// Other package managers ignore the setting in `.npmrc`, so they have already installed the tools.
const isNpm = userAgent.startsWith('npm/');

// With scripts, npm would run this file again.
const options = ['--workspaces', '--include-workspace-root', '--no-save', '--ignore-scripts'];

if (isNpm && !isGitDependency) {
  const args = [npm, 'install', ...options, '--no-audit', '--no-fund'];
  if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0) {
    console.error('The development tools are not installed, because npm has failed. Run "npm ci" again.');
    process.exit(1);
  }
}
