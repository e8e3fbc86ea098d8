/**
 * Merges Eddy's defaults, the cluster file and the user's explicit options, in rising order of precedence.
 */
import { englishLocalizer } from '../../base/localizer.ts';
import type { InitialTopic, ListenerSecurity, ServerOptions } from '../../cluster/server/control.ts';
import { checkPartitionTotal } from './checkPartitionTotal.ts';
import type { ClusterFile, ConfigValues } from './clusterFile.ts';

type PassedOption = 'advertisedHost' | 'storage' | 'naming' | 'fastRejoin' | 'processLookup';

/** The flags, options or settings that the user has set. Undefined means that the user has not set one. */
export interface ExplicitOptions extends Pick<ServerOptions, PassedOption> {
  readonly brokers?: number | undefined;
  /** The first broker's port. 0 selects free ports. */
  readonly port?: number | undefined;
  readonly schemaRegistry?: boolean | undefined;
  /** Used only if the registry runs. */
  readonly schemaRegistryPort?: number | undefined;
  readonly autoCreateTopics?: boolean | undefined;
  readonly defaultPartitions?: number | undefined;
  readonly defaultReplicationFactor?: number | undefined;
  readonly memoryLimitMebibytes?: number | undefined;
  readonly diskLimitMebibytes?: number | undefined;
  readonly startedBy?: ServerOptions['startedBy'];
  readonly security?: ListenerSecurity | undefined;
  readonly configs?: ConfigValues | undefined;
  readonly topics?: readonly ExplicitTopic[] | undefined;
}

export interface ExplicitTopic {
  readonly name: string;
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly configs?: ConfigValues | undefined;
}

export const defaultBrokerCount = 3;
export const defaultPartitionCount = 3;
export const defaultPort = 9092;
const defaultRegistryPort = 8081;
export const maxPort = 65_535;

/**
 * Topics, configs and users are merged by name.
 * @param file `{}` if there is no cluster file
 * @throws RangeError if the last broker's port would be too high, or the topics have too many partitions
 */
export function mergeServerOptions(file: ClusterFile, explicit: ExplicitOptions): ServerOptions {
  const {
    brokers = file.brokers ?? defaultBrokerCount,
    port = file.port ?? defaultPort,
    schemaRegistry = hasSchemaRegistry(file),
    schemaRegistryPort = getDeclaredRegistryPort(file) ?? (port === 0 ? 0 : defaultRegistryPort),
    autoCreateTopics = true,
    defaultPartitions = defaultPartitionCount,
    defaultReplicationFactor = Math.min(3, brokers),
    memoryLimitMebibytes = 1024,
    security: explicitSecurity,
    configs: _configs,
    topics: _topics,
    ...passedOptions
  } = explicit;
  if (port + brokers - 1 > maxPort)
    throw new RangeError(`With ${brokers} brokers, the first port must be at most ${maxPort - brokers + 1}.`);
  const configs = mergeConfigs(file, explicit);
  const security = mergeSecurity(file, explicitSecurity);
  const topics = mergeTopics(file, explicit, Number(configs['num.partitions'] ?? defaultPartitions));
  const defaultFactor = Number(configs['default.replication.factor'] ?? defaultReplicationFactor);
  const totalError = checkPartitionTotal(topics, defaultFactor, englishLocalizer);
  if (totalError !== undefined) throw new RangeError(totalError);
  return {
    ...passedOptions,
    ports: Array.from({ length: brokers }, (_, index) => (port === 0 ? 0 : port + index)),
    ...(schemaRegistry && { schemaRegistryPort }),
    autoCreateTopics,
    defaultPartitions,
    defaultReplicationFactor,
    memoryLimitMebibytes,
    topics,
    ...(Object.keys(configs).length > 0 && { configs }),
    ...(security && { security }),
    ...(file.disabledRules && { disabledRules: file.disabledRules }),
  };
}

