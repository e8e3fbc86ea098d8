/** Which service a file belongs to: the nearest folder above it that a build file makes a project of. */

const manifest =
  /(?:^|\/)(?:package\.json|project\.json|pom\.xml|build\.gradle(?:\.kts)?|go\.mod|[^/]+\.csproj|pyproject\.toml|build\.sbt|Cargo\.toml|composer\.json|Gemfile)$/;

/** Whether a file makes a project of its folder. */
export function isManifest(path: string): boolean {
  return manifest.test(path);
}

export class Services {
  /** By their folders. */
  readonly #names: ReadonlyMap<string, string>;

  /** @param folders whole paths, with `/`: the projects, and what is looked through */
  constructor(folders: readonly string[]) {
    this.#names = shortPaths([...new Set(folders)]);
  }

  /** The service that a file belongs to, by a name that no other one has. */
  of(file: string): string {
    return this.#names.get(this.#folderOf(file) ?? '') ?? '';
  }

  /** The file's path below the folder of its service. */
  pathWithin(file: string): string {
    const folder = this.#folderOf(file);
    return folder === undefined ? file : file.slice(folder.length + 1);
  }

  #folderOf(file: string): string | undefined {
    let above = file;
    while (above.includes('/')) {
      above = above.slice(0, above.lastIndexOf('/'));
      if (this.#names.has(above)) return above;
    }
    return undefined;
  }
}

/** The last part of each path; where others end alike, as many as tell them apart. */
export function shortPaths(paths: readonly string[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  let left = paths.map((path) => ({ path, parts: path.split('/').filter((part) => part !== '') }));
  for (let count = 1; left.length > 0; count += 1) {
    const ends = new Map<string, number>();
    const nameOf = (parts: readonly string[]) => parts.slice(-count).join('/');
    for (const { parts } of left) ends.set(nameOf(parts), (ends.get(nameOf(parts)) ?? 0) + 1);
    const isAlone = ({ parts }: { readonly parts: readonly string[] }) =>
      ends.get(nameOf(parts)) === 1 || parts.length <= count;
    for (const one of left.filter(isAlone)) names.set(one.path, nameOf(one.parts));
    left = left.filter((one) => !isAlone(one));
  }
  return names;
}

/** The files that share the most folders with `path`. */
export function nearestTo<File extends { readonly path: string }>(
  path: string,
  files: readonly File[],
): readonly File[] {
  if (files.length < 2) return files;
  const folders = path.split('/');
  const depths = files.map((file) =>
    file.path.split('/').findIndex((part, index) => part !== folders[index]),
  );
  const deepest = depths.reduce((a, b) => Math.max(a, b));
  return files.filter((_, index) => depths[index] === deepest);
}
