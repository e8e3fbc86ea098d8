/**
 * Whose configs there are to show and to edit: a topic's, a broker's, and those of all brokers. It knows no
 * VS Code.
 */
import type {
  AdminService,
  ConfigChange,
  ConfigEntry,
  ConfigSource,
  DescribeConfigsOptions,
  Parts,
  ValidateOption,
} from '../client/adminService.ts';
import { localError } from '../client/errors.ts';
import type { Target } from './tree.ts';

export interface ConfigOwner {
  /** Unique among the owners of a cluster: a topic's name has no space. */
  readonly id: string;
  readonly target: Target;
  /** Where a value comes from that was changed for this owner; any other is a default here. */
  readonly changed: readonly ConfigSource[];
  /** What `alter` sets, and can take back. */
  readonly own: ConfigSource;
  /** @throws {KafkaError} */
  read(admin: AdminService, options?: DescribeConfigsOptions): Promise<readonly ConfigEntry[]>;
  /** @throws {KafkaError} */
  alter(admin: AdminService, change: ConfigChange, options?: ValidateOption): Promise<void>;
}

export function topicOwner(topic: string): ConfigOwner {
  return {
    id: topic,
    target: { topic },
    changed: ['dynamic-topic'],
    own: 'dynamic-topic',
    read: async (admin, options) => partOf(await admin.describeTopicConfigs([topic], options), topic),
    alter: (admin, ...change) => admin.alterTopicConfigs(topic, ...change),
  };
}

export function brokerOwner(broker: number): ConfigOwner {
  return {
    id: `broker ${broker}`,
    target: { broker },
    changed: ['dynamic-broker', 'dynamic-default-broker', 'static-broker'],
    own: 'dynamic-broker',
    read: async (admin, options) => partOf(await admin.describeBrokerConfigs([broker], options), broker),
    alter: (admin, ...change) => admin.alterBrokerConfigs(broker, ...change),
  };
}

/** @param one of them, which says what holds */
export function allBrokers(one: number): ConfigOwner {
  const { read } = brokerOwner(one);
  return {
    id: 'all brokers',
    target: {},
    changed: ['dynamic-default-broker', 'static-broker'],
    own: 'dynamic-default-broker',
    read: async (admin, options) => (await read(admin, options)).map(withoutOwnValue),
    alter: (admin, ...change) => admin.alterBrokerConfigs('all', ...change),
  };
}

/** What would hold if the broker had nothing of its own. */
function withoutOwnValue(entry: ConfigEntry): ConfigEntry {
  const synonyms = entry.synonyms.filter(({ source }) => source !== 'dynamic-broker');
  if (entry.source !== 'dynamic-broker') return { ...entry, synonyms };
  const { value, source = 'default' } = synonyms[0] ?? {};
  return { ...entry, value, source, isDefault: source === 'default', synonyms };
}

function partOf<Key>(
  { values, errors }: Parts<Key, readonly ConfigEntry[]>,
  key: Key,
): readonly ConfigEntry[] {
  const entries = values.get(key);
  if (entries === undefined)
    throw errors.get(key) ?? localError('UNKNOWN', 'The response contains no configs for this resource.');
  return entries;
}
