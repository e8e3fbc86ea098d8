/**
 * Converts the package's options to server options. They are validated at run time, because callers may use
 * plain JavaScript.
 */

import type { ListenerSecurity, ServerOptions, TokenSettings } from '../cluster/server/control.ts';
import type { ClusterFile } from '../services/project/clusterFile.ts';
import { defaultBrokerCount, mergeServerOptions } from '../services/project/mergeServerOptions.ts';
import type { ClusterOptions, SaslOptions } from './index.d.cts';

const maxBrokers = 9;
const minLimitMebibytes = 16;

/** @throws RangeError if an option is invalid */
export function parseClusterOptions(options: ClusterOptions, file: ClusterFile = {}): ServerOptions {
  const { brokers, topics = {}, defaultPartitions, defaultReplicationFactor, memoryLimit } = options;
  const { schemaRegistry, dataDirectory, diskLimit, flush = 'os', advertisedHost, fastRejoin } = options;
  checkRange('brokers', brokers, 1, maxBrokers);
  checkRange('defaultPartitions', defaultPartitions, 1);
  checkRange('memoryLimit', memoryLimit, minLimitMebibytes);
  if (diskLimit !== 0 || dataDirectory !== undefined) checkRange('diskLimit', diskLimit, minLimitMebibytes);
  const brokerCount = brokers ?? file.brokers ?? defaultBrokerCount;
  checkRange('defaultReplicationFactor', defaultReplicationFactor, 1, brokerCount);
  if (dataDirectory === undefined && options.flush !== undefined)
    throw new RangeError('flush requires dataDirectory.');
  for (const name of ['schemaRegistry', 'fastRejoin', 'processLookup'] as const) {
    if (options[name] !== undefined && typeof options[name] !== 'boolean')
      throw new RangeError(`${name} must be true or false.`);
  }
  return mergeServerOptions(file, {
    brokers,
    port: 0,
    schemaRegistry,
    schemaRegistryPort: 0,
    autoCreateTopics: options.autoCreateTopics,
    defaultPartitions,
    defaultReplicationFactor,
    memoryLimitMebibytes: memoryLimit,
    diskLimitMebibytes: diskLimit,
    startedBy: 'package',
    configs: options.configs,
    topics: Object.entries(topics).map(([name, topic]) => ({ ...topic, name })),
    security: toListenerSecurity(options),
    ...(dataDirectory !== undefined && {
      storage: { directory: dataDirectory, flush },
    }),
    ...(fastRejoin === undefined ? {} : { fastRejoin }),
    ...(options.processLookup === false && { processLookup: false }),
    ...(advertisedHost === undefined ? {} : { advertisedHost }),
  });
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

function checkRange(
  option: string,
  value: number | undefined,
  min: number,
  max = Number.MAX_SAFE_INTEGER,
): void {
  if (value === undefined || (Number.isInteger(value) && value >= min && value <= max)) return;
  const range = max === Number.MAX_SAFE_INTEGER ? `of ${min} or more` : `from ${min} to ${max}`;
  throw new RangeError(`${option} must be a whole number ${range}, not ${value}.`);
}
