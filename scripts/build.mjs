/**
 * Builds all shipped bundles: `node scripts/build.mjs [--production] [--watch] [--only=name,…]`. Code that
 * only some sessions need (schemas, fake data, YAML, key stores, project files, the linter's parser) goes
 * into separate bundles that load on first use.
 */
import { existsSync, readFileSync } from 'node:fs';
import { chmod, copyFile, mkdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';

const { context } = await import('esbuild').catch(() => {
  console.error(
    'Eddy is built by its development tools, and they are not installed. Run "npm ci" without --omit=dev.',
  );
  process.exit(1);
});

const production = process.argv.includes('--production');
const watch = process.argv.includes('--watch');
const only = process.argv.find((argument) => argument.startsWith('--only='))?.slice('--only='.length);

/** A dynamic import of one of these modules becomes a `require` of its own bundle. */
const lazyChunks = [
  { chunk: 'faker', filter: /^@faker-js\/faker/ },
  { chunk: 'yaml', filter: /^yaml$/ },
  { chunk: 'treeSitter', filter: /^@vscode\/tree-sitter-wasm$/ },
  { chunk: 'lint', filter: /\/runLint\.ts$/ },
  { chunk: 'schemas', filter: /\/schema\/kinds\.ts$/ },
  { chunk: 'javaStores', filter: /\/javaStores\.ts$/ },
  { chunk: 'project', filter: /\/projectBundle\.ts$/ },
  { chunk: 'mcp', filter: /\/serveMcp\.ts$/ },
  { chunk: 'package/client', filter: /\/clientBundle\.ts$/ },
];

/** The WebAssembly files that the linter's parser loads on demand. They are copied next to its bundle. */
const parsers = 'node_modules/@vscode/tree-sitter-wasm/wasm';
const languages = ['c-sharp', 'go', 'java', 'php', 'python', 'ruby', 'rust', 'tsx', 'typescript'];
const grammars = [
  `${parsers}/tree-sitter.wasm`,
  ...languages.map((language) => `${parsers}/tree-sitter-${language}.wasm`),
  'node_modules/@tree-sitter-grammars/tree-sitter-kotlin/tree-sitter-kotlin.wasm',
  'node_modules/tree-sitter-scala/tree-sitter-scala.wasm',
];
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));

const common = {
  bundle: true,
  outdir: 'dist',
  minify: production,
  sourcemap: production ? false : 'linked',
  logLevel: 'warning',
  metafile: true,
};

const node = {
  ...common,
  platform: 'node',
  format: 'cjs',
  target: 'node22',
  outExtension: { '.js': '.cjs' },
  // The extension host loads the bundles as CommonJS, so convert dynamic imports to `require` calls.
  supported: { 'dynamic-import': false },
  // The `bundled` entry inlines the .wasm file that the Kafka client would otherwise read from disk.
  // jsonc-parser needs its ESM entry because bundlers cannot follow the imports of its CommonJS entry.
  alias: {
    '@platformatic/wasm-utils': '@platformatic/wasm-utils/bundled',
    'jsonc-parser': 'jsonc-parser/lib/esm/main.js',
  },
  banner: { js: "const importMetaUrl = require('node:url').pathToFileURL(__filename).href;" },
  define: { 'import.meta.url': 'importMetaUrl', 'import.meta.main': 'false' },
  loader: { '.wasm': 'binary' },
};

