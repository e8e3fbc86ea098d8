/** Compares the topics of a cluster file with those of a cluster. */
import type { Localizer } from '../../base/localizer.ts';
import type { ConfigEntry } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { isEddyCluster } from '../../client/connection/metadata.ts';
import { unlessForbidden } from '../../client/errors.ts';
import type { ClusterInfo } from '../../client/model.ts';
import { planConfigChange } from '../admin/configChange.ts';
import { isDefaultUnknown } from '../admin/inheritedValue.ts';
import type { PlannedTopic } from '../admin/plannedTopics.ts';
import type { ClusterFile, ClusterFileTopic, ConfigValues } from './clusterFile.ts';
import type { ClusterChange, ClusterPlan } from './clusterPlan.ts';

type DeclaredTopics = NonNullable<ClusterFile['topics']>;

/** @param applied see `planClusterFile` */
export async function planTopics(
  { topics: declared = {} }: ClusterFile,
  service: ClusterService,
  applied: ClusterFile | undefined,
  l10n: Localizer,
): Promise<readonly ClusterPlan[]> {
  const cluster = await service.metadata();
  const topics = await capReplicas(declared, cluster, service);
  const existing = new Map(cluster.topics.map((topic) => [topic.name, topic]));
  const names = Object.keys(topics).filter((name) => existing.has(name));
  // Only the reset of a config needs its default.
  const allSynonyms = names.some((name) =>
    Object.keys(applied?.topics?.[name]?.configs ?? {}).some(
      (config) => topics[name]?.configs?.[config] === undefined,
    ),
  );
  const { values, errors } = await service.admin.describeTopicConfigs(names, { allSynonyms });
  // A topic without configs in the file must not require the permission DescribeConfigs.
  for (const [name, error] of errors) if (topics[name]?.configs !== undefined) throw error;
  return Object.entries(topics).flatMap(([name, topic]): ClusterPlan | ClusterPlan[] => {
    const current = existing.get(name);
    if (current !== undefined) {
      const appliedConfigs = applied && (applied.topics?.[name]?.configs ?? {});
      return [
        planPartitions(topic, { ...current, clusterId: cluster.clusterId }, l10n),
        planConfigs(name, topic, values.get(name) ?? [], appliedConfigs),
      ];
    }
    return { changes: [planTopicCreation(name, topic)], notes: [] };
  });
}

export function planTopicCreation(name: string, topic: ClusterFileTopic): ClusterChange {
  const { partitions, replicationFactor } = topic;
  const configs = Object.fromEntries(listConfigs(topic.configs));
  return { kind: 'createTopic', topic: name, partitions, replicationFactor, configs };
}

/** An Eddy cluster can have fewer brokers than the file declares. Its start caps the replicas too. */
async function capReplicas(
  topics: DeclaredTopics,
  cluster: ClusterInfo,
  service: ClusterService,
): Promise<DeclaredTopics> {
  const exceeds = ({ replicationFactor = 0 }: ClusterFileTopic, count: number) => replicationFactor > count;
  const needsCap = Object.values(topics).some((topic) => exceeds(topic, cluster.brokers.length));
  if (!needsCap || !isEddyCluster(cluster)) return topics;
  // The metadata omits the brokers that are down. All brokers of Eddy are voters.
  const brokerCount = (await unlessForbidden(service.admin.describeQuorum()))?.voters.length;
  if (brokerCount === undefined) return topics;
  return Object.fromEntries(
    Object.entries(topics).map(([name, topic]) => [
      name,
      exceeds(topic, brokerCount) ? { ...topic, replicationFactor: brokerCount } : topic,
    ]),
  );
}

function planPartitions(
  declared: ClusterFileTopic,
  plannedTopic: PlannedTopic,
  l10n: Localizer,
): ClusterPlan {
  const { name: topic, partitions } = plannedTopic;
  const changes: ClusterChange[] = [];
  const notes: string[] = [];
  const [from, to] = [partitions.length, declared.partitions ?? partitions.length];
  if (to > from) changes.push({ kind: 'addPartitions', topic, from, to, plannedTopic });
  if (to < from)
    notes.push(
      l10n.t(
        'Topic {0} has {1} partitions, but the file has {2}. Kafka cannot remove partitions.',
        topic,
        from,
        to,
      ),
    );
  const factor = partitions[0]?.replicas.length ?? 0;
  const { replicationFactor = factor } = declared;
  if (replicationFactor !== factor) {
    notes.push(
      l10n.t(
        'Topic {0} has the replication factor {1}, but the file has {2}. Reassign its partitions to change that.',
        topic,
        factor,
        replicationFactor,
      ),
    );
  }
  return { changes, notes, isIncomplete: notes.length > 0 };
}

function planConfigs(
  topic: string,
  { configs: declared = {} }: ClusterFileTopic,
  entries: readonly ConfigEntry[],
  applied: ConfigValues | undefined,
): ClusterPlan {
  // A stored cluster's unlimited default does not replace a declared -1, which must outlast a lower default.
  const comparable = entries.filter(
    ({ name, value, isDefault }) =>
      !(name === 'retention.ms' && isDefault && value === '-1' && String(declared[name]) === value),
  );
  const current = new Map(comparable.map((entry) => [entry.name, entry]));
  const configs = Object.fromEntries(
    listConfigs(declared).filter(([name, value]) => !hasValue(current.get(name), value)),
  );
  const undeclared = entries.filter(({ name, source }) => source === 'dynamic-topic' && !(name in declared));
  const notes = applied === undefined ? undeclared.map((entry) => describeUndeclared(topic, entry)) : [];
  const removed = undeclared.filter(({ name }) => applied?.[name] !== undefined).map(({ name }) => name);
  const names = [...Object.keys(configs), ...removed];
  if (names.length === 0) return { changes: [], notes };
  const previous = Object.fromEntries(names.map((name) => [name, current.get(name)?.value]));
  const { canDeleteMessages } = planConfigChange({ source: 'dynamic-topic', topic }, entries, {
    set: configs,
    delete: removed,
  });
  const change = { kind: 'setTopicConfigs', topic, configs, removed, previous, canDeleteMessages } as const;
  const unknownDefaults = entries
    .filter((entry) => removed.includes(entry.name) && isDefaultUnknown(entry))
    .map(({ name }) => name);
  return { changes: [unknownDefaults.length === 0 ? change : { ...change, unknownDefaults }], notes };
}

function describeUndeclared(topic: string, { name, value }: ConfigEntry): string {
  return `Topic ${topic} keeps ${name}=${value}, which is not in the file. To reset it, use "eddy topic alter ${topic} --unset ${name}".`;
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
