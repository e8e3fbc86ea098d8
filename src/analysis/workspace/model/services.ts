/** Recognises the build manifests of modules, and gives services unique names. */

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
