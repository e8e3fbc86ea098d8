/**
 * Splits a Go module into its programs. One module often builds several services, such as `cmd/api` and
 * `cmd/worker`, whose code is in packages below `internal`.
 */
import { posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import type { BuildFiles } from './buildFiles.ts';
import { findReference } from './findReference.ts';
import { readModulePath } from './goImportPaths.ts';
import { readGoOutline } from './goOutline.ts';
import { containsFolder, findEnclosingFolder, listReachable, type Module } from './moduleGraph.ts';
import { groupSources, type ModuleSource } from './moduleSources.ts';

export function readGoModules(
  build: BuildFiles,
  files: readonly ModuleSource[],
  usingPaths: readonly string[],
): readonly Module[] {
  const usingFolders = new Set(usingPaths.filter((path) => path.endsWith('.go')).map(posix.dirname));
  if (usingFolders.size === 0) return [];
  const listSources = groupSources(
    files.filter(({ family }) => family === 'go'),
    build.projects,
  );
  const usingProjects = [...usingFolders].map((folder) => findEnclosingFolder(`${folder}/*`, build.projects));
  const roots = new Set([...usingProjects, ...build.list(/^go\.mod$/).map(posix.dirname)]);
  const manifests = [...roots].map((folder) => {
    const text = build.read(posix.join(folder, 'go.mod'));
    return {
      folder,
      importPath: readModulePath(text),
      words: new Set(text.match(/\S+/g)),
    };
  });
  return manifests.flatMap(({ folder, importPath, words }) => {
    const packages = Map.groupBy(listSources(folder), (file) => posix.dirname(file.path));
    const programs = [...packages]
      .filter(([path, sources]) => isProgram(sources, usingFolders.has(path)))
      .map(([path]) => path);
    const required = manifests.filter(
      (other) => other.importPath !== importPath && words.has(other.importPath),
    );
    const module = {
      folder,
      dependencies: required.map((other) => other.folder),
      isApplication: () => programs.length > 0,
    };
    const usingFiles = listSources(folder).filter(({ path }) => usingPaths.includes(path));
    if (programs.length < 2 || usingFiles.length < 2) return [module];
    const listImports = (path: string): readonly string[] =>
      (packages.get(path) ?? [])
        .flatMap((file) => readGoOutline(file).imports)
        .filter((imported) => `${imported}/`.startsWith(`${importPath}/`))
        .map((imported) => posix.join(folder, imported.slice(importPath.length)));
    const packagesByProgram = new Map(programs.map((path) => [path, listReachable(path, listImports)]));
    const listUsers = (file: ModuleSource): readonly string[] => {
      const importers = [...packagesByProgram].filter(([, paths]) =>
        paths.includes(posix.dirname(file.path)),
      );
      return importers
        .filter(([program, paths]) => {
          const code = paths.flatMap((path) => packages.get(path) ?? []);
          return (
            importers.length === 1 ||
            findReference(file, code, (path) => posix.dirname(path) === program) !== 'inactive'
          );
        })
        .map(([program]) => program);
    };
    const owners = new Set(
      usingFiles
        .map(listUsers)
        .filter(({ length }) => length === 1)
        .flat(),
    );
    return owners.size < 2 ? [module] : splitModule(module, packagesByProgram, owners);
  });
}

/** @param owners the programs that use topics in files that they do not share */
function splitModule(
  module: Module,
  packagesByProgram: ReadonlyMap<string, readonly string[]>,
  owners: ReadonlySet<string>,
): readonly Module[] {
  const importers = new Map<string, string[]>();
  for (const [program, packages] of packagesByProgram)
    for (const path of packages) addTo(importers, path, program);
  const programs = [...packagesByProgram].map(([program, packages]): Module => {
    // The service of `shelf/cmd` or `shelf/cmd/server` is `shelf`, unless that folder has further services.
    const parent = program.replace(/\/cmd(?:\/[^/]+)?$/, '');
    const isShared =
      parent === module.folder ||
      [...owners].some((other) => other !== program && containsFolder(parent, other));
    const folder = isShared || !owners.has(program) ? program : parent;
    const libraries = packages.filter(
      (path) => !containsFolder(folder, path) || importers.get(path)?.length !== 1,
    );
    return { folder, dependencies: [...libraries, ...module.dependencies], isApplication: () => true };
  });
  const libraries = programs
    .flatMap(({ dependencies }) => dependencies)
    .filter((path) => importers.has(path));
  return [
    ...[module.folder, ...libraries].map((folder) => ({
      folder,
      dependencies: [],
      isApplication: () => false,
    })),
    ...programs,
  ];
}

/** Reads only the packages that are likely to be programs, because a module may have thousands of files. */
function isProgram(sources: readonly ModuleSource[], usesTopics: boolean): boolean {
  if (sources.some(({ path }) => posix.basename(path) === 'main.go')) return true;
  const isLikely = usesTopics || sources.some(({ path }) => /(?:^|\/)cmd\//.test(path));
  return isLikely && sources.every((file) => readGoOutline(file).isMain);
}
