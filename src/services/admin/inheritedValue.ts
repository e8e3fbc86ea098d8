/** Finds the value that a config has without its overrides. */
import type { Localizer } from '../../base/localizer.ts';
import type { ConfigEntry, ConfigSource } from '../../client/adminService.ts';

/** The defaults of the topic configs that have no broker config. Kafka does not report them. */
const builtInDefaults: ReadonlyMap<string, string> = new Map([
  ['errors.deadletterqueue.group.enable', 'false'],
  ['follower.replication.throttled.replicas', ''],
  ['leader.replication.throttled.replicas', ''],
  ['remote.log.copy.disable', 'false'],
  ['remote.log.delete.on.disable', 'false'],
  ['remote.storage.enable', 'false'],
]);

/**
 * Returns the value in the unit of the entry. Undefined means that the default of a topic config is unknown,
 * or that a broker config has none.
 * @param entry a config that was read with `allSynonyms`
 */
export function getInheritedValue(
  { name, synonyms }: ConfigEntry,
  overrideSources: readonly ConfigSource[],
): string | undefined {
  const inherited = synonyms.find(({ source }) => !overrideSources.includes(source));
  if (inherited?.value === undefined) return builtInDefaults.get(name);
  return convertUnit(inherited.value, inherited.name, name);
}

export function isDefaultUnknown(entry: ConfigEntry): boolean {
  return entry.source === 'dynamic-topic' && getInheritedValue(entry, ['dynamic-topic']) === undefined;
}

/** Returns undefined unless reading the default has failed. */
export function explainUnknownDefault(
  { name, synonymsError }: ConfigEntry,
  l10n: Localizer,
): string | undefined {
  if (synonymsError === undefined) return undefined;
  return l10n.t(
    'The default of {0} is unknown, because the broker configs cannot be read. {1}',
    name,
    synonymsError.message,
  );
}

/** Converts the value of one config to the unit of its synonym. Any negative time is unlimited. */
export function convertUnit(value: string, fromConfig: string, toConfig: string): string {
  const factor = getUnitMs(fromConfig) / getUnitMs(toConfig);
  if (factor === 1) return value;
  return Number(value) < 0 ? '-1' : String(Number(value) * factor);
}

function getUnitMs(config: string): number {
  if (config.endsWith('.hours')) return 3_600_000;
  return config.endsWith('.minutes') ? 60_000 : 1;
}
