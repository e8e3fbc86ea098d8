/**
 * A topic as what would create it elsewhere: a `kafka-topics.sh` command, a Strimzi resource, a Terraform
 * resource. Pure; only configs that were set are written.
 */
import type { ClusterProfile, ClusterSecurity } from '../model.ts';

export interface TopicDefinition {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** By name. */
  readonly configs: Readonly<Record<string, string>>;
}

export function kafkaTopicsCommand(
  topic: TopicDefinition,
  { bootstrapServers, security = {} }: Pick<ClusterProfile, 'bootstrapServers' | 'security'>,
): string {
  const options = [
    `--bootstrap-server ${shellQuote(bootstrapServers.join(','))}`,
    ...(clientProperties(security).length === 0 ? [] : ['--command-config client.properties']),
    `--create --topic ${shellQuote(topic.name)}`,
    `--partitions ${topic.partitions}`,
    `--replication-factor ${topic.replicationFactor}`,
    // The tool refuses those without a value.
    ...sortedEntries(topic.configs).flatMap(([name, value]) =>
      value === '' ? [] : [`--config ${shellQuote(`${name}=${value}`)}`],
    ),
  ];
  return `${['kafka-topics.sh', ...options].join(' \\\n  ')}\n`;
}

/**
 * What Kafka's tools need to know to get into a cluster: settings with their values, those that hold secrets
 * or files without.
 */
export function clientProperties({ tls, sasl }: ClusterSecurity): readonly string[] {
  if (tls === undefined && sasl === undefined) return [];
  const encryption = tls === undefined ? 'PLAINTEXT' : 'SSL';
  return [
    `security.protocol=${sasl === undefined ? '' : 'SASL_'}${encryption}`,
    ...(sasl === undefined ? [] : [`sasl.mechanism=${sasl.mechanism}`, 'sasl.jaas.config']),
    ...(sasl?.mechanism === 'OAUTHBEARER' ? ['sasl.login.callback.handler.class'] : []),
    ...(sasl?.mechanism === 'AWS_MSK_IAM' ? ['sasl.client.callback.handler.class'] : []),
    ...(sasl !== undefined && 'tokenEndpoint' in sasl
      ? [`sasl.oauthbearer.token.endpoint.url=${sasl.tokenEndpoint}`]
      : []),
    ...(tls?.ca === undefined ? [] : ['ssl.truststore.type=PEM', 'ssl.truststore.location']),
    ...(tls?.cert === undefined ? [] : ['ssl.keystore.type=PEM', 'ssl.keystore.location']),
    ...(tls?.anyName === true ? ['ssl.endpoint.identification.algorithm='] : []),
  ];
}

/** Strimzi's KafkaTopic; `cluster` names the Kafka resource that it belongs to. */
export function strimziTopic(topic: TopicDefinition, cluster: string): string {
  const name = kubernetesName(topic.name);
  const configs = sortedEntries(topic.configs);
  const lines = [
    'apiVersion: kafka.strimzi.io/v1',
    'kind: KafkaTopic',
    'metadata:',
    `  name: ${yamlName(name)}`,
    '  labels:',
    `    strimzi.io/cluster: ${yamlName(kubernetesName(cluster))}`,
    'spec:',
    // Names of Kafka may hold what those of Kubernetes may not.
    ...(name === topic.name ? [] : [`  topicName: ${JSON.stringify(topic.name)}`]),
    `  partitions: ${topic.partitions}`,
    `  replicas: ${topic.replicationFactor}`,
    ...(configs.length === 0 ? [] : ['  config:']),
    ...configs.map(([key, value]) => `    ${key}: ${yamlValue(value)}`),
  ];
  return `${lines.join('\n')}\n`;
}

/** A `kafka_topic` of the provider Mongey/kafka. */
export function terraformTopic(topic: TopicDefinition): string {
  const configs = sortedEntries(topic.configs);
  const lines = [
    `resource "kafka_topic" "${hclIdentifier(topic.name)}" {`,
    `  name               = ${hclString(topic.name)}`,
    `  partitions         = ${topic.partitions}`,
    `  replication_factor = ${topic.replicationFactor}`,
    ...(configs.length === 0
      ? []
      : [
          '',
          '  config = {',
          ...configs.map(([key, value]) => `    ${hclString(key)} = ${hclString(value)}`),
          '  }',
        ]),
    '}',
  ];
  return `${lines.join('\n')}\n`;
}

function sortedEntries(configs: TopicDefinition['configs']): readonly (readonly [string, string])[] {
  return Object.entries(configs).sort(([a], [b]) => (a < b ? -1 : 1));
}

function shellQuote(text: string): string {
  return /^[\w.,:=/@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** RFC 1123: lower case, digits, dots and dashes, at most 253 of them, and none of these two at the ends. */
function kubernetesName(name: string): string {
  const allowed = name
    .toLowerCase()
    .replaceAll(/[^a-z0-9.-]/g, '-')
    .replaceAll(/[.-]*\.[.-]*/g, '.')
    .slice(0, 253)
    .replaceAll(/^[.-]+|[.-]+$/g, '');
  return allowed === '' ? 'topic' : allowed;
}

/** A name of Kubernetes: quoted where YAML might take it for a number, a date or a boolean. */
function yamlName(name: string): string {
  return /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z]/.test(name) ? name : JSON.stringify(name);
}

/** Numbers and booleans stay what they are; anything else is quoted as JSON, which YAML reads. */
function yamlValue(value: string): string {
  return /^(-?(0|[1-9]\d{0,14})|true|false)$/.test(value) ? value : JSON.stringify(value);
}

function hclIdentifier(name: string): string {
  const allowed = name.replaceAll(/[^A-Za-z0-9_-]/g, '_');
  return /^[A-Za-z_]/.test(allowed) ? allowed : `_${allowed}`;
}

/** JSON's escapes are HCL's; `${` and `%{` begin templates there. */
function hclString(text: string): string {
  return JSON.stringify(text).replaceAll(/[$%](?=\{)/g, (sign) => sign + sign);
}
