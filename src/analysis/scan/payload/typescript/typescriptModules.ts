/** Resolves a module specifier to a file: relative paths, `tsconfig.json` aliases and workspace packages. */

import { parse } from 'jsonc-parser';
import { nearestFiles } from '../../../../base/files/projectPaths.ts';
import { joinPath, listFolders } from '../dynamic/sources.ts';
import type { SourceWorkspace } from '../payloadType.ts';

const suffixes = ['.ts', '.tsx', '.d.ts', '.mts', '.cts', '/index.ts', '/index.d.ts'];
const sourceSuffixes = ['.ts', '.tsx', '.mts', '.cts'].flatMap((suffix) => [suffix, `/index${suffix}`]);
const configNames = ['tsconfig.json', 'tsconfig.base.json', 'jsconfig.json'];
const maxExtendedConfigs = 5;
const maxPackages = 200;
const usualConditions: readonly string[] = ['node', 'import', 'require', 'default'];
const maxConditionDepth = 5;

type JsonObject = Readonly<Record<string, unknown>>;

type ProjectFiles = Pick<SourceWorkspace, 'read' | 'findFiles'>;

/** The entries of a workspace package for one specifier. `main` and `types` are empty for a subpath. */
interface PackageTarget {
  readonly conventional: string;
  readonly exported: unknown;
  readonly main: readonly string[];
  readonly types: readonly string[];
  readonly toPath: (entry: string) => string;
}

export class TypescriptModules {
  readonly #files: ProjectFiles;
  readonly #configs = new Map<string, JsonObject | undefined>();
  /** The results of `#hasSource`. Each import needs one, and a read loads the whole file from disk. */
  readonly #hasSourceByPath = new Map<string, boolean>();

  constructor(files: ProjectFiles) {
    this.#files = files;
  }

  /** Returns the path of the module's file, or undefined if it is outside the workspace. */
  resolve(specifier: string, importer: string): string | undefined {
    if (specifier.startsWith('.')) return this.#findFile([joinPath(importer, `../${specifier}`)]);
    return (
      this.#findFile(this.expandAlias(specifier, importer)) ??
      this.#findFile(this.#findTypesInPackages(specifier, importer))
    );
  }

