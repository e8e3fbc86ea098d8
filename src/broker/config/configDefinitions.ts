/**
 * Every config of a broker in Kafka 4.4, and one of Eddy's own: name, type, default, and what it does. One
 * table for validation, for DescribeConfigs, for the manual and for the code that reads values;
 * `brokerConfigs/` holds it by subject, and what topics take their defaults from is made of
 * topicConfigDefinitions.ts.
 */
import { groups } from './brokerConfigs/groups.ts';
import { sasl } from './brokerConfigs/logins.ts';
import { logs } from './brokerConfigs/logs.ts';
import { network } from './brokerConfigs/network.ts';
import { node } from './brokerConfigs/node.ts';
import { quotas } from './brokerConfigs/quotas.ts';
import { replication } from './brokerConfigs/replication.ts';
import { security } from './brokerConfigs/security.ts';
import { shareGroups } from './brokerConfigs/shareGroups.ts';
import { streamsGroups } from './brokerConfigs/streamsGroups.ts';
import { tieredStorage } from './brokerConfigs/tieredStorage.ts';
import { topics } from './brokerConfigs/topics.ts';
import { transactions } from './brokerConfigs/transactions.ts';
import { type ConfigDefinition, indexByName } from './configDefinition.ts';
import { topicConfigs } from './topicConfigDefinitions.ts';

/**
 * What differs from the topic's config in those that say in milliseconds what others say in hours: they have
 * no default of their own, and their own limits.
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

/**
 * Every config of a broker: its own, and those that give topics their defaults, which may be changed at any
 * time.
 */
export const brokerConfigs: ReadonlyMap<string, ConfigDefinition> = indexByName([
  ...groups,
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
 * A config set for one listener (`listener.name.internal.ssl.keystore.location`), perhaps for one of its
 * mechanisms (`listener.name.internal.plain.sasl.jaas.config`), is the one that its name ends with.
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

/** The broker config that gives a topic's config its default. */
function toBrokerDefinition(topic: ConfigDefinition, name: string): ConfigDefinition {
  const { brokerConfig: _, ...definition } = topic;
  const shared = { ...definition, name, dynamic: 'cluster-wide' as const };
  const overrides = millisecondConfigOverrides.get(name);
  if (overrides === undefined) return shared;
  const { min: _min, ...unlimited } = shared;
  return { ...unlimited, default: null, ...overrides };
}
