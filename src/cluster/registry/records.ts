/**
 * Builds the records of `_schemas`, with the same keys as Confluent's registry. Each record sets or removes
 * one key, so writes are idempotent.
 */
import { type RegistryConfig, type SchemaVersion, toJsonFields } from './model.ts';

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

/**
 * @param subject null for the global config
 * @param config undefined removes the config
 */
export function configRecord(subject: string | null, config: RegistryConfig | undefined): RegistryRecord {
  return {
    key: JSON.stringify({ keytype: 'CONFIG', subject, magic: 0 }),
    value: config === undefined ? null : JSON.stringify(config),
  };
}

/**
 * Stores the highest assigned schema ID, so that IDs are never reused. Compaction removes all records of a
 * deleted schema, but messages and caches can still contain its ID.
 */
export function highestIdRecord(highestId: number): RegistryRecord {
  return { key: JSON.stringify({ keytype: 'NOOP', magic: 0 }), value: JSON.stringify({ highestId }) };
}

/**
 * Returns the record that soft-deletes the subject up to this version. Without a version, returns the
 * tombstone that removes that record.
 */
export function subjectDeletionRecord(subject: string, version: number | undefined): RegistryRecord {
  return {
    key: JSON.stringify({ keytype: 'DELETE_SUBJECT', subject, magic: 0 }),
    value: version === undefined ? null : JSON.stringify({ subject, version }),
  };
}
