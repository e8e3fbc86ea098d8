/**
 * The table of the shipped bundles and of the files that are copied. Code that only some sessions
 * need (schemas, fake data, YAML, key stores, project files, the linter's parser) goes into separate bundles
 * that load on first use.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { BuildOptions } from 'esbuild';
import {
  asciiOutput,
  lazyBundles,
  lazyModules,
  sharedLibraries,
  sharedVscodeImport,
  withoutLatin1Decoder,
} from './plugins.ts';

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));

const common = {
  bundle: true,
  outdir: 'dist',
  logLevel: 'warning',
  metafile: true,
} satisfies BuildOptions;

const node = {
  ...common,
  platform: 'node',
  format: 'cjs',
  target: 'node22',
  outExtension: { '.js': '.cjs' },
  // The extension host loads the bundles as CommonJS, so convert dynamic imports to `require` calls.
  supported: { 'dynamic-import': false },
  // jsonc-parser needs its ESM entry because bundlers cannot follow the imports of its CommonJS entry.
  alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
  banner: { js: "const importMetaUrl = require('node:url').pathToFileURL(__filename).href;" },
  define: { 'import.meta.url': 'importMetaUrl', 'import.meta.main': 'false' },
} satisfies BuildOptions;

/** These modules take a fifth of the startup time of a cluster, and most clusters never need them. */
const rareModules = ['node:crypto', 'node:tls', 're2js', 'string-width'];
/** Only filter expressions, MessagePack and some text files need these libraries. */
const formatLibraries = ['@marcbachmann/cel-js', '@msgpack/msgpack', 'iconv-lite'];
const unusedAtActivation = ['node:child_process', 'node:dgram', 'node:dns/promises', 'node:net', 'node:tls'];

