/** Describes and alters the configs of topics, brokers and groups. */
import { pollUntil } from '../../base/async/retry.ts';
import { describeConfigsApi } from '../../formats/protocol/messages/describeConfigs.ts';
import { incrementalAlterConfigsApi } from '../../formats/protocol/messages/incrementalAlterConfigs.ts';
import type { Decoded, Encodable } from '../../formats/protocol/schema.ts';
import type {
  ConfigChange,
  ConfigEntry,
  ConfigSource,
  ConfigType,
  DescribeConfigsOptions,
  PartialResult,
  ValidateOption,
} from '../adminService.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { KafkaError, localError, toKafkaError } from '../errors.ts';
import type { OpenCluster } from '../openCluster.ts';
import { addOmittedSynonyms, listOmittedSynonyms } from './omittedSynonyms.ts';

/** The maximum time to wait until a change is visible on the brokers. */
const propagationTimeoutMs = 1_000;
const resourceTypes = { topic: 2, broker: 4, group: 32 } as const;
const operations = { set: 0, delete: 1 } as const;
const minDocumentationVersion = 3;
/** Limits the work per request: a broker builds all 35 configs of each topic, even if fewer are requested. */
const topicsPerRequest = 100;

/** Indexed by the codes of Kafka's ConfigEntry.ConfigSource and ConfigEntry.ConfigType. */
const sources: readonly ConfigSource[] = [
  'unknown',
  'dynamic-topic',
  'dynamic-broker',
  'dynamic-default-broker',
  'static-broker',
  'default',
  'dynamic-broker-logger',
  'dynamic-client-metrics',
  'group',
];
const types: readonly ConfigType[] = [
  'unknown',
  'boolean',
  'string',
  'int',
  'short',
  'long',
  'double',
  'list',
  'class',
  'password',
];

export async function describeTopicConfigs(
  open: OpenCluster,
  topics: readonly string[],
  options: DescribeConfigsOptions = {},
): Promise<PartialResult<string, readonly ConfigEntry[]>> {
  const values = new Map<string, readonly ConfigEntry[]>();
  const errors = new Map<string, KafkaError>();
  for (let start = 0; start < topics.length; start += topicsPerRequest) {
    const names = topics.slice(start, start + topicsPerRequest);
    try {
      const results = await describe(open.pool, 'any', resourceTypes.topic, names, options);
      for (const result of results) {
        const permission = { operation: 'DescribeConfigs', topic: result.resourceName } as const;
        const error = open.pool.error(result.errorCode, result.errorMessage, permission);
        if (error === undefined) {
          values.set(result.resourceName, toConfigEntries(result.configs));
        } else {
          errors.set(result.resourceName, error);
        }
      }
    } catch (reason) {
      const error = toKafkaError(reason);
      if (values.size === 0 && errors.size === 0) throw error;
      // The cluster stopped responding, so the remaining requests would fail in the same way.
      for (const name of topics.slice(start)) errors.set(name, error);
      break;
    }
  }
  return { values: options.allSynonyms ? await completeOverrides(open, values) : values, errors };
}

/** Adds the omitted synonyms to the overrides of topics. Sends a request only if some are omitted. */
async function completeOverrides(
  open: OpenCluster,
  topics: ReadonlyMap<string, readonly ConfigEntry[]>,
): Promise<ReadonlyMap<string, readonly ConfigEntry[]>> {
  const isIncomplete = (entry: ConfigEntry): boolean =>
    entry.source === 'dynamic-topic' && listOmittedSynonyms(entry).length > 0;
  const names = new Set([...topics.values()].flat().filter(isIncomplete).flatMap(listOmittedSynonyms));
  if (names.size === 0) return topics;
  const result = await describeAnyBroker(open, [...names]).catch(toKafkaError);
  const complete = (entry: ConfigEntry): ConfigEntry => {
    if (!isIncomplete(entry)) return entry;
    return result instanceof KafkaError
      ? { ...entry, synonymsError: result }
      : addOmittedSynonyms(entry, result);
  };
  return new Map([...topics].map(([topic, entries]) => [topic, entries.map(complete)]));
}

