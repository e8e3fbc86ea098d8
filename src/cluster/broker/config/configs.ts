/**
 * Resolves effective broker and topic configs (KIP-226). In order of precedence, the sources are the topic's
 * overrides, the dynamic configs of this broker, the dynamic cluster defaults, the static broker configs, and
 * the defaults. Values are read from the metadata image on demand, so a change needs no notification.
 * Only logs are given their new values.
 */
import { brokerResource, type MetadataImage } from '../controller/metadataImage.ts';
import type { ConfigDefinition } from './configDefinition.ts';
import { brokerConfigs, stripListenerPrefix } from './configDefinitions.ts';
import { canonicalValue, validateConfigValue } from './configValues.ts';
import { topicConfigs } from './topicConfigDefinitions.ts';

/**
 * Kafka's DescribeConfigsResponse.ConfigSource. For broker and topic configs, a lower number takes
 * precedence.
 */
export const configSource = {
  topic: 1,
  dynamicBroker: 2,
  dynamicDefaultBroker: 3,
  staticBroker: 4,
  default: 5,
  brokerLogger: 6,
  clientMetrics: 7,
  group: 8,
} as const;

/** The value of a config, or of an equivalent config, in one source. */
export interface Synonym {
  readonly name: string;
  readonly value: string;
  readonly source: number;
}

/** A live view of the broker configs in the metadata log. */
export interface DynamicConfigs {
  /** The configs set for this broker. */
  readonly broker: ReadonlyMap<string, string>;
  /** The cluster defaults. */
  readonly allBrokers: ReadonlyMap<string, string>;
}

export function dynamicConfigs(image: MetadataImage, nodeId: number): DynamicConfigs {
  return {
    get broker() {
      return image.getConfigs(brokerResource, String(nodeId));
    },
    get allBrokers() {
      return image.getConfigs(brokerResource, '');
    },
  };
}

/**
 * The defaults of a stored cluster that differ from Kafka's. Such a cluster can be stopped for weeks, and its
 * next start must not delete its data. Kafka has no unlimited retention for offsets, so that is the maximum.
 */
export const storedClusterDefaults: ReadonlyMap<string, string> = new Map([
  ['log.retention.hours', '-1'],
  ['offsets.retention.minutes', String(2 ** 31 - 1)],
]);

const noValues: ReadonlyMap<string, string> = new Map();
const noDynamicConfigs: DynamicConfigs = { broker: noValues, allBrokers: noValues };

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

/**
 * Groups of equivalent configs (Kafka's brokerConfigSynonyms). Each number converts the config's unit to
 * milliseconds. If one source sets several configs of a group, the first one takes precedence.
 */
const synonyms: ReadonlyMap<string, ReadonlyMap<string, number>> = new Map([
  [
    'log.flush.interval.ms',
    new Map([
      ['log.flush.interval.ms', 1],
      ['log.flush.scheduler.interval.ms', 1],
    ]),
  ],
  [
    'log.retention.ms',
    new Map([
      ['log.retention.ms', 1],
      ['log.retention.minutes', minuteMs],
      ['log.retention.hours', hourMs],
    ]),
  ],
  [
    'log.roll.jitter.ms',
    new Map([
      ['log.roll.jitter.ms', 1],
      ['log.roll.jitter.hours', hourMs],
    ]),
  ],
  [
    'log.roll.ms',
    new Map([
      ['log.roll.ms', 1],
      ['log.roll.hours', hourMs],
    ]),
  ],
]);

export class BrokerConfigs {
  readonly #static: ReadonlyMap<string, string>;
  readonly #defaults: ReadonlyMap<string, string>;
  readonly #dynamic: DynamicConfigs;
  /** The parsed values of configs that cannot change. Every fetch reads several of them. */
  readonly #staticNumbers = new Map<string, number>();

  /**
   * @param values the broker's `server.properties`
   * @param defaults replace the defaults of Kafka, so every synonym that is set takes precedence
   * @throws RangeError for an unknown name or an invalid value
   */
  constructor(values: Readonly<Record<string, string>>, defaults = noValues, dynamic = noDynamicConfigs) {
    for (const [name, value] of Object.entries(values)) {
      const definition = brokerConfigs.get(name);
      if (definition === undefined) throw new RangeError(`Unknown broker config ${name}`);
      const reason = validateConfigValue(definition, value);
      if (reason !== undefined) throw new RangeError(reason);
    }
    this.#static = new Map(Object.entries(values));
    this.#defaults = defaults;
    this.#dynamic = dynamic;
  }

