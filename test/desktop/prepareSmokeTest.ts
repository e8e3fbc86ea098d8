import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import manifest from '../../package.json' with { type: 'json' };
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { offlineSettings, quietSettings } from '../../scripts/workbenchSettings.ts';

/**
 * Creates an empty workspace and the bundle of `smoke.ts` in `root`. VS Code runs tests only for an extension
 * under development. An empty extension has that role, so that Eddy runs from its installed VSIX.
 * VS Code's user data must be in `root/user-data`.
 */
export async function prepareSmokeTest(root: string) {
  const extensionDevelopmentPath = join(root, 'smoke');
  const extensionTestsPath = join(extensionDevelopmentPath, 'smoke.cjs');
  await build({
    entryPoints: [join(import.meta.dirname, 'smoke.ts')],
    outfile: extensionTestsPath,
    bundle: true,
    platform: 'node',
    external: ['vscode'],
  });
  const { engines, version } = manifest;
  const extension = {
    name: 'smoke',
    publisher: 'test',
    version,
    engines,
    main: 'smoke.cjs',
    activationEvents: [],
  };
  writeFileSync(join(extensionDevelopmentPath, 'package.json'), JSON.stringify(extension));

  const workspace = join(root, 'workspace');
  mkdirSync(workspace);
  return {
    workspace,
    testPaths: { extensionDevelopmentPath, extensionTestsPath },
    environment: { EDDY_STATE_DIR: join(root, 'state') },
    settings: {
      ...offlineSettings,
      ...quietSettings,
      'eddy.cluster.port': await findFreePortRange(3),
      'eddy.cluster.schemaRegistry.port': 0,
    },
  };
}
