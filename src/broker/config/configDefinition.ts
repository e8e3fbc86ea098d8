/**
 * What is known of a config: its name, its type, what it may be, and whether it means anything here. The
 * tables of them stand beside this file.
 */

export type ConfigType =
  | 'BOOLEAN'
  | 'STRING'
  | 'INT'
  | 'SHORT'
  | 'LONG'
  | 'DOUBLE'
  | 'LIST'
  | 'CLASS'
  | 'PASSWORD';

export interface ConfigDefinition {
  readonly name: string;
  readonly type: ConfigType;
  /**
   * null when nothing is set unless somebody sets it; another config may hold then (`log.retention.hours`).
   */
  readonly default: string | null;
  readonly documentation: string;
  /** Whether Eddy does what it says. Any other is kept and described, and has no effect. */
  readonly implemented?: boolean;
  /** For configs of topics and groups: the broker config that gives the default of one that sets nothing. */
  readonly brokerConfig?: string;
  /** For configs of groups: the broker configs that say between what a group may choose. */
  readonly limitedBy?: { readonly min?: string; readonly max: string };
  /**
   * For broker configs: whether it may be changed while brokers run, and if so, for all of them at once
   * (KIP-226).
   */
  readonly dynamic?: 'per-broker' | 'cluster-wide';
  /** Sizes a thread pool, which Kafka at most halves or doubles in one step. */
  readonly isThreadCount?: boolean;
  /** The only values that are legal; of each item, for a LIST. */
  readonly values?: readonly string[];
  readonly min?: number;
  readonly max?: number;
  /** Why a value is illegal that type and range let pass; undefined when it is not. */
  validate?(value: string): string | undefined;
}

/** One line of a table. */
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
