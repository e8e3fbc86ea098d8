/** Finds and reads `.eddy/cluster.json`, and checks that the files that it names exist in the project. */

import { stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { containsPath } from '../../base/files/containsPath.ts';
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { isInsideRoot } from '../../client/schemas/schemaFile.ts';
import type { JsonString } from '../../formats/schema/exactJson.ts';
import { type JsonProblem, problemAt } from '../../formats/schema/jsonRules.ts';
import { readTextFile } from '../run/textFile.ts';
import { type ClusterFile, clusterFilePath } from './clusterFile.ts';
import { describeIgnoredFiles } from './describeIgnoredFiles.ts';
import { type ClusterFileProblem, formatProblems, parseClusterFile } from './parseClusterFile.ts';

export interface LoadedClusterFile {
  /** The absolute path of the file. */
  readonly path: string;
  /** The folder that contains `.eddy`, or the file's own folder if the file is not in `.eddy`. */
  readonly root: string;
  readonly content: ClusterFile;
}

const maxListedProblems = 20;

/** The message has one line for each problem, in the form `path:line: message`. */
export class ClusterFileError extends Error {
  override readonly name = 'ClusterFileError';
  /** Empty if the file cannot be read. */
  readonly problems: readonly ClusterFileProblem[];

  constructor(path: string, problems: readonly ClusterFileProblem[], readFailure?: string) {
    const lines = problems
      .slice(0, maxListedProblems)
      .map(({ line, message }) => `${path}:${line}: ${message}`);
    if (problems.length > lines.length)
      lines.push(`${path}: more problems: ${problems.length - lines.length}`);
    super(readFailure ?? lines.join('\n'));
    this.problems = problems;
  }
}

/**
 * Returns the path of the nearest `.eddy/cluster.json` in or above a folder.
 * @param warn receives a warning for each file on the way that has a similar name
 */
export async function findClusterFile(
  folder: string,
  warn: (message: string) => void = (message) => process.stderr.write(`eddy: ${message}\n`),
): Promise<string | undefined> {
  const directory = resolve(folder);
  for (const warning of describeIgnoredFiles(directory)) warn(warning);
  const path = join(directory, clusterFilePath);
  if (await stat(path).catch(() => undefined)) return path;
  return dirname(directory) === directory ? undefined : await findClusterFile(dirname(directory), warn);
}

/** @throws {ClusterFileError} */
export async function loadClusterFile(
  path: string,
  l10n: Localizer = englishLocalizer,
): Promise<LoadedClusterFile> {
  const file = await readTextFile(path, undefined, l10n);
  const root = getProjectRoot(path);
  if ('failure' in file)
    throw new ClusterFileError(path, [], [file.failure, ...describeIgnoredFiles(root, l10n)].join('\n'));
  const { content, problems, paths } = parseClusterFile(file.text, l10n);
  if (content === undefined) throw new ClusterFileError(path, problems);
  const pathProblems = await findPathProblems(paths, root);
  if (pathProblems.length > 0)
    throw new ClusterFileError(path, formatProblems(file.text, pathProblems, l10n));
  return { path: resolve(path), root, content };
}

/** Returns the folder that the paths in a cluster file are relative to. */
export function getProjectRoot(path: string): string {
  const folder = dirname(resolve(path));
  return basename(folder) === dirname(clusterFilePath) ? dirname(folder) : folder;
}

export async function findPathProblems(
  paths: readonly JsonString[],
  root: string,
): Promise<readonly JsonProblem[]> {
  return (await Promise.all(paths.map((node) => checkPath(node, root)))).flat();
}

async function checkPath(node: JsonString, root: string): Promise<readonly JsonProblem[]> {
  const path = resolve(root, node.value);
  const outside = problemAt(node, (l10n) =>
    l10n.t('{0} is outside {1}. Move the file into that folder.', node.value, root),
  );
  if (!containsPath(root, path)) return outside;
  const stats = await stat(path).catch(() => undefined);
  if (stats === undefined)
    return problemAt(node, (l10n) =>
      l10n.t('{0} does not exist. Check the path, which is relative to {1}.', node.value, root),
    );
  if (!stats.isFile())
    return problemAt(node, (l10n) => l10n.t('{0} is not a file. List each file by its path.', node.value));
  // A symbolic link can also lead out of the project.
  return (await isInsideRoot(path, root)) ? [] : outside;
}
