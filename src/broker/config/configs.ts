/**
 * What holds for a broker or a topic, once all layers lie over each other: the topic's own configs, what is
 * set on this broker and on all brokers while they run, the settings this broker started with, Kafka's
 * defaults (KIP-226).
 */
import { brokerResource, type MetadataImage } from '../controller/metadataImage.ts';
import type { ConfigDefinition } from './configDefinition.ts';
import { brokerConfigs, stripListenerPrefix } from './configDefinitions.ts';
import { canonicalValue, validateConfigValue } from './configValues.ts';
import { topicConfigs } from './topicConfigDefinitions.ts';

/** DescribeConfigsResponse.ConfigSource: the layers, the lowest number on top. */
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

/** One layer's value of a config, or of another that says the same. */
export interface Synonym {
  readonly name: string;
  readonly value: string;
  readonly source: number;
}

/** What the metadata log sets, as it is at the moment. */
export interface DynamicConfigs {
  /** On this broker. */
  readonly broker: ReadonlyMap<string, string>;
  /** On all brokers. */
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

const noValues: ReadonlyMap<string, string> = new Map();
const noDynamicConfigs: DynamicConfigs = { broker: noValues, allBrokers: noValues };

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

/**
 * Configs that say the same as others, and how many milliseconds their unit has: of those that a layer sets,
 * the first holds (Kafka's brokerConfigSynonyms).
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
  readonly #dynamic: DynamicConfigs;

  /**
   * @param values a broker's `server.properties`; unknown names and illegal values throw a RangeError that
   * says which
   */
  constructor(values: Readonly<Record<string, string>>, dynamic = noDynamicConfigs) {
    for (const [name, value] of Object.entries(values)) {
      const definition = brokerConfigs.get(name);
      if (definition === undefined) throw new RangeError(`Unknown broker config ${name}`);
      const reason = validateConfigValue(definition, value);
      if (reason !== undefined) throw new RangeError(reason);
    }
    this.#static = new Map(Object.entries(values));
    this.#dynamic = dynamic;
  }

  /**
   * The same settings below what the metadata log sets, now and at any later time.
   * @param nodeConfigs what one node's file has and the others' have not
   */
  withDynamicConfigs(
    dynamic: DynamicConfigs,
    nodeConfigs: Readonly<Record<string, string>> = {},
  ): BrokerConfigs {
    return new BrokerConfigs({ ...Object.fromEntries(this.#static), ...nodeConfigs }, dynamic);
  }

  /** Every layer's value of a broker config and of those that say the same, the one that holds first. */
  *synonymsOf(name: string): Generator<Synonym, void, undefined> {
    const names = synonymNames(name);
    const { broker, allBrokers } = this.#dynamic;
    yield* valuesIn(broker, names, configSource.dynamicBroker);
    yield* valuesIn(allBrokers, names, configSource.dynamicDefaultBroker);
    yield* valuesIn(this.#static, names, configSource.staticBroker);
    for (const synonymName of names) {
      const value = brokerConfigs.get(synonymName)?.default ?? undefined;
      if (value !== undefined) yield { name: synonymName, value, source: configSource.default };
    }
  }

  string(name: string): string {
    const definition = brokerConfigs.get(name);
    if (definition === undefined) throw new RangeError(`Unknown broker config ${name}`);
    const staticValue =
      definition.dynamic !== undefined ? undefined : (this.#static.get(name) ?? definition.default);
    if (typeof staticValue === 'string') return staticValue;
    // Most are asked for thousands of times: the first is all that is looked for.
    const [first] = this.synonymsOf(name);
    if (first === undefined) throw new RangeError(`Nothing is set for ${name}`);
    const unit = synonyms.get(name)?.get(first.name);
    if (unit === undefined) return first.value;
    const milliseconds = BigInt(first.value.trim()) * BigInt(unit);
    // Kafka takes any negative time as no limit.
    return String(milliseconds < 0n ? -1n : milliseconds);
  }

  number(name: string): number {
    return Number(this.string(name));
  }

  boolean(name: string): boolean {
    return this.string(name).trim().toLowerCase() === 'true';
  }

  /** A topic's value: its own, else the broker's, else Kafka's default; as Kafka writes it. */
  topicString(overrides: ReadonlyMap<string, string>, name: string): string {
    const definition = topicConfigs.get(name);
    if (definition === undefined) throw new RangeError(`Unknown topic config ${name}`);
    return this.resolve(definition, overrides);
  }

  /** The same for any resource that has configs of its own. */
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
}

/** The config itself, and those that say the same; of what is set for one listener, what holds for all. */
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
