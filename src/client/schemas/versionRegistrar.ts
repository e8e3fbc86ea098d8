/** Looks up and registers schemas whose references point to each other, not to version numbers. */
import { isDeepStrictEqual } from 'node:util';
import { errorMessage } from '../../base/errors.ts';
import type { SchemaSource } from '../../formats/schema/schema.ts';
import { type LinkedSource, linkSource, registerReferences } from './registerSource.ts';
import {
  apicurioPath,
  type NewSchema,
  type RegistryAdmin,
  RegistryError,
  type SubjectVersion,
} from './registryService.ts';
import { hasContent, omitSecrets, type VersionMetadata } from './versionMetadata.ts';

export interface LinkedVersion {
  readonly subject: string;
  readonly source: SchemaSource;
  /** If undefined, the references of `source` are used. They are registered together with the version. */
  readonly references?: readonly { readonly name: string; readonly target: LinkedVersion }[] | undefined;
  readonly metadata?: VersionMetadata | undefined;
  readonly ruleSet?: object | undefined;
  readonly skipCompatibilityCheck?: boolean | undefined;
}

const contractKeys = ['metadata', 'ruleSet'] as const;
const maxSearchedVersions = 100;

/** Returns the schema with the texts of all references. Of two with one name, the closer one is used. */
export function resolveSource(version: LinkedVersion): SchemaSource {
  const texts = new Map<string, string>();
  const parents = [version];
  for (const { source, references = [] } of parents) {
    for (const { name, text } of source.references) if (!texts.has(name)) texts.set(name, text);
    for (const { name, target } of references) {
      if (texts.has(name)) continue;
      texts.set(name, target.source.text);
      parents.push(target);
    }
  }
  return { ...version.source, references: Array.from(texts, ([name, text]) => ({ name, text })) };
}

/** It caches its lookups, so use one instance for one plan or for one execution. */
export class VersionRegistrar {
  readonly #registry: RegistryAdmin;
  readonly #found = new Map<LinkedVersion, SubjectVersion | undefined>();

  constructor(registry: RegistryAdmin) {
    this.#registry = registry;
  }

  /** Returns the subject's version that equals this one, if any. It changes nothing. */
  async lookUp(version: LinkedVersion): Promise<SubjectVersion | undefined> {
    if (!this.#found.has(version)) this.#found.set(version, await this.#request(version));
    return this.#found.get(version);
  }

  /** Resolves the references to version numbers. It changes nothing. */
  async link(version: LinkedVersion): Promise<LinkedSource> {
    const { subject, source, metadata, ruleSet } = version;
    const { schema, missing: missingFiles } = await linkSource(this.#registry, subject, source);
    const references = [...schema.references];
    const missing = [...missingFiles];
    for (const { name, target } of version.references ?? []) {
      const found = await this.lookUp(target);
      if (found === undefined) missing.push(target.subject);
      else references.push({ name, subject: target.subject, version: found.version });
    }
    return { schema: { ...schema, references, metadata, ruleSet }, missing };
  }

  /** The targets of `references` must be registered. */
  async register(version: LinkedVersion): Promise<void> {
    const { subject, source, metadata, ruleSet } = version;
    const { schema, missing } =
      version.references === undefined
        ? { schema: await registerReferences(this.#registry, subject, source), missing: [] }
        : await this.link(version);
    if (missing.length > 0)
      throw new RegistryError('rejected', `Its references are not registered in ${missing.join(', ')}.`);
    const registered = await this.#send(version, { ...schema, metadata, ruleSet });
    this.#found.set(version, registered);
    const dropped = contractKeys.find((key) => hasContent(version[key]) && !hasContent(registered[key]));
    if (dropped === undefined) return;
    throw new RegistryError(
      'rejected',
      `The registry stored it as version ${registered.version}, but without its "${dropped}". Use a registry that supports it, or remove it from the cluster file.`,
    );
  }

  async #request(version: LinkedVersion): Promise<SubjectVersion | undefined> {
    const { schema, missing } = await this.link(version);
    if (missing.length > 0) return undefined;
    for await (const metadata of this.#listMetadata(version)) {
      const found = await this.#registry.lookUp(version.subject, { ...schema, metadata });
      // A lookup also succeeds if only one side has metadata or rules.
      const differs = contractKeys.some(
        (key) => version[key] !== undefined && hasContent(version[key]) !== hasContent(found?.[key]),
      );
      if (found !== undefined && !differs) return found;
    }
    return undefined;
  }

  /** A saved file omits the secrets. It matches each version whose metadata differs only in them. */
  async *#listMetadata({ subject, metadata }: LinkedVersion): AsyncGenerator<object | undefined> {
    yield metadata;
    if (!metadata?.sensitive?.length) return;
    const numbers = await this.#registry.versions(subject);
    for (const number of numbers.slice(-maxSearchedVersions).reverse()) {
      const stored = (await this.#registry.version(subject, number))?.metadata;
      if (isDeepStrictEqual(omitSecrets(stored), metadata)) yield stored;
    }
  }

  async #send(
    { subject, skipCompatibilityCheck }: LinkedVersion,
    schema: NewSchema,
  ): Promise<SubjectVersion> {
    const registry = this.#registry;
    if (!skipCompatibilityCheck) return await registry.register(subject, schema);
    const level = await registry.level(subject);
    // Apicurio can report an inherited level as NONE, and it does not delete a subject's level of NONE.
    if (level === 'NONE' || (level === undefined && apicurioPath.test(registry.url)))
      return await registry.register(subject, schema).catch(explainInheritedLevel);
    await registry.setLevel(subject, 'NONE');
    try {
      return await registry.register(subject, schema);
    } finally {
      await this.#restoreLevel(subject, level);
    }
  }

  async #restoreLevel(subject: string, level: string | undefined): Promise<void> {
    try {
      await this.#registry.setLevel(subject, level);
    } catch (cause) {
      const message = `The level of ${subject} may still be NONE. Set it back to ${level ?? "the registry's default"}. ${errorMessage(cause)}`;
      throw new RegistryError('rejected', message, { cause });
    }
  }
}

function explainInheritedLevel(cause: unknown): never {
  if (!(cause instanceof RegistryError) || cause.failure !== 'incompatible') throw cause;
  throw new RegistryError(
    'incompatible',
    `Eddy did not skip the compatibility check, because this registry cannot restore an inherited level afterwards. Set the subject's "compatibility" in the cluster file to a level other than NONE. ${cause.message}`,
    { cause },
  );
}
