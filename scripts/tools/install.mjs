/**
 * Installs the large tools of this workspace at the end of `npm ci` or `npm install`, from the same lockfile
 * and into the same `node_modules`. `.npmrc` excludes them from the installation itself, because npm also
 * runs that installation for every project that installs Eddy from a Git URL.
 *
 * The tools that require a newer Node than 20 are declared as optional. npm then skips them on Node 20
 * without a warning, and this script installs them with the project's own Node, which also runs them.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';

// npm's downloader sets this variable while it builds a Git dependency.
const isGitDependency = process.env._PACOTE_NO_PREPARE_ !== undefined;
// Other package managers ignore the setting in `.npmrc`, so they have already installed the tools.
const isNpm = process.env.npm_config_user_agent?.startsWith('npm/') ?? false;

// With scripts, npm would run this file again. Only the `node` package needs its installation script.
const install = [
  'install',
  '--workspaces',
  '--include-workspace-root',
  '--no-save',
  '--ignore-scripts',
  '--no-audit',
  '--no-fund',
  // Warnings about an old Node do not apply, because the tools run on the project's own Node.
  '--loglevel=error',
];

// Node 26 needs libatomic, which a minimal Linux with an older Node can lack.
const nodeWithoutLibatomic = 'node@24.18.1';

if (isNpm && !isGitDependency) {
  installTools(process.execPath);
  const nodePath = installNode();
  if (findMissingTool() !== undefined) {
    installTools(nodePath);
    // npm unpacks a package that the command names again, which deletes the program of the other Node.
    installNode();
  }
  const missingTool = findMissingTool();
  if (missingTool !== undefined) fail(`npm has skipped ${missingTool}`);
}

function installTools(nodePath) {
  if (runNpm(nodePath, install) !== 0) fail(`"npm ${install.join(' ')}" failed`);
}

/** Returns the path of the pinned Node, or of the user's own Node if the download fails. */
function installNode() {
  const pinnedPath = resolve('node_modules/node/bin/node');
  // An installed Node may be running this script, and Windows cannot replace a running program.
  if (!existsSync(pinnedPath)) runNpm(process.execPath, ['rebuild', 'node']);
  if (existsSync(pinnedPath) && spawnSync(pinnedPath, ['--version']).status !== 0) {
    console.warn(
      `The pinned Node.js does not start, probably because libatomic is missing. Eddy's scripts will use ${nodeWithoutLibatomic}.\n` +
        'Until you install that library, run "npm ci" instead of "npm install".',
    );
    install.push(nodeWithoutLibatomic);
    installTools(process.execPath);
    runNpm(process.execPath, ['rebuild', 'node']);
  }
  if (existsSync(pinnedPath)) return pinnedPath;
  const version = process.versions.node;
  // The scripts use `import.meta.main`, which Node 24.2 added.
  if (version.localeCompare('24.2', 'en', { numeric: true }) < 0)
    fail(
      `the download of Node.js failed. Without it, you need Node.js 24.2 or later, but you have ${version}`,
    );
  console.warn(`The download of Node.js failed. Eddy's scripts will use your Node.js ${version} instead.`);
  return process.execPath;
}

/** npm reports no error if it cannot install an optional package. */
function findMissingTool() {
  const { optionalDependencies } = JSON.parse(readFileSync('scripts/tools/package.json', 'utf8'));
  return Object.keys(optionalDependencies).find((name) => !existsSync(`node_modules/${name}/package.json`));
}

function runNpm(nodePath, args) {
  return spawnSync(nodePath, [process.env.npm_execpath, ...args], { stdio: 'inherit' }).status;
}

function fail(reason) {
  console.error(`The development tools are not installed: ${reason}. Run "npm ci" again.`);
  process.exit(1);
}
