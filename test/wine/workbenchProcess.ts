/**
 * A program for Windows that starts the browser workbench as `npm start` does, and prints its address. Its
 * working directory contains `eddy.vsix`, `builtin` and `shop`. It stops when the file `stop` appears there.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { findFreePortRange, installExtension } from '../../scripts/codeServer.ts';
import { getFolderUrl, startPrivateWorkbench } from '../../scripts/privateWorkbench.ts';
import { quietSettings } from '../../scripts/workbenchSettings.ts';

const root = process.cwd();
await installExtension(root, resolve('eddy.vsix'));
const port = await findFreePortRange(4);
const workbench = await startPrivateWorkbench(0, {
  root,
  builtinExtensions: resolve('builtin'),
  environment: { EDDY_STATE_DIR: resolve('state') },
  settings: {
    ...quietSettings,
    'remote.autoForwardPorts': false,
    'eddy.cluster.port': port,
    'eddy.cluster.schemaRegistry.port': port + 3,
  },
  trustWorkspace: true,
});
console.log(getFolderUrl(workbench, resolve('shop')));
// Another process cannot send Ctrl+C, and under Wine the standard input is a file.
while (!existsSync('stop')) await delay(100);
await workbench.stop();
