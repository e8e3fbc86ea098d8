/** Reads the configs of a topic, of one broker or of all brokers. */
import type {
  AdminService,
  ConfigEntry,
  DescribeConfigsOptions,
  PartialResult,
} from '../../client/adminService.ts';
import { localError } from '../../client/errors.ts';
import { getInheritedValue } from './inheritedValue.ts';

/** `source` is the config source whose values a change sets and deletes. */
export type ConfigResource =
  | { readonly source: 'dynamic-topic'; readonly topic: string }
  | { readonly source: 'dynamic-broker'; readonly broker: number }
  /** The cluster-wide defaults. They are read from `broker`, which can be any running broker. */
  | { readonly source: 'dynamic-default-broker'; readonly broker: number };

/** @throws {KafkaError} */
export async function readResourceConfigs(
  admin: AdminService,
  resource: ConfigResource,
  requested?: DescribeConfigsOptions,
): Promise<readonly ConfigEntry[]> {
  const options = { ...requested, allSynonyms: true };
  if (resource.source === 'dynamic-topic')
    return getConfigEntries(await admin.describeTopicConfigs([resource.topic], options), resource.topic);
  const { source, broker } = resource;
  const entries = getConfigEntries(await admin.describeBrokerConfigs([broker], options), broker);
  return source === 'dynamic-broker' ? entries : entries.map(withoutBrokerOverride);
}

/** Returns the entry as it would be without a dynamic override for this one broker. */
function withoutBrokerOverride(entry: ConfigEntry): ConfigEntry {
  const synonyms = entry.synonyms.filter(({ source }) => source !== 'dynamic-broker');
  if (entry.source !== 'dynamic-broker') return { ...entry, synonyms };
  const source = synonyms[0]?.source ?? 'default';
  const value = getInheritedValue(entry, ['dynamic-broker']);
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
