/**
 * What holds for a group: its own value of a config within what brokers allow, else the broker's, else
 * Kafka's default.
 */
import { groupResource, type MetadataImage } from '../controller/metadataImage.ts';
import type { ConfigDefinition } from './configDefinition.ts';
import type { BrokerConfigs } from './configs.ts';
import { groupConfigs } from './groupConfigDefinitions.ts';

/** @param name of Kafka's group configs. @returns undefined for any other */
export function resolveGroupConfig(
  { configs, image }: { readonly configs: BrokerConfigs; readonly image: MetadataImage },
  groupId: string,
  name: string,
): string | undefined {
  const definition = groupConfigs.get(name);
  if (definition === undefined) return undefined;
  const overrides = image.getConfigs(groupResource, groupId);
  const value = configs.resolve(definition, overrides);
  const limits = overrides.has(name) ? groupConfigLimits(configs, definition) : undefined;
  // A value may be older than the limits that brokers were started with.
  return limits === undefined ? value : String(Math.min(Math.max(Number(value), limits.min), limits.max));
}

/**
 * Between what a group may choose, as the brokers' `group.*.min.*` and `group.*.max.*` say; undefined where
 * they say nothing.
 */
export function groupConfigLimits(
  configs: BrokerConfigs,
  { limitedBy }: ConfigDefinition,
): { readonly min: number; readonly max: number } | undefined {
  if (limitedBy === undefined) return undefined;
  const { min: minConfig, max: maxConfig } = limitedBy;
  return {
    min: minConfig === undefined ? Number.NEGATIVE_INFINITY : configs.number(minConfig),
    max: configs.number(maxConfig),
  };
}
