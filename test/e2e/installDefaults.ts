/** Changes the defaults of settings. Eddy treats a value in a settings file as the user's choice. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createVSIX } from '@vscode/vsce';
import { installExtension } from '../../scripts/codeServer.ts';

/** Installs an extension that only contributes the defaults. Call it before the workbench starts. */
export async function installDefaults(
  root: string,
  defaults: Readonly<Record<string, unknown>>,
): Promise<void> {
  const cwd = join(root, 'defaults');
  const packagePath = join(root, 'defaults.vsix');
  const manifest = {
    name: 'defaults',
    publisher: 'eddy-tests',
    version: '1.0.0',
    engines: { vscode: '^1.103.0' },
    extensionKind: ['workspace'],
    files: ['package.json'],
    contributes: { configurationDefaults: defaults },
  };
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'package.json'), JSON.stringify(manifest));
  await createVSIX({
    cwd,
    packagePath,
    dependencies: false,
    allowMissingRepository: true,
    skipLicense: true,
  });
  await installExtension(root, packagePath);
}
