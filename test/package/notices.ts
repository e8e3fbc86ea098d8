/**
 * Checks the third-party notices of a package without the build's own code. It bundles the package's entry
 * points again, with no separate bundles, and searches the result for other people's work.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

const root = join(import.meta.dirname, '..', '..');

/** The entry points that both the npm package and the VSIX contain. */
export const sharedEntryPoints = [
  'src/cli/cli.ts',
  'src/cluster/server/worker.ts',
  'src/analysis/workspace/worker.ts',
  'src/analysis/workspace/analysis/parserWorker.ts',
  'webview/valueEditor/main.ts',
];

/** Asserts that `notices` has a section with licence terms for each bundled package and each grammar. */
export async function assertCompleteNotices(notices: string, entryPoints: readonly string[]): Promise<void> {
  const sections = notices.split(/^={80}\n/m);
  const grammars = readdirSync(join(root, 'dist', 'grammars')).map((file) => file.replace(/\.wasm.*/, ''));
  const packages = await findBundledPackages(entryPoints);
  assert.ok(packages.includes('zod') && packages.includes('ajv'), 'the search finds too few packages');
  const hasNotice = (name: string): boolean =>
    sections.some(
      (section) =>
        section
          .split('\n', 1)[0]
          ?.split(/[ ()]/)
          .some((word) => word === name || word.endsWith(`/${name}`)) &&
        /permission|redistribution/i.test(section),
    );
  assert.deepEqual(
    [...packages, ...grammars].filter((name) => !hasNotice(name)),
    [],
  );
}

async function findBundledPackages(entryPoints: readonly string[]): Promise<readonly string[]> {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [...entryPoints],
    bundle: true,
    platform: 'node',
    format: 'esm',
    splitting: true,
    external: ['vscode'],
    loader: { '.ttf': 'file' },
    outdir: 'unused',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const files = Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([file, { bytesInOutput }]) => file.startsWith('node_modules/') && bytesInOutput > 0)
    .map(([file]) => file);
  // A package that is itself a bundle names its inputs in comments.
  const inlinedFiles = files
    .filter((file) => file.endsWith('js'))
    .flatMap(
      (file) =>
        readFileSync(join(root, file), 'utf8').match(/^\s*\/\/(#region)? \S*node_modules\/\S+$/gm) ?? [],
    );
  const names = [...files, ...inlinedFiles].flatMap(
    (file) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? [],
  );
  return [...new Set(names)];
}
