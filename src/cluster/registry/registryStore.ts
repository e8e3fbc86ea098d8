/** The registry's state, built from the records of `_schemas`. Only `replay` modifies it. */
import {
  type CompatibilityLevel,
  isPositiveInt32,
  type JsonFields,
  type RegistryConfig,
  readConfig,
  readDefinition,
  readFields,
  type SchemaVersion,
} from './model.ts';
import type { RegistryRecord } from './records.ts';
import { RegistryApiError } from './registryApiError.ts';

export class RegistryStore {
  /** The versions of each subject, oldest first. */
  readonly #subjects = new Map<string, readonly SchemaVersion[]>();
  /** The configs by subject. The global config has the key null. */
  readonly #configs = new Map<string | null, RegistryConfig>();
  #highestId = 0;

  get nextId(): number {
    return this.#highestId + 1;
  }

  get highestId(): number {
    return this.#highestId;
  }

  /** The versions of all subjects, including soft-deleted ones. */
  get all(): readonly SchemaVersion[] {
    return [...this.#subjects.values()].flat();
  }

  /** Returns undefined if no ID has been issued. */
  hasId(id: number): boolean | undefined {
    if (this.#highestId === 0) return undefined;
    return id <= this.#highestId;
  }

  /** Returns a subject's versions, oldest first. The list is empty for an unknown subject. */
  versions(subject: string, withDeleted = false): readonly SchemaVersion[] {
    return (this.#subjects.get(subject) ?? []).filter(({ deleted }) => withDeleted || !deleted);
  }

  /** Like `versions`, but throws a `RegistryApiError` if there are none. */
  existingVersions(subject: string, withDeleted = false): readonly SchemaVersion[] {
    const versions = this.versions(subject, withDeleted);
    if (versions.length === 0) throw new RegistryApiError('noSubject', `Subject '${subject}' not found.`);
    return versions;
  }

  /**
   * @param versionNumber -1 for the latest
   * @throws {RegistryApiError} if the version does not exist
   */
  version(subject: string, versionNumber: number, withDeleted = false): SchemaVersion {
    const versions = this.existingVersions(subject, withDeleted);
    const match = versions.findLast(({ version }) => versionNumber === -1 || version === versionNumber);
    if (match !== undefined) return match;
    throw new RegistryApiError('noVersion', `Version ${versionNumber} of subject '${subject}' not found.`);
  }

  /** Returns the versions that reference this one, including soft-deleted ones. */
  referrers({ subject, version }: SchemaVersion): readonly SchemaVersion[] {
    return this.all.filter(({ references }) =>
      references.some((reference) => reference.subject === subject && reference.version === version),
    );
  }

  ownConfig(subject: string | null): RegistryConfig | undefined {
    return this.#configs.get(subject);
  }

  /**
   * Returns the effective compatibility level. The subject's level falls back to the global level, and then
   * to BACKWARD.
   */
  level(subject: string | null): CompatibilityLevel {
    return (
      this.ownConfig(subject)?.compatibilityLevel ?? this.ownConfig(null)?.compatibilityLevel ?? 'BACKWARD'
    );
  }

  /**
   * Applies a record. Returns false if it is malformed, which can happen because any client may publish to
   * the topic.
   */
  replay({ key, value }: RegistryRecord): boolean {
    try {
      return this.#apply(readFields(key), value === null ? undefined : readFields(value));
    } catch (error) {
      if (error instanceof RegistryApiError) return false;
      throw error;
    }
  }

  #apply({ keytype, subject, version }: JsonFields, value: JsonFields | undefined): boolean {
    const name = typeof subject === 'string' ? subject : null;
    switch (keytype) {
      case 'SCHEMA':
        return name !== null && isPositiveInt32(version) && this.#setVersion(name, version, value);
      case 'CONFIG':
        if (value === undefined) this.#configs.delete(name);
        else this.#configs.set(name, readConfig(value));
        return true;
      case 'DELETE_SUBJECT':
        if (name !== null && isPositiveInt32(value?.version)) this.#softDelete(name, value.version);
        return true;
      case 'NOOP':
        if (isPositiveInt32(value?.highestId)) this.#highestId = Math.max(this.#highestId, value.highestId);
        return true;
      default:
        return false;
    }
  }

  #setVersion(subject: string, version: number, value: JsonFields | undefined): boolean {
    const versions = this.versions(subject, true).filter((b) => b.version !== version);
    if (value !== undefined) {
      const { id } = value;
      if (!isPositiveInt32(id)) return false;
      const guid = typeof value.guid === 'string' ? value.guid : undefined;
      versions.push({
        ...readDefinition(value),
        subject,
        version,
        id,
        guid,
        deleted: value.deleted === true,
      });
      versions.sort((a, b) => a.version - b.version);
      this.#highestId = Math.max(this.#highestId, id);
    }
    this.#subjects.set(subject, versions);
    return true;
  }

  #softDelete(subject: string, maxVersion: number): void {
    const markDeleted = (version: SchemaVersion): SchemaVersion =>
      version.version <= maxVersion ? { ...version, deleted: true } : version;
    this.#subjects.set(subject, this.versions(subject, true).map(markDeleted));
  }
}
