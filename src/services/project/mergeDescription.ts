/** Adds the topics and schemas of a running cluster to an existing cluster file. */
import { posix } from 'node:path';
import type { ClusterFile } from './clusterFile.ts';
import type { ClusterDescription } from './describeAsClusterFile.ts';

/**
 * The file keeps its other settings, because the Compose override depends on them. A subject that the file
 * already lists keeps its schema files, which the project maintains.
 */
export function mergeDescription(existing: ClusterFile, description: ClusterDescription): ClusterDescription {
  const { content, files, notes } = description;
  const brokers = existing.brokers ?? content.brokers ?? 1;
  const topics = Object.entries(content.topics ?? {}).map(([name, topic]) => [
    name,
    { ...topic, replicationFactor: Math.min(topic.replicationFactor ?? 1, brokers) },
  ]);
  const newSchemas = Object.entries(content.schemas ?? {}).filter(
    ([subject]) => !Object.hasOwn(existing.schemas ?? {}, subject),
  );
  const folders = new Set(newSchemas.flatMap(([, paths]) => paths).map(getSchemaFolder));
  const newFiles = [...files].filter(([path]) => folders.has(getSchemaFolder(path)));
  const keptPaths = Object.values(existing.schemas ?? {}).flat();
  const keptFolders = new Set(keptPaths.map((path) => getSchemaFolder(path).toLowerCase()));
  const move = (path: string) => avoidFolders(path, keptFolders);
  const moved = newSchemas.map(([subject, paths]) => [
    subject,
    typeof paths === 'string' ? move(paths) : paths.map(move),
  ]);
  let schemaRegistry = existing.schemaRegistry ?? content.schemaRegistry;
  // A file with schemas must not turn the registry off.
  if (newSchemas.length > 0) schemaRegistry ||= content.schemaRegistry ?? true;
  return {
    content: {
      brokers,
      ...existing,
      topics: { ...existing.topics, ...Object.fromEntries(topics) },
      ...(schemaRegistry !== undefined && { schemaRegistry }),
      ...(newSchemas.length > 0 && { schemas: { ...existing.schemas, ...Object.fromEntries(moved) } }),
    },
    files: new Map(newFiles.map(([path, text]) => [move(path), text])),
    notes,
  };
}

/** Returns the folder of a saved version, which is directly in `.eddy/schemas`. */
export function getSchemaFolder(path: string): string {
  return posix.normalize(path).split('/', 3).join('/');
}

/** Two subjects can have the same folder name. No folder of a description has a suffix such as `.2`. */
function avoidFolders(path: string, lowercaseFolders: ReadonlySet<string>): string {
  const folder = getSchemaFolder(path);
  let free = folder;
  for (let number = 2; lowercaseFolders.has(free.toLowerCase()); number += 1) free = `${folder}.${number}`;
  return free + path.slice(folder.length);
}
