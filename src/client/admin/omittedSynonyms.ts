/**
 * Completes the synonyms of a config. Kafka omits all synonyms of the broker unless the first one is set. For
 * example, `retention.ms` lists `log.retention.hours` only if the broker also has `log.retention.ms`.
 */
import type { ConfigEntry } from '../adminService.ts';

/** Each topic config with its broker config, and the configs that apply if neither is set, by precedence. */
const synonymGroups = [
  { names: ['flush.ms', 'log.flush.interval.ms'], fallbacks: ['log.flush.scheduler.interval.ms'] },
  {
    names: ['retention.ms', 'log.retention.ms'],
    fallbacks: ['log.retention.minutes', 'log.retention.hours'],
  },
  { names: ['segment.jitter.ms', 'log.roll.jitter.ms'], fallbacks: ['log.roll.jitter.hours'] },
  { names: ['segment.ms', 'log.roll.ms'], fallbacks: ['log.roll.hours'] },
];

/** Returns the names of the broker configs that are missing from the entry's synonyms. */
export function listOmittedSynonyms({ name, synonyms }: ConfigEntry): readonly string[] {
  if (synonyms.some(({ source }) => source !== 'dynamic-topic')) return [];
  return synonymGroups.find(({ names }) => names.includes(name))?.fallbacks ?? [];
}

export function addOmittedSynonyms(entry: ConfigEntry, brokerConfigs: readonly ConfigEntry[]): ConfigEntry {
  const omitted = listOmittedSynonyms(entry)
    .flatMap((omittedName) => brokerConfigs.filter(({ name }) => name === omittedName))
    .filter(({ value }) => value !== undefined)
    .map(({ name, value, source }) => ({ name, value, source }));
  return { ...entry, synonyms: [...entry.synonyms, ...omitted] };
}
