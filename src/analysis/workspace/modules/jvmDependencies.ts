/**
 * Reads the run-time dependencies between the Gradle and Maven modules of a folder. Build scripts are not
 * executed, so a dependency in a loop or a condition counts only for the modules that import the library.
 */
import { posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import { nearestFiles } from '../../../base/files/projectPaths.ts';
import type { BuildFiles } from './buildFiles.ts';
import { containsFolder, findEnclosingFolder, listReachable } from './moduleGraph.ts';
import { groupSources, importsClass, type ModuleSource } from './moduleSources.ts';

interface Coordinates {
  readonly name: string;
  /** Undefined if it is not a literal. */
  readonly group?: string | undefined;
}

interface Artifact extends Coordinates {
  /** The module's folder. */
  readonly path: string;
  readonly dependencies: (Coordinates | string)[];
  /** The dependencies that a loop, a condition or a Maven profile may add. */
  readonly possibleDependencies: Set<Coordinates | string>;
  readonly parent?: Coordinates;
}

const unusedPomSections = /<!--.*?-->|<(dependencyManagement|build|exclusions|reporting)>.*?<\/\1>/gs;
const stringOrComment = /("[^"\n]*"|'[^'\n]*')|\/\/.*|\/\*[\s\S]*?\*\//g;
const include = /\binclude\b[\s(]*((?:["'][^"'\n]+["'][\s,]*)+)/g;
const projectProperty = /[pP]roject\(["']([^"']+)["']\)[?!]*\.(name|projectDir)\s*=[^"'\n]*["']([^"']+)/g;
const gradleToken =
  /\bproject\(["']([^"']+)["']\)\s*\{|\b((?:sub|all)projects\s*\{)|\b(?:api|implementation|compile|runtimeOnly)\b["']?[ (]\s*((?:,\s*\n|\$\{[^}\n]*\}|[^\n;{}])+)|\bdependencies\s*\{|[{}]/g;
const appliedScript =
  /\b(?:id|apply[ (]+(?:plugin|from)\s*[:=][^"'\n]{0,40})[ (]*["']([^"'\n]+)["'](?![) ]*apply false)|`([\w.-]+)`/g;
const gradleDependency =
  /\bproject\s*\((?:mapOf\("path" to|path\s*[:=])?\s*["']([^"']+)|\bprojects\.([\w.]+)|["']([\w.-]+):([\w.-]+)/g;

/** Returns the folders of the direct dependencies, by the folder of each module. */
export function readJvmDependencies(
  build: BuildFiles,
  files: readonly ModuleSource[],
): ReadonlyMap<string, readonly string[]> {
  const poms = build.list(/^pom\.xml$/).map((path) => readPom(path, build));
  const artifacts = [...poms, ...readGradleBuilds(build)];
  const byName = Map.groupBy(artifacts, (artifact) => artifact.name);
  const find = ({ name, group }: Coordinates, from: Artifact): readonly Artifact[] => {
    const matches = (byName.get(name) ?? []).filter(
      (other) => !group || !other.group || other.group === group,
    );
    const nearest = nearestFiles(`${from.path}/`, matches);
    return new Set(nearest.map(({ path }) => path)).size === 1 ? nearest : [];
  };
  const listSources = groupSources(files, new Set(artifacts.map(({ path }) => path)));
  const result = new Map<string, readonly string[]>();
  for (const artifact of artifacts) {
    const toFolders = (target: Coordinates | string): readonly string[] =>
      typeof target === 'string' ? [target] : find(target, artifact).map(({ path }) => path);
    const withParents = listReachable(artifact, (child) => child.parent && find(child.parent, child));
    const imported = withParents
      .flatMap(({ possibleDependencies }) => [...possibleDependencies])
      .flatMap(toFolders)
      .filter((library) => importsClass(listSources(artifact.path), listSources(library)));
    const folders = withParents
      .flatMap(({ dependencies }) => dependencies)
      .flatMap(toFolders)
      .concat(imported)
      .filter((folder) => folder !== artifact.path);
    result.set(artifact.path, [...(result.get(artifact.path) ?? []), ...folders]);
  }
  return result;
}

function readPom(path: string, build: BuildFiles): Artifact {
  const pom = build.read(path).replace(unusedPomSections, '');
  const profiles = /<profiles>.*<\/profiles>/s.exec(pom)?.[0] ?? '';
  const text = pom.replace(profiles, '');
  const parent = readCoordinates(/<parent>.*?<\/parent>/s.exec(text)?.[0] ?? '');
  const { name, group = parent.group } = readCoordinates(
    text.replace(/<(parent|dependencies)>.*?<\/\1>/gs, ''),
  );
  const defaultProfiles = profiles
    .split(/<\/profile>\s*<profile>/)
    .filter((xml) => /<activeByDefault>\s*true/.test(xml));
  const dependencies = [text, ...defaultProfiles].flatMap(readPomDependencies);
  const possibleDependencies = new Set(readPomDependencies(profiles));
  return { path: posix.dirname(path), name: name || path, group, parent, dependencies, possibleDependencies };
}

function readPomDependencies(xml: string): readonly Coordinates[] {
  return (xml.match(/<dependency>.*?<\/dependency>/gs) ?? [])
    .filter((dependency) => !/<scope>\s*test/.test(dependency))
    .map(readCoordinates);
}

function readCoordinates(xml: string): Coordinates {
  return {
    name: /<artifactId>\s*([^<\s]+)/.exec(xml)?.[1] ?? '',
    group: /<groupId>\s*([\w.-]+)\s*</.exec(xml)?.[1],
  };
}

function readGradleBuilds(build: BuildFiles): readonly Artifact[] {
  const read = (path: string): string => build.read(path).replace(stringOrComment, '$1');
  const readAll = (name: RegExp) =>
    new Map(build.list(name).map((path) => [posix.dirname(path), read(path)]));
  const scripts = readAll(/^build\.gradle/);
  const settings = readAll(/^settings\.gradle/);
  const builds = new Map([...settings].map(([root, text]) => [root, readProjectFolders(root, text)]));
  const included = [...builds.values()].flatMap((projects) => [...projects.values()]);
  const artifacts = new Map<string, Artifact>();
  for (const path of new Set([...scripts.keys(), ...included])) {
    const name = /rootProject\.name\s*=\s*["']([^"']+)/.exec(settings.get(path) ?? '')?.[1];
    const ownAndRoot = `${scripts.get(path)}\n${scripts.get(findEnclosingFolder(path, builds))}`;
    const group = /^[ \t]*group[ =]+["']([\w.-]+)["']/m.exec(ownAndRoot)?.[1];
    artifacts.set(path, {
      path,
      name: name ?? posix.basename(path),
      group,
      dependencies: [],
      possibleDependencies: new Set(),
    });
  }
  const plugins = new Map<string, { readonly path: string; readonly text: string }[]>();
  for (const path of build.list(/(?<!^build|^settings)\.gradle/))
    addTo(plugins, toPluginId(path), { path, text: read(path) });
  for (const [folder, script] of scripts) {
    // A generated module often has a leftover settings file, so the enclosing builds are searched too.
    const roots = listReachable(folder, (inner) => [findEnclosingFolder(inner, builds)]);
    const findProject = (name: string): readonly string[] =>
      roots
        .filter((root) => builds.has(root) || root === '.' || !name.startsWith(':'))
        .map((root) => builds.get(root)?.get(toProjectKey(name)) ?? posix.join(root, ...name.split(':')))
        .filter((path) => artifacts.has(path))
        .slice(0, 1);
    const listApplied = (text: string): readonly string[] =>
      [...text.matchAll(appliedScript)]
        .flatMap(([, name, accessor = '']) =>
          nearestFiles(`${folder}/`, plugins.get(toPluginId(name ?? accessor)) ?? []),
        )
        .map((plugin) => plugin.text);
    for (const text of listReachable(script, listApplied))
      addGradleDependencies(folder, text, artifacts, findProject);
  }
  return [...artifacts.values()];
}

/** The ID of a convention plugin is the name of its script. */
function toPluginId(path: string): string {
  return posix.basename(path).replace(/\.gradle(?:\.kts)?$/, '');
}

/** Returns the folders of a build's projects, by `toProjectKey`. */
function readProjectFolders(root: string, settings: string): ReadonlyMap<string, string> {
  const folders = new Map<string, string>();
  for (const [, list = ''] of settings.matchAll(include)) {
    for (const name of list.match(/[^"',\s]+/g) ?? [])
      folders.set(toProjectKey(name), posix.join(root, ...name.split(':')));
  }
  for (const [, name = '', property, value = ''] of settings.matchAll(projectProperty)) {
    const key = toProjectKey(name);
    const folder = folders.get(key);
    if (property === 'projectDir') folders.set(key, posix.join(root, value.replace(/^\$[^/]+/, ''), '.'));
    else if (folder !== undefined) folders.set(key.replace(/[^:]*$/, toProjectKey(value)), folder);
  }
  return folders;
}

/** Gives `:libs:event-bus` and its type-safe accessor `libs.eventBus` the same key. */
function toProjectKey(name: string): string {
  return name
    .replaceAll(/^:|[-_]/g, '')
    .replaceAll('.', ':')
    .toLowerCase();
}

function addGradleDependencies(
  folder: string,
  script: string,
  artifacts: ReadonlyMap<string, Artifact>,
  findProject: (name: string) => readonly string[],
): void {
  const listProjects = (): readonly string[] =>
    [...artifacts.keys()].filter((path) => containsFolder(folder, path));
  const undecided = new Set<string>();
  // The projects that each open block certainly configures.
  const blocks: (readonly string[])[] = [[folder]];
  for (const [token, project, subprojects, notation] of script.matchAll(gradleToken)) {
    const owners = blocks.at(-1) ?? [];
    if (notation !== undefined) {
      for (const [, path, accessor, group, name] of notation.matchAll(gradleDependency)) {
        const projects = name === undefined ? findProject(path ?? accessor ?? '') : [];
        if (owners.length === 0) for (const target of projects) undecided.add(target);
        const targets = name === undefined ? projects : [{ group, name }];
        for (const owner of owners) artifacts.get(owner)?.dependencies.push(...targets);
      }
    } else if (project !== undefined) blocks.push(findProject(project));
    else if (subprojects !== undefined)
      blocks.push(listProjects().filter((path) => path !== folder || token.startsWith('all')));
    else if (token === '}') blocks.pop();
    else blocks.push(token === '{' ? [] : owners);
  }
  for (const target of undecided)
    for (const owner of listProjects()) artifacts.get(owner)?.possibleDependencies.add(target);
}