/** Tries two brokers, because the metadata can still list one that has just failed. */
async function describeAnyBroker(
  open: OpenCluster,
  names: readonly string[],
): Promise<readonly ConfigEntry[]> {
  const { brokers } = await open.cachedMetadata([]);
  let error: KafkaError | undefined;
  for (const { id } of brokers.slice(0, 2)) {
    const { values, errors } = await describeBrokerConfigs(open, [id], { names });
    const entries = values.get(id);
    if (entries !== undefined) return entries;
    error = errors.get(id);
  }
  throw error ?? localError('NETWORK', 'No broker is running.');
}

export async function describeBrokerConfigs(
  open: OpenCluster,
  brokers: readonly number[],
  options: DescribeConfigsOptions = {},
): Promise<PartialResult<number, readonly ConfigEntry[]>> {
  const values = new Map<number, readonly ConfigEntry[]>();
  const errors = new Map<number, KafkaError>();
  await Promise.all(
    brokers.map(async (id) => {
      try {
        const address = await findBrokerAddress(open, id);
        const [result] = await describe(open.pool, address, resourceTypes.broker, [`${id}`], options);
        const permission = { operation: 'DescribeConfigs' } as const;
        open.pool.check(result?.errorCode ?? -1, result?.errorMessage, permission);
        const entries = toConfigEntries(result?.configs ?? []);
        values.set(
          id,
          options.allSynonyms ? entries.map((entry) => addOmittedSynonyms(entry, entries)) : entries,
        );
      } catch (error) {
        errors.set(id, toKafkaError(error));
      }
    }),
  );
  return { values, errors };
}

export async function describeGroupConfigs(
  { pool }: Pick<OpenCluster, 'pool'>,
  group: string,
  options: DescribeConfigsOptions = {},
): Promise<readonly ConfigEntry[]> {
  const [result] = await describe(pool, 'any', resourceTypes.group, [group], options);
  pool.check(result?.errorCode ?? -1, result?.errorMessage, { operation: 'DescribeConfigs', group });
  return toConfigEntries(result?.configs ?? []);
}

export async function alterTopicConfigs(
  open: OpenCluster,
  topic: string,
  change: ConfigChange,
  options: ValidateOption = {},
): Promise<void> {
  await open.withController((controller) =>
    alter(open.pool, controller, { resourceType: resourceTypes.topic, resourceName: topic }, change, options),
  );
}

export async function alterBrokerConfigs(
  open: OpenCluster,
  broker: number | 'all',
  change: ConfigChange,
  options: ValidateOption = {},
): Promise<void> {
  // Only the broker itself can validate a dynamic change to its own configs.
  const destination = broker === 'all' ? 'any' : await findBrokerAddress(open, broker);
  const resourceName = broker === 'all' ? '' : `${broker}`;
  await alter(open.pool, destination, { resourceType: resourceTypes.broker, resourceName }, change, options);
}

type DescribeResult = Decoded<typeof describeConfigsApi.response>['results'][number];

