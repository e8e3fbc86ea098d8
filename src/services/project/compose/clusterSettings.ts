/** Converts the configs and topics of a Compose project into valid values of the cluster file. */

import type { LocalizableText } from '../../../base/localizer.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import type { ClusterFileTopic, ConfigValues } from '../clusterFile.ts';
import { parseClusterFile } from '../parseClusterFile.ts';
import { toConfigName } from './brokerImages.ts';
import { findTopics, type TopicDeclaration } from './findTopics.ts';
import { harmless } from './harmless.ts';
import type { ImportNotes } from './projectFolder.ts';
import { splitSetting } from './readBrokerConfigs.ts';
import type { ClassifiedService } from './serviceRoles.ts';
import { unknownText } from './variables.ts';

/** The caller provides these checks, because only the broker has the definitions of configs. */
export interface ConfigRules {
  /** Returns true if Eddy can start with this broker config, and the config has an effect. */
  supportsBrokerConfig(name: string, value: string): boolean;
  supportsTopicConfig(name: string, value: string): boolean;
}

const maxTopics = 1_000;

const anyOf = (...patterns: readonly RegExp[]) => new RegExp(patterns.map(({ source }) => source).join('|'));

/**
 * Settings of the container, the JVM, the cluster's layout and the listeners. They are not broker configs in
 * Eddy.
 */
const deploymentConfig = anyOf(
  /listener|^advertised\.|^(?:node|broker|cluster)\.id$|^process\.roles$|^controller\.quorum\.|log\.dirs?$/,
  /zookeeper|kraft|log4j|jmx|opts$|^create\.topics|^port$|^host\.name$|^redpanda\.|^(?:version|home|debug)$/,
  /^(?:sasl|ssl|tls|security|client|inter\.broker|authorizer|super|allow\.everyone)\./,
);

/**
 * Tuning and monitoring. If Eddy does not support such a config, no client notices, so it is not reported.
 */
const tuningConfig = anyOf(
  /threads|buffer|metric|purgatory|^(?:confluent|rest|rpk|queued|socket\.listen|controlled\.shutdown)\./,
  /^log\.(?:flush|index|cleaner|preallocate|segment\.delete|message\.format)|^(?:num\.)?replica\./,
  /^broker\.(?:rack|id\.)|^reserved\.broker|^schema\.registry\.url$|(?:topic|state\.log)\.segment\.bytes$/,
);

/** Eddy behaves as these settings specify without a config. */
const builtInSettings = new Set([
  'delete.topic.enable=true',
  'log.cleaner.enable=true',
  'compression.type=producer',
]);

/** With one broker, Eddy's internal topics have one replica anyway. */
const internalReplication = /^(?:offsets|transaction|share)\..*\.(?:replication\.factor|min\.isr)$/;

export function convertBrokerConfigs(
  brokers: readonly ClassifiedService[],
  rules: ConfigRules,
  notes: ImportNotes,
): ConfigValues {
  // These defaults of Kafka and Redpanda differ from Eddy's.
  const configs = new Map([['num.partitions', '1']]);
  if (brokers.length > 1) configs.set('default.replication.factor', '1').set('min.insync.replicas', '1');
  if (brokers.some(usesZooKeeper)) configs.set('eddy.zookeeper.topic.creation', 'true');
  const declared = new Map<string, string>();
  for (const broker of brokers) {
    const unsupported: string[] = [];
    for (const [name, value] of broker.configs) {
      if (deploymentConfig.test(name) || (brokers.length === 1 && internalReplication.test(name))) continue;
      if (builtInSettings.has(`${name}=${value.toLowerCase()}`)) continue;
      if (value.includes(unknownText) || !rules.supportsBrokerConfig(name, value)) {
        if (!tuningConfig.test(name)) unsupported.push(name);
      } else if (!declared.has(name)) declared.set(name, value);
      else if (declared.get(name) !== value)
        notes.add((l10n) => l10n.t('{0}: {1}, which differs between the brokers.', broker.name, name));
    }
    if (unsupported.length > 0)
      notes.add((l10n) =>
        l10n.t(
          '{0}: configs without an effect in Eddy or a usable value: {1}.',
          broker.name,
          unsupported.join(', '),
        ),
      );
    reportLostFeatures(broker, rules, notes);
  }
  return toConfigValues([...configs, ...declared]);
}

/** With `process.roles`, Kafka runs in KRaft mode even if `zookeeper.connect` is set. */
function usesZooKeeper({ configs }: ClassifiedService): boolean {
  return Boolean(configs.get('zookeeper.connect')) && !configs.get('process.roles');
}

