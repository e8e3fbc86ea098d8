/**
 * Caches schemas from a registry or from files while a topic is being read. Each schema is requested once.
 * After a registry failure, no requests are sent for a while, so that later messages do not each wait for the
 * same failure.
 */

import { basename } from 'node:path';
import type { Localizer } from '../../base/localizer.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import type { DecodingFailure, SchemaInfo } from '../../formats/messages/decoded.ts';
import type { Schema, SchemaSource } from '../../formats/schema/schema.ts';
import type { SchemaIdentifier } from '../../formats/schema/wire.ts';
import { type AnyTypeScope, AnyTypeSearch, importsAny } from './anyTypeSearch.ts';
import {
  getLookupTimeoutMs,
  type RegisteredSchema,
  RegistryError,
  type RegistryService,
  withRegistryTimeout,
} from './registryService.ts';
import { readSchemaFile } from './schemaFile.ts';
import { contextPrefix } from './subjectContext.ts';
import type { SchemaChoice } from './topicChoices.ts';

export interface CacheOptions {
  readonly registry: RegistryService | undefined;
  readonly l10n: Localizer;
  /** The folders to search for the type of an `Any`, if a schema was not chosen with its own folders. */
  readonly protoFolders?: Pick<AnyTypeScope, 'protoPaths' | 'root'>;
  readonly now?: () => number;
}

export interface KnownSchema {
  readonly schema: Schema;
  readonly info: SchemaInfo;
  readonly source: SchemaSource;
  /** Set if the schema imports `Any`. */
  readonly anyTypes?: AnyTypeSearch;
  /** See `RegisteredSchema.subjects`. */
  readonly subjects?: readonly string[] | undefined;
  /** See `RegisteredSchema.alternative`. */
  readonly alternative?: KnownSchema | undefined;
}

export type SchemaLookup = KnownSchema | DecodingFailure;

interface CacheEntry {
  readonly lookup: Promise<SchemaLookup>;
  expiresAtMs: number;
  /** Set when the schema has been loaded, unless it has an alternative. */
  source?: SchemaSource;
}

const maxEntries = 200;
/**
 * How long failures, files and latest versions are cached. Schemas that were loaded by ID are cached until
 * `clear`.
 */
const ttlMs = 30_000;
/**
 * The maximum number of lookups of unknown schema IDs per subject within `ttlMs`. Some data, such as an
 * 8-byte integer, is mistaken for a schema ID prefix. Without a limit, each such message would cause a lookup
 * of a different ID.
 */
const maxMisses = 20;

/** An ID is unique only in its context, and the registry derives the context from the whole subject. */
function toIdKey(subject: string, type: SchemaIdentifier['type'], id: number | string): string {
  return `${subject} ${type} ${id}`;
}

function toVersionKey(subject: string, version: number | string): string {
  return `${subject} version ${version}`;
}

function toDecodingFailure(error: Error): DecodingFailure {
  const reason = error.message;
  return error instanceof RegistryError ? { reason, isRegistryFailure: true } : { reason };
}

export class SchemaCache {
  /** The last failure of the registry or of a chosen schema. */
  lastProblem: string | undefined;
  readonly #options: CacheOptions;
  readonly #now: () => number;
  /** Ordered from least to most recently used. */
  readonly #entries = new Map<string, CacheEntry>();
  /** The times of recent lookups of unknown IDs, by subject. */
  readonly #misses = new Map<string, readonly number[]>();
  /** The searches by scope. The versions of a subject share one search. */
  readonly #anyTypeSearches = new Map<string, AnyTypeSearch>();
  #backoffUntilMs = 0;

  constructor(options: CacheOptions) {
    this.#options = options;
    this.#now = options.now ?? monotonicNow;
  }

  /** True while no requests are sent, because the registry was unreachable or has rejected the login. */
  get isRegistryDown(): boolean {
    return this.#now() < this.#backoffUntilMs;
  }

