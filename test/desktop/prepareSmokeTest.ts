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
  const extensionDevelopmentPath = await buildTestExtension(root, 'smoke', []);
  const extensionTestsPath = join(extensionDevelopmentPath, 'smoke.cjs');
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

/** Bundles `NAME.ts` as an extension in `root/NAME`, and returns that folder. */
export async function buildTestExtension(
  root: string,
  name: string,
  activationEvents: readonly string[],
): Promise<string> {
  const folder = join(root, name);
  const main = `${name}.cjs`;
  await build({
    entryPoints: [join(import.meta.dirname, `${name}.ts`)],
    outfile: join(folder, main),
    bundle: true,
    platform: 'node',
    external: ['vscode'],
  });
  const { engines, version } = manifest;
  const extension = { name, publisher: 'test', version, engines, main, activationEvents };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(extension));
  return folder;
}
