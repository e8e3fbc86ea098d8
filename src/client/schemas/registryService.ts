/**
 * The interface to an embedded or remote schema registry, modelled on Confluent's REST API. Methods reject
 * with a `RegistryError`.
 */
import type { SchemaKind, SchemaSource } from '../../formats/schema/schema.ts';
import type { SchemaIdentifier } from '../../formats/schema/wire.ts';

/** Matches the URL of Apicurio's Confluent-compatible API. */
export const apicurioPath = /\/apis\/ccompat\/v\d+\/?$/;

/**
 * Returns true if a subject's reported level may not be its own, because Apicurio reports an inherited level
 * as NONE. Storing that level would turn the compatibility checks off, unless they are off by default.
 */
export function isAmbiguousLevel(
  registryUrl: string,
  level: string | undefined,
  defaultLevel?: string,
): boolean {
  return level === 'NONE' && defaultLevel !== 'NONE' && apicurioPath.test(registryUrl);
}

export interface RegistryService {
  /** The URL without credentials, which is safe to show. */
  readonly url: string;
  /** The size of a schema ID in a frame. It is 8 for Apicurio 2. */
  readonly idBytes: 4 | 8;
  /** True for an Apicurio registry whose kind and size of IDs the user has not selected. */
  readonly detectsIdFormat?: boolean;
  subjects(): Promise<readonly string[]>;
  /** Returns an empty list if the subject does not exist. */
  versions(subject: string): Promise<readonly number[]>;
  /** Returns undefined if the subject or version does not exist. */
  version(
    subject: string,
    version: number | 'latest',
    withDeleted?: boolean,
  ): Promise<SubjectVersion | undefined>;
  /**
   * Returns the latest versions of the subjects in a context. The list is incomplete for a large registry.
   * @param context a prefix such as `:.eu:`, or an empty string for the default context
   */
  latestVersions(context: string): Promise<readonly SubjectVersion[]>;
  /**
   * Returns the schema that a frame refers to, or undefined if the registry does not have it.
   * @param subject selects the context of the ID. It is also the subject to report if the schema has several.
   */
  findSchema(name: SchemaIdentifier, subject?: string): Promise<RegisteredSchema | undefined>;
  /** Returns the ID to write in a frame. For Apicurio, it can be the global ID. */
  findFrameId(version: SubjectVersion): Promise<number>;
  /** Returns the schema with the text of all its transitive references. */
  loadSource(schema: RegisteredSchema): Promise<SchemaSource>;
  /** Returns the subject's version that equals this schema, if any. */
  lookUp(subject: string, schema: NewSchema): Promise<SubjectVersion | undefined>;
  /**
   * Returns the reasons why the subject would reject the schema as its next version. The list is empty if the
   * schema is compatible.
   */
  checkCompatibility(subject: string, schema: NewSchema): Promise<readonly string[]>;
  register(subject: string, schema: NewSchema): Promise<SubjectVersion>;
}

/** The additional operations that only the explorer uses. */
export interface RegistryAdmin extends RegistryService {
  /** @param withDeleted includes soft-deleted subjects */
  subjects(withDeleted?: boolean): Promise<readonly string[]>;
  versions(subject: string, withDeleted?: boolean): Promise<readonly number[]>;
  /**
   * Returns the subject's own compatibility level, if set. Without a subject, returns the registry's default.
   */
  level(subject?: string): Promise<string | undefined>;
  /** An undefined level resets the subject to the default, and keeps its other settings. */
  setLevel(subject: string | undefined, level: string | undefined): Promise<void>;
  /** Deletes one version or the whole subject. A permanent delete requires a soft delete first. */
  delete(subject: string, version: number | undefined, mode: 'soft' | 'permanent'): Promise<void>;
}

export interface NewSchema {
  readonly kind: SchemaKind;
  readonly text: string;
  readonly references: readonly SubjectReference[];
  /** The metadata and the rules of Confluent's data contracts. A new version inherits them by default. */
  readonly metadata?: object | undefined;
  readonly ruleSet?: object | undefined;
}

export interface SubjectReference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
  /** The path of the version in Apicurio's native API, for an artifact outside the default group. */
  readonly artifactPath?: string;
}

/** A schema from a registry. Some registries do not report its ID, subject or version. */
export interface RegisteredSchema extends NewSchema {
  readonly id?: number;
  readonly subject?: string;
  readonly version?: number;
  /** All subjects that have this ID. It is set only if the requested subject is not known to have it. */
  readonly subjects?: readonly string[];
  /** The schema with the same number as its global ID, if an Apicurio frame can refer to either schema. */
  readonly alternative?: RegisteredSchema;
}

export interface SubjectVersion extends Omit<RegisteredSchema, 'alternative' | 'subjects'> {
  readonly id: number;
  readonly subject: string;
  readonly version: number;
}

/** `unauthorized` is a rejected login. `forbidden` denies only one resource. */
export type RegistryFailure =
  'unreachable' | 'unauthorized' | 'forbidden' | 'readOnly' | 'incompatible' | 'rejected';

export class RegistryError extends Error {
  override readonly name = 'RegistryError';
  readonly failure: RegistryFailure;

  constructor(failure: RegistryFailure, message: string, options?: ErrorOptions) {
    super(message, options);
    this.failure = failure;
  }
}

/**
 * Returns how long decoding waits for a lookup, which can take several requests. With HTTPS, each request may
 * first need a tunnel through a slow proxy.
 */
export function getLookupTimeoutMs({ url }: RegistryService): number {
  return url.startsWith('https:') ? 30_000 : 5_000;
}

/** Rejects with `message` if the request takes longer than `timeoutMs`. The request is not cancelled. */
export function withRegistryTimeout<Result>(
  request: Promise<Result>,
  timeoutMs: number,
  message: string,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new RegistryError('unreachable', message)), timeoutMs);
    void request.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