  /** Returns the paths that the configurations above `importer` give to a specifier, nearest first. */
  expandAlias(specifier: string, importer: string): readonly string[] {
    return listFolders(importer).flatMap((folder) =>
      configNames.flatMap((name) => this.#applyConfig(joinPath(folder, name), specifier, importer)),
    );
  }

  /** Returns true if a `package.json` above `importer` requires a numbered version of an unscoped package. */
  isDependency(name: string, importer: string): boolean {
    if (name.includes('/')) return false;
    return listFolders(importer).some((folder) => {
      const { dependencies, devDependencies } = this.#readJson(joinPath(folder, 'package.json')) ?? {};
      const version = toObject(dependencies)[name] ?? toObject(devDependencies)[name];
      return typeof version === 'string' && /^[\^~>= ]*\d/.test(version);
    });
  }

  #findFile(paths: readonly string[]): string | undefined {
    const candidates = paths.flatMap((path) =>
      suffixes.map((suffix) => path.replace(/\.[cm]?[jt]s$/, '') + suffix),
    );
    return candidates.find((candidate) => this.#files.read(candidate) !== undefined);
  }

  /** Returns the paths that a configuration and its parents give to the specifier. */
  #applyConfig(path: string, specifier: string, importer: string, depth = 0): readonly string[] {
    const config = depth > maxExtendedConfigs ? undefined : this.#readJson(path);
    if (config === undefined) return [];
    const folder = joinPath(path, '..');
    const { baseUrl, paths } = toObject(config.compilerOptions);
    const base = joinPath(folder, typeof baseUrl === 'string' ? baseUrl : '');
    const targets = Object.entries(toObject(paths)).flatMap(([pattern, replacements]) => {
      const [prefix = '', suffix] = pattern.split('*');
      const isMatch =
        suffix === undefined
          ? specifier === prefix
          : specifier.startsWith(prefix) && specifier.endsWith(suffix);
      const rest = specifier.slice(prefix.length, specifier.length - (suffix?.length ?? 0));
      return isMatch ? toStrings(replacements).map((target) => target.replace('*', () => rest)) : [];
    });
    const inherited = toStrings(config.extends).flatMap((parent) =>
      this.#applyConfig(
        joinPath(folder, parent.replace(/(?:\.json)?$/, '.json')),
        specifier,
        importer,
        depth + 1,
      ),
    );
    if (baseUrl !== undefined || !this.isDependency(specifier, importer)) targets.push(specifier);
    return [...targets.map((target) => joinPath(base, target)), ...inherited];
  }

  /**
   * Returns the paths from `exports`, then from `main`, and then the conventional ones. The entry point of a
   * package is usually build output, so all candidates in `src` come first.
   */
  findInPackages(specifier: string, importer: string): readonly string[] {
    const target = this.#findPackage(specifier, importer);
    if (target === undefined) return [];
    const { conventional, exported, main, types, toPath } = target;
    const declared = [...listTargets(exported, usualConditions), ...main];
    const sources = [...declared, conventional].map(toSourceEntry);
    const isCompiled = this.#hasSource(toPath(conventional));
    const isOutput = (entry: string): boolean => isCompiled && /\.[cm]?js$/.test(entry);
    const programs = declared.filter((entry) => !isOutput(entry));
    const typeEntries = types.flatMap((entry) => [toSourceEntry(entry), entry]);
    return [...sources, ...programs, conventional, ...declared.filter(isOutput), ...typeEntries].map(toPath);
  }

  /** Returns true if the module at `path`, which has no extension, is written in TypeScript. */
  #hasSource(path: string): boolean {
    const hasSource =
      this.#hasSourceByPath.get(path) ??
      sourceSuffixes.some((suffix) => this.#files.read(path + suffix) !== undefined);
    this.#hasSourceByPath.set(path, hasSource);
    return hasSource;
  }

  /** The search for a type takes the first file that exists, and an index usually exports all types. */
  #findTypesInPackages(specifier: string, importer: string): readonly string[] {
    const target = this.#findPackage(specifier, importer);
    if (target === undefined) return [];
    const { conventional, exported, main, types, toPath } = target;
    return [conventional, ...listTargets(exported, ['types', ...usualConditions]), ...types, ...main]
      .map((entry) => entry.replace(/\.d\.ts$/, ''))
      .flatMap((entry) => [toSourceEntry(entry), entry].map(toPath));
  }

  #findPackage(specifier: string, importer: string): PackageTarget | undefined {
    const manifests = this.#files.findFiles(importer, /(?:^|\/)package\.json$/).slice(0, maxPackages);
    const packages = manifests.flatMap((path) => {
      const { name, types, main, exports } = this.#readJson(path) ?? {};
      const isMatch = typeof name === 'string' && `${specifier}/`.startsWith(`${name}/`);
      return isMatch ? [{ path, name, types, main, exports }] : [];
    });
    const [nearest] = nearestFiles(importer, packages);
    if (nearest === undefined) return undefined;
    const subpath = specifier.slice(nearest.name.length + 1);
    return {
      conventional: subpath || 'index',
      exported: selectExport(nearest.exports, subpath),
      main: subpath === '' ? toStrings(nearest.main) : [],
      types: subpath === '' ? toStrings(nearest.types) : [],
      toPath: (entry) => joinPath(nearest.path, `../${entry}`),
    };
  }

  #readJson(path: string): JsonObject | undefined {
    if (!this.#configs.has(path)) {
      const text = this.#files.read(path);
      this.#configs.set(path, text === undefined ? undefined : toObject(parse(text)));
    }
    return this.#configs.get(path);
  }
}

function toSourceEntry(entry: string): string {
  return `src/${entry.replace(/^(?:\.\/)?(?:(?:dist|build|lib|src)\/)?/, '')}`;
}

/** Returns the entry of `exports` for a subpath. Patterns such as `./*` are not expanded. */
function selectExport(exports: unknown, subpath: string): unknown {
  const entries = toObject(exports);
  if (subpath === '') return entries['.'] ?? exports;
  // The linter removes the extension from a specifier.
  return entries[`./${subpath}`] ?? entries[`./${subpath}.js`];
}

/** Returns the paths of an entry of `exports`. As in Node, the order of its keys is their priority. */
function listTargets(entry: unknown, conditions: readonly string[], depth = 0): readonly string[] {
  if (typeof entry === 'string') return [entry];
  if (depth > maxConditionDepth) return [];
  return Object.entries(toObject(entry))
    .filter(([key]) => Array.isArray(entry) || conditions.includes(key))
    .flatMap(([, target]) => listTargets(target, conditions, depth + 1));
}

function toObject(value: unknown): JsonObject {
  return typeof value === 'object' && value !== null ? (value as JsonObject) : {};
}

function toStrings(value: unknown): readonly string[] {
  return [value].flat().filter((item) => typeof item === 'string');
}
