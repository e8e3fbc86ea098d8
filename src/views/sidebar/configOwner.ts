/** Reads and alters the configs of a topic, of one broker or of all brokers through one interface. */
import type {
  AdminService,
  ConfigChange,
  ConfigEntry,
  ConfigSource,
  DescribeConfigsOptions,
  PartialResult,
  ValidateOption,
} from '../../client/adminService.ts';
import { localError } from '../../client/errors.ts';
import type { Target } from './tree.ts';

export interface ConfigOwner {
  /**
   * Unique within a cluster. Topic names cannot contain spaces, so they never collide with the IDs for
   * brokers.
   */
  readonly id: string;
  readonly target: Target;
  /**
   * The config sources that count as an override for this owner. Values from other sources are shown as
   * defaults.
   */
  readonly overrideSources: readonly ConfigSource[];
  /** The config source whose values `alter` sets and deletes. */
  readonly writableSource: ConfigSource;
  /** @throws {KafkaError} */
  read(admin: AdminService, options?: DescribeConfigsOptions): Promise<readonly ConfigEntry[]>;
  /** @throws {KafkaError} */
  alter(admin: AdminService, change: ConfigChange, options?: ValidateOption): Promise<void>;
}

export function topicConfigOwner(topic: string): ConfigOwner {
  return {
    id: topic,
    target: { topic },
    overrideSources: ['dynamic-topic'],
    writableSource: 'dynamic-topic',
    read: async (admin, options) =>
      getConfigEntries(await admin.describeTopicConfigs([topic], options), topic),
    alter: (admin, ...change) => admin.alterTopicConfigs(topic, ...change),
  };
}

export function brokerConfigOwner(broker: number): ConfigOwner {
  return {
    id: `broker ${broker}`,
    target: { broker },
    overrideSources: ['dynamic-broker', 'dynamic-default-broker', 'static-broker'],
    writableSource: 'dynamic-broker',
    read: async (admin, options) =>
      getConfigEntries(await admin.describeBrokerConfigs([broker], options), broker),
    alter: (admin, ...change) => admin.alterBrokerConfigs(broker, ...change),
  };
}

/**
 * The cluster-wide defaults for all brokers.
 * @param broker Any running broker. The current values are read from it.
 */
export function clusterConfigOwner(broker: number): ConfigOwner {
  const { read } = brokerConfigOwner(broker);
  return {
    id: 'all brokers',
    target: {},
    overrideSources: ['dynamic-default-broker', 'static-broker'],
    writableSource: 'dynamic-default-broker',
    read: async (admin, options) => (await read(admin, options)).map(withoutBrokerOverride),
    alter: (admin, ...change) => admin.alterBrokerConfigs('all', ...change),
  };
}

/** Returns the entry as it would be without a dynamic override for this one broker. */
function withoutBrokerOverride(entry: ConfigEntry): ConfigEntry {
  const synonyms = entry.synonyms.filter(({ source }) => source !== 'dynamic-broker');
  if (entry.source !== 'dynamic-broker') return { ...entry, synonyms };
  const { value, source = 'default' } = synonyms[0] ?? {};
  return { ...entry, value, source, isDefault: source === 'default', synonyms };
}

function getConfigEntries<Key>(
  { values, errors }: PartialResult<Key, readonly ConfigEntry[]>,
  key: Key,
): readonly ConfigEntry[] {
  const entries = values.get(key);
  if (entries === undefined)
    throw errors.get(key) ?? localError('UNKNOWN', 'The response contains no configs for this resource.');
  return entries;
}
