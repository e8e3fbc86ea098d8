/** Reads the schema versions of a cluster file, and sorts them into the order of their registration. */
import { resolve } from 'node:path';
import { addTo } from '../../base/collections/multimap.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { readSchemaFile } from '../../client/schemas/schemaFile.ts';
import { inheritContext } from '../../client/schemas/subjectContext.ts';
import type { LinkedVersion } from '../../client/schemas/versionRegistrar.ts';
import { SchemaError } from '../../formats/schema/schema.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { expandEntry, isObjectEntry } from './subjectEntry.ts';

export interface DeclaredVersion extends LinkedVersion {
  /** The path as written in the cluster file. */
  readonly file: string;
  readonly references?: readonly { readonly name: string; readonly target: DeclaredVersion }[] | undefined;
}

export interface DeclaredSubject {
  readonly compatibility: string | undefined;
  /** Oldest first. */
  readonly versions: readonly DeclaredVersion[];
  readonly isObject: boolean;
}

export interface DeclaredSchemas {
  readonly subjects: ReadonlyMap<string, DeclaredSubject>;
  /** All versions, in the order of their registration. */
  readonly sorted: readonly DeclaredVersion[];
  /** The files that the versions import, by the subject in which a start registers them. */
  readonly imports: ReadonlyMap<string, readonly LinkedVersion[]>;
}

/** @throws {SchemaError} if a schema file cannot be read, or if the references have a cycle */
export async function readDeclaredSchemas(file: LoadedClusterFile | undefined): Promise<DeclaredSchemas> {
  const subjects = file === undefined ? new Map() : await readVersions(file);
  const sorted = sortByDependencies(subjects);
  return { subjects, sorted, imports: listImports(sorted) };
}

async function readVersions({ root, content }: LoadedClusterFile): Promise<DeclaredSchemas['subjects']> {
  const { protoPaths } = await findNearestChoices(root);
  const subjects = new Map<string, DeclaredSubject>();
  const links = [];
  for (const [subject, entry] of Object.entries(content.schemas ?? {})) {
    const { compatibility, versions: entries } = expandEntry(entry);
    const versions: DeclaredVersion[] = [];
    for (const { references: stated, ...settings } of entries) {
      const options = { root, protoPaths, skipsReferences: stated !== undefined };
      const source = await readSchemaFile(resolve(root, settings.file), options);
      const references: { name: string; target: DeclaredVersion }[] = [];
      links.push(...(stated ?? []).map((reference) => ({ ...reference, references })));
      versions.push({ ...settings, subject, source, references: stated && references });
    }
    subjects.set(subject, { compatibility, versions, isObject: isObjectEntry(entry) });
  }
  for (const { name, subject, version, references } of links) {
    const target = subjects.get(subject)?.versions[version - 1];
    if (target === undefined) throw new SchemaError(`The file has no version ${version} of ${subject}.`);
    references.push({ name, target });
  }
  return subjects;
}

/**
 * Keeps the order of the file, but puts each version after its predecessor and its references. A reference
 * that was found in the folder goes to the subject of its name. If that subject is an object, its versions
 * come first too.
 */
function sortByDependencies(subjects: DeclaredSchemas['subjects']): readonly DeclaredVersion[] {
  const sorted = new Set<DeclaredVersion>();
  const started = new Set<DeclaredVersion>();
  const searched = new Set<DeclaredVersion>();

  /** Returns a version of the cycle that prevents adding this one. */
  function add(version: DeclaredVersion): DeclaredVersion | undefined {
    if (sorted.has(version)) return undefined;
    if (started.has(version)) return version;
    started.add(version);
    const cycle = addDependencies(version);
    started.delete(version);
    if (cycle === undefined) sorted.add(version);
    return cycle;
  }

  function addDependencies(version: DeclaredVersion): DeclaredVersion | undefined {
    const siblings = subjects.get(version.subject)?.versions ?? [];
    const predecessors = siblings.slice(0, siblings.indexOf(version));
    for (const dependency of [...predecessors, ...(version.references ?? []).map(({ target }) => target)]) {
      const cycle = add(dependency);
      if (cycle !== undefined) return cycle;
    }
    if (searched.has(version)) return undefined;
    searched.add(version);
    // A later version of such a subject may refer to this one, which is no error.
    for (const { name } of version.source.references) {
      const imported = subjects.get(inheritContext(name, version.subject));
      if (imported?.isObject) for (const other of imported.versions) add(other);
    }
    return undefined;
  }

  for (const version of [...subjects.values()].flatMap(({ versions }) => versions)) {
    const cycle = add(version);
    if (cycle === undefined) continue;
    throw new SchemaError(
      `${cycle.file} of subject ${cycle.subject} is part of a cycle of references, which a registry cannot store. Check the "references" in the cluster file.`,
    );
  }
  return [...sorted];
}

function listImports(versions: readonly DeclaredVersion[]): DeclaredSchemas['imports'] {
  const imports = new Map<string, LinkedVersion[]>();
  for (const { subject: parent, source } of versions) {
    for (const { name, text } of source.references) {
      const subject = inheritContext(name, parent);
      if (imports.get(subject)?.some((other) => other.source.text === text)) continue;
      addTo(imports, subject, { subject, source: { ...source, text } });
    }
  }
  return imports;
}
