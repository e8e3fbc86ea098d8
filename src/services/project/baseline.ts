/**
 * The baseline of a merge: the last value of each entry that the cluster file and the cluster both had.
 * It records what was observed, so a change that failed or was cancelled never counts as applied.
 */
import type { ClusterFile } from './clusterFile.ts';
import { expandEntry } from './subjectEntry.ts';

/** The values by entry ID. It is stored, so the IDs must not change. */
export type Baseline = Readonly<Record<string, string>>;

/** A topic, subject or version has an empty value, because only its presence is compared. */
export type EntryPath = readonly [
  kind: 'topic' | 'count' | 'config' | 'subject' | 'level' | 'version' | 'defaultLevel',
  /** The topic or subject. */
  owner: string,
  /** The name of a count or config, or the number of a version. */
  key: string,
];

/** An entry whose state in the cluster is known. A missing value is undefined. */
export interface ComparedEntry {
  readonly id: string;
  readonly path: EntryPath;
  readonly file: string | undefined;
  readonly cluster: string | undefined;
  readonly baseline: string | undefined;
}

export function toEntryId(kind: EntryPath[0], owner = '', key = ''): string {
  return JSON.stringify([kind, owner, key]);
}

/** Returns the values of the file's topics, subjects and levels by entry ID. */
export function listFileEntries({ topics = {}, schemas = {}, schemaRegistry }: ClusterFile) {
  const values: Record<string, string> = {};
  const add = (id: string, value: string | number | boolean | undefined): void => {
    if (value !== undefined) values[id] = String(value);
  };
  for (const [name, { partitions, replicationFactor, configs = {} }] of Object.entries(topics)) {
    add(toEntryId('topic', name), '');
    add(toEntryId('count', name, 'partitions'), partitions);
    add(toEntryId('count', name, 'replicationFactor'), replicationFactor);
    for (const [key, value] of Object.entries(configs)) add(toEntryId('config', name, key), value);
  }
  for (const [subject, entry] of Object.entries(schemas)) {
    add(toEntryId('subject', subject), '');
    add(toEntryId('level', subject), expandEntry(entry).compatibility);
  }
  if (typeof schemaRegistry === 'object') add(toEntryId('defaultLevel'), schemaRegistry.compatibility);
  return values;
}

/**
 * Records the entries that are equal on both sides. A difference keeps its baseline, so each merge finds it.
 * @param occasion only a save drops a topic or subject that both sides lack. Until then, an application that
 * creates it again does not bring it back into the file.
 */
export function advanceBaseline(
  baseline: Baseline,
  entries: readonly ComparedEntry[],
  occasion: 'comparison' | 'save',
): Baseline {
  const values = { ...baseline };
  for (const { id, path, file, cluster } of entries) {
    if (!isSameValue(file, cluster)) continue;
    const [kind] = path;
    if (cluster !== undefined) values[id] = cluster;
    else if (occasion === 'save' || (kind !== 'topic' && kind !== 'subject')) delete values[id];
  }
  return values;
}

/** Kafka returns a value in its canonical form, such as `1.0E-4` for `0.0001`, and `a,b` for `a, b`. */
export function isSameValue(a: string | undefined, b: string | undefined): boolean {
  return normalize(a) === normalize(b);
}

function normalize(value: string | undefined): string | undefined {
  const text = value?.toLowerCase().replace(/\s/g, '');
  // A larger number would lose digits.
  return text && Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER ? String(Number(text)) : text;
}
