/** Inspects the topic and the key of the Publish form before anything is sent. */
import type { ClusterInfo } from '../../../client/model.ts';
import { type KeyRouting, routeKey } from '../../../client/produce/send/partitioner.ts';
import { isTemplate, literalKey } from '../../../formats/kafkaFile/producerText.ts';
import type { DraftInfo, TopicNameProblem } from '../dashboardProtocol.ts';

/** Checks a topic name against the linter rules, the settings and the existing names. */
export interface TopicNameRules {
  /** Returns the problem with the name, or null if there is none. */
  check(name: string, existing: readonly string[]): TopicNameProblem | null;
  /** Returns the reason why a topic with this name may not be created, or undefined if it may. */
  validateCreation(name: string, existing: readonly string[]): string | undefined;
}

export interface TopicDefaults {
  readonly partitions: number;
  readonly replicas: number;
}

export interface DraftInfoInput {
  readonly topic: string;
  readonly key: string;
  readonly keyFormat: string;
  readonly cluster: ClusterInfo;
  readonly rules: TopicNameRules;
  /** The defaults for a topic that is created from the form. */
  readonly defaults: TopicDefaults;
  readonly routing?: KeyRouting | undefined;
}

export function inspectDraft(input: DraftInfoInput): DraftInfo {
  const { topic: name, key, keyFormat, cluster, rules, defaults } = input;
  const topic = cluster.topics.find((candidate) => candidate.name === name);
  const existing = cluster.topics.map((candidate) => candidate.name);
  const newTopic = limitToCluster(cluster, defaults);
  const partitions = topic?.partitions.length ?? newTopic.partitions;
  const bytes = name !== '' && partitions > 0 ? literalKey({ key, keyFormat }) : undefined;
  const onlyPartition = isTemplate(key) && partitions === 1 ? 0 : null;
  return {
    topic: name,
    key,
    keyFormat,
    exists: topic !== undefined,
    partitions,
    replicas: topic?.partitions[0]?.replicas.length ?? newTopic.replicas,
    keyPartition: bytes === undefined ? onlyPartition : routeKey(bytes, partitions, input.routing),
    keyVaries: isTemplate(key) && onlyPartition === null,
    nameProblem: name === '' ? null : rules.check(name, existing),
    creationError:
      name === '' || topic !== undefined ? null : (rules.validateCreation(name, existing) ?? null),
  };
}

/** Limits the default replication factor to the number of brokers. */
function limitToCluster(cluster: ClusterInfo, defaults: TopicDefaults): TopicDefaults {
  return { partitions: defaults.partitions, replicas: Math.min(defaults.replicas, cluster.brokers.length) };
}
