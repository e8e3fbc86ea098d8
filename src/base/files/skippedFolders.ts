/**
 * The folders that searches in a user's project skip. A search for files that may be anywhere, such as
 * `.kafka` and schema files, uses only the first list.
 */
export const packageFolders: readonly string[] = ['node_modules'];

/** Third-party code and the caches of tools. */
export const vendoredFolders: readonly string[] = [
  ...packageFolders,
  ...'bower_components vendor .venv venv __pycache__ .gradle .terraform'.split(' '),
];

/** Build output contains copies of the project's files. */
export const buildFolders: readonly string[] = ['target', 'build', 'dist'];

export const generatedFolders: readonly string[] = [...vendoredFolders, ...buildFolders];

/** Adds the folders into which IDEs copy resources. Other projects keep their own scripts there. */
export const generatedOrIdeFolders: readonly string[] = [...generatedFolders, 'out', 'bin'];

/** Adds the folders that contain the output of tools if Git ignores them. */
export const ignoredOutputFolders: readonly string[] = [
  ...generatedOrIdeFolders,
  ...'obj _build coverage .cache .history .kotlin .next .nuxt .nx .turbo .vs .yarn'.split(' '),
  ...'.mypy_cache .pytest_cache .ruff_cache .tox'.split(' '),
];

/** Adds the folders with tests and JVM packages, which contain no settings of a running service. */
export const nonSettingsFolders: readonly string[] = [
  ...generatedOrIdeFolders,
  ...'obj test tests java kotlin scala'.split(' '),
];

/** The hidden folders that contain Compose files. */
export const containerFolders: readonly string[] = ['.docker', '.devcontainer'];

/** A hidden folder is searched only if `hidden` lists it. */
export function isSearched(name: string, skipped: readonly string[], hidden: readonly string[]): boolean {
  return name.startsWith('.') ? hidden.includes(name) : !skipped.includes(name);
}

/** Returns an exclude pattern for VS Code's file search. */
export function toFolderGlob(folders: readonly string[]): string {
  return `**/{${folders.join(',')}}/**`;
}

/** @param path a path with forward slashes */
export function isInFolders(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => `/${path}`.includes(`/${folder}/`));
}