/** The esbuild options of each name that `--only` accepts. */
export const builds: Readonly<Record<string, BuildOptions>> = {
  extension: {
    ...node,
    entryPoints: { extension: 'src/extensionLauncher.ts', extensionMain: 'src/extension.ts' },
    plugins: [
      lazyBundles(),
      lazyModules('re2js', 'string-width', ...formatLibraries, ...unusedAtActivation),
      sharedLibraries(),
      sharedVscodeImport(),
      asciiOutput(),
    ],
  },
  lint: {
    ...node,
    entryPoints: {
      lint: 'src/services/lint/runLint.ts',
      settings: 'src/analysis/workspace/settingsBundle.ts',
      lintWorker: 'src/analysis/workspace/workerLauncher.ts',
      lintWorkerMain: 'src/analysis/workspace/worker.ts',
      parserWorker: 'src/analysis/workspace/analysis/parserWorker.ts',
    },
    define: { ...node.define, 'process.env.EDDY_VERSION': JSON.stringify(version) },
    plugins: [
      lazyBundles('treeSitter'),
      lazyModules('@msgpack/msgpack', 'string-width', 'iconv-lite', 'yaml'),
      sharedLibraries(),
    ],
  },
  encodings: {
    ...node,
    entryPoints: { encodings: 'node_modules/iconv-lite/dist/lib/index-node.js' },
    charset: 'utf8',
    plugins: [withoutLatin1Decoder()],
  },
  yaml: { ...node, entryPoints: { yaml: 'node_modules/yaml/dist/index.js' } },
  faker: { ...node, entryPoints: { faker: 'node_modules/@faker-js/faker/dist/locale/en.js' } },
  worker: {
    ...node,
    entryPoints: {
      worker: 'src/cluster/server/workerLauncher.ts',
      workerMain: 'src/cluster/server/worker.ts',
    },
    plugins: [lazyBundles('schemas'), lazyModules(...rareModules), sharedLibraries(), asciiOutput()],
  },
  schemas: { ...node, entryPoints: { schemas: 'src/formats/schema/kinds.ts' }, plugins: [sharedLibraries()] },
  javaStores: { ...node, entryPoints: { javaStores: 'src/services/savedClusters/keyStore/javaStores.ts' } },
  project: {
    ...node,
    entryPoints: { project: 'src/services/threads/projectBundle.ts' },
    plugins: [lazyBundles(), lazyModules('iconv-lite', 'string-width'), sharedLibraries()],
  },
  re2: { ...node, entryPoints: { re2: 'node_modules/re2js/build/index.js' } },
  cel: { ...node, entryPoints: { cel: 'node_modules/@marcbachmann/cel-js/lib/index.js' } },
  messagePack: { ...node, entryPoints: { messagePack: 'node_modules/@msgpack/msgpack/dist.esm/index.mjs' } },
  cli: {
    ...node,
    entryPoints: { cli: 'src/cli/launcher.ts', cliMain: 'src/cli/cli.ts' },
    define: {
      ...node.define,
      'import.meta.main': 'true',
      'process.env.EDDY_VERSION': JSON.stringify(version),
    },
    // Include the other shared libraries for the code cache, and for users who copy only these two files.
    plugins: [
      lazyBundles(),
      lazyModules(...rareModules, 'iconv-lite'),
      sharedLibraries('encodings'),
      asciiOutput(),
    ],
  },
  mcpLibraries: { ...node, entryPoints: { mcpLibraries: 'src/mcp/mcpLibraries.ts' } },
  servers: {
    ...node,
    entryPoints: { servers: 'scripts/build/servers.ts' },
    // `ws` would otherwise load optional native modules from the folders above the bundle.
    define: {
      ...node.define,
      'process.env.WS_NO_BUFFER_UTIL': 'true',
      'process.env.WS_NO_UTF_8_VALIDATE': 'true',
    },
    plugins: [
      lazyBundles(),
      lazyModules('re2js', 'string-width', ...formatLibraries),
      sharedLibraries(),
      asciiOutput(),
    ],
  },
  package: {
    ...node,
    entryPoints: {
      'package/index': 'src/package/startCluster.ts',
      'package/client': 'src/package/clientBundle.ts',
    },
    plugins: [lazyBundles(), lazyModules('iconv-lite', 'string-width'), sharedLibraries()],
  },
  webview: {
    ...common,
    platform: 'browser',
    format: 'iife',
    target: 'es2022',
    entryPoints: {
      webview: 'webview/main.ts',
      learn: 'webview/learn/main.ts',
      valueEditor: 'webview/valueEditor/main.ts',
      flowLayout: 'webview/flow/picture/layoutWorker.ts',
    },
    loader: { '.ttf': 'file' },
    assetNames: '[name]',
  },
};

/** The builds that only the VSIX contains. The npm package contains all others. */
export const editorBuilds = ['extension', 'project'];

/** The WebAssembly files that the linter's parser loads on demand. They are copied next to its bundle. */
const parsers = 'node_modules/@vscode/tree-sitter-wasm/wasm';
const languages = ['c-sharp', 'go', 'java', 'php', 'python', 'ruby', 'rust', 'tsx', 'typescript'];
const grammars = [
  ...languages.map((language) => `${parsers}/tree-sitter-${language}.wasm`),
  'node_modules/@tree-sitter-grammars/tree-sitter-kotlin/tree-sitter-kotlin.wasm',
  'node_modules/tree-sitter-scala/tree-sitter-scala.wasm',
];

/** The files that a build copies, as a map from the target to the source. A `.br` target is compressed. */
export const copiedFiles: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  lint: {
    // When it is bundled, the parser cannot find Node's `require`.
    'dist/treeSitter.cjs': `${parsers}/tree-sitter.js`,
    'dist/grammars/tree-sitter.wasm': `${parsers}/tree-sitter.wasm`,
    // Brotli makes the VSIX and the npm package 550 KB smaller than their own compression does.
    ...Object.fromEntries(grammars.map((file) => [`dist/grammars/${basename(file)}.br`, file])),
  },
  package: { 'dist/package/index.d.cts': 'src/package/index.d.cts' },
};
