/**
 * Converts the package's options to server options. They are validated at run time, because callers may use
 * plain JavaScript.
 */
import type { ListenerSecurity, ServerOptions, TokenSettings } from '../server/control.ts';
import type { ClusterOptions, SaslOptions, TopicOptions } from './index.d.cts';

const maxBrokers = 9;
const minMemoryMebibytes = 16;

/** @throws RangeError if an option is invalid */
export function parseClusterOptions(options: ClusterOptions): ServerOptions {
  const { brokers = 3, topics = {}, defaultPartitions = 3, memoryLimit = 1024, dataDirectory } = options;
  checkRange('brokers', brokers, 1, maxBrokers);
  checkRange('defaultPartitions', defaultPartitions, 1);
  checkRange('memoryLimit', memoryLimit, minMemoryMebibytes);
  const { defaultReplicationFactor = Math.min(3, brokers), flush = 'os', advertisedHost } = options;
  checkRange('defaultReplicationFactor', defaultReplicationFactor, 1, brokers);
  if (dataDirectory === undefined && options.flush !== undefined)
    throw new RangeError('flush requires dataDirectory.');
  const { schemaRegistry = false } = options;
  if (typeof schemaRegistry !== 'boolean') throw new RangeError('schemaRegistry must be true or false.');
  const security = toListenerSecurity(options);
  return {
    ports: Array.from({ length: brokers }, () => 0),
    ...(schemaRegistry ? { schemaRegistryPort: 0 } : {}),
    autoCreateTopics: options.autoCreateTopics ?? true,
    defaultPartitions,
    defaultReplicationFactor,
    memoryLimitMebibytes: memoryLimit,
    topics: Object.entries(topics).map(([name, topic]) => toInitialTopic(name, topic, defaultPartitions)),
    ...(dataDirectory === undefined ? {} : { storage: { directory: dataDirectory, flush } }),
    ...(security === undefined ? {} : { security }),
    ...(advertisedHost === undefined ? {} : { advertisedHost }),
  };
}

function toInitialTopic(
  name: string,
  topic: TopicOptions,
  defaultPartitions: number,
): ServerOptions['topics'][number] {
  const { partitions = defaultPartitions, replicationFactor, configs = {} } = topic;
  return {
    name,
    partitions,
    ...(replicationFactor === undefined ? {} : { replicationFactor }),
    configs: Object.fromEntries(Object.entries(configs).map(([config, value]) => [config, String(value)])),
  };
}

function toListenerSecurity({ tls, sasl, authorizer }: ClusterOptions): ListenerSecurity | undefined {
  if (tls === undefined && sasl === undefined && authorizer === undefined) return undefined;
  const { superUsers = [], allowEveryoneIfNoAclFound = false } = authorizer ?? {};
  const principals = superUsers.map((user) => (user.startsWith('User:') ? user : `User:${user}`));
  return {
    ...(tls === undefined ? {} : { tls }),
    ...(sasl === undefined ? {} : { sasl: toSaslSettings(sasl) }),
    ...(authorizer === undefined
      ? {}
      : { authorizer: { superUsers: principals, allowsWithoutAcl: allowEveryoneIfNoAclFound } }),
  };
}

function toSaslSettings({
  mechanisms,
  users = {},
  maxReauthMs = 0,
  tokens,
}: SaslOptions): NonNullable<ListenerSecurity['sasl']> {
  const acceptsTokens = mechanisms.includes('OAUTHBEARER');
  if (mechanisms.length === 0) throw new RangeError('sasl.mechanisms is empty.');
  if (Object.keys(users).length === 0 && mechanisms.some((mechanism) => mechanism !== 'OAUTHBEARER'))
    throw new RangeError(`sasl.users is empty. Add at least one user for ${mechanisms.join(', ')}.`);
  return {
    mechanisms,
    users: Object.entries(users).map(([name, password]) => ({ name, password })),
    maxReauthMs,
    ...(acceptsTokens ? { tokens: (tokens ?? {}) as TokenSettings } : {}),
  };
}

function checkRange(option: string, value: number, min: number, max = Number.MAX_SAFE_INTEGER): void {
  if (Number.isInteger(value) && value >= min && value <= max) return;
  const range = max === Number.MAX_SAFE_INTEGER ? `of ${min} or more` : `from ${min} to ${max}`;
  throw new RangeError(`${option} must be a whole number ${range}, not ${value}.`);
}