function reportLostFeatures(broker: ClassifiedService, rules: ConfigRules, notes: ImportNotes): void {
  const { name, environment, configs, conventions } = broker;
  const ignored = [...environment].flatMap(([variable, value]) => {
    if (variable === 'KAFKA_CREATE_TOPICS') return variable === conventions.topicsVariable ? [] : variable;
    const config = toConfigName(/^KAFKA_(?:CFG_)?(.*)/.exec(variable)?.[1] ?? '');
    if (configs.has(config) || deploymentConfig.test(config) || internalReplication.test(config)) return [];
    return rules.supportsBrokerConfig(config, value) ? variable : [];
  });
  if (ignored.length > 0)
    notes.add(harmless((l10n) => l10n.t('{0}: {1}, which the image ignores too.', name, ignored.join(', '))));
  if (configs.get('authorizer.class.name'))
    notes.add((l10n) =>
      l10n.t(
        '{0}: the authorizer. Eddy allows every request until you add "acls" to the cluster file.',
        name,
      ),
    );
  if (conventions.isAllInOne === true)
    notes.add((l10n) =>
      l10n.t(
        "{0}: the image's Kafka Connect, REST proxy and web UI no longer run. Add a service for each one that you need.",
        name,
      ),
    );
}

export function convertTopics(
  services: readonly ClassifiedService[],
  brokerCount: number,
  rules: ConfigRules,
  notes: ImportNotes,
): Readonly<Record<string, ClusterFileTopic>> {
  const topics = new Map<string, ClusterFileTopic>();
  for (const service of services) {
    const report = (text: LocalizableText) => notes.add((l10n) => `${service.name}: ${text(l10n)}.`);
    for (const topic of findTopics(service, notes)) {
      if (topic.name.includes(unknownText))
        report((l10n) =>
          l10n.t(
            'the topic "{0}", whose name is not known before it runs',
            topic.name.replaceAll(unknownText, '*'),
          ),
        );
      else if (validateTopicName(topic.name) !== undefined)
        report((l10n) => l10n.t('a topic whose name is invalid'));
      else if (topics.has(topic.name)) continue;
      else if (topics.size >= maxTopics)
        report((l10n) => l10n.t('the topics above the limit of {0}', maxTopics));
      else topics.set(topic.name, convertTopic(topic, brokerCount, rules, report));
    }
  }
  return Object.fromEntries(topics);
}

function convertTopic(
  topic: TopicDeclaration,
  brokerCount: number,
  rules: ConfigRules,
  report: (text: LocalizableText) => void,
): ClusterFileTopic {
  const reportSetting = (setting: LocalizableText) =>
    report((l10n) =>
      l10n.t(
        '{0} of the topic "{1}", which is unknown or invalid',
        setting(l10n).replaceAll(unknownText, '*'),
        topic.name,
      ),
    );
  const toCount = (
    setting: LocalizableText,
    text: string | undefined,
    isValid: (count: number) => boolean,
  ) => {
    // -1 selects the broker's default.
    if (text === undefined || text === '' || text === '-1') return undefined;
    if (/^[1-9]\d*$/.test(text) && isValid(Number(text))) return Number(text);
    reportSetting(setting);
    return undefined;
  };
  const configs = topic.configs.map(splitSetting).flatMap(([name = '', value = '']): [string, string][] => {
    if (!value.includes(unknownText) && rules.supportsTopicConfig(name, value)) return [[name, value]];
    reportSetting((l10n) => l10n.t('the config {0}', name));
    return [];
  });
  const partitions = toCount(
    (l10n) => l10n.t('the partition count'),
    topic.partitions,
    isValidPartitionCount,
  );
  const replicationFactor = toCount(
    (l10n) => l10n.t('the replication factor'),
    topic.replicationFactor,
    (count) => count <= brokerCount,
  );
  return {
    ...(partitions !== undefined && { partitions }),
    ...(replicationFactor !== undefined && brokerCount > 1 && { replicationFactor }),
    ...(configs.length > 0 && { configs: toConfigValues(configs) }),
  };
}

function isValidPartitionCount(partitions: number): boolean {
  return parseClusterFile(JSON.stringify({ topics: { topic: { partitions } } })).content !== undefined;
}

function toConfigValues(entries: readonly (readonly [string, string])[]): ConfigValues {
  const toValue = (text: string) => {
    if (/^(?:true|false)$/i.test(text)) return text.toLowerCase() === 'true';
    return /^-?\d{1,15}$/.test(text) ? Number(text) : text;
  };
  return Object.fromEntries(entries.map(([name, text]) => [name, toValue(text)]));
}
