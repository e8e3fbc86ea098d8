/** Decides whether a changed file or folder can change the schemas of a cluster file. */
import { basename, extname, resolve } from 'node:path';
import { containsPath } from '../../base/files/containsPath.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { expandEntry } from './subjectEntry.ts';

export function affectsSchemas({ root, content }: LoadedClusterFile, changedPath: string): boolean {
  const schemas = Object.values(content.schemas ?? {}).flatMap((entry) =>
    expandEntry(entry).versions.map(({ file }) => file),
  );
  // A schema can import other files of its type, which the cluster file does not list.
  const extension = extname(changedPath);
  if (schemas.some((schema) => extname(schema) === extension)) return true;
  // A build reports thousands of files, and comparing a name is much faster than resolving a path.
  const name = basename(changedPath);
  return schemas.some((schema) => schema.includes(name) && containsPath(changedPath, resolve(root, schema)));
}
