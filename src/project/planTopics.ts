/** Compares the topics of a cluster file with those of a cluster. */
import type { ConfigEntry } from '../client/adminService.ts';
import type { ClusterService } from '../client/clusterService.ts';
import type { TopicInfo } from '../client/model.ts';
import type { ClusterFile, ClusterFileTopic, ConfigValues } from './clusterFile.ts';
import type { ClusterChange, ClusterPlan } from './clusterPlan.ts';

export async function planTopics(
  { topics = {} }: ClusterFile,
  service: ClusterService,
): Promise<readonly ClusterPlan[]> {
  const existing = new Map((await service.metadata()).topics.map((topic) => [topic.name, topic]));
  const configured = Object.keys(topics).filter((name) => existing.has(name) && topics[name]?.configs);
  const { values, errors } = await service.admin.describeTopicConfigs(configured);
  const [error] = errors.values();
  if (error !== undefined) throw error;
  return Object.entries(topics).map(([name, topic]) => {
    const current = existing.get(name);
    if (current !== undefined) return planExistingTopic(topic, current, values.get(name) ?? []);
    const { partitions, replicationFactor } = topic;
    const configs = Object.fromEntries(listConfigs(topic.configs));
    return {
      changes: [{ kind: 'createTopic', topic: name, partitions, replicationFactor, configs }],
      notes: [],
    };
  });
}

function planExistingTopic(
  declared: ClusterFileTopic,
  { name: topic, partitions }: TopicInfo,
  entries: readonly ConfigEntry[],
): ClusterPlan {
  const changes: ClusterChange[] = [];
  const notes: string[] = [];
  const [from, to] = [partitions.length, declared.partitions ?? partitions.length];
  if (to > from) changes.push({ kind: 'addPartitions', topic, from, to });
  if (to < from)
    notes.push(
      `Topic ${topic} has ${from} partitions, but the file has ${to}. Kafka cannot remove partitions.`,
    );
  const factor = partitions[0]?.replicas.length;
  if ((declared.replicationFactor ?? factor) !== factor) {
    notes.push(
      `Topic ${topic} has the replication factor ${factor}, but the file has ${declared.replicationFactor}. Reassign its partitions to change that.`,
    );
  }
  const current = new Map(entries.map((entry) => [entry.name, entry]));
  const differing = listConfigs(declared.configs).filter(
    ([name, value]) => !hasValue(current.get(name), value),
  );
  if (differing.length > 0) {
    const previous = Object.fromEntries(differing.map(([name]) => [name, current.get(name)?.value]));
    changes.push({ kind: 'setTopicConfigs', topic, configs: Object.fromEntries(differing), previous });
  }
  return { changes, notes };
}

function listConfigs(configs: ConfigValues = {}): readonly (readonly [string, string])[] {
  return Object.entries(configs).map(([name, value]) => [name, String(value)]);
}

/** Kafka returns a value in its canonical form, such as `1.0` for `1`, and `a,b` for `a, b`. */
function hasValue(entry: ConfigEntry | undefined, value: string): boolean {
  const normalize = (text: string): string => {
    if (entry?.type === 'double') return String(Number(text));
    if (entry?.type === 'boolean') return text.trim().toLowerCase();
    return text
      .split(',')
      .map((item) => item.trim().replace(/^\+?0*(?=\d+$)/, ''))
      .join();
  };
  return entry?.value !== undefined && normalize(entry.value) === normalize(value);
}
