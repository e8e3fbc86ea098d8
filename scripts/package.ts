/** `npm run package`: creates the VSIX from the output of `npm run build` in dist/. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { createVSIX } from '@vscode/vsce';
import { buildExtensionPage } from './extensionPage.ts';

const root = join(import.meta.dirname, '..');

const { name, version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  readonly name: string;
  readonly version: string;
};

/** The path of the VSIX that `npm run package` creates. */
export const packagedVsix = join(root, 'dist', 'vsix', `${name}-${version}.vsix`);

/** Creates the VSIX in `directory` and returns its path. */
export async function packageExtension(directory = dirname(packagedVsix)): Promise<string> {
  const packagePath = join(directory, basename(packagedVsix));
  mkdirSync(directory, { recursive: true });
  const staging = stageFiles();
  // Everything is bundled, so there are no dependencies to include.
  await createVSIX({ cwd: staging, packagePath, dependencies: false, allowMissingRepository: true });
  rmSync(staging, { recursive: true, force: true });
  return packagePath;
}

/** Copies the files of the package to a temporary folder and returns its path. */
function stageFiles(): string {
  const staging = mkdtempSync(join(tmpdir(), 'eddy-package-'));
  const files = ['package.json', 'package.nls.json', 'package.nls.ko.json', 'l10n', '.vscodeignore'];
  for (const name of [...files, 'LICENSE', 'CHANGELOG.md', 'docs/naming-rules.md', 'docs/diagnosis.md']) {
    cpSync(join(root, name), join(staging, name), { recursive: true });
  }
  cpSync(join(root, 'dist'), join(staging, 'dist'), {
    recursive: true,
    filter: (path) => path !== join(root, 'dist', 'vsix') && !path.endsWith('.map'),
  });
  cpSync(join(root, 'media'), join(staging, 'media'), {
    recursive: true,
    filter: (path) => path !== join(root, 'media', 'readme'),
  });
  writeFileSync(join(staging, 'README.md'), buildExtensionPage(root));
  return staging;
}

if (import.meta.main) {
  const vsix = await packageExtension();
  process.stdout.write(`${vsix}: ${Math.ceil(statSync(vsix).size / 1024)} KB\n`);
}
