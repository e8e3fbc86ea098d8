/** Reads the versions that a cluster file must list, so that a start restores a registry's schemas. */
import { addTo } from '../../base/multimap.ts';
import { findReferenced, loadReferences, type VersionFinder } from '../../client/schemas/loadReferences.ts';
import type { RegistryAdmin, SubjectVersion } from '../../client/schemas/registryService.ts';
import type { SchemaSource } from '../../formats/schema/schema.ts';

export interface SavedVersion {
  readonly version: number;
  readonly source: SchemaSource;
  /** The direct and indirect references. A name occurs twice if it refers to different schemas. */
  readonly references: readonly (SubjectVersion & { readonly name: string })[];
}

const maxVersionsPerSubject = 100;

/**
 * Returns the latest version of each subject. If an older version is referenced, the list begins with that
 * one, because the registry may reject a list that skips a version. The subjects are in the order in which to
 * register them, and include the referenced ones.
 */
export async function readSubjects(
  registry: RegistryAdmin,
  subjects: readonly string[],
): Promise<ReadonlyMap<string, readonly SavedVersion[]>> {
  const cache = new Map<string, SubjectVersion | undefined>();
  const find: VersionFinder = async (subject, version) => {
    const key = `${version} ${subject}`;
    if (!cache.has(key)) cache.set(key, await registry.version(subject, version, true));
    return cache.get(key);
  };
  const saved = new Map<string, SavedVersion[]>();
  const queue: SavedVersion[] = [];
  const add = async (subject: string, schema: SubjectVersion | undefined): Promise<void> => {
    if (schema === undefined) return;
    const version = await readVersion(schema, find);
    saved.set(subject, [version, ...(saved.get(subject) ?? [])]);
    queue.push(version);
  };
  for (const subject of subjects) await add(subject, await registry.version(subject, 'latest'));
  const liveVersions = new Map<string, readonly number[]>();
  // The queue grows, because an older version has its own references.
  for (const { references } of queue) {
    for (const { subject, version } of references) {
      const oldest = saved.get(subject)?.[0]?.version ?? Number.POSITIVE_INFINITY;
      if (version >= oldest) continue;
      const live = liveVersions.get(subject) ?? (await registry.versions(subject));
      liveVersions.set(subject, live);
      for (const number of live.toSorted((a, b) => b - a).slice(0, maxVersionsPerSubject))
        if (number >= version && number < oldest) await add(subject, await find(subject, number));
    }
  }
  return sortByReferences(saved);
}

async function readVersion(schema: SubjectVersion, find: VersionFinder): Promise<SavedVersion> {
  const source = await loadReferences(schema, find);
  const references = new Map<string, SavedVersion['references'][number]>();
  const parents = [schema];
  for (const parent of parents) {
    for (const reference of parent.references) {
      const referenced = await findReferenced(reference, parent.subject, find);
      const key = `${referenced?.id} ${reference.name}`;
      if (referenced === undefined || references.has(key)) continue;
      references.set(key, { ...referenced, name: reference.name });
      parents.push(referenced);
    }
  }
  return { version: schema.version, source, references: [...references.values()] };
}

/**
 * A start registers each reference in the subject of the reference's name, even if the file does not list
 * that subject. A subject therefore also follows the users of an older version under the same name.
 */
function sortByReferences(
  saved: ReadonlyMap<string, readonly SavedVersion[]>,
): ReadonlyMap<string, readonly SavedVersion[]> {
  const listReferences = (subject: string): SavedVersion['references'] =>
    (saved.get(subject) ?? []).flatMap(({ references }) => references);
  const users = new Map<string, { readonly user: string; readonly version: number }[]>();
  for (const user of saved.keys())
    for (const { name, subject, version } of listReferences(user))
      if (name !== subject) addTo(users, name, { user, version });
  const visited = new Set<string>();
  const sorted = new Map<string, readonly SavedVersion[]>();
  const visit = (subject: string): void => {
    const versions = saved.get(subject);
    if (versions === undefined || visited.has(subject)) return;
    visited.add(subject);
    for (const reference of listReferences(subject)) {
      visit(reference.subject);
      for (const { user, version } of users.get(reference.name) ?? [])
        if (version < reference.version) visit(user);
    }
    sorted.set(subject, versions);
  };
  for (const subject of saved.keys()) visit(subject);
  return sorted;
}