function hasSchemaRegistry({ schemaRegistry, schemas = {}, containers }: ClusterFile): boolean {
  if (schemaRegistry !== undefined) return schemaRegistry !== false;
  return Object.keys(schemas).length > 0 || containers?.schemaRegistry !== undefined;
}

/** Returns the registry's port without explicit options, or undefined if the file starts no registry. */
export function getRegistryPort(file: ClusterFile): number | undefined {
  return hasSchemaRegistry(file) ? (getDeclaredRegistryPort(file) ?? defaultRegistryPort) : undefined;
}

function getDeclaredRegistryPort({ schemaRegistry }: ClusterFile): number | undefined {
  return typeof schemaRegistry === 'object' ? schemaRegistry.port : undefined;
}

/** `ServerOptions.configs` overrides the other options, so it must omit what those set explicitly. */
function mergeConfigs(file: ClusterFile, explicit: ExplicitOptions): Record<string, string> {
  const configs = toStrings(file.configs);
  if (explicit.autoCreateTopics !== undefined) delete configs['auto.create.topics.enable'];
  if (explicit.fastRejoin !== undefined) delete configs['eddy.fast.rejoin'];
  if (explicit.defaultPartitions !== undefined) delete configs['num.partitions'];
  const factorName = 'default.replication.factor';
  if (explicit.defaultReplicationFactor !== undefined) delete configs[factorName];
  if (explicit.brokers !== undefined && Number(configs[factorName]) > explicit.brokers)
    configs[factorName] = String(explicit.brokers);
  return { ...configs, ...toStrings(explicit.configs) };
}

function mergeTopics(
  file: ClusterFile,
  explicit: ExplicitOptions,
  defaultPartitions: number,
): InitialTopic[] {
  const { topics: explicitTopics = [], brokers = Number.POSITIVE_INFINITY } = explicit;
  const fileTopics = new Map(Object.entries(file.topics ?? {}));
  const explicitNames = new Set(explicitTopics.map(({ name }) => name));
  const otherNames = [...fileTopics.keys()].filter((name) => !explicitNames.has(name));
  return [...otherNames.map((name): ExplicitTopic => ({ name })), ...explicitTopics].map((topic) => {
    const base = fileTopics.get(topic.name) ?? {};
    // The file must remain usable if the user starts fewer brokers than it declares.
    const { replicationFactor = base.replicationFactor && Math.min(base.replicationFactor, brokers) } = topic;
    return {
      name: topic.name,
      partitions: topic.partitions ?? base.partitions ?? defaultPartitions,
      ...(replicationFactor !== undefined && { replicationFactor }),
      configs: toStrings({ ...base.configs, ...topic.configs }),
    };
  });
}

function mergeSecurity(file: ClusterFile, explicit: ListenerSecurity = {}): ListenerSecurity | undefined {
  const { users = {}, acls = [], superUsers = [] } = file;
  const fileUsers = Object.entries(users)
    .filter(([name]) => !explicit.sasl?.users.some((user) => user.name === name))
    .map(([name, password]) => ({ name, password }));
  const isLoginOptional = file.sasl === false && explicit.sasl === undefined;
  const security: ListenerSecurity = {
    ...explicit,
    ...(fileUsers.length > 0 && {
      sasl: {
        mechanisms: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'],
        maxReauthMs: 0,
        ...(isLoginOptional && { isOptional: true }),
        ...explicit.sasl,
        users: [...fileUsers, ...(explicit.sasl?.users ?? [])],
      },
    }),
    ...((acls.length > 0 || explicit.authorizer !== undefined) && {
      authorizer: {
        allowsWithoutAcl: explicit.authorizer?.allowsWithoutAcl ?? false,
        superUsers: [...superUsers.map((name) => `User:${name}`), ...(explicit.authorizer?.superUsers ?? [])],
      },
    }),
  };
  return Object.keys(security).length > 0 ? security : undefined;
}

function toStrings(configs: ConfigValues = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(configs).map(([name, value]) => [name, String(value)]));
}
