/**
 * The schemas of one reading, from a registry or from files. Each is asked for once, and a registry that
 * fails is left alone for a while: no message waits for what the one before it did not get.
 */

import { basename } from 'node:path';
import type { Localizer } from '../../base/localizer.ts';
import type { SchemaInfo } from '../../messages/decoded.ts';
import type { Schema, SchemaSource } from '../../schema/schema.ts';
import type { SchemaName } from '../../schema/wire.ts';
import { type RegisteredSchema, RegistryError, type RegistryService } from './registryService.ts';
import { readSchemaFile } from './schemaFile.ts';
import type { SchemaChoice } from './topicChoices.ts';

export interface CacheOptions {
  readonly registry: RegistryService | undefined;
  readonly l10n: Localizer;
  readonly now?: () => number;
}

export interface KnownSchema {
  readonly schema: Schema;
  readonly info: SchemaInfo;
}

export type Lookup = KnownSchema | { readonly reason: string };

interface Entry {
  readonly lookup: Promise<Lookup>;
  until: number;
}

const keptSchemas = 200;
/**
 * Milliseconds for which a failure, a file and a latest version hold. What an id names holds until `clear`.
 */
const holdsFor = 30_000;
const patienceSeconds = 5;
/** In that time. Bytes that only look like frames, such as Kafka's longs, name another id in each message. */
const mostMisses = 20;

export class SchemaCache {
  /** The last failure of the registry, or of a schema that was chosen. */
  trouble: string | undefined;
  readonly #options: CacheOptions;
  readonly #now: () => number;
  /** The one used last stands last. */
  readonly #entries = new Map<string, Entry>();
  /** By subject: when the last ids were not found. */
  readonly #misses = new Map<string, readonly number[]>();
  #restsUntil = 0;

  constructor(options: CacheOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
  }

  /** @param subject the topic's own */
  async named(name: SchemaName, subject: string): Promise<Lookup> {
    const { l10n, registry } = this.#options;
    const id = 'id' in name ? name.id : 'guid' in name ? name.guid : name.uuid;
    if (name.type === 'glue' || name.type === 'azure') {
      const home = name.type === 'glue' ? 'AWS Glue' : 'Azure Schema Registry';
      return {
        reason: l10n.t('Schema {0} is in {1}, which Eddy cannot query. Use a schema file.', id, home),
      };
    }
    if (registry === undefined) {
      return { reason: l10n.t('The bytes name schema {0}, but no schema registry is configured.', id) };
    }
    const key = `${subject} ${name.type} ${id}`;
    const known = this.#known(key);
    if (known !== undefined) return await known;
    const misses = (this.#misses.get(subject) ?? []).filter((at) => at > this.#now() - holdsFor);
    if (misses.length >= mostMisses) {
      return {
        reason: l10n.t('The schema was not requested, because {0} other IDs were not found.', mostMisses),
      };
    }
    const load = async (): Promise<Lookup> => {
      this.#misses.set(subject, [...misses, this.#now()]);
      const found = await this.#fetch(registry, () => registry.named(name, subject));
      if (found !== undefined) this.#misses.set(subject, misses);
      return found ?? { reason: l10n.t('Schema {0} is not in the registry.', id) };
    };
    return this.#resting() ?? (await this.#keep(key, load, true));
  }

  /** undefined for a choice that leaves the schema to each message. */
  async chosen(choice: SchemaChoice): Promise<Lookup | undefined> {
    const { file, subject, version = 'latest' } = choice;
    let lookup: Lookup | undefined;
    if (file !== undefined) lookup = await this.#ofFile(file, choice);
    else if (subject !== undefined) lookup = await this.#ofSubject(subject, version);
    if (lookup !== undefined && 'reason' in lookup) this.trouble ??= lookup.reason;
    return lookup;
  }

  clear(): void {
    this.#entries.clear();
    this.#misses.clear();
  }

  async #ofSubject(subject: string, version: number | 'latest'): Promise<Lookup> {
    const { l10n, registry } = this.#options;
    if (registry === undefined) {
      return {
        reason: l10n.t('Cannot use subject "{0}", because no schema registry is configured.', subject),
      };
    }
    const key = `${subject} version ${version}`;
    const load = async (): Promise<Lookup> =>
      (await this.#fetch(registry, () => registry.version(subject, version))) ?? {
        reason: l10n.t('Subject "{0}" (version: {1}) is not in the registry.', subject, version),
      };
    return await (this.#known(key) ?? this.#resting() ?? this.#keep(key, load, version !== 'latest'));
  }

  async #ofFile(file: string, { root, protoPaths = [] }: SchemaChoice): Promise<Lookup> {
    const load = async (): Promise<Lookup> => {
      const source = await readSchemaFile(file, { protoPaths, root });
      return await compile(source, { file }).catch((error: Error) => ({
        reason: `${basename(file)}: ${error.message}`,
      }));
    };
    return await (this.#known(file) ?? this.#keep(file, load, false));
  }

  #known(key: string): Promise<Lookup> | undefined {
    const entry = this.#entries.get(key);
    this.#entries.delete(key);
    if (entry === undefined || entry.until <= this.#now()) return undefined;
    this.#entries.set(key, entry);
    return entry.lookup;
  }

  async #keep(key: string, load: () => Promise<Lookup>, isFixed: boolean): Promise<Lookup> {
    const entry: Entry = {
      lookup: load().catch((error: Error) => ({ reason: error.message })),
      until: Number.POSITIVE_INFINITY,
    };
    const [oldest = key] = this.#entries.keys();
    if (this.#entries.set(key, entry).size > keptSchemas) this.#entries.delete(oldest);
    const lookup = await entry.lookup;
    if (!isFixed || 'reason' in lookup) entry.until = this.#now() + holdsFor;
    return lookup;
  }

  #resting(): Lookup | undefined {
    return this.trouble !== undefined && this.#now() < this.#restsUntil
      ? { reason: this.trouble }
      : undefined;
  }

  async #fetch(
    registry: RegistryService,
    ask: () => Promise<RegisteredSchema | undefined>,
  ): Promise<KnownSchema | undefined> {
    try {
      const found = await this.#inTime(ask(), registry);
      if (found === undefined) return undefined;
      const { id, subject, version } = found;
      return await compile(await registry.source(found), { id, subject, version });
    } catch (error) {
      if (error instanceof RegistryError) this.trouble = error.message;
      if (error instanceof RegistryError && error.failure !== 'refused') {
        // A wrong password, tried again and again, may lock its account.
        this.#restsUntil =
          error.failure === 'unauthorized' ? Number.POSITIVE_INFINITY : this.#now() + holdsFor;
      }
      throw error;
    }
  }

  #inTime<Answer>(answer: Promise<Answer>, { url }: RegistryService): Promise<Answer> {
    const { l10n } = this.#options;
    const reason = l10n.t('The schema registry {0} did not respond in {1} seconds.', url, patienceSeconds);
    return new Promise((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new RegistryError('unreachable', reason)),
        patienceSeconds * 1_000,
      );
      void answer.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }
}

async function compile(source: SchemaSource, place: Omit<SchemaInfo, 'kind'>): Promise<KnownSchema> {
  const { readSchema } = await import('../../schema/kinds.ts');
  const schema = readSchema(source);
  return { schema, info: { kind: schema.kind, name: schema.name, ...place } };
}
