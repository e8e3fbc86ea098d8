/** Classifies and compares the files of a user's project by their relative paths, with `/` as separator. */

/** The file of Keep as Test Message. It is in the root folder, where the form's schema paths start too. */
export const keptMessagesPath = 'test-messages.kafka';

const testPathPatterns: readonly RegExp[] = [
  // Folders.
  /(?:^|\/)(?:tests?|__tests__|specs?|e2e|testing|testdata|fixtures|testFixtures)\//i,
  /(?:^|\/)(?:(?:android|integration|functional)-?tests?|[\w.]+\.\w*tests?)\//i,
  /(?:^|\/)src\/(?:it|\w+Test)\/(?:java|kotlin|scala|groovy|resources)\//,
  // File names.
  /[._-](?:test|spec)s?\.\w+$/,
  /(?:Tests?|IT|Spec)\.(?:java|kt|cs|php|scala)$/,
  /(?:^|\/)(?:test_[^/]*|conftest)\.py$/,
];
/** Each of `testPathPatterns` requires one of these words, so most paths need only this faster pattern. */
const testWordPattern = /test|spec|e2e|fixtures|it[./]/i;
/** Everything in a main source set is shipped, whatever its package or class is called. */
const mainSourcesPattern = /(?<=^|\/)src\/(?:main|\w+Main)\/(?:java|kotlin|scala|groovy)\/.*/;

/** Returns true for test files. Their use of a topic is not part of the application's behavior. */
export function isTestPath(path: string): boolean {
  if (!testWordPattern.test(path)) return false;
  const significantPath = path.replace(mainSourcesPattern, '');
  return testPathPatterns.some((pattern) => pattern.test(significantPath));
}

export function isComposePath(path: string): boolean {
  return /compose[^/]*\.ya?ml$/.test(path);
}

/** Returns true for a file that a developer copies and fills in, such as `.env.example` or `sample.env`. */
export function isExampleEnvPath(path: string): boolean {
  const words = path.slice(path.lastIndexOf('/') + 1).split(/[._-]/);
  return words.includes('env') && words.some((word) => /^(?:example|sample|template|dist)$/.test(word));
}

export function isConfigPath(path: string): boolean {
  return /\.(?:ya?ml|properties|json|toml|ini|conf|cfg|xml|env)$/.test(path);
}

/** Returns the files that share the most leading folders with `path`. */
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

/**
 * Returns the file name for a message. If one of `others` has the same name, the result starts with the first
 * folder that distinguishes the file, as in `billing/…/Listener.java`.
 */
export function shortenPath(path: string, others: readonly string[]): string {
  const folders = path.split('/');
  const name = folders.pop() ?? path;
  const sameNamed = others.filter((other) => other !== path && `/${other}`.endsWith(`/${name}`));
  if (sameNamed.length === 0) return name;
  const otherFolders = new Set(sameNamed.flatMap((other) => other.split('/')));
  const folder = folders.find((candidate) => !otherFolders.has(candidate));
  if (folder === undefined) return path;
  return folder === folders.at(-1) ? `${folder}/${name}` : `${folder}/…/${name}`;
}
