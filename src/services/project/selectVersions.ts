/** Selects the versions and the level that a cluster file lists for each subject, after a save or a merge. */

import { addTo } from '../../base/collections/multimap.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { isAmbiguousLevel, type RegistryAdmin } from '../../client/schemas/registryService.ts';
import { inheritContext } from '../../client/schemas/subjectContext.ts';
import { hasContent } from '../../client/schemas/versionMetadata.ts';
import type { LinkedVersion } from '../../client/schemas/versionRegistrar.ts';
import { type DeclaredVersion, readDeclaredSchemas } from './declaredSchemas.ts';
import type { AddNote } from './describeAsClusterFile.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { readSubjects, type SavedSubject, type SavedVersion } from './readSubjects.ts';

/** A version that is in the existing file, in the registry, or in both. */
export interface ListedVersion extends LinkedVersion {
  readonly declared?: DeclaredVersion;
  readonly saved?: SavedVersion | undefined;
}

/** The decisions of a merge. */
export interface SubjectChanges {
  /** The subjects that get no version, because the user has removed them or their newest version. */
  readonly omittedSubjects: ReadonlySet<string>;
  /** The subjects of the file whose level changes. Undefined removes it. */
  readonly levels: ReadonlyMap<string, string | undefined>;
}

const maxSubjects = 1000;

/** @param defaultLevel the registry's. Undefined if it cannot be read. */
export async function selectVersions(
  registry: RegistryAdmin,
  {
    existing,
    changes,
  }: { readonly existing: LoadedClusterFile | undefined; readonly changes: SubjectChanges },
  defaultLevel: string | undefined,
  note: AddNote,
) {
  const { subjects: declared, imports } = await readDeclaredSchemas(existing);
  const listOwn = (subject: string) => [
    ...(imports.get(subject) ?? []),
    ...(declared.get(subject)?.versions ?? []),
  ];
  const all = (await registry.subjects()).toSorted();
  const names = all.filter((subject, index) => index < maxSubjects || listOwn(subject).length > 0);
  if (names.length < all.length)
    note((l10n) => l10n.t('Only {0} of {1} subjects were saved.', names.length, all.length));
  const read = await readSubjects(registry, [...new Set([...declared.keys(), ...names])], listOwn, note);

  /** The subjects to which the file may add versions. In the others, the project is ahead. */
  const current = new Map([...read].filter(([subject]) => !changes.omittedSubjects.has(subject)));
  for (const [subject, { matches }] of read) {
    const own = declared.get(subject)?.versions ?? listOwn(subject);
    if (own.every((version) => matches.has(version))) continue;
    const newest = declared.has(subject) ? own.slice(-1) : own;
    if (newest.some((version) => !matches.has(version))) current.delete(subject);
    note((l10n) => l10n.t("Kept the project's schema of {0}, which the registry lacks.", subject), subject);
  }
  const listWanted = (subject: string) => current.get(subject)?.versions ?? [];
  const levels = new Map(Array.from(declared, ([subject, { compatibility }]) => [subject, compatibility]));
  for (const [subject, level] of listLevels(current, registry.url, defaultLevel, note))
    if (listOwn(subject).length === 0) levels.set(subject, level);
  for (const [subject, level] of changes.levels) levels.set(subject, level);

  const needed = new Set<SavedVersion>();
  const lists = new Map<string, ListedVersion[]>();
  for (const version of [...declared.values()].flatMap(({ versions }) => versions)) {
    const saved = read.get(version.subject)?.matches.get(version);
    // An import would add a subject that the registry lacks, so such a version gets explicit references.
    const isRenamed = saved && !version.references && usesOtherSubjects(saved, listWanted);
    const renamed = isRenamed ? saved.references : undefined;
    for (const { target } of renamed ?? []) needed.add(target);
    addTo(lists, version.subject, {
      ...version,
      references: renamed ?? version.references,
      declared: version,
      saved,
    });
  }
  const keepsImports = needed.size === 0;
  for (const [subject, { versions, matches }] of current) {
    // An import already registers its file in the subject of its name.
    const isImported =
      keepsImports && !declared.has(subject) && matches.size > 0 && new Set(versions).size === 1;
    const hasContract = versions.some(({ metadata, ruleSet }) => hasContent(metadata) || hasContent(ruleSet));
    if (!isImported || hasContract || levels.get(subject))
      for (const version of versions) needed.add(version);
  }
  for (const saved of needed) {
    const { subject, references } = saved;
    if (lists.get(subject)?.some((listed) => listed.saved === saved)) continue;
    addTo(lists, subject, { ...saved, saved });
    if (changes.omittedSubjects.has(subject))
      note(
        (l10n) => l10n.t('Added a version of {0} again, because another subject needs it.', subject),
        subject,
      );
    for (const other of [...references.map(({ target }) => target), ...listWanted(subject)])
      needed.add(other);
  }
  return [...new Set([...declared.keys(), ...[...lists.keys()].sort()])].map((subject) => {
    const versions = sortVersions(lists.get(subject) ?? []);
    // A start registers an object before the files that import its type.
    const isExtendedImport = imports.has(subject) && versions.some((version) => !version.declared);
    const keepsObject = isExtendedImport || declared.get(subject)?.isObject === true;
    return { subject, compatibility: levels.get(subject), versions, keepsObject };
  });
}

/** Returns the own level of each subject whose config was read, or undefined if it inherits the default. */
function listLevels(
  subjects: ReadonlyMap<string, SavedSubject>,
  registryUrl: string,
  defaultLevel: string | undefined,
  note: AddNote,
): ReadonlyMap<string, string | undefined> {
  const levels = new Map<string, string | undefined>();
  for (const [subject, { config }] of subjects) if (config !== undefined) levels.set(subject, config.level);
  const ambiguous = [...levels.keys()]
    .filter((subject) => isAmbiguousLevel(registryUrl, levels.get(subject), defaultLevel))
    .sort();
  for (const subject of ambiguous) levels.set(subject, undefined);
  if (ambiguous.length > 0)
    note((l10n) =>
      l10n.t(
        'Apicurio reports an inherited level as NONE, so NONE was not saved for these subjects: {0}.',
        formatLimitedList(ambiguous, l10n),
      ),
    );
  return levels;
}

/**
 * Returns true if a direct or indirect reference is not named like its subject, as an import would be. The
 * newer versions of each subject count too, because an import follows the references of the latest.
 */
function usesOtherSubjects(
  version: SavedVersion,
  listVersions: (subject: string) => readonly SavedVersion[],
): boolean {
  const parents = new Set([version]);
  for (const { subject, references } of parents) {
    if (references.some(({ name, target }) => target.subject !== inheritContext(name, subject))) return true;
    for (const other of [...references.map(({ target }) => target), ...listVersions(subject)])
      parents.add(other);
  }
  return false;
}

/** Uses the registry's order. An unregistered file follows its predecessor, or stays last if it is ahead. */
function sortVersions(versions: readonly ListedVersion[]): readonly ListedVersion[] {
  const lastMatch = versions.findLastIndex(({ declared, saved }) => declared && saved);
  let rank = 0;
  const ranked = versions.map((version, index) => {
    rank = version.saved?.number ?? (index > lastMatch ? Number.MAX_SAFE_INTEGER : rank);
    return { version, rank };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ version }) => version);
}
