/** The esbuild plugins that split the bundles, and that make them smaller or faster to load. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { OnResolveResult, Plugin, PluginBuild } from 'esbuild';

/** A dynamic import of one of these modules becomes a `require` of its own bundle. */
const lazyChunks = [
  { chunk: 'faker', filter: /^@faker-js\/faker/ },
  { chunk: 'yaml', filter: /^yaml$/ },
  { chunk: 'treeSitter', filter: /^@vscode\/tree-sitter-wasm$/ },
  { chunk: 'lint', filter: /\/runLint\.ts$/ },
  { chunk: 'schemas', filter: /\/schema\/kinds\.ts$/ },
  { chunk: 'javaStores', filter: /\/javaStores\.ts$/ },
  { chunk: 'project', filter: /\/projectBundle\.ts$/ },
  { chunk: 'settings', filter: /\/settingsBundle\.ts$/ },
  { chunk: 'servers', filter: /\/serve(Mcp|Ui)\.ts$/ },
  { chunk: 'package/client', filter: /\/clientBundle\.ts$/ },
];

/**
 * Splits off the named lazy bundles, or all of them if none is named. The other modules are bundled normally.
 */
export function lazyBundles(...names: readonly string[]): Plugin {
  return {
    name: 'lazy-bundles',
    setup(build) {
      const chunks = lazyChunks.filter(({ chunk }) => names.length === 0 || names.includes(chunk));
      for (const { chunk, filter } of chunks) {
        build.onResolve({ filter }, ({ importer, kind, path }) => {
          if (kind === 'entry-point') return undefined;
          if (kind === 'dynamic-import') {
            // A bundle does not load itself.
            if (importer.endsWith(join('scripts', 'build', `${chunk}.ts`))) return undefined;
            return externalBundle(build, chunk);
          }
          return { errors: [{ text: `${path} belongs to a lazy bundle: import it with import()` }] };
        });
      }
    },
  };
}

const sharedChunks = [
  { chunk: 'encodings', filter: /^iconv-lite$/ },
  { chunk: 'yaml', filter: /^yaml$/ },
  { chunk: 're2', filter: /^re2js$/ },
  { chunk: 'cel', filter: /^@marcbachmann\/cel-js$/ },
  { chunk: 'messagePack', filter: /^@msgpack\/msgpack$/ },
  { chunk: 'mcpLibraries', filter: /\/mcpLibraries\.ts$/ },
];

/**
 * Keeps the named libraries, or all of them, in separate bundles, so that they are shipped only once. Each
 * one loads with the first module that imports it, or on its first use if `lazyModules` also lists it.
 */
export function sharedLibraries(...names: readonly string[]): Plugin {
  return {
    name: 'shared-libraries',
    setup(build) {
      const chunks = sharedChunks.filter(({ chunk }) => names.length === 0 || names.includes(chunk));
      for (const { chunk, filter } of chunks) {
        build.onResolve({ filter }, () => externalBundle(build, chunk));
      }
    },
  };
}

/** Refers to another bundle of `dist`. The bundles of the npm package's API are one folder deeper. */
function externalBundle(build: PluginBuild, name: string): OnResolveResult {
  const isNested = Object.keys(build.initialOptions.entryPoints ?? {}).some((entry) => entry.includes('/'));
  return { path: `${isNested ? '..' : '.'}/${name}.cjs`, external: true };
}

/** iconv-lite creates a Latin-1 `TextDecoder` when it loads, which throws in a Node without full ICU. */
export function withoutLatin1Decoder(): Plugin {
  return {
    name: 'without-latin1-decoder',
    setup(build) {
      build.onLoad({ filter: /iconv-lite.dist.encodings.utf7\.js$/ }, async ({ path }) => ({
        contents: (await readFile(path, 'utf8')).replace(
          'new TextDecoder("latin1")',
          "{ decode: (bytes) => Buffer.from(bytes).toString('latin1') }",
        ),
      }));
    },
  };
}

/** Evaluates each of these modules on the first use of one of its exports, instead of at startup. */
export function lazyModules(...modules: readonly string[]): Plugin {
  const namespace = 'lazy-module';
  const filter = new RegExp(`^(${modules.join('|')})$`);
  return {
    name: 'lazy-modules',
    setup(build) {
      build.onResolve({ filter, namespace: 'file' }, ({ kind, path }) =>
        kind === 'import-statement' ? { path, namespace } : undefined,
      );
      build.onLoad({ filter: /./, namespace }, async ({ path }) => {
        const exports = await import(path);
        const loader = `let loaded; const load = () => (loaded ??= require('${path}'));`;
        // esbuild would replace a lazy `default` property with the whole module.
        if (Object.keys(exports).join() === 'default' && typeof exports.default === 'function')
          return {
            contents: `${loader} export default (...args) => load().default(...args);`,
            resolveDir: '.',
          };
        // Node cannot list every export of a CommonJS module, but its default export has them all.
        const names = new Set([...Object.keys(exports), ...Object.keys(exports.default ?? {})]);
        const getters = [...names]
          .filter((name) => /^\w+$/.test(name))
          .map((name) => `get ${name}() { return load().${name}; }`);
        return { contents: `${loader} module.exports = { ${getters.join(', ')} };`, resolveDir: '.' };
      });
    },
  };
}

/**
 * Imports `vscode` once for the whole bundle. Otherwise, esbuild copies all properties of the API for each
 * file that imports it.
 */
export function sharedVscodeImport(): Plugin {
  const namespace = 'shared-import';
  return {
    name: 'shared-vscode-import',
    setup(build) {
      build.onResolve({ filter: /^vscode$/ }, ({ path, namespace: importer }) =>
        importer === namespace ? { path, external: true } : { path, namespace },
      );
      build.onLoad({ filter: /./, namespace }, () => ({ contents: "export * from 'vscode';" }));
    },
  };
}

/**
 * Escapes the non-ASCII characters of regular expressions, which esbuild leaves unchanged. With one such
 * character, Node decodes the whole bundle into a string with two bytes per character, which is much slower.
 */
export function asciiOutput(): Plugin {
  const toEscape = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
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
