/**
 * What the registry needs to know of a schema's content: whether it is valid, the same as another, or
 * compatible with it.
 */
import type { SchemaKinds } from '../schema/kinds.ts';
import { SchemaError, type SchemaSource } from '../schema/schema.ts';
import type { Definition, Reference, Version } from './model.ts';
import { Refusal } from './refusal.ts';
import type { Store } from './store.ts';

export interface SchemaTools {
  readonly kinds: SchemaKinds;
  /** A hash of at least 32 hexadecimal digits. */
  digest(text: string): string;
}

/** Each stored version is parsed once for all comparisons. */
const fingerprints = new WeakMap<Definition, string>();

export class Schemas {
  readonly #store: Store;
  readonly #loaded: SchemaTools | undefined;

  constructor(store: Store, tools: SchemaTools | undefined) {
    this.#store = store;
    this.#loaded = tools;
  }

  /**
   * As it is stored: with numbered references, and Protobuf as text.
   * @throws {Refusal} when it is not valid
   */
  accept(sent: Definition): Definition {
    const { kinds } = this.#tools;
    const references = sent.references.map((each) => ({
      ...each,
      version: this.#resolve(each, false).version,
    }));
    const source = this.#source({ ...sent, references });
    const [problem] = kinds.findSchemaProblems(source);
    if (problem !== undefined) throw new Refusal('invalidSchema', `Invalid schema: ${problem.message}`);
    return {
      ...sent,
      references,
      schema: source.kind === 'PROTOBUF' ? kinds.protobufText(source) : sent.schema,
    };
  }

  /** The newest of these that is the same schema, and may share its id. */
  find(definition: Definition, among: readonly Version[]): Version | undefined {
    const isAlike = (version: Version): boolean => hasMapEntries(version) === hasMapEntries(definition);
    return this.findEquivalent(definition, among.filter(isAlike));
  }

  /** The newest of these that means the same. */
  findEquivalent(definition: Definition, among: readonly Version[]): Version | undefined {
    return among.findLast((version) => this.#fingerprint(version) === this.#fingerprint(definition));
  }

  /** It depends on the content only. */
  guid(definition: Definition): string {
    const digest = this.#tools.digest(`${this.#fingerprint(definition)} ${hasMapEntries(definition)}`);
    return digest.replace(/(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');
  }

  whyUnreadable(reader: Definition, writer: Definition): readonly string[] {
    return this.#tools.kinds
      .findIncompatibilities(this.#source(reader), this.#source(writer))
      .map(({ message }) => message);
  }

  /** Of a Protobuf schema, in base64. */
  descriptor(definition: Definition): string {
    return this.#tools.kinds.protobufDescriptor(this.#source(definition));
  }

  get #tools(): SchemaTools {
    if (this.#loaded === undefined)
      throw new Error('This route parses schemas, but needsSchemaTools returned false.');
    return this.#loaded;
  }

  #fingerprint(definition: Definition): string {
    let fingerprint = fingerprints.get(definition);
    if (fingerprint === undefined) {
      const references = definition.references.map((each) => JSON.stringify(each)).sort();
      fingerprint = this.#tools.digest(
        [definition.schemaType, ...references, this.#canonicalText(definition)].join('\n'),
      );
      fingerprints.set(definition, fingerprint);
    }
    return fingerprint;
  }

  /** A broken schema that a client has published to `_schemas` must not stop all registrations. */
  #canonicalText(definition: Definition): string {
    try {
      return this.#tools.kinds.canonicalText(this.#source(definition));
    } catch (error) {
      if (error instanceof SchemaError || error instanceof Refusal) return definition.schema;
      throw error;
    }
  }

  /** Where two references have one name, the nearer one counts. */
  #source({ schemaType, schema, references }: Definition): SchemaSource {
    const texts = new Map<string, string>();
    const pending = [...references];
    for (const reference of pending) {
      if (texts.has(reference.name)) continue;
      const found = this.#resolve(reference, true);
      texts.set(reference.name, found.schema);
      pending.push(...found.references);
    }
    return {
      kind: schemaType,
      text: schema,
      references: [...texts].map(([name, text]) => ({ name, text })),
    };
  }

  #resolve({ name, subject, version }: Reference, withDeleted: boolean): Version {
    try {
      return this.#store.version(subject, version, withDeleted);
    } catch (error) {
      throw new Refusal(
        'invalidSchema',
        `Invalid reference "${name}": ${(error as Refusal).message} Register it first.`,
      );
    }
  }
}

/**
 * A text that was made from a descriptor has a message for each map. Clients that parse the text then see a
 * list, and count other message indexes. So whoever registers `map<…>` must get that back.
 */
function hasMapEntries({ schemaType, schema }: Definition): boolean {
  return schemaType === 'PROTOBUF' && /\bmap_entry\s*=\s*true/.test(schema);
}
