/** Reads the subjects of a registry that a cluster file must list, with the versions that they refer to. */
import { mapConcurrently } from '../../base/async/mapConcurrently.ts';
import { addTo } from '../../base/collections/multimap.ts';
import { findOlderVersion } from '../../client/schemas/findOlderVersion.ts';
import { findReferenced, type VersionFinder } from '../../client/schemas/loadReferences.ts';
import type { RegistryAdmin, SubjectVersion } from '../../client/schemas/registryService.ts';
import { hasSecrets, omitSecrets } from '../../client/schemas/versionMetadata.ts';
import {
  type LinkedVersion,
  resolveSource,
  VersionRegistrar,
} from '../../client/schemas/versionRegistrar.ts';
import type { AddNote } from './describeAsClusterFile.ts';

export interface SavedVersion extends LinkedVersion {
  number: number;
  readonly references: readonly { readonly name: string; readonly target: SavedVersion }[];
}

export interface SavedSubject {
  /** The latest version. If the project has some versions, also these and all after them. */
  readonly versions: readonly SavedVersion[];
  /** The versions that equal the project's. */
  readonly matches: ReadonlyMap<LinkedVersion, SavedVersion>;
  /** Undefined if it cannot be read. */
  readonly config: { readonly level: string | undefined } | undefined;
}

const maxConcurrentSubjects = 10;
const maxNewerVersions = 100;
const maxReferenceDepth = 100;

/** Omits a subject that cannot be read, and the subjects that need it. */
export async function readSubjects(
  registry: RegistryAdmin,
  names: readonly string[],
  listProjectVersions: (subject: string) => readonly LinkedVersion[],
  note: AddNote,
): Promise<ReadonlyMap<string, SavedSubject>> {
  const registrar = new VersionRegistrar(registry);
  const { load, users } = createLoader(registry, note);
  const subjects = new Map<string, SavedSubject>();
  const failed = new Set<string>();

  async function readSubject(subject: string): Promise<void> {
    const latest = await registry.version(subject, 'latest');
    const matches = new Map<LinkedVersion, SavedVersion>();
    if (latest === undefined) {
      if (listProjectVersions(subject).length === 0) throw new Error('It does not exist in the registry.');
      return void subjects.set(subject, { versions: [], matches, config: undefined });
    }
    for (const version of listProjectVersions(subject)) {
      const match = (await registrar.lookUp(version)) ?? (await findOlderVersion(registry, version));
      if (match !== undefined) matches.set(version, await load(match));
    }
    const versions = [await load(latest), ...matches.values()];
    const known = Math.max(0, ...Array.from(matches.values(), ({ number }) => number)) || latest.version;
    const numbers = known < latest.version - 1 ? await registry.versions(subject) : [];
    for (const number of numbers.filter((other) => other > known).slice(-maxNewerVersions))
      versions.push(await load((await registry.version(subject, number)) ?? latest));
    // A login may be allowed to read the schemas, but not their configs.
    const config = await registry.level(subject).then(
      (level) => ({ level }),
      (error: Error) =>
        void note((l10n) => l10n.t('The level of {0} was not saved. {1}', subject, error.message), subject),
    );
    subjects.set(subject, { versions, matches, config });
  }

  for (let pending = names; pending.length > 0;) {
    await mapConcurrently(pending, maxConcurrentSubjects, (subject) =>
      readSubject(subject).catch((error: Error) => {
        failed.add(subject);
        note((l10n) => l10n.t('Subject {0} was not saved. {1}', subject, error.message), subject);
      }),
    );
    pending = [...users.keys()].filter((name) => !subjects.has(name) && !failed.has(name));
  }
  // The loop also visits the subjects that it adds.
  for (const needed of failed) {
    for (const subject of users.get(needed) ?? []) {
      if (subjects.delete(subject))
        note((l10n) => l10n.t('Subject {0} was not saved, because it needs {1}.', subject, needed), subject);
      failed.add(subject);
    }
  }
  return subjects;
}

function createLoader(registry: RegistryAdmin, note: AddNote) {
  /** The subjects that refer to each subject. */
  const users = new Map<string, string[]>();
  const loaded = new Map<string, SavedVersion>();
  const responses = new Map<string, ReturnType<VersionFinder>>();
  const find: VersionFinder = async (subject, number) => {
    const key = `${number} ${subject}`;
    if (!responses.has(key)) responses.set(key, registry.version(subject, number, true));
    return await responses.get(key);
  };

  async function create(found: SubjectVersion, depth: number): Promise<SavedVersion> {
    const { subject, version: number, kind, text, metadata, ruleSet } = found;
    if (depth > maxReferenceDepth) throw new Error(`Its references have over ${maxReferenceDepth} levels.`);
    const references = [];
    for (const reference of found.references) {
      const target = await findReferenced(reference, subject, find);
      if (!target) throw new Error(`Version ${reference.version} of ${reference.subject} does not exist.`);
      references.push({ name: reference.name, target: await load(target, depth + 1) });
      addTo(users, target.subject, subject);
    }
    const source = { kind, text, references: [] };
    const version = { subject, number, source, references, metadata: omitSecrets(metadata), ruleSet };
    if (hasSecrets(metadata))
      note((l10n) => l10n.t('The sensitive properties of subject {0} were omitted.', subject), subject);
    // One schema that the embedded registry rejects would stop the whole start.
    const { findSchemaProblems } = await import('../../formats/schema/kinds.ts');
    const [problem] = findSchemaProblems(resolveSource(version));
    if (problem) throw new Error(`Version ${number} of ${subject} is invalid: ${problem.message}`);
    return version;
  }

  /** Returns one object for each schema of a subject, also for concurrent calls. */
  async function load(found: SubjectVersion, depth = 0): Promise<SavedVersion> {
    const key = `${found.id} ${found.subject}`;
    const created = loaded.get(key) ?? (await create(found, depth));
    const version = loaded.get(key) ?? created;
    // A deleted version that was registered again has two numbers.
    version.number = Math.max(version.number, found.version);
    loaded.set(key, version);
    return version;
  }
  return { load, users };
}
