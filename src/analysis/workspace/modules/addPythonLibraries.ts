/** Finds the folders of shared Python code that a service copies into its image, or installs by path. */
import { posix } from 'node:path';
import type { BuildFiles } from './buildFiles.ts';
import { containsFolder, findEnclosingFolder, listReachable, type Module } from './moduleGraph.ts';
import type { ModuleSource } from './moduleSources.ts';

export function addPythonLibraries(
  build: BuildFiles,
  files: readonly ModuleSource[],
  modules: readonly Module[],
): readonly Module[] {
  const paths = files.filter(({ family }) => family === 'python').map(({ path }) => path);
  const folders = new Set(paths.map(posix.dirname).flatMap(listAncestors));
  const byFolder = new Map(modules.map((module) => [module.folder, module]));
  const libraries = new Set<string>();
  for (const [folder, module] of byFolder) {
    if (!folders.has(folder)) continue;
    // Docker's build context is not in the Dockerfile, so the nearest match counts.
    const shared = listIncludedPaths(build, folder)
      .map((path) => listAncestors(folder).map((context) => posix.join(context, path, '.')))
      .flatMap((candidates) => candidates.find((candidate) => folders.has(candidate)) ?? [])
      .filter((other) => !containsFolder(folder, other) && !containsFolder(other, folder));
    byFolder.set(folder, { ...module, dependencies: [...module.dependencies, ...shared] });
    for (const library of shared) libraries.add(library);
  }
  for (const folder of libraries) {
    const project = findEnclosingFolder(folder, byFolder);
    // A part of another service stays in that service.
    if (!byFolder.has(folder) && build.has(project, 'Dockerfile')) continue;
    const dependencies = byFolder.get(folder)?.dependencies ?? [];
    byFolder.set(folder, { folder, dependencies, isApplication: () => build.has(folder, 'Dockerfile') });
  }
  return [...byFolder.values()];
}

function listIncludedPaths(build: BuildFiles, folder: string): readonly string[] {
  const read = (name: string): string => build.read(posix.join(folder, name)).replaceAll(/#.*/g, '');
  const copies = read('Dockerfile').match(/^(?:COPY|ADD) (?!.*--from).*/gim) ?? [];
  return [
    ...copies.flatMap((line) => line.match(/[^\s",[\]]+/g)?.slice(1, -1) ?? []),
    ...(read('requirements.txt').match(/\.\.\/[\w./-]+/g) ?? []),
    // The settings of tools also contain paths, which are not dependencies.
    ...(read('pyproject.toml').match(/(?<=\bpath ?= ?["']|(?:@ ?|file:)\S{0,40})\.\.\/[\w./-]+/g) ?? []),
  ];
}

function listAncestors(folder: string): readonly string[] {
  return listReachable(folder, (child) => [posix.dirname(child)]);
}
