/** Validates schemas and compares them for equality and compatibility. */
import type { SchemaKinds } from '../../formats/schema/kinds.ts';
import { SchemaError, type SchemaSource } from '../../formats/schema/schema.ts';
import type { SchemaDefinition, SchemaReference, SchemaVersion } from './model.ts';
import { RegistryApiError } from './registryApiError.ts';
import type { RegistryStore } from './registryStore.ts';
import { ruleSetKey } from './ruleSet.ts';
import { metadataKey } from './schemaMetadata.ts';

export interface SchemaTools {
  readonly kinds: SchemaKinds;
  /** Returns a hash of at least 32 hexadecimal digits. */
  digest(text: string): string;
}

/** Caches fingerprints, so that each stored version is parsed only once. */
const fingerprints = new WeakMap<SchemaDefinition, string>();

export class SchemaInspector {
  readonly #store: RegistryStore;
  readonly #loadedTools: SchemaTools | undefined;

  constructor(store: RegistryStore, tools: SchemaTools | undefined) {
    this.#store = store;
    this.#loadedTools = tools;
  }

  /**
   * Returns the schema in its stored form, with resolved reference versions, Protobuf as text and Avro
   * without comments.
   * @param storedVersions If given, the schema must either equal one of them or be valid as a new schema.
   * @throws {RegistryApiError} if the schema is invalid
   */
  normalize(definition: SchemaDefinition, storedVersions?: readonly SchemaVersion[]): SchemaDefinition {
    const { kinds } = this.#tools;
    const references = definition.references.map((reference) => ({
      ...reference,
      version: this.#resolve(reference, false).version,
    }));
    const source = this.#toSource({ ...definition, references });
    const isNew = (): boolean =>
      storedVersions !== undefined && this.find({ ...definition, references }, storedVersions) === undefined;
    const problems = kinds.findSchemaProblems(source);
    const problem =
      problems.length > 0 && isNew() ? problems[0] : problems.find(({ onlyIfNew }) => !onlyIfNew);
    if (problem !== undefined)
      throw new RegistryApiError('invalidSchema', `Invalid schema: ${problem.message}`);
    if (source.kind === 'JSON') return { ...definition, references };
    const schema =
      source.kind === 'AVRO' ? kinds.withoutAvroComments(source.text) : kinds.protobufText(source);
    return { ...definition, references, schema };
  }

  /** Returns the newest candidate that is the same schema and can share its ID. */
  find(definition: SchemaDefinition, candidates: readonly SchemaVersion[]): SchemaVersion | undefined {
    const variant = variantKey(definition);
    return this.findEquivalent(
      definition,
      candidates.filter((version) => variantKey(version) === variant),
    );
  }

  /** Returns the newest candidate with the same canonical form. */
  findEquivalent(
    definition: SchemaDefinition,
    candidates: readonly SchemaVersion[],
  ): SchemaVersion | undefined {
    return candidates.findLast((version) => this.#fingerprint(version) === this.#fingerprint(definition));
  }

  /** Derives a GUID from the schema's content. */
  guid(definition: SchemaDefinition): string {
    const digest = this.#tools.digest(`${this.#fingerprint(definition)} ${variantKey(definition)}`);
    return digest.replace(/(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');
  }

  findReadProblems(reader: SchemaDefinition, writer: SchemaDefinition): readonly string[] {
    return this.#tools.kinds
      .findIncompatibilities(this.#toSource(reader), this.#toSource(writer))
      .map(({ message }) => message);
  }

  /** Returns the base64 descriptor of a Protobuf schema. */
  descriptor(definition: SchemaDefinition): string {
    return this.#tools.kinds.protobufDescriptor(this.#toSource(definition));
  }

  get #tools(): SchemaTools {
    if (this.#loadedTools === undefined)
      throw new Error('This route parses schemas, but needsSchemaTools returned false.');
    return this.#loadedTools;
  }

  #fingerprint(definition: SchemaDefinition): string {
    let fingerprint = fingerprints.get(definition);
    if (fingerprint === undefined) {
      const references = definition.references.map((reference) => JSON.stringify(reference)).sort();
      fingerprint = this.#tools.digest(
        [definition.schemaType, ...references, this.#canonicalText(definition)].join('\n'),
      );
      fingerprints.set(definition, fingerprint);
    }
    return fingerprint;
  }

  /**
   * Falls back to the raw text, so that an invalid schema published directly to `_schemas` does not block all
   * registrations.
   */
  #canonicalText(definition: SchemaDefinition): string {
    try {
      return this.#tools.kinds.canonicalText(this.#toSource(definition));
    } catch (error) {
      if (error instanceof SchemaError || error instanceof RegistryApiError) return definition.schema;
      throw error;
    }
  }

  /**
   * Resolves the references transitively. If two references have the same name, the reference that is closer
   * to the root schema is used.
   */
  #toSource({ schemaType, schema, references }: SchemaDefinition): SchemaSource {
    const texts = new Map<string, string>();
    const pendingReferences = [...references];
    for (const reference of pendingReferences) {
      if (texts.has(reference.name)) continue;
      const referenced = this.#resolve(reference, true);
      texts.set(reference.name, referenced.schema);
      pendingReferences.push(...referenced.references);
    }
    return {
      kind: schemaType,
      text: schema,
      references: [...texts].map(([name, text]) => ({ name, text })),
    };
  }

  #resolve({ name, subject, version }: SchemaReference, withDeleted: boolean): SchemaVersion {
    try {
      return this.#store.version(subject, version, withDeleted);
    } catch (error) {
      throw new RegistryApiError(
        'invalidSchema',
        `Invalid reference "${name}": ${(error as RegistryApiError).message} Register it first.`,
      );
    }
  }
}

/** Distinguishes schemas that have the same canonical form but need different IDs. */
function variantKey(definition: SchemaDefinition): string {
  return `${hasMapEntries(definition)}${metadataKey(definition.metadata)}${ruleSetKey(definition.ruleSet)}`;
}

/**
 * Detects Protobuf text that was generated from a descriptor. Such text declares an explicit entry message
 * for each map. Clients parse the map as a list and compute different message indexes. The text must
 * therefore not get the same schema ID as the `map<…>` form.
 */
function hasMapEntries({ schemaType, schema }: SchemaDefinition): boolean {
  return schemaType === 'PROTOBUF' && /\bmap_entry\s*=\s*true/.test(schema);
}