  /**
   * Returns a copy in which the dynamic configs override the static ones.
   * @param nodeConfigs additional static configs that are specific to one node
   */
  withDynamicConfigs(
    dynamic: DynamicConfigs,
    nodeConfigs: Readonly<Record<string, string>> = {},
  ): BrokerConfigs {
    return new BrokerConfigs(
      { ...Object.fromEntries(this.#static), ...nodeConfigs },
      this.#defaults,
      dynamic,
    );
  }

  /** Yields all values of a broker config and its synonyms in order of precedence. */
  *synonymsOf(name: string): Generator<Synonym, void, undefined> {
    const names = synonymNames(name);
    const { broker, allBrokers } = this.#dynamic;
    yield* valuesIn(broker, names, configSource.dynamicBroker);
    yield* valuesIn(allBrokers, names, configSource.dynamicDefaultBroker);
    yield* valuesIn(this.#static, names, configSource.staticBroker);
    for (const synonymName of names) {
      const value = this.#getDefault(synonymName);
      if (value !== undefined) yield { name: synonymName, value, source: configSource.default };
    }
  }

  string(name: string): string {
    const definition = brokerConfigs.get(name);
    if (definition === undefined) throw new RangeError(`Unknown broker config ${name}`);
    const staticValue =
      definition.dynamic !== undefined ? undefined : (this.#static.get(name) ?? this.#getDefault(name));
    if (staticValue !== undefined) return staticValue;
    // This is a hot path, so take only the first value from the generator.
    const [first] = this.synonymsOf(name);
    if (first === undefined) throw new RangeError(`No value is set for ${name}`);
    const unit = synonyms.get(name)?.get(first.name);
    if (unit === undefined) return first.value;
    const milliseconds = BigInt(first.value.trim()) * BigInt(unit);
    // Kafka treats any negative time as unlimited.
    return String(milliseconds < 0n ? -1n : milliseconds);
  }

  number(name: string): number {
    const cached = this.#staticNumbers.get(name);
    if (cached !== undefined) return cached;
    const value = Number(this.string(name));
    const isStatic = brokerConfigs.get(name)?.dynamic === undefined && !synonyms.has(name);
    if (isStatic) this.#staticNumbers.set(name, value);
    return value;
  }

  boolean(name: string): boolean {
    return this.string(name).trim().toLowerCase() === 'true';
  }

  /**
   * Returns the normalized value of a topic config: its override, or else the broker's value, or else the
   * default.
   */
  topicString(overrides: ReadonlyMap<string, string>, name: string): string {
    const definition = topicConfigs.get(name);
    if (definition === undefined) throw new RangeError(`Unknown topic config ${name}`);
    return this.resolve(definition, overrides);
  }

  /** Like `topicString`, for any resource that can have overrides. */
  resolve(definition: ConfigDefinition, overrides: ReadonlyMap<string, string>): string {
    const { name, brokerConfig } = definition;
    const inherited = brokerConfig === undefined ? (definition.default ?? '') : this.string(brokerConfig);
    return canonicalValue(definition, overrides.get(name) ?? inherited);
  }

  topicNumber(overrides: ReadonlyMap<string, string>, name: string): number {
    return Number(this.topicString(overrides, name));
  }

  topicBoolean(overrides: ReadonlyMap<string, string>, name: string): boolean {
    return this.topicString(overrides, name) === 'true';
  }

  #getDefault(name: string): string | undefined {
    return this.#defaults.get(name) ?? brokerConfigs.get(name)?.default ?? undefined;
  }
}

/**
 * Returns the config's name and its synonyms. For a listener config, the synonym is the name without the
 * listener prefix.
 */
function synonymNames(name: string): readonly string[] {
  const units = synonyms.get(name);
  if (units !== undefined) return [...units.keys()];
  const base = stripListenerPrefix(name);
  return base === name ? [name] : [name, base];
}

function* valuesIn(
  layer: ReadonlyMap<string, string>,
  names: readonly string[],
  source: number,
): Generator<Synonym, void, undefined> {
  if (layer.size === 0) return;
  for (const name of names) {
    const value = layer.get(name);
    if (value !== undefined) yield { name, value, source };
  }
}
