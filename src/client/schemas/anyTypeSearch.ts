/**
 * Finds the schemas that may define the type of a `google.protobuf.Any`: the `.proto` files next to the
 * schema file, the files under `protoPaths`, and the latest versions in the registry. Encoding and decoding
 * are synchronous, so the candidates are loaded in advance, and only for a schema that imports `Any`.
 */

import { dirname } from 'node:path';
import { listFiles } from '../../base/files/listFiles.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import type { AnyTypeFinder } from '../../formats/schema/protobuf/anyTypes.ts';
import type { ProtobufSchema } from '../../formats/schema/protobuf/protobuf.ts';
import { type Schema, SchemaError, type SchemaSource } from '../../formats/schema/schema.ts';
import { isProtobuf } from './frameBody.ts';
import { loadReferences } from './loadReferences.ts';
import {
  getLookupTimeoutMs,
  RegistryError,
  type RegistryService,
  type SubjectVersion,
  withRegistryTimeout,
} from './registryService.ts';
import { readSchemaFile, type SchemaFileOptions } from './schemaFile.ts';

export interface AnyTypeScope extends Pick<SchemaFileOptions, 'protoPaths' | 'root'> {
  /** The schema file. Its folder is searched first. */
  readonly file?: string | undefined;
  /** The registry context to search, such as `:.eu:`. It is empty for the default context. */
  readonly context: string;
}

const maxFiles = 500;
const maxFoldersPerProtoPath = 200;
/** The limit for requests of referenced versions that are not the latest ones. */
const maxReferenceRequests = 50;
const ttlMs = 30_000;

export function importsAny(schema: Schema): schema is ProtobufSchema {
  return isProtobuf(schema) && schema.importsAny;
}

export class AnyTypeSearch {
  readonly #scope: AnyTypeScope;
  readonly #now: () => number;
  #registry: RegistryService | undefined;
  #registrySources: readonly SchemaSource[] = [];
  #finder: AnyTypeFinder | undefined;
  #loading: Promise<void> | undefined;
  #expiresAtMs = Number.POSITIVE_INFINITY;
  #wasUsed = false;

  constructor(scope: AnyTypeScope, registry: RegistryService | undefined, now: () => number = monotonicNow) {
    this.#scope = scope;
    this.#registry = registry;
    this.#now = now;
  }

  /** Finds nothing before the first `refresh`. */
  readonly find: AnyTypeFinder = (name) => {
    this.#wasUsed = true;
    return this.#finder?.(name);
  };

  /** Loads the candidates. It loads them again only after they have expired and a message has needed them. */
  async refresh(): Promise<void> {
    if (this.#loading === undefined || (this.#wasUsed && this.#now() >= this.#expiresAtMs))
      this.#loading = this.#load();
    await this.#loading;
  }

  async #load(): Promise<void> {
    this.#wasUsed = false;
    this.#expiresAtMs = Number.POSITIVE_INFINITY;
    const [{ createAnyTypeFinder }, files] = await Promise.all([
      import('../../formats/schema/kinds.ts'),
      readProtoFiles(this.#scope),
      this.#readRegistry(),
    ]);
    this.#finder = createAnyTypeFinder([...files, ...this.#registrySources]);
    this.#expiresAtMs = this.#now() + ttlMs;
  }

  /** After a failure, the previous result stays. A value of an unknown type is still usable as base64. */
  async #readRegistry(): Promise<void> {
    if (this.#registry === undefined) return;
    try {
      const sources = readLatestSources(this.#registry, this.#scope.context);
      this.#registrySources = await withRegistryTimeout(
        sources,
        getLookupTimeoutMs(this.#registry),
        'The search timed out.',
      );
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error;
      // Repeated attempts with a wrong password could lock the account.
      if (error.failure === 'unauthorized' || error.failure === 'forbidden') this.#registry = undefined;
    }
  }
}

async function readProtoFiles({
  file,
  protoPaths = [],
  root,
}: AnyTypeScope): Promise<readonly SchemaSource[]> {
  const paths = [
    ...(file === undefined ? [] : listFiles(dirname(file), { maxFolders: 1 })),
    ...protoPaths.flatMap((folder) => listFiles(folder, { maxFolders: maxFoldersPerProtoPath })),
  ].filter((path) => path.endsWith('.proto'));
  const sources: SchemaSource[] = [];
  for (const path of [...new Set(paths)].slice(0, maxFiles)) {
    try {
      sources.push(await readSchemaFile(path, { protoPaths, root }));
    } catch (error) {
      if (!(error instanceof SchemaError)) throw error;
    }
  }
  return sources;
}

/** Skips a schema if one of its references is missing. */
async function readLatestSources(
  registry: RegistryService,
  context: string,
): Promise<readonly SchemaSource[]> {
  const latest = (await registry.latestVersions(context)).filter(({ kind }) => kind === 'PROTOBUF');
  const versions = new Map<string, SubjectVersion | undefined>(
    latest.map((schema) => [`${schema.version} ${schema.subject}`, schema]),
  );
  const findVersion = async (subject: string, version: number): Promise<SubjectVersion | undefined> => {
    const key = `${version} ${subject}`;
    if (!versions.has(key) && versions.size < latest.length + maxReferenceRequests) {
      // A failed request also counts towards the limit.
      versions.set(key, undefined);
      versions.set(key, await registry.version(subject, version));
    }
    return versions.get(key);
  };
  const sources: SchemaSource[] = [];
  for (const schema of latest) {
    try {
      sources.push(await loadReferences(schema, findVersion));
    } catch (error) {
      if (!(error instanceof RegistryError) || error.failure === 'unreachable') throw error;
    }
  }
  return sources;
}
