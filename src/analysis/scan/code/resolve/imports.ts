/**
 * Resolves a symbol to the files that declare it, through imports or a shared package. Module syntax differs
 * between languages, but a module is always a file path or a package name, optionally followed by symbol
 * names.
 */
import { nearestFiles } from '../../../../base/files/projectPaths.ts';
import type { Import } from '../program.ts';
import { type LanguageFamily, type Outline, toModuleParts } from './outline.ts';

/** The properties of a file that determine which symbols it can see. */
export interface ImportContext {
  readonly path: string;
  readonly family: LanguageFamily;
  readonly package: string | undefined;
  readonly imports: readonly Import[];
}

/** An index of the symbols that each file in a folder may declare. */
export interface OutlineIndex {
  /** Returns the files of the language family that may declare the name. */
  findDeclaring(name: string, family: LanguageFamily): readonly Outline[];
  /** Returns the files of the language family that re-export symbols of other files. */
  findReExporting(family: LanguageFamily): readonly Outline[];
  /** Returns the possible paths of an import, according to `tsconfig.json`, `package.json` or `go.mod`. */
  expandAlias(specifier: string, importer: string): readonly string[];
}

/** The file that declares a symbol, and the symbol's qualified name there: `ORDERS` or `Topics.ORDERS`. */
export interface SymbolLocation {
  readonly path: string;
  /**
   * The parts of the qualified name. Empty if the symbol is the module or package itself. In that case, the
   * file declares the members of the symbol.
   */
  readonly names: readonly string[];
}

/** The result of `expandAlias` for a package from a registry. Its files are not part of the project. */
export const installedPackage = 'npm:';

const maxBarrelDepth = 4;
const familiesWithPackageScope: ReadonlySet<LanguageFamily> = new Set(['jvm', 'go', 'csharp', 'php']);

/**
 * Returns the nearest files that may declare a symbol.
 * @param memberName the member that follows the name, such as `ORDERS` in `Topics.ORDERS`
 */
export function resolveSymbol(
  name: string,
  memberName: string | undefined,
  importer: ImportContext,
  outlines: OutlineIndex,
): readonly SymbolLocation[] {
  const imported = importer.imports.flatMap(({ module, local }) => {
    if (local === name && module === 'django.conf.settings')
      return resolveDjangoSetting(memberName, importer, outlines);
    if (local === name) return resolveImport(module, memberName, importer, outlines);
    // A wildcard import makes all names of the module visible.
    return local === undefined
      ? findInModule(splitModule(module, importer), name, [name], importer, outlines)
      : [];
  });
  const candidates = imported.length > 0 ? imported : resolveWithoutImport(name, importer, outlines);
  const seen = new Set<string>([importer.path]);
  // Several services of a repository may have a module or a package of the same name.
  return nearestFiles(
    importer.path,
    candidates.filter(({ path }) => !seen.has(path) && seen.add(path)),
  );
}

/**
 * Returns the classes that may have a member because of `import static Topics.*` or `using static Topics`.
 * Outlines do not list members, so the caller must check each class.
 */
export function findStaticImports(
  name: string,
  importer: ImportContext,
  outlines: OutlineIndex,
): readonly SymbolLocation[] {
  if (importer.family !== 'jvm' && importer.family !== 'csharp') return [];
  return importer.imports
    .filter(({ module, local }) => local === undefined && /\.[A-Z]\w*$/.test(module))
    .flatMap(({ module }) =>
      nearestFiles(importer.path, resolveImport(`${module}.${name}`, undefined, importer, outlines)),
    )
    .filter(({ path }) => path !== importer.path);
}

/** Django's `settings` object has the variables of `settings.py`, or of the files in a `settings` folder. */
function resolveDjangoSetting(
  name: string | undefined,
  importer: ImportContext,
  outlines: OutlineIndex,
): readonly SymbolLocation[] {
  return outlines
    .findDeclaring(name ?? '', importer.family)
    .filter(({ module }) => module.slice(-2).includes('settings'))
    .map(({ path }) => ({ path, names: [] }));
}

