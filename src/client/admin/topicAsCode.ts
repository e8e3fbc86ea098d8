/**
 * Generates code that creates a topic: a `kafka-topics.sh` command, a Strimzi resource or a Terraform
 * resource. Only config overrides are included.
 */
import { toKubernetesName } from '../../base/text/toKubernetesName.ts';
import type { ClusterProfile, ClusterSecurity } from '../model.ts';

export interface TopicDefinition {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** The config overrides by name. */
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
    // `kafka-topics.sh` rejects configs with an empty value.
    ...sortedEntries(topic.configs).flatMap(([name, value]) =>
      value === '' ? [] : [`--config ${shellQuote(`${name}=${value}`)}`],
    ),
  ];
  return `${['kafka-topics.sh', ...options].join(' \\\n  ')}\n`;
}

/**
 * Lists the properties that Kafka's tools need to connect to a cluster. Properties that hold secrets or file
 * paths are listed without a value.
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

/** Generates a Strimzi KafkaTopic. `cluster` is the name of the Kafka resource that it belongs to. */
export function strimziTopic(topic: TopicDefinition, cluster: string): string {
  const name = toKubernetesName(topic.name);
  const configs = sortedEntries(topic.configs);
  const lines = [
    'apiVersion: kafka.strimzi.io/v1',
    'kind: KafkaTopic',
    'metadata:',
    `  name: ${yamlName(name)}`,
    '  labels:',
    `    strimzi.io/cluster: ${yamlName(toKubernetesName(cluster))}`,
    'spec:',
    // The resource name can differ from the topic name, because Kubernetes allows fewer characters than
    // Kafka.
    ...(name === topic.name ? [] : [`  topicName: ${JSON.stringify(topic.name)}`]),
    `  partitions: ${topic.partitions}`,
    `  replicas: ${topic.replicationFactor}`,
    ...(configs.length === 0 ? [] : ['  config:']),
    ...configs.map(([key, value]) => `    ${key}: ${yamlValue(value)}`),
  ];
  return `${lines.join('\n')}\n`;
}

/** Generates a `kafka_topic` resource for the Mongey/kafka provider. */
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

/** Quotes a Kubernetes name if YAML could parse it as a number, date or boolean. */
function yamlName(name: string): string {
  return /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z]/.test(name) ? name : JSON.stringify(name);
}

/** Leaves numbers and booleans unquoted. Other values become JSON strings, which are valid YAML. */
function yamlValue(value: string): string {
  return /^(-?(0|[1-9]\d{0,14})|true|false)$/.test(value) ? value : JSON.stringify(value);
}

function hclIdentifier(name: string): string {
  const sanitized = name.replaceAll(/[^A-Za-z0-9_-]/g, '_');
  return /^[A-Za-z_]/.test(sanitized) ? sanitized : `_${sanitized}`;
}

/** HCL uses JSON's escapes. In addition, `${` and `%{` must be escaped because they start templates. */
function hclString(text: string): string {
  return JSON.stringify(text).replaceAll(/[$%](?=\{)/g, (sign) => sign + sign);
}
