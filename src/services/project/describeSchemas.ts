/** Turns the selected versions of each subject into the `schemas` of a cluster file, and their new files. */
import { join } from 'node:path';
import { listFolder } from '../../base/files/listFiles.ts';
import { portableFileName } from '../../base/files/portableFileName.ts';
import { hasContent } from '../../client/schemas/versionMetadata.ts';
import { type LinkedVersion, resolveSource } from '../../client/schemas/versionRegistrar.ts';
import type { SchemaKinds } from '../../formats/schema/kinds.ts';
import type { ListedVersion, selectVersions } from './selectVersions.ts';
import { shortenEntry, type VersionEntry } from './subjectEntry.ts';

const schemasFolder = '.eddy/schemas';
const extensions = { AVRO: '.avsc', PROTOBUF: '.proto', JSON: '.json' } as const;
/** A character can need four bytes, and a file name can have 255. */
const maxNameLength = 60;

/** @param root if set, the existing folders of this project are not used, so that no file is overwritten */
export async function describeSchemas(
  subjects: Awaited<ReturnType<typeof selectVersions>>,
  defaultLevel: string,
  root: string | undefined,
) {
  const kinds = await import('../../formats/schema/kinds.ts');
  const existing = root === undefined ? [] : listFolder(join(root, schemasFolder));
  const usedFolders = new Set(existing.map(({ name }) => name.normalize().toLowerCase()));
  const positions = new Map<LinkedVersion | undefined, number>();
  for (const { versions } of subjects)
    for (const [index, { declared, saved }] of versions.entries())
      positions.set(declared, index + 1).set(saved, index + 1);
  const files = new Map<string, string>();
  const schemas = subjects.map(({ subject, compatibility, versions, keepsObject }) => {
    const hasNewVersions = versions.some(({ declared }) => declared === undefined);
    const entries: VersionEntry[] = [];
    for (const [index, version] of versions.entries()) {
      const { declared, saved, source } = version;
      const suffix = versions.some((other, at) => other.declared || at > index) ? `.v${saved?.number}` : '';
      const file = declared?.file ?? reservePath(subject, suffix, usedFolders) + extensions[source.kind];
      if (declared === undefined) files.set(file, source.text);
      let references = version.references?.map(({ name, target }) => {
        return { name, subject: target.subject, version: positions.get(target) ?? 0 };
      });
      // Without a list, a start searches the project for the names that the schema uses.
      if (references?.length === 0 && kinds.referencedNames(source.kind, source.text).length === 0)
        references = undefined;
      // A version inherits the metadata and rules of its predecessor, unless it has an empty object.
      const [metadata, ruleSet] = (['metadata', 'ruleSet'] as const).map((key) => {
        if (saved === undefined || declared?.[key] !== undefined) return declared?.[key];
        if (hasContent(saved[key])) return saved[key];
        return entries.some((entry) => hasContent(entry[key])) ? {} : undefined;
      });
      const level = saved || hasNewVersions ? (compatibility ?? defaultLevel) : 'NONE';
      const skips =
        version.skipCompatibilityCheck || !isAccepted(version, versions.slice(0, index), level, kinds);
      entries.push({
        file,
        ...(references && { references }),
        ...(metadata && { metadata }),
        ...(ruleSet && { ruleSet }),
        ...(skips && { skipCompatibilityCheck: true }),
      });
    }
    return [subject, shortenEntry({ compatibility, versions: entries }, keepsObject)] as const;
  });
  return { schemas: Object.fromEntries(schemas), files };
}

/** Returns a path without an extension, in an unused folder. Many file systems ignore case. */
function reservePath(subject: string, suffix: string, usedFolders: Set<string>): string {
  const characters = [...subject.normalize().replace(/[^\p{L}\p{N}_-]+/gu, '-')];
  const base = portableFileName(characters.slice(0, maxNameLength).join(''));
  let name = base;
  for (let number = 2; usedFolders.has((name + suffix).toLowerCase()); number += 1)
    name = `${base}-${number}`;
  usedFolders.add((name + suffix).toLowerCase());
  return `${schemasFolder}/${name}${suffix}/${name}`;
}

/** A registered version can be incompatible if the level has changed, or if the file omits a version. */
function isAccepted(version: ListedVersion, earlier: ListedVersion[], level: string, kinds: SchemaKinds) {
  const canRead = (reader: LinkedVersion, writer: LinkedVersion): boolean =>
    kinds.findIncompatibilities(resolveSource(reader), resolveSource(writer)).length === 0;
  try {
    return (level.endsWith('_TRANSITIVE') ? earlier : earlier.slice(-1)).every(
      (old) =>
        (!/^(?:BACKWARD|FULL)/.test(level) || canRead(version, old)) &&
        (!/^(?:FORWARD|FULL)/.test(level) || canRead(old, version)),
    );
  } catch {
    // The schemas are too complex to compare, so the embedded registry would reject the version.
    return false;
  }
}
