/** Describes the value and the default of a config, for the tree and for the list that edits configs. */
import type { Localizer } from '../../base/localizer.ts';
import type { ConfigEntry, ConfigSource } from '../../client/adminService.ts';
import { getInheritedValue, isDefaultUnknown } from '../../services/admin/inheritedValue.ts';

/** Adds the default if the value comes from one of the override sources. */
export function describeConfig(
  entry: ConfigEntry,
  overrideSources: readonly ConfigSource[],
  l10n: Localizer,
): string {
  const value = entry.sensitive ? l10n.t('hidden') : (entry.value ?? '');
  if (!overrideSources.includes(entry.source)) return value;
  return l10n.t('{0} (default: {1})', value, describeDefault(entry, overrideSources, l10n));
}

export function describeDefault(
  entry: ConfigEntry,
  overrideSources: readonly ConfigSource[],
  l10n: Localizer,
): string {
  if (isDefaultUnknown(entry)) return l10n.t('unknown');
  return getInheritedValue(entry, overrideSources) || l10n.t('none');
}
