/**
 * A schema registry over Confluent's REST API, which Karapace, Redpanda and Apicurio have too. It keeps
 * nothing: callers cache.
 */
import type { SchemaKind, SchemaSource } from '../../schema/schema.ts';
import type { SchemaName } from '../../schema/wire.ts';
import type { RegistryProfile } from '../model.ts';
import {
  listOf,
  type Reader,
  readArtifactReference,
  readIncompatibilities,
  readLevel,
  readNumber,
  readPlace,
  readRegistered,
  readText,
  readVersion,
} from './registryAnswers.ts';
import { type Answer, errorCode, type Method, refusal, send } from './registryHttp.ts';
import {
  type NewSchema,
  type RegisteredSchema,
  type RegistryAdmin,
  RegistryError,
  type SubjectVersion,
} from './registryService.ts';

const apicurioPath = /\/apis\/ccompat\/v\d+\/?$/;
const maxReferences = 1_000;

export class RegistryClient implements RegistryAdmin {
  readonly url: string;
  readonly idBytes: 4 | 8;
  readonly #profile: RegistryProfile;
  readonly #readOnlyReason: string | undefined;

  /** @param readOnlyReason with it, whatever would change the registry is refused in these words */
  constructor(profile: RegistryProfile, readOnlyReason?: string) {
    this.url = profile.url;
    this.idBytes = profile.idBytes ?? 4;
    this.#profile = profile;
    this.#readOnlyReason = readOnlyReason;
  }

  async subjects(withDeleted = false): Promise<readonly string[]> {
    return this.#read(await this.#get(`/subjects${withDeleted ? '?deleted=true' : ''}`), listOf(readText));
  }

  async versions(subject: string, withDeleted = false): Promise<readonly number[]> {
    const answer = await this.#get(`${pathOf(subject)}/versions${withDeleted ? '?deleted=true' : ''}`);
    return this.#readIfFound(answer, listOf(readNumber)) ?? [];
  }

