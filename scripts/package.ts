/** `npm run package`: creates the VSIX from the output of `npm run build` in dist/. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { createVSIX } from '@vscode/vsce';
import { buildShippedDocs } from './shippedDocs.ts';

const root = join(import.meta.dirname, '..');

const maxVsixBytes = 6_780_000;

const { name, version, repository } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  readonly name: string;
  readonly version: string;
  readonly repository?: unknown;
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
  for (const name of [...files, 'media', 'LICENSE']) {
    cpSync(join(root, name), join(staging, name), { recursive: true });
  }
  cpSync(join(root, 'dist'), join(staging, 'dist'), {
    recursive: true,
    filter: (path) => path !== join(root, 'dist', 'vsix') && !path.endsWith('.map'),
  });
  for (const [path, content] of buildShippedDocs(root, repository !== undefined)) {
    mkdirSync(dirname(join(staging, path)), { recursive: true });
    writeFileSync(join(staging, path), content);
  }
  return staging;
}

if (import.meta.main) {
  const vsix = await packageExtension();
  const { size } = statSync(vsix);
  process.stdout.write(`${vsix}: ${Math.ceil(size / 1024)} KB\n`);
  if (size >= maxVsixBytes) {
    process.stderr.write(`The VSIX must be below ${maxVsixBytes} bytes. Shrink its bundles or pictures.\n`);
    process.exitCode = 1;
  }
}
