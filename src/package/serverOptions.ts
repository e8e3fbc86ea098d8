/**
 * What a test asks for, made what the cluster is started with. Callers may write JavaScript: mistakes are
 * said in words.
 */
import type { ListenerSecurity, ServerOptions, TokenSettings } from '../server/control.ts';
import type { ClusterOptions, SaslOptions, TopicOptions } from './index.d.cts';

const mostBrokers = 9;
const leastMemory = 16;

/** @throws RangeError for what makes no sense */
export function serverOptions(options: ClusterOptions): ServerOptions {
  const { brokers = 3, topics = {}, defaultPartitions = 3, memoryLimit = 1024, dataDirectory } = options;
  check('brokers', brokers, 1, mostBrokers);
  check('defaultPartitions', defaultPartitions, 1);
  check('memoryLimit', memoryLimit, leastMemory);
  const { defaultReplicationFactor = Math.min(3, brokers), flush = 'os', advertisedHost } = options;
  check('defaultReplicationFactor', defaultReplicationFactor, 1, brokers);
  if (dataDirectory === undefined && options.flush !== undefined)
    throw new RangeError('flush needs dataDirectory.');
  const { schemaRegistry = false } = options;
  if (typeof schemaRegistry !== 'boolean') throw new RangeError('schemaRegistry must be true or false.');
  const security = securityOf(options);
  return {
    ports: Array.from({ length: brokers }, () => 0),
    ...(schemaRegistry ? { schemaRegistryPort: 0 } : {}),
    autoCreateTopics: options.autoCreateTopics ?? true,
    defaultPartitions,
    defaultReplicationFactor,
    memoryLimitMebibytes: memoryLimit,
    topics: Object.entries(topics).map(([name, topic]) => topicOf(name, topic, defaultPartitions)),
    ...(dataDirectory === undefined ? {} : { storage: { directory: dataDirectory, flush } }),
    ...(security === undefined ? {} : { security }),
    ...(advertisedHost === undefined ? {} : { advertisedHost }),
  };
}

function topicOf(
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

function securityOf({ tls, sasl, authorizer }: ClusterOptions): ListenerSecurity | undefined {
  if (tls === undefined && sasl === undefined && authorizer === undefined) return undefined;
  const { superUsers = [], allowEveryoneIfNoAclFound = false } = authorizer ?? {};
  const principals = superUsers.map((user) => (user.startsWith('User:') ? user : `User:${user}`));
  return {
    ...(tls === undefined ? {} : { tls }),
    ...(sasl === undefined ? {} : { sasl: saslOf(sasl) }),
    ...(authorizer === undefined
      ? {}
      : { authorizer: { superUsers: principals, allowsWithoutAcl: allowEveryoneIfNoAclFound } }),
  };
}

function saslOf({
  mechanisms,
  users = {},
  maxReauthMs = 0,
  tokens,
}: SaslOptions): NonNullable<ListenerSecurity['sasl']> {
  const takesTokens = mechanisms.includes('OAUTHBEARER');
  if (mechanisms.length === 0) throw new RangeError('sasl.mechanisms is empty.');
  if (Object.keys(users).length === 0 && mechanisms.some((mechanism) => mechanism !== 'OAUTHBEARER'))
    throw new RangeError(`sasl.users is empty: nobody can log in by ${mechanisms.join(', ')}.`);
  return {
    mechanisms,
    users: Object.entries(users).map(([name, password]) => ({ name, password })),
    maxReauthMs,
    ...(takesTokens ? { tokens: (tokens ?? {}) as TokenSettings } : {}),
  };
}

function check(option: string, value: number, least: number, most = Number.MAX_SAFE_INTEGER): void {
  if (Number.isInteger(value) && value >= least && value <= most) return;
  const range = most === Number.MAX_SAFE_INTEGER ? `of ${least} or more` : `from ${least} to ${most}`;
  throw new RangeError(`${option} must be a whole number ${range}, not ${value}.`);
}
