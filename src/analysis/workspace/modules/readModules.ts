/** Builds the module graph from the build layouts of a folder. */
import { posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath, nearestFiles } from '../../../base/files/projectPaths.ts';
import { isObject } from '../../../base/json/isObject.ts';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import { addPythonLibraries } from './addPythonLibraries.ts';
import type { BuildFiles } from './buildFiles.ts';
import { readGoModules } from './goModules.ts';
import { readJvmDependencies } from './jvmDependencies.ts';
import { findEnclosingFolder, type Module, ModuleGraph } from './moduleGraph.ts';
import { groupSources, type ModuleSource, mentions, mentionsName } from './moduleSources.ts';

const launchers = [
  'SpringApplication',
  'SpringApplicationBuilder',
  'runApplication(',
  'Micronaut',
  'Quarkus',
];
const applicationBuild = /quarkus-maven-plugin|["']io\.quarkus["']|<packaging>war/;
const disabledBootJar = /bootJar\W{1,40}(?:enabled|isEnabled)\W+false/;
const libraryName = /\b(?:commons?|shared|libs?|library|starter)\b[^/]*$/i;

export function readModules(
  build: BuildFiles,
  files: readonly ModuleSource[],
  uses: readonly { readonly path: string; readonly isConfiguration?: true }[],
): ModuleGraph {
  const codeUses = uses.filter(({ path, isConfiguration }) => !isConfiguration && !isTestPath(path));
  const usingPaths = [...new Set(codeUses.map(({ path }) => path))];
  const modules = [
    ...[...build.projects].map((folder) => ({ folder, dependencies: [], isApplication: () => true })),
    ...readNpmModules(build),
    ...build.list(/^nest-cli\.json$/).flatMap((path) => readNestModules(path, build, files)),
    ...build.list(/\.csproj$/).map((path) => readDotNetModule(path, build)),
    ...readGoModules(build, files, usingPaths),
    ...readJvmModules(build, files),
  ];
  const programs = readDockerPrograms(build, modules, usingPaths);
  return new ModuleGraph(addPythonLibraries(build, files, [...modules, ...programs]));
}

function readJvmModules(build: BuildFiles, files: readonly ModuleSource[]): readonly Module[] {
  const graph = readJvmDependencies(build, files);
  const libraries = new Set([...graph.values()].flat());
  const listSources = groupSources(files, new Set(graph.keys()));
  const isApplication = (folder: string): boolean => {
    const script = build.readJvmBuild(folder);
    if (!libraries.has(folder))
      return (
        applicationBuild.test(script) ||
        listSources(folder).some((file) => mentions(file, ['main(', 'SpringBootApplication']))
      );
    // A library from Spring Initializr often still has its generated main class.
    if (disabledBootJar.test(script)) return false;
    const looksLikeLibrary = script.includes('java-library') || libraryName.test(folder);
    if (looksLikeLibrary && !build.has(folder, 'Dockerfile')) return false;
    return listSources(folder).some((file) => mentions(file, ['main(']) && mentions(file, launchers));
  };
  return [...graph].map(([folder, dependencies]) => ({
    folder,
    dependencies,
    isApplication: () => isApplication(folder),
  }));
}

function readNpmModules(build: BuildFiles): readonly Module[] {
  const packages = build
    .list(/^package\.json$/)
    .map((path) => ({ path, json: parseObject(build.read(path)) }));
  const byName = new Map<unknown, { readonly path: string }[]>();
  for (const {
    path,
    json: { name },
  } of packages)
    addTo(byName, name, { path });
  return packages.map(({ path, json: { dependencies, scripts, main, exports } }) => {
    const folder = posix.dirname(path);
    const libraries = Object.keys(toObject(dependencies)).flatMap((name) =>
      nearestFiles(path, byName.get(name) ?? []),
    );
    return {
      folder,
      dependencies: libraries.map((library) => posix.dirname(library.path)),
      isApplication: () =>
        'start' in toObject(scripts) || build.has(folder, 'Dockerfile') || (main ?? exports) === undefined,
    };
  });
}

/** Nest declares no dependencies. Both an alias and a relative import contain the name of the library. */
function readNestModules(path: string, build: BuildFiles, files: readonly ModuleSource[]): readonly Module[] {
  const { projects } = parseObject(build.read(path));
  const types = new Map<string, unknown>();
  for (const { root, type } of Object.values(toObject(projects)).map(toObject))
    if (typeof root === 'string') types.set(posix.join(path, '..', root, '.'), type);
  const libraries = [...types.keys()].filter((folder) => types.get(folder) === 'library');
  if (libraries.length === types.size && types.size > 0) types.set(posix.dirname(path), 'application');
  const listSources = groupSources(files, new Set(types.keys()));
  return [...types].map(([folder, type]) => ({
    folder,
    dependencies: libraries.filter((library) =>
      listSources(folder).some((file) => mentionsName(file, posix.basename(library))),
    ),
    isApplication: () => type !== 'library',
  }));
}

function readDotNetModule(path: string, build: BuildFiles): Module {
  const text = build
    .read(path)
    .replaceAll(/<!--.*?-->/gs, '')
    .replaceAll('\\', '/');
  // An Aspire host starts the projects that it refers to. It does not contain their code.
  const references = /Aspire[\w.]*Host\b/.test(text)
    ? []
    : [...text.matchAll(/<ProjectReference\s+Include="([^"]+)"/g)];
  return {
    folder: posix.dirname(path),
    dependencies: references.map(([, target = '']) => posix.join(path, '..', target, '..')),
    isApplication: () => !isTestPath(path) && /Sdk\.(?:Web|Worker)|<OutputType>\w*Exe/i.test(text),
  };
}

/** Finds the programs that have a Dockerfile but no manifest, which is common in Python. */
function readDockerPrograms(
  build: BuildFiles,
  modules: readonly Module[],
  usingPaths: readonly string[],
): readonly Module[] {
  const known = new Set(['.', ...modules.map(({ folder }) => folder)]);
  const folders = new Set([...known, ...build.list(/^Dockerfile$/).map(posix.dirname)]);
  const byProject = new Map<string, string[]>();
  for (const folder of new Set(usingPaths.map((path) => findEnclosingFolder(path, folders))))
    if (!known.has(folder)) addTo(byProject, findEnclosingFolder(folder, known), folder);
  return [...byProject].flatMap(([project, programs]): readonly Module[] => {
    if (programs.length === 1 && modules.some(({ folder }) => folder === project)) return [];
    return [
      { folder: project, dependencies: [], isApplication: () => build.has(project, 'Dockerfile') },
      ...programs.map((folder) => ({ folder, dependencies: [project], isApplication: () => true })),
    ];
  });
}

/** An invalid manifest declares nothing, so its folder remains a service of its own. */
function parseObject(json: string): Readonly<Record<string, unknown>> {
  return toObject(tryParseJson(json));
}

function toObject(value: unknown): Readonly<Record<string, unknown>> {
  return isObject(value) ? value : {};
}
