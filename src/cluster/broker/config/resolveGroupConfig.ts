/**
 * Resolves the effective value of a group config. The group's own value is used first, and is clamped to the
 * broker's limits. The fallbacks are the broker's value and then Kafka's default.
 */
import { groupResource, type MetadataImage } from '../controller/metadataImage.ts';
import type { ConfigDefinition } from './configDefinition.ts';
import type { BrokerConfigs } from './configs.ts';
import { groupConfigs } from './groupConfigDefinitions.ts';

/** @returns undefined if `name` is not a group config */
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
  // Clamp the value, because the brokers may have restarted with different limits since it was set.
  return limits === undefined ? value : String(Math.min(Math.max(Number(value), limits.min), limits.max));
}

/**
 * Returns the range that the `group.*.min.*` and `group.*.max.*` broker configs allow, or undefined if the
 * config has no limits.
 */
export function groupConfigLimits(
  configs: BrokerConfigs,
  { limitedBy }: ConfigDefinition,
): { readonly min: number; readonly max: number } | undefined {
  if (limitedBy === undefined) return undefined;
  const { min: minConfig, max: maxConfig } = limitedBy;
  return {
    min: minConfig === undefined ? Number.NEGATIVE_INFINITY : configs.number(minConfig),
    max: maxConfig === undefined ? Number.POSITIVE_INFINITY : configs.number(maxConfig),
  };
}
