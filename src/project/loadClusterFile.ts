/** Finds and reads `.eddy/cluster.json`, and checks that the files that it names exist in the project. */
import { stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { englishLocalizer } from '../base/localizer.ts';
import { isInsideRoot } from '../client/schemas/schemaFile.ts';
import { readTextFile } from '../run/textFile.ts';
import type { JsonString } from '../schema/exactJson.ts';
import { type ClusterFile, clusterFilePath } from './clusterFile.ts';
import { type JsonProblem, problemAt } from './jsonRules.ts';
import { addLines, type ClusterFileProblem, parseClusterFile } from './parseClusterFile.ts';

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

/** Returns the path of the nearest `.eddy/cluster.json` in or above a folder. */
export async function findClusterFile(folder: string): Promise<string | undefined> {
  const directory = resolve(folder);
  const path = join(directory, clusterFilePath);
  if (await stat(path).catch(() => undefined)) return path;
  return dirname(directory) === directory ? undefined : await findClusterFile(dirname(directory));
}

/** @throws {ClusterFileError} */
export async function loadClusterFile(path: string): Promise<LoadedClusterFile> {
  const file = await readTextFile(path, undefined, englishLocalizer);
  if ('failure' in file) throw new ClusterFileError(path, [], file.failure);
  const { content, problems, paths } = parseClusterFile(file.text);
  if (content === undefined) throw new ClusterFileError(path, problems);
  const folder = dirname(resolve(path));
  const root = basename(folder) === dirname(clusterFilePath) ? dirname(folder) : folder;
  const pathProblems = (await Promise.all(paths.map((node) => checkPath(node, root)))).flat();
  if (pathProblems.length > 0) throw new ClusterFileError(path, addLines(file.text, pathProblems));
  return { path: resolve(path), root, content };
}

async function checkPath(node: JsonString, root: string): Promise<readonly JsonProblem[]> {
  const path = resolve(root, node.value);
  const outside = problemAt(node, `${node.value} is outside ${root}. Move the file into that folder.`);
  if (relative(root, path).split(sep)[0] === '..') return outside;
  const stats = await stat(path).catch(() => undefined);
  if (stats === undefined)
    return problemAt(node, `${node.value} does not exist. Check the path, which is relative to ${root}.`);
  if (!stats.isFile()) return problemAt(node, `${node.value} is not a file. List each file by its path.`);
  // A symbolic link can also lead out of the project.
  return (await isInsideRoot(path, root)) ? [] : outside;
}