  /**
   * @param subject the topic's subject, which selects the context of the ID
   * @param choice the topic's choice, whose folders are searched for the types of `Any`
   */
  async getByName(name: SchemaIdentifier, subject: string, choice: SchemaChoice = {}): Promise<SchemaLookup> {
    const { l10n, registry } = this.#options;
    const id = 'id' in name ? name.id : 'guid' in name ? name.guid : name.uuid;
    if (name.type === 'glue' || name.type === 'azure') {
      const registryName = name.type === 'glue' ? 'AWS Glue' : 'Azure Schema Registry';
      return {
        reason: l10n.t('Schema {0} is in {1}, which Eddy cannot query. Use a schema file.', id, registryName),
      };
    }
    if (registry === undefined) {
      return {
        reason: l10n.t('The message refers to schema {0}, but no schema registry is configured.', id),
      };
    }
    const key = toIdKey(subject, name.type, id);
    const cached = this.#getCached(key);
    if (cached !== undefined) return await cached;
    const misses = (this.#misses.get(subject) ?? []).filter((missedAtMs) => missedAtMs > this.#now() - ttlMs);
    if (misses.length >= maxMisses) {
      return {
        reason: l10n.t('The schema was not requested, because {0} other IDs were not found.', maxMisses),
      };
    }
    const load = async (): Promise<SchemaLookup> => {
      this.#misses.set(subject, [...misses, this.#now()]);
      const schema = await this.#fetch(registry, () => registry.findSchema(name, subject), choice);
      if (schema !== undefined) this.#misses.set(subject, misses);
      return schema ?? { reason: l10n.t('Schema {0} is not in the registry.', id) };
    };
    return this.#backoffFailure() ?? (await this.#loadAndCache(key, load, true));
  }

  /** Returns undefined if the choice has no file, inline schema or subject. */
  async getByChoice(choice: SchemaChoice): Promise<SchemaLookup | undefined> {
    const { file, source, subject } = choice;
    let lookup: SchemaLookup | undefined;
    if (file !== undefined) lookup = await this.#getByFile(file, choice);
    else if (source !== undefined) lookup = await this.#getInline(source, choice);
    else if (subject !== undefined) lookup = await this.#getBySubject(subject, choice);
    if (lookup !== undefined && 'reason' in lookup) this.lastProblem ??= lookup.reason;
    return lookup;
  }

  /** Returns undefined unless `getByName` has loaded the schema. */
  peekById(id: number, subject: string): SchemaSource | undefined {
    return this.#peek(toIdKey(subject, 'id', id));
  }

  /** Returns undefined unless `getByChoice` has loaded the schema. */
  peekByChoice({ file, subject = '', version }: SchemaChoice): SchemaSource | undefined {
    return this.#peek(file ?? toVersionKey(subject, version ?? 'latest'));
  }

  clear(): void {
    this.#entries.clear();
    this.#misses.clear();
    this.#anyTypeSearches.clear();
  }

  async #getBySubject(subject: string, choice: SchemaChoice): Promise<SchemaLookup> {
    const { version = 'latest' } = choice;
    const { l10n, registry } = this.#options;
    if (registry === undefined) {
      return {
        reason: l10n.t('Cannot use subject "{0}", because no schema registry is configured.', subject),
      };
    }
    const key = toVersionKey(subject, version);
    const load = async (): Promise<SchemaLookup> =>
      (await this.#fetch(registry, () => registry.version(subject, version), choice)) ?? {
        reason: l10n.t('Subject "{0}" (version: {1}) is not in the registry.', subject, version),
      };
    return await (this.#getCached(key) ??
      this.#backoffFailure() ??
      this.#loadAndCache(key, load, version !== 'latest'));
  }

  async #getByFile(file: string, choice: SchemaChoice): Promise<SchemaLookup> {
    const { root, protoPaths = [] } = choice;
    const load = async (): Promise<SchemaLookup> => {
      const source = await readSchemaFile(file, { protoPaths, root });
      return await this.#compile(source, { file }, choice).catch((error: Error) => ({
        reason: `${basename(file)}: ${error.message}`,
      }));
    };
    return await (this.#getCached(file) ?? this.#loadAndCache(file, load, false));
  }

  async #getInline(source: SchemaSource, choice: SchemaChoice): Promise<SchemaLookup> {
    const key = `${source.kind} ${source.text}`;
    return await (this.#getCached(key) ??
      this.#loadAndCache(key, () => this.#compile(source, {}, choice), true));
  }

  #peek(key: string): SchemaSource | undefined {
    const entry = this.#entries.get(key);
    return entry !== undefined && entry.expiresAtMs > this.#now() ? entry.source : undefined;
  }

  #getCached(key: string): Promise<SchemaLookup> | undefined {
    const entry = this.#entries.get(key);
    this.#entries.delete(key);
    if (entry === undefined || entry.expiresAtMs <= this.#now()) return undefined;
    this.#entries.set(key, entry);
    return entry.lookup.then(async (lookup) => {
      if ('schema' in lookup) await lookup.anyTypes?.refresh();
      return lookup;
    });
  }

  async #loadAndCache(
    key: string,
    load: () => Promise<SchemaLookup>,
    isImmutable: boolean,
  ): Promise<SchemaLookup> {
    const entry: CacheEntry = {
      lookup: load().catch(toDecodingFailure),
      expiresAtMs: Number.POSITIVE_INFINITY,
    };
    const [oldest = key] = this.#entries.keys();
    if (this.#entries.set(key, entry).size > maxEntries) this.#entries.delete(oldest);
    const lookup = await entry.lookup;
    if ('source' in lookup && lookup.alternative === undefined) entry.source = lookup.source;
    if (!isImmutable || 'reason' in lookup) entry.expiresAtMs = this.#now() + ttlMs;
    return lookup;
  }

  #backoffFailure(): SchemaLookup | undefined {
    return this.lastProblem !== undefined && this.isRegistryDown
      ? { reason: this.lastProblem, isRegistryFailure: true }
      : undefined;
  }

  async #fetch(
    registry: RegistryService,
    request: () => Promise<RegisteredSchema | undefined>,
    choice: SchemaChoice,
  ): Promise<KnownSchema | undefined> {
    try {
      const schema = await this.#withTimeout(request(), registry);
      if (schema === undefined) return undefined;
      const known = await this.#compileRegistered(registry, schema, choice);
      if (schema.alternative === undefined) return known;
      // The alternative can be any artifact, such as an OpenAPI document.
      const alternative = this.#compileRegistered(registry, schema.alternative, choice);
      return { ...known, alternative: await alternative.catch(() => undefined) };
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error;
      this.lastProblem = error.message;
      if (error.failure === 'unreachable') this.#backoffUntilMs = this.#now() + ttlMs;
      // Repeated attempts with a wrong password could lock the account.
      if (error.failure === 'unauthorized') this.#backoffUntilMs = Number.POSITIVE_INFINITY;
      throw error;
    }
  }

  async #compileRegistered(
    registry: RegistryService,
    schema: RegisteredSchema,
    choice: SchemaChoice,
  ): Promise<KnownSchema> {
    const { id, subject, version, subjects } = schema;
    const known = await this.#compile(await registry.loadSource(schema), { id, subject, version }, choice);
    return { ...known, subjects };
  }

  #withTimeout<Result>(pending: Promise<Result>, registry: RegistryService): Promise<Result> {
    const timeoutMs = getLookupTimeoutMs(registry);
    const { l10n } = this.#options;
    const reason = l10n.t(
      'The schema registry {0} did not respond in {1} seconds.',
      registry.url,
      timeoutMs / 1_000,
    );
    return withRegistryTimeout(pending, timeoutMs, reason);
  }

  async #compile(
    source: SchemaSource,
    origin: Omit<SchemaInfo, 'kind'>,
    choice: SchemaChoice,
  ): Promise<KnownSchema> {
    const { readSchema } = await import('../../formats/schema/kinds.ts');
    const schema = readSchema(source);
    const info = { kind: schema.kind, name: schema.name, ...origin };
    if (!importsAny(schema)) return { schema, info, source };
    const { registry, protoFolders = {} } = this.#options;
    const { protoPaths, root } = choice.protoPaths === undefined ? protoFolders : choice;
    const scope = {
      file: origin.file ?? choice.file,
      context: contextPrefix(origin.subject ?? choice.subject),
      protoPaths,
      root,
    };
    const key = JSON.stringify(scope);
    const anyTypes = this.#anyTypeSearches.get(key) ?? new AnyTypeSearch(scope, registry, this.#now);
    this.#anyTypeSearches.set(key, anyTypes);
    await anyTypes.refresh();
    return { schema: schema.withAnyTypes(anyTypes.find), info, source, anyTypes };
  }
}
