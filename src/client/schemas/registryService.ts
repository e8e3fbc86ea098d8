/**
 * What Eddy asks of a schema registry, embedded or remote, in the terms of Confluent's REST API. Failures are
 * a `RegistryError`.
 */
import type { SchemaKind, SchemaSource } from '../../schema/schema.ts';
import type { SchemaName } from '../../schema/wire.ts';

export interface RegistryService {
  /** Without credentials: it may be shown. */
  readonly url: string;
  /** How long an id is in a frame: 8 for Apicurio 2. */
  readonly idBytes: 4 | 8;
  subjects(): Promise<readonly string[]>;
  /** None when there is no such subject. */
  versions(subject: string): Promise<readonly number[]>;
  /** Undefined when there is no such subject or version. */
  version(subject: string, version: number | 'latest'): Promise<SubjectVersion | undefined>;
  /**
   * The schema that a frame names; undefined when the registry has none such.
   * @param subject the one to name, if the schema is in several
   */
  findSchema(name: SchemaName, subject?: string): Promise<RegisteredSchema | undefined>;
  /** With the texts of its references, in depth. */
  loadSource(schema: NewSchema): Promise<SchemaSource>;
  /** The version of the subject that is this schema, if any. */
  lookUp(subject: string, schema: NewSchema): Promise<SubjectVersion | undefined>;
  /** Why the subject would refuse the schema as its next version; none when it would accept it. */
  checkCompatibility(subject: string, schema: NewSchema): Promise<readonly string[]>;
  register(subject: string, schema: NewSchema): Promise<SubjectVersion>;
}

/** What only the tree asks. */
export interface RegistryAdmin extends RegistryService {
  /** @param withDeleted also what is deleted softly */
  subjects(withDeleted?: boolean): Promise<readonly string[]>;
  versions(subject: string, withDeleted?: boolean): Promise<readonly number[]>;
  version(
    subject: string,
    version: number | 'latest',
    withDeleted?: boolean,
  ): Promise<SubjectVersion | undefined>;
  /** The subject's own compatibility level, if it has one; without a subject, the registry's default. */
  level(subject?: string): Promise<string | undefined>;
  /** Without a level, the subject has the default again. */
  setLevel(subject: string | undefined, level: string | undefined): Promise<void>;
  /** One version, or the whole subject. Only what is deleted softly can be deleted permanently. */
  delete(subject: string, version: number | undefined, mode: 'softly' | 'permanently'): Promise<void>;
}

export interface NewSchema {
  readonly kind: SchemaKind;
  readonly text: string;
  readonly references: readonly SubjectReference[];
}

export interface SubjectReference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

/** Not every registry says where a schema is registered. */
export interface RegisteredSchema extends NewSchema {
  readonly id?: number;
  readonly subject?: string;
  readonly version?: number;
}

export type SubjectVersion = Required<RegisteredSchema>;

export type RegistryFailure = 'unreachable' | 'unauthorized' | 'readOnly' | 'incompatible' | 'refused';

export class RegistryError extends Error {
  override readonly name = 'RegistryError';
  readonly failure: RegistryFailure;

  constructor(failure: RegistryFailure, message: string) {
    super(message);
    this.failure = failure;
  }
}