/**
 * Finds a symbol that needs no import, because it is in the same package or the language has only global
 * names.
 */
function resolveWithoutImport(
  name: string,
  importer: ImportContext,
  outlines: OutlineIndex,
): readonly SymbolLocation[] {
  const isVisible = (other: Outline): boolean => {
    if (importer.family === 'ruby') return true;
    if (!familiesWithPackageScope.has(importer.family)) return false;
    if (importer.family === 'go') return getFolder(other.path) === getFolder(importer.path);
    const isOuterNamespace =
      importer.family === 'csharp' && importer.package?.startsWith(`${other.package}.`) === true;
    return other.package === importer.package || isOuterNamespace;
  };
  const declaring = outlines.findDeclaring(name, importer.family);
  const visible = declaring.filter(isVisible);
  // A global `using` in another C# file may import the namespace, so a unique declaration is accepted without
  // an import.
  const matches =
    visible.length === 0 && importer.family === 'csharp' && declaring.length === 1 ? declaring : visible;
  return matches.map(({ path }) => ({ path, names: [name] }));
}

/** Resolves an import, which may refer to a whole module, a symbol in it, or a member of such a symbol. */
function resolveImport(
  module: string,
  memberName: string | undefined,
  importer: ImportContext,
  outlines: OutlineIndex,
): readonly SymbolLocation[] {
  const parts = splitModule(module, importer);
  const [lastPart = '', owner = ''] = parts.toReversed();
  return [
    ...findInModule(parts.slice(0, -1), lastPart, [lastPart], importer, outlines),
    ...(memberName === undefined ? [] : findInModule(parts, memberName, [], importer, outlines)),
    ...findInModule(parts.slice(0, -2), owner, [owner, lastPart], importer, outlines),
  ];
}

/** Returns the nearest files of a JavaScript module that may declare a name. */
export function findExporters(
  specifier: string,
  name: string,
  importer: ImportContext,
  outlines: OutlineIndex,
): readonly string[] {
  const files = findInModule(splitModule(specifier, importer), name, [], importer, outlines);
  return nearestFiles(importer.path, files).map(({ path }) => path);
}

function findInModule(
  moduleParts: readonly string[],
  name: string,
  names: readonly string[],
  importer: ImportContext,
  outlines: OutlineIndex,
): readonly SymbolLocation[] {
  if (moduleParts.length === 0) return [];
  const declaring = outlines.findDeclaring(name, importer.family);
  if (declaring.length === 0) return [];
  const goFolders =
    importer.family === 'go' ? outlines.expandAlias(moduleParts.join('/'), importer.path) : [];
  if (goFolders.length > 0)
    return declaring
      .filter(({ path }) => goFolders.includes(getFolder(path) || '.'))
      .map(({ path }) => ({ path, names }));
  const mayBeAlias = importer.family === 'javascript' && moduleParts[0] !== '';
  const targets = mayBeAlias ? outlines.expandAlias(moduleParts.join('/'), importer.path) : [];
  const barrels = outlines.findReExporting(importer.family);
  for (const parts of [
    ...targets.map((target) => ['', ...toModuleParts(target.replace(/(?:\.[cm]?[jt]sx?)?$/, '.ts'))]),
    moduleParts,
  ]) {
    if (parts === moduleParts && targets.includes(installedPackage)) break;
    const files = filterExported(parts, declaring, barrels);
    if (files.length > 0) return files.map(({ path }) => ({ path, names }));
  }
  return [];
}

/** Returns the files that belong to a module, or that it re-exports through barrel files. */
function filterExported(
  moduleParts: readonly string[],
  files: readonly Outline[],
  barrels: readonly Outline[],
): readonly Outline[] {
  let modules = [moduleParts];
  const isIncluded = (file: Outline): boolean => modules.some((parts) => matchesModule(parts, file));
  for (let depth = 0; depth < maxBarrelDepth; depth++) {
    const previousCount = modules.length;
    modules = [moduleParts, ...barrels.filter(isIncluded).flatMap(getReExportedModules)];
    const matches = files.filter(isIncluded);
    if (matches.length > 0 || modules.length === previousCount) return matches;
  }
  return [];
}

