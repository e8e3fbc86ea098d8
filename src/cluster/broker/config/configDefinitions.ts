/**
 * All broker configs of Kafka 4.4, plus Eddy's own. Validation, DescribeConfigs, the manual and config
 * lookups all use this table. It combines the files in `brokerConfigs/` with the topic defaults from
 * `topicConfigDefinitions.ts`.
 */
import { groups } from './brokerConfigs/groups.ts';
import { internal } from './brokerConfigs/internal.ts';
import { logs } from './brokerConfigs/logs.ts';
import { network } from './brokerConfigs/network.ts';
import { node } from './brokerConfigs/node.ts';
import { quotas } from './brokerConfigs/quotas.ts';
import { replication } from './brokerConfigs/replication.ts';
import { sasl } from './brokerConfigs/sasl.ts';
import { security } from './brokerConfigs/security.ts';
import { shareGroups } from './brokerConfigs/shareGroups.ts';
import { streamsGroups } from './brokerConfigs/streamsGroups.ts';
import { tieredStorage } from './brokerConfigs/tieredStorage.ts';
import { topics } from './brokerConfigs/topics.ts';
import { transactions } from './brokerConfigs/transactions.ts';
import { type ConfigDefinition, indexByName } from './configDefinition.ts';
import { topicConfigs } from './topicConfigDefinitions.ts';

/**
 * The differences between some broker configs and the topic configs that they are derived from. These broker
 * configs are in milliseconds and have synonyms, such as `log.retention.hours`. They have no default and use
 * their own limits.
 */
const millisecondConfigOverrides = new Map<string, Partial<ConfigDefinition>>([
  ['log.flush.interval.ms', {}],
  [
    'log.retention.ms',
    {
      validate: (value) =>
        value === '0' ? 'log.retention.ms must be unlimited (-1) or, greater than or equal to 1' : undefined,
    },
  ],
  ['log.roll.jitter.ms', { min: 0 }],
  ['log.roll.ms', { min: 1 }],
]);

/** All broker configs. This includes the defaults for topic configs, which can be changed at runtime. */
export const brokerConfigs: ReadonlyMap<string, ConfigDefinition> = indexByName([
  ...groups,
  ...internal,
  ...sasl,
  ...logs,
  ...network,
  ...node,
  ...quotas,
  ...replication,
  ...security,
  ...shareGroups,
  ...streamsGroups,
  ...tieredStorage,
  ...topics,
  ...transactions,
  ...[...topicConfigs.values()].flatMap((topic) =>
    topic.brokerConfig === undefined ? [] : [toBrokerDefinition(topic, topic.brokerConfig)],
  ),
]);

/**
 * Removes the listener prefix from a config name. The prefix names a listener
 * (`listener.name.internal.ssl.keystore.location`), and can also name a SASL mechanism
 * (`listener.name.internal.plain.sasl.jaas.config`).
 */
export function stripListenerPrefix(name: string): string {
  if (!name.startsWith('listener.name.')) return name;
  const [, base = name] = /^listener\.name\.[^.]*\.(.*)$/.exec(name) ?? [];
  return perMechanismConfigs.find((config) => base.endsWith(config)) ?? base;
}

const perMechanismConfigs = [
  'connections.max.reauth.ms',
  'sasl.jaas.config',
  'sasl.login.callback.handler.class',
  'sasl.login.class',
  'sasl.server.callback.handler.class',
];

/** Derives the broker config that provides the default of a topic config. */
function toBrokerDefinition(topic: ConfigDefinition, name: string): ConfigDefinition {
  const { brokerConfig: _, ...definition } = topic;
  const shared = { ...definition, name, dynamic: 'cluster-wide' as const };
  const overrides = millisecondConfigOverrides.get(name);
  if (overrides === undefined) return shared;
  const { min: _min, ...unlimited } = shared;
  return { ...unlimited, default: null, ...overrides };
}
