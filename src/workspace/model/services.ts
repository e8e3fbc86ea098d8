/**
 * Maps files to services. A file belongs to the nearest ancestor folder that contains a build manifest,
 * unless it is part of one of several programs in a Go module.
 */

const manifestNames: ReadonlySet<string> = new Set([
  'package.json',
  'project.json',
  'pom.xml',
  'build.gradle',
  'build.gradle.kts',
  'go.mod',
  'pyproject.toml',
  'requirements.txt',
  'setup.py',
  'Pipfile',
  'build.sbt',
  'Cargo.toml',
  'composer.json',
  'Gemfile',
]);

/** Returns true if the file is a build manifest, which marks its folder as a project. */
export function isManifest(path: string): boolean {
  return manifestNames.has(path.slice(path.lastIndexOf('/') + 1)) || /[^/]\.csproj$/.test(path);
}

export class ServiceResolver {
  /** Service names by folder. */
  readonly #names: ReadonlyMap<string, string>;
  readonly #projects: ReadonlySet<string>;
  /** The folders of Go programs, by the folders of their packages. */
  readonly #programs: ReadonlyMap<string, string>;

  /**
   * @param folders The full paths of the projects and of the scanned folders, with `/` as separator.
   * @param programPackages The full paths of Go packages, each with that of its program.
   */
  constructor(folders: readonly string[], programPackages: readonly (readonly [string, string])[] = []) {
    this.#projects = new Set(folders);
    this.#programs = new Map(programPackages);
    this.#names = uniquePathSuffixes([...new Set([...folders, ...this.#programs.values()])]);
  }

  /** Returns the unique name of the service that a file belongs to. */
  serviceForFile(file: string): string {
    const program = this.#programs.get(file.slice(0, file.lastIndexOf('/')));
    return this.#names.get(program ?? this.#findServiceFolder(file) ?? '') ?? '';
  }

  /** Returns the path of a file relative to the folder with its build manifest. */
  pathWithin(file: string): string {
    const folder = this.#findServiceFolder(file);
    return folder === undefined ? file : file.slice(folder.length + 1);
  }

  #findServiceFolder(file: string): string | undefined {
    let parent = file;
    while (parent.includes('/')) {
      parent = parent.slice(0, parent.lastIndexOf('/'));
      if (this.#projects.has(parent)) return parent;
    }
    return undefined;
  }
}

/** Maps each path to its shortest suffix that is unique among the paths. */
export function uniquePathSuffixes(paths: readonly string[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  let remaining = paths.map((path) => ({ path, parts: path.split('/').filter((part) => part !== '') }));
  for (let count = 1; remaining.length > 0; count += 1) {
    const suffixCounts = new Map<string, number>();
    const suffix = (parts: readonly string[]) => parts.slice(-count).join('/');
    for (const { parts } of remaining)
      suffixCounts.set(suffix(parts), (suffixCounts.get(suffix(parts)) ?? 0) + 1);
    const isUnique = ({ parts }: { readonly parts: readonly string[] }) =>
      suffixCounts.get(suffix(parts)) === 1 || parts.length <= count;
    for (const entry of remaining.filter(isUnique)) names.set(entry.path, suffix(entry.parts));
    remaining = remaining.filter((entry) => !isUnique(entry));
  }
  return names;
}