const builds = {
  extension: {
    ...node,
    entryPoints: { extension: 'src/extension.ts' },
    external: ['vscode'],
    plugins: [lazyBundles(), sharedLibraries()],
  },
  lint: {
    ...node,
    entryPoints: {
      lint: 'src/lint/runLint.ts',
      lintWorker: 'src/lint/worker.ts',
      parserWorker: 'src/lint/parserWorker.ts',
    },
    define: { ...node.define, 'process.env.EDDY_VERSION': JSON.stringify(version) },
    plugins: [lazyBundles('treeSitter'), sharedLibraries()],
  },
  encodings: {
    ...node,
    entryPoints: { encodings: 'node_modules/iconv-lite/lib/index.js' },
    charset: 'utf8',
    plugins: [withoutUnusedEncodings()],
  },
  yaml: { ...node, entryPoints: { yaml: 'node_modules/yaml/dist/index.js' } },
  faker: { ...node, entryPoints: { faker: 'node_modules/@faker-js/faker/dist/locale/en.js' } },
  worker: {
    ...node,
    entryPoints: { worker: 'src/server/workerLauncher.ts', workerMain: 'src/server/worker.ts' },
    plugins: [lazyBundles('schemas'), lazyModules(), sharedLibraries()],
  },
  schemas: { ...node, entryPoints: { schemas: 'src/schema/kinds.ts' }, plugins: [sharedLibraries()] },
  javaStores: { ...node, entryPoints: { javaStores: 'src/connection/keyStore/javaStores.ts' } },
  project: {
    ...node,
    entryPoints: { project: 'src/host/projectBundle.ts' },
    plugins: [lazyBundles(), sharedLibraries()],
  },
  re2: { ...node, entryPoints: { re2: 'node_modules/re2js/build/index.js' } },
  cli: {
    ...node,
    entryPoints: { cli: 'src/cli/launcher.ts', cliMain: 'src/cli/cli.ts' },
    define: {
      ...node.define,
      'import.meta.main': 'true',
      'process.env.EDDY_VERSION': JSON.stringify(version),
    },
    // Include the encodings, so that the code cache covers them.
    plugins: [lazyBundles(), withoutUnusedEncodings(), lazyModules(), asciiOutput()],
  },
  mcp: {
    ...node,
    entryPoints: { mcp: 'src/mcp/serveMcp.ts' },
    plugins: [lazyBundles(), sharedLibraries()],
  },
  package: {
    ...node,
    entryPoints: {
      'package/index': 'src/package/startCluster.ts',
      'package/client': 'src/package/clientBundle.ts',
    },
    plugins: [lazyBundles(), sharedLibraries()],
  },
  webview: {
    ...common,
    platform: 'browser',
    format: 'iife',
    target: 'es2022',
    entryPoints: { webview: 'webview/main.ts', learn: 'webview/learn/main.ts' },
    loader: { '.ttf': 'file' },
    assetNames: '[name]',
  },
};

const selected = only === undefined ? Object.keys(builds) : only.split(',');
for (const name of selected) {
  const build = builds[name];
  if (build === undefined) {
    fail(`no bundle is called ${name}; there are: ${Object.keys(builds).join(', ')}`);
  }
  for (const entry of Object.values(build.entryPoints)) {
    if (!existsSync(entry)) {
      fail(`${entry}, the entry of dist/${name}, is missing`);
    }
  }
}

if (only === undefined && !watch) {
  await rm('dist', { recursive: true, force: true });
}
if (selected.includes('lint')) {
  // Copy the parser unchanged. When bundled, it cannot find Node's `require`.
  await mkdir('dist', { recursive: true });
  await copyFile(`${parsers}/tree-sitter.js`, 'dist/treeSitter.cjs');
  await mkdir('dist/grammars', { recursive: true });
  await Promise.all(grammars.map((file) => copyFile(file, `dist/grammars/${basename(file)}`)));
}
if (selected.includes('package')) {
  await mkdir('dist/package', { recursive: true });
  await copyFile('src/package/index.d.cts', 'dist/package/index.d.cts');
}
const contexts = await Promise.all(selected.map((name) => context(builds[name])));
if (watch) {
  await Promise.all(contexts.map((buildContext) => buildContext.watch()));
  console.log(`watching: ${selected.join(', ')}`);
} else {
  await Promise.all(contexts.map(buildOnce));
  // npm sets the executable bit only when it links a command, so restore it after a build.
  if (selected.includes('cli')) await chmod('dist/cli.cjs', 0o755);
}

