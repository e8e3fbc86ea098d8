/** Creates the stored data from which the cluster of the used scene starts. Requires a build. */
import { execFile } from 'node:child_process';
import { cpSync, globSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import manifest from '../../../package.json' with { type: 'json' };
import { resolveDataPaths } from '../../../src/services/clusters/embedded/dataPaths.ts';
import { processTimeoutMs } from '../../conformance/deadline.ts';
import { eventually } from '../../conformance/support.ts';

/** The same data of three brokers, in the form that each front end loads. */
interface Past {
  /** The value for `eddy broker --data-dir`. */
  readonly dataDirectory: string;
  /** The file for `restoreSnapshot`. */
  readonly snapshot: string;
  /** The content for VS Code's storage folder of a workspace. */
  readonly workspaceStorage: string;
}

const ageMs = 3 * 86_400_000;
/** The brokers' thread inherits this module. `advance` is no substitute, because views show the real time. */
const earlierClock = `data:text/javascript,const now = Date.now; Date.now = () => now() - ${ageMs};`;

export async function recordPast(directory: string): Promise<Past> {
  const dataDirectory = join(directory, 'data');
  const workspaceStorage = join(directory, 'storage');
  const extensionId = `${manifest.publisher}.${manifest.name}`;
  const snapshot = resolveDataPaths(join(workspaceStorage, extensionId)).oldSaveFile;
  mkdirSync(dirname(snapshot), { recursive: true });
  const args = [
    '--import',
    earlierClock,
    join(import.meta.dirname, 'pastProcess.ts'),
    dataDirectory,
    snapshot,
  ];
  await promisify(execFile)(process.execPath, args, { timeout: processTimeoutMs });
  return { dataDirectory, snapshot, workspaceStorage };
}

/** Stores the past as the saved cluster of an open test workbench, whose cluster has not started yet. */
export async function installPast(workbenchRoot: string): Promise<void> {
  const { workspaceStorage } = await recordPast(join(workbenchRoot, 'past'));
  const findStorage = (): string | undefined =>
    globSync('user-data/User/workspaceStorage/*', { cwd: workbenchRoot })[0];
  const storage = await eventually('the storage folder of the workspace', findStorage, processTimeoutMs);
  cpSync(workspaceStorage, join(workbenchRoot, storage), { recursive: true });
}
