/**
 * Where a file is that a configuration names: Java looks in the folder it runs in and on its class path,
 * which nobody knows here.
 */
import { isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ImportedCluster, Note } from './clientProperties.ts';
import type { ImportedRegistry } from './importRegistry.ts';

export interface Places {
  /** Of the configuration file. */
  readonly directory: string;
  /** The folders of the workspace. */
  readonly roots: readonly string[];
}

export type PlaceKind = 'file' | 'folder';

/** The same cluster or registry with the places of its files; what is found nowhere is told. */
export async function locateFiles<Imported extends ImportedCluster | ImportedRegistry>(
  imported: Imported,
  places: Places,
  kindOf: (path: string) => Promise<PlaceKind | undefined>,
): Promise<Imported> {
  const found: { caFile?: string; certFile?: string; keyFile?: string } = {};
  const notes: Note[] = [];
  for (const field of ['caFile', 'certFile', 'keyFile'] as const) {
    const named = imported.connection[field];
    if (named === undefined) continue;
    const candidates = placesOf(named, places);
    const there = await Promise.all(candidates.map(kindOf));
    const file = candidates[there.indexOf('file')];
    if (field === 'caFile' && file === undefined && there.includes('folder')) {
      notes.push({ kind: 'authorities', text: named });
      continue;
    }
    found[field] = file ?? candidates[0] ?? named;
    const isTold = notes.some((note) => note.kind === 'missingFile' && note.file === named);
    if (file === undefined && !isTold) notes.push({ kind: 'missingFile', file: named });
  }
  const { caFile: _ca, certFile: _cert, keyFile: _key, ...others } = imported.connection;
  return {
    ...imported,
    connection: { ...others, ...found },
    notes: [...notes, ...imported.notes],
  };
}

/** In the order in which to look. */
export function placesOf(named: string, { directory, roots }: Places): readonly string[] {
  const path = /^file:\/\//i.test(named) ? pathOfUrl(named) : named.replace(/^(?:file|classpath):/i, '');
  const isOnClassPath = /^classpath:/i.test(named);
  if (isAbsolute(path) && !isOnClassPath) return [path];
  const resources = roots.map((root) => join(root, 'src', 'main', 'resources', path));
  return [
    join(directory, path),
    ...(isOnClassPath ? resources : []),
    ...roots.map((root) => join(root, path)),
  ];
}

/** What is no address of a file on this system is taken as it is written, and found nowhere. */
function pathOfUrl(url: string): string {
  try {
    return fileURLToPath(url);
  } catch {
    return url;
  }
}
