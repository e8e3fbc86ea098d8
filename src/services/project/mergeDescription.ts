/** Adds the topics and schemas of a running cluster to an existing cluster file. */
import type { ClusterFile, ClusterFileTopic, ConfigValues } from './clusterFile.ts';
import type { ClusterDescription } from './describeAsClusterFile.ts';

type Value = ConfigValues[string] | undefined;

/** The entries of one topic in the file, in the running cluster, and in the file that was last applied. */
interface TopicVersions {
  readonly file: ClusterFileTopic;
  readonly cluster: ClusterFileTopic;
  /** Undefined if it is unknown what was applied to this cluster. */
  readonly applied: ClusterFileTopic | undefined;
}

/**
 * The file keeps its other settings, because the Compose override depends on them. It also keeps the values
 * that only it has, and its pending edits.
 * @param description the result of `describeAsClusterFile` for this file, whose subjects include its versions
 * @param applied the content that was last applied to the described cluster. Without it, every difference
 * that Apply could remove counts as pending.
 */
export function mergeDescription(
  existing: ClusterFile,
  description: ClusterDescription,
  applied?: ClusterFile,
): ClusterDescription {
  const { content } = description;
  const notes = [...description.notes];
  const topics = new Map(Object.entries(existing.topics ?? {}));
  const factors = Array.from(topics.values(), ({ replicationFactor = 1 }) => replicationFactor);
  const brokers = existing.brokers ?? Math.max(content.brokers ?? 1, ...factors);
  for (const [topic, described] of Object.entries(content.topics ?? {})) {
    const versions = {
      file: topics.get(topic) ?? {},
      cluster: { ...described, replicationFactor: Math.min(described.replicationFactor ?? 1, brokers) },
      applied: applied && ((topics.has(topic) && applied.topics?.[topic]) || {}),
    };
    const merged = mergeTopic(versions, (key, clusterValue) => {
      const text: (typeof notes)[number]['text'] = (l10n) =>
        l10n.t("Kept the file's pending {0} of topic {1}. The cluster has {2}.", key, topic, clusterValue);
      notes.push({ text, subject: undefined, topic });
    });
    topics.set(topic, merged);
  }
  let schemaRegistry = existing.schemaRegistry ?? content.schemaRegistry;
  // A file with schemas must not turn the registry off.
  if (content.schemas !== undefined) schemaRegistry ||= content.schemaRegistry ?? true;
  return {
    ...description,
    notes,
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
 * Returns the content that counts as applied after a save. It gains only what the cluster has, so the file's
 * pending edits stay pending.
 * @param running the description of the cluster alone
 * @param saved the file that was written. A subject with a note differs from the registry.
 */
export function addSaved(applied: ClusterFile, running: ClusterFile, saved: ClusterDescription): ClusterFile {
  const subjects = Object.entries(saved.content.schemas ?? {}).filter(
    ([name]) => !saved.notes.some(({ subject }) => subject === name),
  );
  const { schemas: _unwritten, topics, ...settings } = running;
  const content = { ...settings, ...applied, topics: { ...applied.topics, ...topics } };
  if (subjects.length === 0) return content;
  return { ...content, schemas: { ...applied.schemas, ...Object.fromEntries(subjects) } };
}

function mergeTopic(
  { file, cluster, applied }: TopicVersions,
  reportPending: (key: string, clusterValue: string) => void,
): ClusterFileTopic {
  const select = <Own extends Value>(key: string, own: Own, current: Own, last: Value): Own => {
    if (current === undefined || isSameValue(own, current)) return own;
    if (isSameValue(own, last)) return current;
    reportPending(key, String(current));
    return own;
  };
  // Apply neither removes partitions nor changes replicas, so only a known edit of them is pending.
  const hasFewerPartitions = (file.partitions ?? 0) < (cluster.partitions ?? 0);
  const last = applied ?? { ...file, partitions: hasFewerPartitions ? file.partitions : undefined };
  const counts = (['partitions', 'replicationFactor'] as const).map((key) => [
    key,
    select(key, file[key] ?? cluster[key], cluster[key], last[key]),
  ]);
  // A config that the file no longer has is a pending edit too, because Apply resets it.
  const configs = Object.keys({ ...file.configs, ...cluster.configs })
    .map((key) => [key, select(key, file.configs?.[key], cluster.configs?.[key], applied?.configs?.[key])])
    .filter(([, value]) => value !== undefined);
  const topic: ClusterFileTopic = { ...file, ...Object.fromEntries(counts) };
  return configs.length === 0 ? topic : { ...topic, configs: Object.fromEntries(configs) };
}

/** Kafka returns a value in its canonical form, such as `1.0` for `1`, and `a,b` for `a, b`. */
function isSameValue(a: Value, b: Value): boolean {
  const normalize = (value: Value) => value?.toString().replace(/\s|(?<=^\d+)\.0+$/g, '');
  return normalize(a) === normalize(b);
}
