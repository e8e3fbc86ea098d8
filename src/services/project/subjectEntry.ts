/** Converts between the short forms and the object form of an entry of `schemas`. */
import type { ClusterFile } from './clusterFile.ts';

export type SubjectEntry = Required<ClusterFile>['schemas'][string];
type ObjectEntry = Extract<SubjectEntry, { readonly versions: unknown }>;
export type VersionEntry = Exclude<ObjectEntry['versions'][number], string>;

export interface ExpandedEntry {
  readonly compatibility?: string | undefined;
  /** Oldest first. */
  readonly versions: readonly VersionEntry[];
}

export function isObjectEntry(entry: SubjectEntry | undefined): entry is ObjectEntry {
  return typeof entry === 'object' && 'versions' in entry;
}

export function expandEntry(entry: SubjectEntry): ExpandedEntry {
  const { versions, ...settings } = isObjectEntry(entry) ? entry : { versions: [entry].flat() };
  const expand = (version: string | VersionEntry) =>
    typeof version === 'string' ? { file: version } : version;
  return { ...settings, versions: versions.map(expand) };
}

/** Returns the shortest form that has the same content. */
export function shortenEntry({ compatibility, versions }: ExpandedEntry, keepsObject: boolean): SubjectEntry {
  const shortened = versions.map((version) => (Object.keys(version).length === 1 ? version.file : version));
  if (compatibility !== undefined) return { compatibility, versions: shortened };
  if (keepsObject || !shortened.every((version) => typeof version === 'string'))
    return { versions: shortened };
  const [first, second] = shortened;
  return first !== undefined && second === undefined ? first : shortened;
}
