/** Creates the workspace that `npm start -- --used` opens. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { createWorkspace } from '../../../scripts/runningSample/prepare.ts';
import { recordPast } from './recordPast.ts';

/** The linter does not scan this folder. */
const service = 'node_modules/used-scene';
const openFile = 'NotificationListeners.java';

/** Returns the port of the first broker. */
export async function createUsedWorkspace(workspace: string): Promise<number> {
  const port = await createWorkspace(workspace, join(import.meta.dirname, '../../sampleWorkspace'));
  cpSync(join(import.meta.dirname, openFile), join(workspace, openFile));
  const { workspaceStorage } = await recordPast(join(workspace, service, 'past'));
  // The Node of VS Code may be too old to run TypeScript.
  await build({
    entryPoints: [join(import.meta.dirname, 'sceneProcess.ts')],
    outfile: join(workspace, service, 'main.js'),
    bundle: true,
    platform: 'node',
    external: ['kafkajs'],
  });
  const options = { services: [service], openFile, workspaceStorage };
  writeFileSync(join(workspace, '.vscode', 'launcher.json'), JSON.stringify(options));
  return port;
}
