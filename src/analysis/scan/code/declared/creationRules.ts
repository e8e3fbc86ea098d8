/** The calls and structs that create a topic, and the arguments that describe it. */
import type { Call } from '../program.ts';

export type TopicField = 'partitions' | 'replicas' | 'configs' | 'assignments';

/**
 * A selector lists alternative paths, separated by spaces. A path starts with an argument's index or name,
 * or with a field of a struct. `*` is the current element of a list, and `4+` is any argument from the fifth.
 */
export interface CreationRule extends Readonly<Partial<Record<TopicField, string>>> {
  readonly form: Call['form'] | 'struct';
  /** Matches the qualified name of the callee or struct. */
  readonly callee: RegExp;
  readonly library?: RegExp;
  readonly argumentCount?: number;
  readonly topic: string;
  /** The declaration is complete only after `build()`. */
  readonly isBuilder?: true;
  /** Another declaration of the topic in the same service replaces this one. */
  readonly isFallback?: true;
}

const positional = { topic: '0', partitions: '1', replicas: '2' };
const keywords = {
  topic: '0 topic name',
  partitions: '1 num_partitions',
  replicas: '2 replication_factor',
  configs: 'config topic_configs',
  assignments: 'replica_assignment replica_assignments',
};
const fields = {
  partitions: 'NumPartitions',
  replicas: 'ReplicationFactor',
  configs: 'Config Configs ConfigEntries',
  assignments: 'ReplicaAssignment ReplicaAssignments ReplicasAssignments',
};
const options = {
  topic: 'topic',
  partitions: 'numPartitions num_partitions partitions',
  replicas: 'replicationFactor replication_factor replicas',
  configs: 'configEntries config configs',
  assignments: 'replicaAssignment assignments',
};

function below<Selectors extends Record<string, string>>(path: string, selectors: Selectors): Selectors {
  const entries = Object.entries(selectors).map(([field, keys]) => [
    field,
    keys.replaceAll(/\S+/g, `${path}.$&`),
  ]);
  return Object.fromEntries(entries);
}

/** The first matching rule applies. */
export const creationRules: readonly CreationRule[] = [
  // JVM and PHP
  { form: 'call', callee: /\bTopicBuilder\.name$/, topic: '0', isBuilder: true },
  { form: 'new', callee: /\bNewTopic$/, argumentCount: 2, topic: '0', assignments: '1' },
  { form: 'new', callee: /\bNewTopic$/, ...positional },
  // Python, Ruby and Rust
  { form: 'call', callee: /\bNewTopic(?:\.new)?$/, ...keywords },
  { form: 'call', callee: /\.create_topic$/, library: /^rskafka/, ...positional },
  {
    form: 'call',
    callee: /\.create_topic$/,
    library: /^(?:(?:rd|ruby-)?kafka|karafka)$/,
    ...keywords,
    configs: '3 config',
  },
  // JavaScript
  {
    form: 'call',
    callee: /\.createTopics$/,
    library: /^@platformatic/,
    ...below('0', options),
    topic: '0.topics.*',
  },
  { form: 'call', callee: /\.createTopics$/, library: /^kafka-node/, ...below('0.*', options) },
  {
    form: 'call',
    callee: /\.createTopics$/,
    library: /^kafkajs|^@confluentinc|^@nestjs|^\./,
    ...below('0.topics.*', options),
  },
  { form: 'call', callee: /\.createTopic$/, library: /^node-rdkafka|^@confluentinc/, ...below('0', options) },
  // Go
  { form: 'struct', callee: /kafka\w*\.TopicConfig$|\.TopicSpecification$/i, topic: 'Topic', ...fields },
  {
    form: 'call',
    callee: /\.CreateTopic$/,
    library: /sarama/,
    argumentCount: 3,
    topic: '0',
    ...below('1', fields),
  },
  { form: 'call', callee: /\.CreateTopics?$/, library: /kadm/, ...positional, configs: '3', topic: '4+' },
  // C#
  { form: 'new', callee: /\bTopicSpecification$/, topic: 'Name', ...fields },
  {
    form: 'call',
    callee: /\.CreateTopicIfNotExists$/,
    topic: '0 topicName',
    partitions: '1 numberOfPartitions',
    replicas: '2 replicationFactor',
  },
];

/** The methods and assignments that change a declaration after it was created. */
export const fieldSetters: Readonly<Record<TopicField, readonly string[]>> = {
  partitions: ['partitions', 'NumPartitions=', 'num_partitions='],
  replicas: ['replicas', 'ReplicationFactor=', 'replication_factor='],
  configs: ['config', 'configs', 'compact', 'set', 'Config=', 'Configs=', 'ConfigEntries='],
  assignments: ['assignReplicas', 'replicasAssignments'],
};
