/**
 * Builds the entries of a DescribeConfigs response: the effective value, its source, and the values that it
 * overrides.
 */
import type { ConfigDefinition } from './configDefinition.ts';
import { brokerConfigs, stripListenerPrefix } from './configDefinitions.ts';
import { type BrokerConfigs, configSource, type Synonym } from './configs.ts';
import { canonicalValue } from './configValues.ts';
import { topicConfigs } from './topicConfigDefinitions.ts';

/** Kafka's DescribeConfigsResponse.ConfigType. */
const configTypes = {
  BOOLEAN: 1,
  STRING: 2,
  INT: 3,
  SHORT: 4,
  LONG: 5,
  DOUBLE: 6,
  LIST: 7,
  CLASS: 8,
  PASSWORD: 9,
} as const;
const unknownType = 0;

export interface DescribedConfig {
  readonly name: string;
  /** Null if the config is unset or sensitive. */
  readonly value: string | null;
  readonly source: number;
  readonly type: number;
  readonly documentation: string | null;
  /** True if changing it requires a broker restart. */
  readonly readOnly: boolean;
  readonly isSensitive: boolean;
  /** All values in order of precedence. */
  readonly synonyms: readonly {
    readonly name: string;
    readonly value: string | null;
    readonly source: number;
  }[];
}

export function describeTopicConfigs(
  configs: BrokerConfigs,
  overrides: ReadonlyMap<string, string>,
): DescribedConfig[] {
  return describeResourceConfigs(topicConfigs, configSource.topic, configs, overrides);
}

/** @param source the source to report for the resource's own overrides */
export function describeResourceConfigs(
  definitions: ReadonlyMap<string, ConfigDefinition>,
  source: number,
  configs: BrokerConfigs,
  overrides: ReadonlyMap<string, string>,
): DescribedConfig[] {
  const listed = [...definitions.values()].filter(
    ({ name, isInternal }) => !isInternal || overrides.has(name),
  );
  return listed.map((definition) => {
    const { name, brokerConfig } = definition;
    const value = configs.resolve(definition, overrides);
    const inherited =
      brokerConfig === undefined
        ? defaultSynonyms(definition, source)
        : visibleSynonyms(configs, brokerConfig);
    const synonyms = overrides.has(name) ? [{ name, value, source }, ...inherited] : inherited;
    return toDescribedConfig(definition, value, false, synonyms);
  });
}

/**
 * Returns the default value as a synonym. Kafka does this for group configs, but not for the configs of
 * topics and client metrics subscriptions.
 */
function defaultSynonyms({ name, default: value }: ConfigDefinition, source: number): readonly Synonym[] {
  return source !== configSource.group || value === null
    ? []
    : [{ name, value, source: configSource.default }];
}

/** Describes the effective configs of a broker, including unknown configs that have been set. */
export function describeBrokerConfigs(configs: BrokerConfigs, custom: Iterable<string>): DescribedConfig[] {
  return [
    ...[...brokerConfigs.values()].flatMap((definition) => {
      const described = describeBrokerConfig(definition, visibleSynonyms(configs, definition.name));
      return definition.isInternal && described.source === configSource.default ? [] : described;
    }),
    ...[...new Set(custom)]
      .filter((name) => !brokerConfigs.has(name))
      .map((name) => describeUnknown(name, [...configs.synonymsOf(name)])),
  ];
}

/** Describes the dynamic cluster defaults, which are the broker resource with an empty name. */
export function describeDefaultBrokerConfigs(values: ReadonlyMap<string, string>): DescribedConfig[] {
  return [...values].map(([name, value]) => {
    const synonyms = [{ name, value, source: configSource.dynamicDefaultBroker }];
    const definition = brokerConfigs.get(name);
    return definition === undefined
      ? describeUnknown(name, synonyms)
      : describeBrokerConfig(definition, synonyms);
  });
}

function describeBrokerConfig(definition: ConfigDefinition, synonyms: readonly Synonym[]): DescribedConfig {
  let value = synonyms[0]?.value ?? null;
  // Kafka shows an internal config as it was set.
  if (value !== null && !definition.isInternal) value = canonicalValue(definition, value);
  return toDescribedConfig(definition, value, definition.dynamic === undefined, synonyms);
}

/**
 * Describes a config that has no definition. Kafka accepts such configs because plugins may use them, and
 * hides their values. A config with a listener prefix is described like the config without the prefix.
 */
function describeUnknown(name: string, synonyms: readonly Synonym[]): DescribedConfig {
  const definition = brokerConfigs.get(stripListenerPrefix(name));
  if (definition !== undefined) {
    return { ...describeBrokerConfig(definition, synonyms), name, readOnly: true, documentation: null };
  }
  return {
    name,
    value: null,
    source: synonyms[0]?.source ?? configSource.default,
    type: unknownType,
    documentation: null,
    readOnly: true,
    isSensitive: true,
    synonyms: synonyms.map((synonym) => ({ ...synonym, value: null })),
  };
}

/**
 * Returns the synonyms that DescribeConfigs lists. As in Kafka, the list starts at the first entry that has
 * the config's own name. It is empty if there is no such entry.
 */
function visibleSynonyms(configs: BrokerConfigs, name: string): readonly Synonym[] {
  const all = [...configs.synonymsOf(name)];
  const first = all.findIndex((synonym) => synonym.name === name);
  return first < 0 ? [] : all.slice(first);
}

function toDescribedConfig(
  definition: ConfigDefinition,
  value: string | null,
  readOnly: boolean,
  synonyms: DescribedConfig['synonyms'],
): DescribedConfig {
  const { name, type } = definition;
  const isSensitive = type === 'PASSWORD';
  return {
    name,
    value: isSensitive ? null : value,
    source: synonyms[0]?.source ?? configSource.default,
    type: configTypes[type],
    documentation: formatDocumentation(definition),
    readOnly,
    isSensitive,
    synonyms: isSensitive ? synonyms.map((synonym) => ({ ...synonym, value: null })) : synonyms,
  };
}

/**
 * Adds "(no effect in Eddy)" to the documentation of an unimplemented config. The note goes into the first
 * sentence, because the config list in the explorer shows only that sentence.
 */
function formatDocumentation({ documentation, implemented }: ConfigDefinition): string {
  return implemented === true ? documentation : documentation.replace(/\.(?= |$)/, ' (no effect in Eddy).');
}
