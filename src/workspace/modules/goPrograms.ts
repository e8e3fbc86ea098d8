/**
 * Splits a Go module into its programs. One module often builds several services, such as `cmd/api` and
 * `cmd/worker`, whose code is in packages below `internal`.
 */
import { join, posix } from 'node:path';
import { addTo } from '../../base/multimap.ts';
import { isTestPath } from '../../base/projectPaths.ts';
import type { LocatedUse } from '../analysis/locatedName.ts';
import { readText } from '../analysis/nameOrigins.ts';
import type { FileRecord, SourceFile } from '../analysis/sourceFile.ts';

/** The folder of a package, and the folder of the only program that contains it. */
export type ProgramPackage = readonly [packageFolder: string, programFolder: string];

interface GoModule {
  readonly folder: string;
  /** The prefix of the import paths of the module's packages. */
  readonly importPath: string;
}

interface GoHeader {
  readonly isMain: boolean;
  readonly imports: readonly string[];
}

/** A record is replaced when its file changes, so later scans do not read unchanged files again. */
const headersByRecord = new WeakMap<FileRecord, GoHeader>();

/**
 * Returns the packages of the modules in which several programs use topics. A package that programs share is
 * omitted. All paths are relative to `root`.
 */
export function findProgramPackages(
  root: string,
  files: readonly SourceFile[],
  projects: readonly string[],
  uses: readonly LocatedUse[],
): readonly ProgramPackage[] {
  const usingFolders = new Set(uses.filter(isGoCode).map(({ path }) => posix.dirname(path)));
  if (usingFolders.size < 2) return [];
  const goFiles = files.filter(isGoCode);
  const packages = new Map<string, SourceFile[]>();
  for (const file of goFiles) addTo(packages, posix.dirname(file.path), file);
  const programsByModule = new Map<string, string[]>();
  const projectSet = new Set(projects);
  for (const [folder, sources] of packages) {
    if (isProgram(sources, usingFolders.has(folder)))
      addTo(programsByModule, findProject(folder, projectSet), folder);
  }
  return [...programsByModule].flatMap(([folder, programs]) => {
    if (programs.length < 2) return [];
    const importPath = /^module\s+(\S+)/m.exec(readText(join(root, folder, 'go.mod')))?.[1] ?? '';
    const owned = listOwnedPackages({ folder, importPath }, programs, packages);
    const users = new Set(owned.filter(([path]) => usingFolders.has(path)).map(([, program]) => program));
    return users.size < 2 ? [] : owned.filter(([, program]) => users.has(program));
  });
}

function isGoCode({ path }: { readonly path: string }): boolean {
  return path.endsWith('.go') && !isTestPath(path);
}

/** Reads only the packages that are likely to be programs, because a module may have thousands of files. */
function isProgram(sources: readonly SourceFile[], usesTopics: boolean): boolean {
  if (sources.some(({ path }) => posix.basename(path) === 'main.go')) return true;
  const isLikely = usesTopics || sources.some(({ path }) => /(?:^|\/)cmd\//.test(path));
  return isLikely && sources.every((file) => readHeader(file).isMain);
}

function findProject(packageFolder: string, projects: ReadonlySet<string>): string {
  let folder = packageFolder;
  while (folder !== '.' && !projects.has(folder)) folder = posix.dirname(folder);
  return folder;
}

/** Returns the packages that exactly one program imports, directly or through other packages. */
function listOwnedPackages(
  module: GoModule,
  programs: readonly string[],
  packages: ReadonlyMap<string, readonly SourceFile[]>,
): readonly ProgramPackage[] {
  const importers = new Map<string, string[]>();
  for (const program of programs) {
    // The loop also visits the folders that it adds.
    const folders = new Set([program]);
    for (const folder of folders) {
      addTo(importers, folder, program);
      for (const path of (packages.get(folder) ?? []).flatMap((file) => readHeader(file).imports)) {
        if (!`${path}/`.startsWith(`${module.importPath}/`)) continue;
        folders.add(posix.join(module.folder, path.slice(module.importPath.length)));
      }
    }
  }
  return [...importers].flatMap(([folder, [program, other]]) =>
    program === undefined || other !== undefined ? [] : [[folder, program] as const],
  );
}

function readHeader(file: SourceFile): GoHeader {
  const cached = headersByRecord.get(file.record);
  if (cached !== undefined) return cached;
  const [text = ''] = file.readText().split(/^(?:func|type|var|const)\b/m, 1);
  const lines = text.matchAll(/^[ \t]*(?:import[ \t(]+)?(?:[\w.]+[ \t]+)?"([^"\n]+)"/gm);
  const header = {
    isMain: /^package\s+main\b/m.test(text),
    imports: [...lines].map(([, path = '']) => path),
  };
  headersByRecord.set(file.record, header);
  return header;
}
