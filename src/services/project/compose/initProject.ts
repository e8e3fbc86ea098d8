/** Writes the first files of a project's `.eddy` folder. */

import { lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import { type ClusterFile, clusterFilePath } from '../clusterFile.ts';
import { formatClusterFile } from '../formatClusterFile.ts';
import { startCommand } from '../forwarder.ts';
import { overridePath } from './composeOverride.ts';
import type { CodeTopics } from './findCodeTopics.ts';
import type { ComposeImport } from './importCompose.ts';
import { ComposeError, ProjectFolder } from './projectFolder.ts';

/** File texts by path, relative to the project's root. */
export type ProjectFiles = ReadonlyMap<string, string>;

export const starterContent: ClusterFile = {
  brokers: 1,
  port: 9092,
  configs: { 'num.partitions': 1 },
  topics: {},
};
const starterComments = [
  `The Kafka cluster of this project. Start it with "${startCommand}".`,
  'Examples of what you can add:',
  '  "topics": { "orders": { "partitions": 3, "configs": { "cleanup.policy": "compact" } } }',
  '  "schemas": { "orders-value": "schemas/order.avsc" }',
  '  "seed": ["kafka/seed.kafka"]',
];
const starterFiles = formatStarterFiles(new Map());

/** Returns the files of a project without a Compose file. */
export function formatStarterFiles(topics: CodeTopics): ProjectFiles {
  const content = { ...starterContent, topics: Object.fromEntries(topics) };
  return new Map([[clusterFilePath, formatClusterFile(content, starterComments)]]);
}

/** Returns the files for an import, or a small cluster file without one. */
export function formatProjectFiles(
  imported: ComposeImport | undefined,
  l10n: Localizer = englishLocalizer,
): ProjectFiles {
  if (imported === undefined) return starterFiles;
  const { files, content, notImported, harmlessNotes, override } = imported;
  const formatNotes = (title: string, notes: readonly string[]) =>
    notes.length === 0 ? [] : [title, ...notes.map((note) => `- ${note}`)];
  const comments = [
    l10n.t('Imported from {0}.', files.join(', ')),
    ...formatNotes(l10n.t('Not imported, or needs a check:'), notImported),
    ...formatNotes(l10n.t('Differences that require no action:'), harmlessNotes),
  ];
  const text = formatClusterFile(content, comments);
  return new Map([
    [clusterFilePath, text],
    [overridePath, override],
  ]);
}

const lstat = (path: string) => lstatSync(path, { throwIfNoEntry: false });

/**
 * Returns the paths at which writing the files would discard something. An import may replace the starter
 * file, as long as the user has not edited it.
 * @param replaceable further texts that may be replaced
 */
export function findExistingFiles(
  root: string,
  files: ProjectFiles,
  replaceable: ProjectFiles = new Map(),
): readonly string[] {
  const project = new ProjectFolder(root);
  return [...files.keys()].filter((path) => {
    if (lstat(join(root, path)) === undefined) return false;
    const text = project.tryRead(path, new Set());
    if (text === undefined) return true;
    if (text === replaceable.get(path)) return false;
    return files === starterFiles || text !== starterFiles.get(path);
  });
}

/**
 * Writes the files, and replaces existing ones.
 * @throws {ComposeError} for a symbolic link, with which a cloned project could overwrite any file
 */
export function writeProjectFiles(
  root: string,
  files: ProjectFiles,
  l10n: Localizer = englishLocalizer,
): void {
  const link = [...files.keys()]
    .flatMap(listPathPrefixes)
    .find((path) => lstat(join(root, path))?.isSymbolicLink());
  if (link !== undefined)
    throw new ComposeError((l10n) => l10n.t('{0} is a symbolic link. Remove it first.', link), l10n);
  for (const [path, text] of files) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
}

/** For `a/b/c`, returns `a`, `a/b` and `a/b/c`. */
function listPathPrefixes(path: string): readonly string[] {
  return path.split('/').map((_, index, parts) => parts.slice(0, index + 1).join('/'));
}
