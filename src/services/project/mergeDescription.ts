/** Adds the topics and schemas of a running cluster to an existing cluster file. */
import type { ClusterFile } from './clusterFile.ts';
import type { ClusterDescription } from './describeAsClusterFile.ts';

/**
 * The file keeps its other settings, because the Compose override depends on them.
 * @param description the result of `describeAsClusterFile` for this file, whose subjects include its versions
 */
export function mergeDescription(existing: ClusterFile, description: ClusterDescription): ClusterDescription {
  const { content } = description;
  const brokers = existing.brokers ?? content.brokers ?? 1;
  const topics = Object.entries(content.topics ?? {}).map(([name, topic]) => [
    name,
    { ...topic, replicationFactor: Math.min(topic.replicationFactor ?? 1, brokers) },
  ]);
  let schemaRegistry = existing.schemaRegistry ?? content.schemaRegistry;
  // A file with schemas must not turn the registry off.
  if (content.schemas !== undefined) schemaRegistry ||= content.schemaRegistry ?? true;
  return {
    ...description,
    content: {
      brokers,
      ...existing,
      topics: { ...existing.topics, ...Object.fromEntries(topics) },
      ...(schemaRegistry !== undefined && { schemaRegistry }),
      ...(content.schemas && { schemas: { ...existing.schemas, ...content.schemas } }),
    },
  };
}
