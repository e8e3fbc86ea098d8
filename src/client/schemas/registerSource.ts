/**
 * Looks up or registers a local schema with its references. If the latest registered version has a reference
 * with the same name, the subject of that reference is reused. Otherwise, the reference's name is used as its
 * subject, as in Confluent's serializers.
 */
import { SchemaError, type SchemaReference, type SchemaSource } from '../../formats/schema/schema.ts';
import { findReferenced } from './loadReferences.ts';
import type { NewSchema, RegistryService, SubjectReference, SubjectVersion } from './registryService.ts';
import { contextPrefix, inheritContext } from './subjectContext.ts';

type Registry = Pick<RegistryService, 'version' | 'lookUp' | 'register'>;

/** Returns the subject's version that equals this schema, if any. It changes nothing. */
export async function lookUpSource(
  registry: Registry,
  subject: string,
  source: SchemaSource,
): Promise<SubjectVersion | undefined> {
  const { schema, missing } = await linkSource(registry, subject, source);
  return missing.length > 0 ? undefined : await registry.lookUp(subject, schema);
}

/** Registers the references first. They stay registered if the schema itself is rejected. */
export async function registerSource(
  registry: Registry,
  subject: string,
  source: SchemaSource,
): Promise<SubjectVersion> {
  return await registry.register(subject, await registerReferences(registry, subject, source));
}

/** Returns the schema with the subjects and versions of its references. */
export function registerReferences(
  registry: Registry,
  subject: string,
  source: SchemaSource,
): Promise<NewSchema> {
  return new Linker(registry, source, 'register').link(subject, source.text);
}

/** Returns a registry for `registerSource` that adds each subject with a new version to `subjects`. */
export function trackRegistrations(registry: Registry, subjects: Set<string>): Registry {
  return {
    version: (...location) => registry.version(...location),
    lookUp: (subject, schema) => registry.lookUp(subject, schema),
    register: async (subject, schema) => {
      const existing = await registry.lookUp(subject, schema);
      if (existing !== undefined) return existing;
      const registered = await registry.register(subject, schema);
      subjects.add(subject);
      return registered;
    },
  };
}

export interface LinkedSource {
  /** Complete only if `missing` is empty. */
  readonly schema: NewSchema;
  /**
   * The subjects of the references that are not registered yet. `registerSource` would create a version in
   * each of them.
   */
  readonly missing: readonly string[];
}

/** Resolves the schema's references to subjects and versions. It changes nothing. */
export async function linkSource(
  registry: Registry,
  subject: string,
  source: SchemaSource,
): Promise<LinkedSource> {
  const linker = new Linker(registry, source, 'lookUp');
  return { schema: await linker.link(subject, source.text), missing: linker.missing };
}

class Linker {
  readonly missing: string[] = [];
  readonly #registry: Registry;
  readonly #source: SchemaSource;
  readonly #operation: 'lookUp' | 'register';
  /** Keyed by reference name. The value is undefined for an unregistered reference. */
  readonly #resolved = new Map<string, SubjectReference | undefined>();
  readonly #started = new Set<string>();

  constructor(registry: Registry, source: SchemaSource, operation: 'lookUp' | 'register') {
    this.#registry = registry;
    this.#source = source;
    this.#operation = operation;
  }

  async link(subject: string, text: string): Promise<NewSchema & { readonly isComplete: boolean }> {
    const { referencedNames, withoutAvroComments } = await import('../../formats/schema/kinds.ts');
    const { kind, references: all } = this.#source;
    const usedReferences = referencedNames(kind, text).flatMap(
      (name) => all.find((reference) => reference.name === name) ?? [],
    );
    const latest = usedReferences.length > 0 ? await this.#registry.version(subject, 'latest') : undefined;
    for (const reference of usedReferences) {
      const previous = latest?.references.find(({ name }) => name === reference.name);
      const location = await this.#locate(previous, reference.name, subject);
      await this.#resolve(reference, location, previous?.subject ?? location);
    }
    const references = usedReferences.flatMap(({ name }) => this.#resolved.get(name) ?? []);
    const isComplete = references.length === usedReferences.length;
    return { kind, text: kind === 'AVRO' ? withoutAvroComments(text) : text, references, isComplete };
  }

  /** Returns the subject that stores a reference. By default, it is in the context of the parent. */
  async #locate(
    previous: SubjectReference | undefined,
    name: string,
    parentSubject: string,
  ): Promise<string> {
    const subject = previous?.subject ?? name;
    const existing =
      previous && contextPrefix(parentSubject) !== ''
        ? await findReferenced(previous, parentSubject, (...location) => this.#registry.version(...location))
        : undefined;
    return existing?.subject ?? inheritContext(subject, parentSubject);
  }

  /** @param writtenSubject the subject as the reference names it, which may omit the context */
  async #resolve({ name, text }: SchemaReference, subject: string, writtenSubject: string): Promise<void> {
    if (this.#resolved.has(name)) return;
    if (this.#started.has(name)) {
      throw new SchemaError(
        `${name} is part of a cycle of references, which a registry cannot store. Move the types into one file.`,
      );
    }
    this.#started.add(name);
    const schema = await this.link(subject, text);
    const request = schema.isComplete ? this.#request(subject, schema) : undefined;
    const registered = await request?.catch((error: Error) => {
      // Without the name, a line number in the message would seem to belong to the main schema.
      error.message = `${name}: ${error.message}`;
      throw error;
    });
    if (registered === undefined) this.missing.push(subject);
    this.#resolved.set(name, registered && { name, subject: writtenSubject, version: registered.version });
  }

  /** Registering an old version again creates a new one if it inherits other metadata from the latest. */
  async #request(subject: string, schema: NewSchema): Promise<SubjectVersion | undefined> {
    const existing = await this.#registry.lookUp(subject, schema);
    if (existing !== undefined || this.#operation === 'lookUp') return existing;
    return await this.#registry.register(subject, schema);
  }
}
