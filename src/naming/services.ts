/** Which service a file belongs to: the nearest folder above it that a build file makes a project of. */

const manifest =
  /(?:^|\/)(?:package\.json|project\.json|pom\.xml|build\.gradle(?:\.kts)?|go\.mod|[^/]+\.csproj|pyproject\.toml|build\.sbt|Cargo\.toml|composer\.json|Gemfile)$/;

/** Whether a file makes a project of its folder. */
export function isManifest(path: string): boolean {
  return manifest.test(path);
}

export class ServiceResolver {
  /** By their folders. */
  readonly #names: ReadonlyMap<string, string>;

  /** @param folders whole paths, with `/`: the projects, and what is looked through */
  constructor(folders: readonly string[]) {
    this.#names = uniquePathSuffixes([...new Set(folders)]);
  }

  /** The service that a file belongs to, by a name that no other one has. */
  serviceForFile(file: string): string {
    return this.#names.get(this.#findServiceFolder(file) ?? '') ?? '';
  }

  /** The file's path below the folder of its service. */
  pathWithin(file: string): string {
    const folder = this.#findServiceFolder(file);
    return folder === undefined ? file : file.slice(folder.length + 1);
  }

  #findServiceFolder(file: string): string | undefined {
    let parent = file;
    while (parent.includes('/')) {
      parent = parent.slice(0, parent.lastIndexOf('/'));
      if (this.#names.has(parent)) return parent;
    }
    return undefined;
  }
}

/** The last part of each path; where others end alike, as many as tell them apart. */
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

/** The files that share the most folders with `path`. */
export function nearestFiles<File extends { readonly path: string }>(
  path: string,
  files: readonly File[],
): readonly File[] {
  if (files.length < 2) return files;
  const folders = path.split('/');
  const depths = files.map((file) =>
    file.path.split('/').findIndex((part, index) => part !== folders[index]),
  );
  const maxDepth = depths.reduce((a, b) => Math.max(a, b));
  return files.filter((_, index) => depths[index] === maxDepth);
}
