/** The rule of a merge. It decides each entry from its values in the file, the cluster and the baseline. */
import type { Localizer } from '../../base/localizer.ts';
import { type ComparedEntry, isSameValue } from './baseline.ts';
import type { ClusterFile, ClusterFileTopic } from './clusterFile.ts';
import type { ClusterDescription } from './describeAsClusterFile.ts';
import type { SubjectChanges } from './selectVersions.ts';

export interface Resolution extends SubjectChanges {
  /** The file with the values that it takes from the cluster. It has no new topics or versions yet. */
  readonly content: ClusterFile;
  /** The topics that were removed from the file, and that stay removed. */
  readonly omittedTopics: ReadonlySet<string>;
  readonly conflicts: ClusterDescription['notes'];
}

/**
 * Returns true if both sides had the entry, and only one has it now. That can be a deletion, but also a
 * restored snapshot or another branch, so the user decides.
 */
export function isRemoval({ path: [, , key], file, cluster, baseline }: ComparedEntry): boolean {
  // Kafka cannot remove partitions, so the topic was created again, for example by an application.
  if (key === 'partitions' && file === baseline && Number(cluster) < Number(file)) return true;
  return baseline !== undefined && (file === undefined) !== (cluster === undefined);
}

/** @param selected the removals in which the file follows the cluster. Their state may be outdated. */
export function resolveEntries(
  existing: ClusterFile,
  entries: readonly ComparedEntry[],
  selected: readonly ComparedEntry[],
): Resolution {
  const selectedValues = new Map(selected.map(({ id, cluster }) => [id, cluster]));
  const topics = new Map(Object.entries(existing.topics ?? {}));
  const schemas = new Map(Object.entries(existing.schemas ?? {}));
  const [omittedTopics, omittedSubjects] = [new Set<string>(), new Set<string>()];
  const levels = new Map<string, string | undefined>();
  const conflicts: Resolution['conflicts'][number][] = [];
  let { schemaRegistry } = existing;

  function takeClusterValue({ path: [kind, owner, key], cluster }: ComparedEntry): void {
    const topic = topics.get(owner);
    if (kind === 'topic' && cluster === undefined) topics.delete(owner);
    if (kind === 'subject' && cluster === undefined) schemas.delete(owner);
    if (kind === 'count') topics.set(owner, { ...topic, [key]: Number(cluster) });
    if (kind === 'config') topics.set(owner, setConfig(topic ?? {}, key, cluster));
    if (kind === 'level') levels.set(owner, cluster);
    if (kind === 'defaultLevel') schemaRegistry = setDefaultLevel(schemaRegistry, cluster);
  }

  for (const entry of entries) {
    const { id, path, file, cluster, baseline } = entry;
    const [kind, owner] = path;
    if (isSameValue(file, cluster)) continue;
    if (!isRemoval(entry)) {
      if (isSameValue(file, baseline)) takeClusterValue(entry);
      else if (!isSameValue(cluster, baseline)) conflicts.push(describeConflict(entry));
    } else if (selectedValues.has(id) && selectedValues.get(id) === cluster) takeClusterValue(entry);
    else if (file === undefined && kind === 'topic') omittedTopics.add(owner);
    else if (file === undefined && (kind === 'subject' || kind === 'version')) omittedSubjects.add(owner);
  }
  const content = {
    ...existing,
    topics: Object.fromEntries(topics),
    ...(schemaRegistry !== undefined && { schemaRegistry }),
    ...(existing.schemas && { schemas: Object.fromEntries(schemas) }),
  };
  return { content, omittedTopics, omittedSubjects, levels, conflicts };
}

/** Returns a noun phrase, such as "retention.ms of topic orders". */
export function describeEntry({ path: [kind, owner, key] }: ComparedEntry, l10n: Localizer): string {
  switch (kind) {
    case 'topic':
      return l10n.t('topic {0}', owner);
    case 'count':
    case 'config':
      return l10n.t('{0} of topic {1}', key, owner);
    case 'subject':
      return l10n.t('subject {0}', owner);
    case 'level':
      return l10n.t('the compatibility level of subject {0}', owner);
    case 'version':
      return l10n.t('version {0} of subject {1}', key, owner);
    case 'defaultLevel':
      return l10n.t('the default compatibility level');
  }
}

function describeConflict(entry: ComparedEntry): Resolution['conflicts'][number] {
  const { file = '', cluster = '' } = entry;
  const [kind, owner] = entry.path;
  const text = (l10n: Localizer): string =>
    l10n.t(
      'Conflict in {0}: the file keeps {1}, and the cluster has {2}.',
      describeEntry(entry, l10n),
      file,
      cluster,
    );
  return { text, subject: undefined, conflict: kind === 'defaultLevel' ? 'schemaRegistry' : owner };
}

function setConfig({ configs, ...topic }: ClusterFileTopic, key: string, value: string | undefined) {
  const values = { ...configs };
  if (value === undefined) delete values[key];
  else values[key] = value;
  return Object.keys(values).length === 0 ? topic : { ...topic, configs: values };
}

function setDefaultLevel(registry: ClusterFile['schemaRegistry'], compatibility: string | undefined) {
  const { compatibility: _previous, ...settings } = typeof registry === 'object' ? registry : {};
  if (compatibility !== undefined) return { ...settings, compatibility };
  return Object.keys(settings).length === 0 ? true : settings;
}