/**
 * Returns the modules that a barrel file such as `index.ts` re-exports. The last part of a path may be a
 * symbol name, so each path is returned with and without that part.
 */
function getReExportedModules(barrel: Outline): readonly (readonly string[])[] {
  return barrel.reExports.flatMap((module) => {
    const parts = splitModule(module, barrel);
    return parts.at(-1) === 'index' ? [parts] : [parts, parts.slice(0, -1)];
  });
}

/**
 * Splits a module name into parts. A relative module is resolved against the file's folder, and is marked by
 * an empty first part.
 */
function splitModule(
  module: string,
  { path, family }: Pick<ImportContext, 'path' | 'family'>,
): readonly string[] {
  const folder = getFolder(path);
  switch (family) {
    case 'go':
      return module.split('/');
    case 'javascript': {
      const parts = module.replace(/\.[cm]?[jt]sx?(?=$|\/)/, '').split('/');
      if (parts[0] === '.' || parts[0] === '..') return resolveRelative(folder, parts);
      return parts;
    }
    case 'python': {
      const dots = /^\.*/.exec(module)?.[0].length ?? 0;
      const parts = module.slice(dots).split('.');
      return dots === 0 ? parts : resolveRelative(folder, [...Array<string>(dots - 1).fill('..'), ...parts]);
    }
    case 'rust':
      return module.split('::').filter((part) => !/^(?:crate|self|super)$/.test(part));
    default:
      return module.split(/[.\\:]+/).filter((part) => part !== '' && part !== 'Companion');
  }
}

function resolveRelative(folder: string, parts: readonly string[]): readonly string[] {
  const resolved = folder === '' ? [] : folder.split('/');
  for (const part of parts) {
    if (part === '..') resolved.pop();
    else if (part !== '.' && part !== '') resolved.push(part);
  }
  return ['', ...resolved];
}

/**
 * Returns true if the module name in `parts` refers to the file or to its package. For a main file such as
 * `index.ts`, the name of the folder also matches.
 */
function matchesModule(parts: readonly string[], outline: Outline): boolean {
  const { module: file, family, package: packageName, path } = outline;
  const namesIndexFile =
    parts.length > 1 && parts.at(-1) === 'index' && /(?:^|\/)index\.[cm]?[jt]sx?$/.test(path);
  if (namesIndexFile && matchesModule(parts.slice(0, -1), outline)) return true;
  if (parts[0] === '') return parts.length === file.length + 1 && isSuffixOf(file, parts);
  if (family === 'go')
    return isSuffixOf(file.slice(0, -1), parts) && (file.length > 1 || packageName === parts.at(-1));
  if (packageName !== undefined) {
    const [requested, declared] = [parts.join('.'), packageName.replaceAll('\\', '.')];
    // A nested class is imported through the top-level class, which is named like the file.
    return requested === declared || (family === 'jvm' && requested === `${declared}.${file.at(-1)}`);
  }
  // A bundler may define these aliases for the source root.
  if (/^[@~#]$/.test(parts[0] ?? '')) return parts.length > 1 && isSuffixOf(parts.slice(1), file);
  return isSuffixOf(parts, file) || (family === 'javascript' && isInPackage(parts, path));
}

/**
 * Returns true if `parts` is a scoped package such as `@shop/topics`, and the file is in a folder with the
 * package's name (`topics`).
 */
function isInPackage(parts: readonly string[], path: string): boolean {
  const [scope = '', name = ''] = parts;
  return scope.startsWith('@') && scope.length > 1 && parts.length === 2 && `/${path}`.includes(`/${name}/`);
}

function isSuffixOf(suffix: readonly string[], parts: readonly string[]): boolean {
  if (suffix.length > parts.length) return false;
  return suffix.every((part, index) => part === parts[parts.length - suffix.length + index]);
}

function getFolder(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
