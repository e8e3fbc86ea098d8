/** Reads the versions that a cluster file must list, so that a start restores a registry's schemas. */
import { addTo } from '../../base/multimap.ts';
import { findReferenced, type VersionFinder } from '../../client/schemas/loadReferences.ts';
import type { RegistryAdmin, SubjectVersion } from '../../client/schemas/registryService.ts';

export interface SavedVersion extends SubjectVersion {
  /** The direct and indirect references. A name occurs twice if it refers to different versions. */
  readonly dependencies: readonly (SubjectVersion & { readonly name: string })[];
}

type SavedSubjects = ReadonlyMap<string, readonly SavedVersion[]>;

const maxVersionsPerSubject = 100;

/**
 * Returns the latest version of each subject. If an older version is referenced, the list begins with that
 * one, because the registry may reject a list that skips a version. The subjects are in the order in which to
 * register them, and include the referenced ones.
 */
export async function readSubjects(
  registry: RegistryAdmin,
  subjects: readonly string[],
): Promise<SavedSubjects> {
  const cache = new Map<string, SubjectVersion | undefined>();
  const find: VersionFinder = async (subject, version) => {
    const key = `${version} ${subject}`;
    if (!cache.has(key)) cache.set(key, await registry.version(subject, version, true));
    return cache.get(key);
  };
  const saved = new Map<string, SavedVersion[]>();
  const queue: SavedVersion[] = [];
  const add = async (subject: string, version: number | 'latest'): Promise<void> => {
    const schema = await registry.version(subject, version);
    if (schema === undefined) return;
    const added = { ...schema, dependencies: await readDependencies(schema, find) };
    saved.set(subject, [added, ...(saved.get(subject) ?? [])]);
    queue.push(added);
  };
  for (const subject of subjects) await add(subject, 'latest');
  // The queue grows, because an older version has its own references.
  for (const { dependencies } of queue) {
    for (const { subject, version } of dependencies) {
      if (!saved.has(subject)) await add(subject, 'latest');
      const numbers = saved.get(subject)?.map((listed) => listed.version) ?? [0];
      const first = Math.max(version, Math.max(...numbers) - maxVersionsPerSubject + 1);
      // If a request fails, `verifySchemas` names the subjects that need the missing version.
      for (let number = Math.min(...numbers) - 1; number >= first; number -= 1)
        await add(subject, number).catch(() => {});
    }
  }
  return sortByReferences(saved);
}

/** Skips a reference that the registry lacks. `verifySchemas` then names the subject. */
async function readDependencies(schema: SubjectVersion, find: VersionFinder) {
  const dependencies = new Map<string, SavedVersion['dependencies'][number]>();
  const parents = [schema];
  for (const parent of parents) {
    for (const reference of parent.references) {
      const referenced = await findReferenced(reference, parent.subject, find);
      const key = `${referenced?.id} ${reference.name}`;
      if (referenced === undefined || dependencies.has(key)) continue;
      dependencies.set(key, { ...referenced, name: reference.name });
      parents.push(referenced);
    }
  }
  return [...dependencies.values()];
}

/**
 * A start registers each reference in the subject of the reference's name, even if the file does not list
 * that subject. A subject therefore also follows the users of an older version under the same name.
 */
function sortByReferences(saved: SavedSubjects): SavedSubjects {
  const listDependencies = (subject: string) =>
    saved.get(subject)?.flatMap(({ dependencies }) => dependencies) ?? [];
  // The key includes the subject, because the version numbers of different subjects are not comparable.
  const users = new Map<string, { readonly user: string; readonly version: number }[]>();
  for (const user of saved.keys())
    for (const { name, subject, version } of listDependencies(user))
      if (name !== subject) addTo(users, `${name} ${subject}`, { user, version });
  const visited = new Set<string>();
  const sorted = new Map<string, readonly SavedVersion[]>();
  const visit = (subject: string): void => {
    const versions = saved.get(subject);
    if (versions === undefined || visited.has(subject)) return;
    visited.add(subject);
    for (const dependency of listDependencies(subject)) {
      visit(dependency.subject);
      for (const { user, version } of users.get(`${dependency.name} ${dependency.subject}`) ?? [])
        if (version < dependency.version) visit(user);
    }
    sorted.set(subject, versions);
  };
  for (const subject of saved.keys()) visit(subject);
  return sorted;
}
