/** The registry's state: what the records of `_schemas` add up to. Only `replay` changes it. */
import {
  type Fields,
  isSerial,
  type Level,
  readDefinition,
  readFields,
  readLevel,
  type Version,
} from './model.ts';
import type { RegistryRecord } from './records.ts';
import { Refusal } from './refusal.ts';

export class Store {
  /** Oldest version first. */
  readonly #subjects = new Map<string, readonly Version[]>();
  /** The global level is under null. */
  readonly #levels = new Map<string | null, Level>();
  #highestId = 0;

  get highestId(): number {
    return this.#highestId;
  }

  /** Of all subjects, with the soft-deleted ones. */
  get all(): readonly Version[] {
    return [...this.#subjects.values()].flat();
  }

  /** Oldest first; none of an unknown subject. */
  versions(subject: string, withDeleted = false): readonly Version[] {
    return (this.#subjects.get(subject) ?? []).filter(({ deleted }) => withDeleted || !deleted);
  }

  /** @throws {Refusal} where `versions` has none */
  existingVersions(subject: string, withDeleted = false): readonly Version[] {
    const versions = this.versions(subject, withDeleted);
    if (versions.length === 0) throw new Refusal('noSubject', `Subject '${subject}' not found.`);
    return versions;
  }

  /** @param number -1 for the latest @throws {Refusal} */
  version(subject: string, number: number, withDeleted = false): Version {
    const versions = this.existingVersions(subject, withDeleted);
    const found = versions.findLast(({ version }) => number === -1 || version === number);
    if (found !== undefined) return found;
    throw new Refusal('noVersion', `Version ${number} of subject '${subject}' not found.`);
  }

  /** The versions that refer to this one, with the soft-deleted ones. */
  referrers({ subject, version }: Version): readonly Version[] {
    return this.all.filter(({ references }) =>
      references.some((reference) => reference.subject === subject && reference.version === version),
    );
  }

  ownLevel(subject: string | null): Level | undefined {
    return this.#levels.get(subject);
  }

  /** The level that applies. */
  level(subject: string | null): Level {
    return this.ownLevel(subject) ?? this.ownLevel(null) ?? 'BACKWARD';
  }

  /** @returns false for a record that cannot be used: any client may publish to the topic */
  replay({ key, value }: RegistryRecord): boolean {
    try {
      return this.#apply(readFields(key), value === null ? undefined : readFields(value));
    } catch (error) {
      if (error instanceof Refusal) return false;
      throw error;
    }
  }

  #apply({ keytype, subject, version }: Fields, value: Fields | undefined): boolean {
    const name = typeof subject === 'string' ? subject : null;
    switch (keytype) {
      case 'SCHEMA':
        return name !== null && isSerial(version) && this.#setVersion(name, version, value);
      case 'CONFIG':
        if (value === undefined) this.#levels.delete(name);
        else this.#levels.set(name, readLevel(value.compatibilityLevel));
        return true;
      case 'DELETE_SUBJECT':
        if (name !== null && isSerial(value?.version)) this.#softDelete(name, value.version);
        return true;
      case 'NOOP':
        if (isSerial(value?.highestId)) this.#highestId = Math.max(this.#highestId, value.highestId);
        return true;
      default:
        return false;
    }
  }

  #setVersion(subject: string, version: number, value: Fields | undefined): boolean {
    const versions = this.versions(subject, true).filter((other) => other.version !== version);
    if (value !== undefined) {
      const { id } = value;
      if (!isSerial(id)) return false;
      const guid = typeof value.guid === 'string' ? value.guid : undefined;
      versions.push({
        ...readDefinition(value),
        subject,
        version,
        id,
        guid,
        deleted: value.deleted === true,
      });
      versions.sort((one, other) => one.version - other.version);
      this.#highestId = Math.max(this.#highestId, id);
    }
    this.#subjects.set(subject, versions);
    return true;
  }

  #softDelete(subject: string, upTo: number): void {
    const marked = (each: Version): Version => (each.version <= upTo ? { ...each, deleted: true } : each);
    this.#subjects.set(subject, this.versions(subject, true).map(marked));
  }
}