/** Converts the configs of a response and sorts them by name. */
export function toConfigEntries(configs: DescribeResult['configs']): readonly ConfigEntry[] {
  return configs
    .map((config) => ({
      name: config.name,
      value: config.value ?? undefined,
      source: sources[config.configSource] ?? 'unknown',
      isDefault: sources[config.configSource] === 'default',
      sensitive: config.isSensitive,
      readOnly: config.readOnly,
      type: types[config.configType] ?? 'unknown',
      synonyms: config.synonyms.map((synonym) => ({
        name: synonym.name,
        value: synonym.value ?? undefined,
        source: sources[synonym.source] ?? 'unknown',
      })),
      documentation: config.documentation || undefined,
    }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

async function describe(
  pool: ConnectionPool,
  destination: BrokerAddress | 'any',
  resourceType: DescribeResult['resourceType'],
  names: readonly string[],
  options: DescribeConfigsOptions,
): Promise<readonly DescribeResult[]> {
  const configurationKeys = options.names === undefined ? null : [...options.names];
  const resources = names.map((resourceName) => ({ resourceType, resourceName, configurationKeys }));
  // Brokers before Kafka 2.6 do not return documentation.
  const includeDocumentation =
    options.documentation === true &&
    (await pool.version(describeConfigsApi, destination)) >= minDocumentationVersion;
  const response = await pool.request(describeConfigsApi, destination, {
    resources,
    includeSynonyms: true,
    includeDocumentation,
  });
  return response.results;
}

type Resource = Pick<DescribeResult, 'resourceType' | 'resourceName'>;
type Alteration = Encodable<typeof incrementalAlterConfigsApi.request>['resources'][number];

/** Resolves when the change is visible to the next describe request. */
async function alter(
  pool: ConnectionPool,
  destination: BrokerAddress | 'any',
  resource: Resource,
  change: ConfigChange,
  { validateOnly = false }: ValidateOption,
): Promise<void> {
  const configs: Alteration['configs'] = [
    ...Object.entries(change.set ?? {}).map(([name, value]) => ({
      name,
      configOperation: operations.set,
      value,
    })),
    ...(change.delete ?? []).map((name) => ({ name, configOperation: operations.delete, value: null })),
  ];
  const response = await pool.request(incrementalAlterConfigsApi, destination, {
    resources: [{ ...resource, configs }],
    validateOnly,
  });
  const [result] = response.responses;
  const permission = { operation: 'AlterConfigs', topic: resource.resourceName } as const;
  pool.check(result?.errorCode ?? -1, result?.errorMessage, permission);
  if (!validateOnly) {
    // The config change has already succeeded, so an error while waiting for its propagation is ignored.
    await waitForPropagation(
      pool,
      resource.resourceType === resourceTypes.topic ? 'any' : destination,
      resource,
      change,
    ).catch(() => undefined);
  }
}

/**
 * Polls until the change has reached the broker. Kafka normalizes some values. Such a value never equals the
 * requested value, so the wait then ends at the timeout.
 */
async function waitForPropagation(
  pool: ConnectionPool,
  destination: BrokerAddress | 'any',
  { resourceType, resourceName }: Resource,
  change: ConfigChange,
): Promise<void> {
  const brokerSource = resourceName === '' ? 'dynamic-default-broker' : 'dynamic-broker';
  const source = resourceType === resourceTypes.topic ? 'dynamic-topic' : brokerSource;
  const names = [...Object.keys(change.set ?? {}), ...(change.delete ?? [])];
  const isApplied = async (): Promise<boolean> => {
    const [result] = await describe(pool, destination, resourceType, [resourceName], { names });
    const overrides = new Map(
      toConfigEntries(result?.configs ?? [])
        .filter((entry) => entry.source === source)
        .map((entry) => [entry.name, entry]),
    );
    const isSet = ([name, value]: readonly [string, string]): boolean =>
      overrides.get(name)?.sensitive === true || overrides.get(name)?.value === value;
    const isDeleted = (name: string): boolean => !overrides.has(name);
    return Object.entries(change.set ?? {}).every(isSet) && (change.delete ?? []).every(isDeleted);
  };
  await pollUntil(isApplied, { timeoutMs: propagationTimeoutMs, delayMs: 50, signal: pool.signal });
}

async function findBrokerAddress(open: OpenCluster, id: number): Promise<BrokerAddress> {
  const cluster = await open.cachedMetadata([]);
  const broker = cluster.brokers.find((candidate) => candidate.id === id);
  if (broker === undefined) {
    throw localError('NETWORK', `Broker ${id} is not running. Start it and try again.`);
  }
  return broker;
}
