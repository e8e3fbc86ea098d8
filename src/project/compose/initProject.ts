/** Writes the first files of a project's `.eddy` folder. */
import { lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type ClusterFile, clusterFilePath } from '../clusterFile.ts';
import { formatClusterFile } from '../formatClusterFile.ts';
import { overridePath } from './composeOverride.ts';
import type { ComposeImport } from './importCompose.ts';
import { ComposeError } from './projectFolder.ts';

/** File texts by path, relative to the project's root. */
export type ProjectFiles = ReadonlyMap<string, string>;

export const notImportedTitle = 'Not imported, or needs a check:';

const starterContent: ClusterFile = { brokers: 1, port: 9092, configs: { 'num.partitions': 1 }, topics: {} };
const starterComments = [
  'The Kafka cluster of this project. Start it with "eddy broker". Examples of what you can add:',
  '  "topics": { "orders": { "partitions": 3, "configs": { "cleanup.policy": "compact" } } }',
  '  "schemas": { "orders-value": "schemas/order.avsc" }',
  '  "seed": ["kafka/seed.kafka"]',
];

/** Returns the files for an import, or a small cluster file without one. */
export function formatProjectFiles(imported: ComposeImport | undefined): ProjectFiles {
  if (imported === undefined)
    return new Map([[clusterFilePath, formatClusterFile(starterContent, starterComments)]]);
  const { files, content, notImported, override } = imported;
  const comments = [
    `Imported from ${files.join(', ')}.`,
    ...(notImported.length > 0 ? [notImportedTitle] : []),
    ...notImported.map((note) => `- ${note}`),
  ];
  const text = formatClusterFile(content, comments);
  return new Map([
    [clusterFilePath, text],
    [overridePath, override],
  ]);
}

const lstat = (path: string) => lstatSync(path, { throwIfNoEntry: false });

export function findExistingFiles(root: string, files: ProjectFiles): readonly string[] {
  return [...files.keys()].filter((path) => lstat(join(root, path)) !== undefined);
}

/**
 * Writes the files, and replaces existing ones.
 * @throws {ComposeError} for a symbolic link, with which a cloned project could overwrite any file
 */
export function writeProjectFiles(root: string, files: ProjectFiles): void {
  const folder = dirname(clusterFilePath);
  const link = [folder, ...files.keys()].find((path) => lstat(join(root, path))?.isSymbolicLink());
  if (link !== undefined) throw new ComposeError(`${link} is a symbolic link. Remove it first.`);
  mkdirSync(join(root, folder), { recursive: true });
  for (const [path, text] of files) writeFileSync(join(root, path), text);
}
