/**
 * The definition of a config: its name, type and valid values, and whether Eddy implements it. The tables of
 * definitions are in this folder.
 */

export type ConfigType =
  'BOOLEAN' | 'STRING' | 'INT' | 'SHORT' | 'LONG' | 'DOUBLE' | 'LIST' | 'CLASS' | 'PASSWORD';

export interface ConfigDefinition {
  readonly name: string;
  readonly type: ConfigType;
  /** Null if there is no default. A synonym such as `log.retention.hours` may then apply. */
  readonly default: string | null;
  readonly documentation: string;
  /** True if Eddy implements the config. Other configs are stored and described, but have no effect. */
  readonly implemented?: boolean;
  /** True if DescribeConfigs lists the config only where it is set. */
  readonly isInternal?: boolean;
  /** For topic and group configs: the broker config that provides the default. */
  readonly brokerConfig?: string;
  /** For group configs: the broker configs that define the allowed range. */
  readonly limitedBy?: { readonly min?: string; readonly max?: string };
  /** For broker configs: the scope in which it can be changed at runtime (KIP-226). Read-only if omitted. */
  readonly dynamic?: 'per-broker' | 'cluster-wide';
  /**
   * True if the config is the size of a thread pool. In Kafka, one update can at most halve or double such a
   * size.
   */
  readonly isThreadCount?: boolean;
  /** The allowed values. For a LIST, they apply to each item. */
  readonly values?: readonly string[];
  readonly min?: number;
  readonly max?: number;
  /**
   * An additional check after type and range. Returns the error message, or undefined if the value is valid.
   * For a LIST, it replaces the check for empty items.
   */
  validate?(value: string): string | undefined;
}

/** Creates a config definition. */
export function config(
  name: string,
  type: ConfigType,
  defaultValue: string | null,
  documentation: string,
  options: Omit<ConfigDefinition, 'name' | 'type' | 'default' | 'documentation'> = {},
): ConfigDefinition {
  return { name, type, default: defaultValue, documentation, ...options };
}

export function indexByName(list: readonly ConfigDefinition[]): ReadonlyMap<string, ConfigDefinition> {
  return new Map(list.map((definition) => [definition.name, definition]));
}