async function buildOnce(buildContext) {
  try {
    const { metafile } = await buildContext.rebuild();
    for (const file of Object.keys(metafile.outputs).filter((name) => !name.endsWith('.map'))) {
      console.log(`${file}  ${Math.round((await stat(file)).size / 1024)} KB`);
    }
  } catch (error) {
    fail(error.errors === undefined ? String(error) : `${error.errors.length} errors`);
  } finally {
    await buildContext.dispose();
  }
}

/**
 * Splits off the named lazy bundles, or all of them if none is named. The other modules are bundled normally.
 */
function lazyBundles(...names) {
  return {
    name: 'lazy-bundles',
    setup(build) {
      const chunks = lazyChunks.filter(({ chunk }) => names.length === 0 || names.includes(chunk));
      for (const { chunk, filter } of chunks) {
        build.onResolve({ filter }, ({ kind, path }) => {
          if (kind === 'entry-point') return undefined;
          if (kind === 'dynamic-import') {
            return externalBundle(build, chunk);
          }
          return { errors: [{ text: `${path} belongs to a lazy bundle: import it with import()` }] };
        });
      }
    },
  };
}

/**
 * Keeps these libraries in separate bundles, so that they are shipped only once. They are not loaded lazily.
 */
function sharedLibraries() {
  return {
    name: 'shared-libraries',
    setup(build) {
      build.onResolve({ filter: /^iconv-lite$/ }, () => externalBundle(build, 'encodings'));
      build.onResolve({ filter: /^yaml$/ }, () => externalBundle(build, 'yaml'));
      build.onResolve({ filter: /^re2js$/ }, () => externalBundle(build, 're2'));
    },
  };
}

/** Refers to another bundle of `dist`. The bundles of the npm package's API are one folder deeper. */
function externalBundle(build, name) {
  const isNested = Object.keys(build.initialOptions.entryPoints).some((entry) => entry.includes('/'));
  return { path: `${isNested ? '..' : '.'}/${name}.cjs`, external: true };
}

/** Removes the tables of unused encodings, which make up two thirds of iconv-lite (see `decodeText.ts`). */
function withoutUnusedEncodings() {
  return {
    name: 'without-unused-encodings',
    setup(build) {
      const filter = /iconv-lite.encodings.tables.(big5|cp936|cp950|eucjp|gb|shiftjis)/;
      build.onLoad({ filter }, () => ({ contents: '[]', loader: 'json' }));
    },
  };
}

/**
 * Loads `crypto`, `tls` and `re2js` on the first use of an export. They take a fifth of the startup time, and
 * most clusters never need them.
 */
function lazyModules() {
  const namespace = 'lazy-module';
  return {
    name: 'lazy-modules',
    setup(build) {
      build.onResolve({ filter: /^(node:crypto|node:tls|re2js)$/, namespace: 'file' }, ({ kind, path }) =>
        kind === 'import-statement' ? { path, namespace } : undefined,
      );
      build.onLoad({ filter: /./, namespace }, async ({ path }) => {
        const names = Object.keys(await import(path)).filter((name) => /^\w+$/.test(name));
        const getters = names.map((name) => `get ${name}() { return require('${path}').${name}; }`);
        return { contents: `module.exports = { ${getters.join(', ')} };`, resolveDir: '.' };
      });
    },
  };
}

/**
 * Escapes the non-ASCII characters of regular expressions, which esbuild leaves unchanged. With one such
 * character, Node decodes the whole bundle into a string with two bytes per character, which is much slower.
 */
function asciiOutput() {
  const toEscape = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return {
    name: 'ascii-output',
    setup(build) {
      build.onEnd(async ({ metafile }) => {
        for (const file of Object.keys(metafile?.outputs ?? {}).filter((name) => name.endsWith('.cjs')))
          await writeFile(file, (await readFile(file, 'utf8')).replace(/[\u0080-\uffff]/g, toEscape));
      });
    },
  };
}

function fail(reason) {
  console.error(`build failed: ${reason}`);
  process.exit(1);
}
