/** Adds the topics and schemas of a running cluster to an existing cluster file. */
import type { ClusterFile } from './clusterFile.ts';
import type { ClusterDescription } from './describeAsClusterFile.ts';

/**
 * The file keeps its other settings, because the Compose override depends on them.
 * @param existing the file, in which `resolveEntries` has decided the topics that it already has
 * @param description the result of `describeAsClusterFile` for this file, whose subjects include its versions
 */
export function mergeDescription(
  existing: ClusterFile,
  description: ClusterDescription,
  omittedTopics: ReadonlySet<string> = new Set(),
): ClusterDescription {
  const { content } = description;
  const topics = new Map(Object.entries(existing.topics ?? {}));
  const factors = Array.from(topics.values(), ({ replicationFactor = 1 }) => replicationFactor);
  const brokers = existing.brokers ?? Math.max(content.brokers ?? 1, ...factors);
  for (const [name, topic] of Object.entries(content.topics ?? {})) {
    if (topics.has(name) || omittedTopics.has(name)) continue;
    topics.set(name, { ...topic, replicationFactor: Math.min(topic.replicationFactor ?? 1, brokers) });
  }
  let schemaRegistry = existing.schemaRegistry ?? content.schemaRegistry;
  // A file with schemas must not turn the registry off.
  if (content.schemas !== undefined) schemaRegistry ||= content.schemaRegistry ?? true;
  return {
    ...description,
    content: {
      brokers,
      ...existing,
      topics: Object.fromEntries(topics),
      ...(schemaRegistry !== undefined && { schemaRegistry }),
      ...(content.schemas && { schemas: { ...existing.schemas, ...content.schemas } }),
    },
  };
}

/**
 * Returns the content with which the cluster restarts after a save. Its settings stay as they were applied.
 * It has the cluster's configs, so that Apply resets one that the user removes from the file.
 * @param running the description of the cluster alone
 */
export function addSaved(applied: ClusterFile, running: ClusterFile, saved: ClusterFile): ClusterFile {
  const { schemas: _unwritten, topics = {}, ...settings } = running;
  const content = { ...settings, ...applied, topics };
  // A restart registers no schema, but it reads their files. Without a registry, they would start one.
  return running.schemaRegistry ? { ...content, schemas: saved.schemas ?? {} } : content;
}
