/**
 * Locates the files that a configuration refers to. A Java application resolves such paths against its
 * working directory and class path. Eddy knows neither of them, so it searches the most likely folders.
 */
import { isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ImportedCluster, ImportNote } from './clientProperties.ts';
import type { ImportedRegistry } from './importRegistry.ts';

export interface FileSearchPaths {
  /** The folder of the configuration file. */
  readonly directory: string;
  /** The workspace folders. */
  readonly roots: readonly string[];
}

export type PathKind = 'file' | 'folder';

/** Resolves the file paths of an imported cluster or registry, and adds a note for each missing file. */
export async function locateFiles<Imported extends ImportedCluster | ImportedRegistry>(
  imported: Imported,
  searchPaths: FileSearchPaths,
  statKind: (path: string) => Promise<PathKind | undefined>,
): Promise<Imported> {
  const located: { caFile?: string; certFile?: string; keyFile?: string } = {};
  const notes: ImportNote[] = [];
  for (const field of ['caFile', 'certFile', 'keyFile'] as const) {
    const location = imported.connection[field];
    if (location === undefined) continue;
    const candidates = candidatePaths(location, searchPaths);
    const kinds = await Promise.all(candidates.map(statKind));
    const file = candidates[kinds.indexOf('file')];
    if (field === 'caFile' && file === undefined && kinds.includes('folder')) {
      notes.push({ kind: 'authorities', text: location });
      continue;
    }
    located[field] = file ?? candidates[0] ?? location;
    const isReported = notes.some((note) => note.kind === 'missingFile' && note.file === location);
    if (file === undefined && !isReported) notes.push({ kind: 'missingFile', file: location });
  }
  const { caFile: _ca, certFile: _cert, keyFile: _key, ...others } = imported.connection;
  return {
    ...imported,
    connection: { ...others, ...located },
    notes: [...notes, ...imported.notes],
  };
}

/** Returns the possible paths in search order. */
export function candidatePaths(location: string, { directory, roots }: FileSearchPaths): readonly string[] {
  const path = /^file:\/\//i.test(location)
    ? fileUrlToPath(location)
    : location.replace(/^(?:file|classpath):/i, '');
  const isOnClassPath = /^classpath:/i.test(location);
  if (isAbsolute(path) && !isOnClassPath) return [path];
  const resources = roots.map((root) => join(root, 'src', 'main', 'resources', path));
  return [
    join(directory, path),
    ...(isOnClassPath ? resources : []),
    ...roots.map((root) => join(root, path)),
  ];
}

/** An invalid file URL is returned unchanged, and is later reported as missing. */
function fileUrlToPath(url: string): string {
  try {
    return fileURLToPath(url);
  } catch {
    return url;
  }
}
