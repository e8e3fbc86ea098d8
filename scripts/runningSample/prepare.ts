/** Creates the workspace that `npm start` opens, and the extension that launches its services. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { findFreePortRange, isFree } from '../codeServer.ts';
import { runQuietly } from '../runQuietly.ts';

const defaultPorts = [9092, 9093, 9094] as const;
const require = createRequire(import.meta.url);

const windowSettings = {
  'workbench.startupEditor': 'none',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  // The code shares a laptop's screen with the side bar and the dashboard.
  'editor.minimap.enabled': false,
  'editor.fontSize': 13,
  // Otherwise, a notification for the registry's port, or for a substitute port, covers the dashboard.
  'remote.autoForwardPorts': false,
};

/** Copies the sample and its Kafka client. Returns the port of the first broker. */
export async function createWorkspace(
  workspace: string,
  sample = join(import.meta.dirname, 'workspace'),
): Promise<number> {
  cpSync(sample, workspace, { recursive: true });
  const kafkaJs = dirname(require.resolve('kafkajs'));
  cpSync(kafkaJs, join(workspace, 'node_modules', 'kafkajs'), { recursive: true });
  // The services must never publish to another Kafka that holds the default port.
  const areFree = await Promise.all(defaultPorts.map(isFree));
  const port = areFree.every(Boolean) ? defaultPorts[0] : await findFreePortRange(defaultPorts.length);
  const settings = { 'eddy.cluster.port': port, ...windowSettings };
  mkdirSync(join(workspace, '.vscode'), { recursive: true });
  writeFileSync(join(workspace, '.vscode', 'settings.json'), `${JSON.stringify(settings, null, 2)}\n`);
  return port;
}

/** Creates the launcher's VSIX in `directory` and returns its path. */
export async function packageLauncher(directory: string): Promise<string> {
  const packagePath = join(directory, 'launcher.vsix');
  const cwd = join(import.meta.dirname, 'launcher');
  const flags = ['--no-dependencies', '--allow-missing-repository', '--skip-license', '--out', packagePath];
  await runQuietly(process.execPath, [require.resolve('@vscode/vsce/vsce'), 'package', ...flags], { cwd });
  return packagePath;
}
