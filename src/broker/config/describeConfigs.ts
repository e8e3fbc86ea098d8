/** Configs as DescribeConfigs shows them: the value that holds, where it comes from, and what it hides. */
import type { ConfigDefinition } from './configDefinition.ts';
import { brokerConfigs, stripListenerPrefix } from './configDefinitions.ts';
import { type BrokerConfigs, configSource, type Synonym } from './configs.ts';
import { canonicalValue } from './configValues.ts';
import { topicConfigs } from './topicConfigDefinitions.ts';

/** DescribeConfigsResponse.ConfigType */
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
  /** null when nothing is set, or when it is not to be shown. */
  readonly value: string | null;
  readonly source: number;
  readonly type: number;
  readonly documentation: string | null;
  /** Only a restart of the broker changes it. */
  readonly readOnly: boolean;
  readonly isSensitive: boolean;
  /** From the value that holds to the one that holds last. */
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

/** @param source of what is set on the resource itself */
export function describeResourceConfigs(
  definitions: ReadonlyMap<string, ConfigDefinition>,
  source: number,
  configs: BrokerConfigs,
  overrides: ReadonlyMap<string, string>,
): DescribedConfig[] {
  return [...definitions.values()].map((definition) => {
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

/** Kafka names the default itself as a source for groups, but not for topics and subscriptions to metrics. */
function defaultSynonyms({ name, default: value }: ConfigDefinition, source: number): readonly Synonym[] {
  return source !== configSource.group || value === null
    ? []
    : [{ name, value, source: configSource.default }];
}

/** What holds on a broker; what nobody knows is among it when somebody has set it. */
export function describeBrokerConfigs(configs: BrokerConfigs, custom: Iterable<string>): DescribedConfig[] {
  return [
    ...[...brokerConfigs.values()].map((definition) =>
      describeBrokerConfig(definition, visibleSynonyms(configs, definition.name)),
    ),
    ...[...new Set(custom)]
      .filter((name) => !brokerConfigs.has(name))
      .map((name) => describeUnknown(name, [...configs.synonymsOf(name)])),
  ];
}

/** What is set on all brokers while they run: the resource without a name. */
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
  const [first] = synonyms;
  const value = first === undefined ? null : canonicalValue(definition, first.value);
  return toDescribedConfig(definition, value, definition.dynamic === undefined, synonyms);
}

/**
 * Kafka takes configs that it does not know, for plug-ins, and shows nobody their values. Those of one
 * listener it knows.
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
 * Kafka leaves out what comes before the first value under the config's own name, and so all when there is
 * none.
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

/** Whoever reads the first sentence, as the explorer's list shows it, sees that nothing comes of a change. */
function formatDocumentation({ documentation, implemented }: ConfigDefinition): string {
  return implemented === true ? documentation : documentation.replace(/\.(?= |$)/, ' (no effect in Eddy).');
}
