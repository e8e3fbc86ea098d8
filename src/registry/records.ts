/**
 * The records of `_schemas`, with the keys of Confluent's registry. Each sets or removes one key, so writing
 * it twice does no harm.
 */
import { type CompatibilityLevel, type SchemaVersion, toJsonFields } from './model.ts';

export interface RegistryRecord {
  readonly key: string;
  readonly value: string | null;
}

export function versionRecord(version: SchemaVersion): RegistryRecord {
  const value = JSON.stringify({ ...toJsonFields(version), deleted: version.deleted });
  return { ...versionTombstone(version), value };
}

export function versionTombstone({ subject, version }: SchemaVersion): RegistryRecord {
  return { key: JSON.stringify({ keytype: 'SCHEMA', subject, version, magic: 1 }), value: null };
}

/** @param subject null for the global level @param level undefined removes it */
export function levelRecord(subject: string | null, level: CompatibilityLevel | undefined): RegistryRecord {
  return {
    key: JSON.stringify({ keytype: 'CONFIG', subject, magic: 0 }),
    value: level === undefined ? null : JSON.stringify({ compatibilityLevel: level }),
  };
}

/**
 * Compaction removes all traces of a deleted schema. Its id is still in messages and caches, and must never
 * be used again.
 */
export function highestIdRecord(highestId: number): RegistryRecord {
  return { key: JSON.stringify({ keytype: 'NOOP', magic: 0 }), value: JSON.stringify({ highestId }) };
}

/** Soft-deletes the subject up to this version. Without a version it is the tombstone of that record. */
export function subjectDeletionRecord(subject: string, version: number | undefined): RegistryRecord {
  return {
    key: JSON.stringify({ keytype: 'DELETE_SUBJECT', subject, magic: 0 }),
    value: version === undefined ? null : JSON.stringify({ subject, version }),
  };
}
