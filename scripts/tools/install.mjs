/**
 * Installs the large tools of this workspace at the end of `npm ci` or `npm install`, from the same lockfile
 * and into the same `node_modules`. `.npmrc` excludes them from the installation itself, because npm also
 * runs that installation for every project that installs Eddy from a Git URL.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

// npm's downloader sets this variable while it builds a Git dependency.
const isGitDependency = process.env._PACOTE_NO_PREPARE_ !== undefined;
// Other package managers ignore the setting in `.npmrc`, so they have already installed the tools.
const isNpm = process.env.npm_config_user_agent?.startsWith('npm/') ?? false;

if (isNpm && !isGitDependency) {
  // With scripts, npm would run this file again. Only the `node` package needs its installation script.
  runNpm(
    'install',
    '--workspaces',
    '--include-workspace-root',
    '--no-save',
    '--ignore-scripts',
    '--no-audit',
  );
  // An installed Node may be running this script, and Windows cannot replace a running program.
  if (!existsSync('node_modules/node/bin')) runNpm('rebuild', 'node');
}

function runNpm(...args) {
  const { status } = spawnSync(process.execPath, [process.env.npm_execpath, ...args], { stdio: 'inherit' });
  if (status === 0) return;
  console.error(
    `The development tools are not installed: "npm ${args.join(' ')}" failed. Run "npm ci" again.`,
  );
  process.exit(1);
}