  async version(
    subject: string,
    version: number | 'latest',
    withDeleted = false,
  ): Promise<SubjectVersion | undefined> {
    const answer = await this.#get(
      `${pathOf(subject)}/versions/${version}${withDeleted ? '?deleted=true' : ''}`,
    );
    return this.#readIfFound(answer, readVersion);
  }

  async named(name: SchemaName, subject?: string): Promise<RegisteredSchema | undefined> {
    switch (name.type) {
      case 'id':
      case 'contentId': {
        // What Apicurio 2 writes in 8 bytes is a global id.
        if (name.type === 'id' && this.idBytes === 8 && apicurioPath.test(this.url))
          return await this.#ofApicurio(name.id);
        const schema = this.#readIfFound(await this.#get(`/schemas/ids/${name.id}`), readRegistered);
        return schema && (await this.#placed({ ...schema, id: name.id }, subject));
      }
      case 'guid': {
        const answer = await this.#get(`/schemas/guids/${name.guid}`);
        return isUnknown(answer)
          ? undefined
          : await this.#placed(this.#read(answer, readRegistered), subject);
      }
      case 'globalId':
        return await this.#ofApicurio(name.id);
      case 'glue':
      case 'azure':
        return undefined;
    }
  }

  /** A reference stands behind those that it refers to. */
  async source(schema: NewSchema): Promise<SchemaSource> {
    const seen = new Set<string>();
    const references: { readonly name: string; readonly text: string }[] = [];
    const follow = async (from: NewSchema): Promise<void> => {
      for (const { name, subject, version } of from.references) {
        if (seen.has(name)) continue;
        if (seen.add(name).size > maxReferences)
          throw new RegistryError('refused', `The schema has more than ${maxReferences} references.`);
        const found = await this.version(subject, version, true);
        if (found === undefined)
          throw new RegistryError(
            'refused',
            `The schema refers to version ${version} of ${subject}, which is not in the registry.`,
          );
        await follow(found);
        references.push({ name, text: found.text });
      }
    };
    await follow(schema);
    return { kind: schema.kind, text: schema.text, references };
  }

  async lookUp(subject: string, schema: NewSchema): Promise<SubjectVersion | undefined> {
    return this.#readIfFound(await send(this.#profile, 'POST', pathOf(subject), bodyOf(schema)), readVersion);
  }

  async incompatibilities(subject: string, schema: NewSchema): Promise<readonly string[]> {
    const ask = (versions: string) =>
      send(
        this.#profile,
        'POST',
        `/compatibility${pathOf(subject)}/${versions}?verbose=true`,
        bodyOf(schema),
      );
    const ofAll = await ask('versions');
    return (
      this.#readIfFound(isUnknown(ofAll) ? await ask('versions/latest') : ofAll, readIncompatibilities) ?? []
    );
  }

  async register(subject: string, schema: NewSchema): Promise<SubjectVersion> {
    const answer = await this.#change('POST', `${pathOf(subject)}/versions`, bodyOf(schema));
    // Older registries answer with the id alone.
    const registered =
      readVersion({ ...Object(answer.json), subject }) ?? (await this.lookUp(subject, schema));
    if (registered !== undefined) return registered;
    throw new RegistryError(
      'refused',
      `The registry accepted the schema, but does not list it in ${subject} yet. Try again.`,
    );
  }

  async level(subject?: string): Promise<string | undefined> {
    const answer = await this.#get(configOf(subject));
    return isUnknown(answer) ? undefined : this.#read(answer, (json) => ({ level: readLevel(json) })).level;
  }

  async setLevel(subject: string | undefined, level: string | undefined): Promise<void> {
    if (level === undefined) await this.#change('DELETE', configOf(subject));
    else await this.#change('PUT', configOf(subject), { compatibility: level });
  }

  async delete(subject: string, version: number | undefined, how: 'softly' | 'permanently'): Promise<void> {
    const path = version === undefined ? pathOf(subject) : `${pathOf(subject)}/versions/${version}`;
    await this.#change('DELETE', how === 'permanently' ? `${path}?permanent=true` : path);
  }

  /**
   * With its subject and version. A schema decodes without them, so a registry that does not tell is no
   * failure.
   */
  async #placed(schema: RegisteredSchema, wanted: string | undefined): Promise<RegisteredSchema> {
    const isPlaced = schema.subject !== undefined && schema.subject === (wanted ?? schema.subject);
    if (isPlaced || schema.id === undefined) return schema;
    const answer = await this.#get(`/schemas/ids/${schema.id}/versions`).catch(() => undefined);
    const places = listOf(readPlace)(answer?.json) ?? [];
    return { ...schema, ...(places.find(({ subject }) => subject === wanted) ?? places[0]) };
  }

  /**
   * The ids of Apicurio's compatible API are content ids: only its own API, beside that one, has the global
   * ones.
   */
  async #ofApicurio(globalId: number): Promise<RegisteredSchema | undefined> {
    const url = this.url.replace(apicurioPath, '/apis/registry/v2');
    if (url === this.url) return undefined;
    const get = (rest: string) => send({ ...this.#profile, url }, 'GET', `/ids/globalIds/${globalId}${rest}`);
    const [content, references] = await Promise.all([get(''), get('/references')]);
    if (isUnknown(content)) return undefined;
    return {
      kind: this.#read(content, kindOf),
      text: content.text,
      references: listOf(readArtifactReference)(references.json) ?? [],
    };
  }

  #get(path: string): Promise<Answer> {
    return send(this.#profile, 'GET', path);
  }

  async #change(method: Method, path: string, body?: object): Promise<Answer> {
    if (this.#readOnlyReason !== undefined) throw new RegistryError('readOnly', this.#readOnlyReason);
    const answer = await send(this.#profile, method, path, body);
    return this.#read(answer, () => answer);
  }

  #read<Value>(answer: Answer, read: Reader<Value>): Value {
    const value = answer.status < 300 ? read(answer.json) : undefined;
    if (value === undefined) throw refusal(this.url, answer);
    return value;
  }

  /** Only a registry's own 404 says that something is not there: any other comes of a wrong URL. */
  #readIfFound<Value>(answer: Answer, read: Reader<Value>): Value | undefined {
    return /^404\d\d$/.test(String(errorCode(answer))) ? undefined : this.#read(answer, read);
  }
}

/** The registry has no such thing, or no such route. */
function isUnknown({ status }: Answer): boolean {
  return status === 404 || status === 405;
}

function pathOf(subject: string): string {
  return `/subjects/${encodeURIComponent(subject)}`;
}

function configOf(subject: string | undefined): string {
  return subject === undefined ? '/config' : `/config/${encodeURIComponent(subject)}`;
}

/** Registries that have only Avro refuse the other fields. */
function bodyOf({ kind, text, references }: NewSchema): object {
  return {
    schema: text,
    ...(kind !== 'AVRO' && { schemaType: kind }),
    ...(references.length > 0 && { references }),
  };
}

function kindOf(json: unknown): SchemaKind {
  if (json === undefined) return 'PROTOBUF';
  return ['$schema', '$id', 'properties'].some((keyword) => keyword in Object(json)) ? 'JSON' : 'AVRO';
}
