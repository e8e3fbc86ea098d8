/**
 * Builds `dist/`: `node scripts/build.ts [--production] [--watch] [--npm | --only=name,…]`. `--npm` builds
 * only what the npm package contains.
 */
import { chmod, copyFile, mkdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import type { BuildContext, BuildFailure } from 'esbuild';
import { builds, copiedFiles, editorBuilds } from './build/bundles.ts';
import { createNotices } from './build/notices.ts';
import { createWatchReporter } from './build/watchReporter.ts';

const { context } = await import('esbuild').catch(() => {
  console.error(
    'Eddy is built by its development tools, and they are not installed. Run "npm ci" without --omit=dev.',
  );
  process.exit(1);
});

const production = process.argv.includes('--production');
const watch = process.argv.includes('--watch');
const only = process.argv.find((argument) => argument.startsWith('--only='))?.slice('--only='.length);

const names = Object.keys(builds);
const isNpmOnly = process.argv.includes('--npm');
const selected = only?.split(',') ?? names.filter((name) => !(isNpmOnly && editorBuilds.includes(name)));
for (const name of selected) {
  if (!names.includes(name)) fail(`no bundle is called ${name}; there are: ${names.join(', ')}`);
}

if (selected.length === names.length && !watch) await rm('dist', { recursive: true, force: true });
const copies = selected.flatMap((name) => Object.entries(copiedFiles[name] ?? {}));
for (const [target, source] of copies) {
  await mkdir(dirname(target), { recursive: true });
  if (target.endsWith('.br')) await writeFile(target, compress(await readFile(source)));
  else await copyFile(source, target);
}

const mode = { minify: production, sourcemap: production ? false : 'linked' } as const;
if (watch) {
  console.log(`watching: ${selected.join(', ')}`);
  const createReporterPlugin = createWatchReporter(selected);
  for (const name of selected) {
    const plugins = [...(builds[name]?.plugins ?? []), createReporterPlugin(name)];
    const buildContext = await context({ ...builds[name], ...mode, plugins, logLevel: 'silent' });
    await buildContext.watch();
  }
} else {
  const contexts = await Promise.all(selected.map((name) => context({ ...builds[name], ...mode })));
  const bundledFiles = (await Promise.all(contexts.map(buildOnce))).flat();
  // npm sets the executable bit only when it links a command, so restore it after a build.
  if (selected.includes('cli')) await chmod('dist/cli.cjs', 0o755);
  if (only === undefined) {
    const notices = createNotices([...bundledFiles, ...copies.map(([, source]) => source)]);
    await writeFile('dist/THIRD_PARTY_NOTICES.txt', notices);
  }
}

/** Returns the input files that have contributed to the output. */
async function buildOnce(buildContext: BuildContext): Promise<readonly string[]> {
  try {
    const { metafile = fail('no metafile') } = await buildContext.rebuild();
    for (const file of Object.keys(metafile.outputs).filter((name) => !name.endsWith('.map'))) {
      console.log(`${file}  ${Math.round((await stat(file)).size / 1024)} KB`);
    }
    const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
    return inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([file]) => file);
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    return fail(errors === undefined ? String(error) : `${errors.length} errors`);
  } finally {
    await buildContext.dispose();
  }
}

/** The default quality would make the build many times slower. */
function compress(bytes: Buffer): Buffer {
  return brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } });
}

function fail(reason: string): never {
  console.error(`build failed: ${reason}`);
  process.exit(1);
}
