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
  const folders = newSchemas.flatMap(([, paths]) => paths).map((path) => `${posix.dirname(path)}/`);
  let schemaRegistry = existing.schemaRegistry ?? content.schemaRegistry;
  // A file with schemas must not turn the registry off.
  if (newSchemas.length > 0) schemaRegistry ||= content.schemaRegistry ?? true;
  return {
    content: {
      brokers,
      ...existing,
      topics: { ...existing.topics, ...Object.fromEntries(topics) },
      ...(schemaRegistry !== undefined && { schemaRegistry }),
      ...(newSchemas.length > 0 && { schemas: { ...existing.schemas, ...Object.fromEntries(newSchemas) } }),
    },
    files: new Map([...files].filter(([path]) => folders.some((folder) => path.startsWith(folder)))),
    notes,
  };
}
