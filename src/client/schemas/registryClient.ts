/**
 * A client for Confluent's schema registry REST API, which Karapace, Redpanda and Apicurio also implement.
 * Caching is left to the callers.
 */
import type { SchemaKind, SchemaSource } from '../../formats/schema/schema.ts';
import type { SchemaIdentifier } from '../../formats/schema/wire.ts';
import { getRegistryDenials } from '../connection/denialMemory.ts';
import type { RegistryProfile, RegistryResponse } from '../model.ts';
import { loadReferences } from './loadReferences.ts';
import { sendGuardedRegistryRequest } from './registryGuard.ts';
import { type Method, registryErrorCode, toRegistryError } from './registryHttp.ts';
import {
  listReader,
  type ResponseReader,
  readArtifactReference,
  readIncompatibilities,
  readLevel,
  readNumber,
  readOtherSettings,
  readRegistered,
  readSubjectAndVersion,
  readText,
  readVersion,
} from './registryResponses.ts';
import {
  apicurioPath,
  type NewSchema,
  type RegisteredSchema,
  type RegistryAdmin,
  RegistryError,
  type SubjectVersion,
} from './registryService.ts';
import { contextPrefix, inheritContext, isFromOtherContext } from './subjectContext.ts';

/**
 * The statuses with which a registry may reject the `subject` parameter of a lookup that works without it.
 */
const subjectRejections = [400, 403, 404, 422];
const maxListedVersions = 1_000;
/** The limit for a registry that needs one request per subject. Hosted registries are rate limited. */
const maxVersionRequests = 20;

export class RegistryClient implements RegistryAdmin {
  readonly url: string;
  readonly idBytes: 4 | 8;
  readonly detectsIdFormat: boolean;
  readonly #usesGlobalIds: boolean;
  readonly #profile: RegistryProfile;
  readonly #nativeProfile: RegistryProfile;
  readonly #readOnlyReason: string | undefined;
  readonly #requireOpen: (() => void) | undefined;
  readonly #closed = new AbortController();

  /**
   * @param readOnlyReason if set, every change is rejected with this message
   * @param requireOpen called before every change. It throws if the cluster's connection has ended.
   */
  constructor(profile: RegistryProfile, readOnlyReason?: string, requireOpen?: () => void) {
    this.url = profile.url;
    this.idBytes = profile.idBytes ?? 4;
    const isApicurio = apicurioPath.test(profile.url);
    const idKind = profile.idKind ?? (profile.idBytes === 8 ? 'globalId' : undefined);
    this.detectsIdFormat = isApicurio && idKind === undefined;
    this.#usesGlobalIds = isApicurio && idKind === 'globalId';
    this.#profile = profile;
    this.#nativeProfile = { ...profile, url: profile.url.replace(apicurioPath, '/apis/registry/v2') };
    this.#readOnlyReason = readOnlyReason;
    this.#requireOpen = requireOpen;
  }

  /** Cancels the requests that no caller has awaited, because they would delay the end of the process. */
  close(): void {
    this.#closed.abort();
  }

  async subjects(withDeleted = false): Promise<readonly string[]> {
    return this.#read(
      await this.#get(`/subjects${withDeleted ? '?deleted=true' : ''}`),
      listReader(readText),
    );
  }

  async versions(subject: string, withDeleted = false): Promise<readonly number[]> {
    const response = await this.#get(`${subjectPath(subject)}/versions${withDeleted ? '?deleted=true' : ''}`);
    return this.#readIfFound(response, listReader(readNumber)) ?? [];
  }

  async version(
    subject: string,
    version: number | 'latest',
    withDeleted = false,
  ): Promise<SubjectVersion | undefined> {
    const response = await this.#get(
      `${subjectPath(subject)}/versions/${version}${withDeleted ? '?deleted=true' : ''}`,
    );
    return this.#readIfFound(response, readVersion);
  }

  async latestVersions(context: string): Promise<readonly SubjectVersion[]> {
    const prefix = context && `&subjectPrefix=${encodeURIComponent(context)}`;
    const response = await this.#get(`/schemas?latestOnly=true&limit=${maxListedVersions}${prefix}`);
    if (response.status === 401) throw toRegistryError(this.url, response);
    const listed = listReader(readVersion)(response.json);
    if (listed !== undefined) return listed.slice(0, maxListedVersions);
    // The registry lacks the route, forbids it, or omits the subjects in its response.
    // Confluent's serializers register an imported Protobuf file under its path, so those subjects come
    // first.
    const subjects = (await this.subjects())
      .filter((subject) => contextPrefix(subject) === context)
      .sort((a, b) => Number(b.endsWith('.proto')) - Number(a.endsWith('.proto')))
      .slice(0, maxVersionRequests);
    // A login may be allowed to list subjects that it cannot read.
    const results = await Promise.allSettled(subjects.map((subject) => this.version(subject, 'latest')));
    return results.flatMap((result) => (result.status === 'fulfilled' && result.value) || []);
  }

  async findSchema(name: SchemaIdentifier, subject?: string): Promise<RegisteredSchema | undefined> {
    switch (name.type) {
      case 'id':
        if (this.#usesGlobalIds) return await this.#fetchByGlobalId(name.id);
        if (this.detectsIdFormat && subject !== undefined)
          return await this.#fetchByEitherId(name.id, subject);
        return await this.#fetchById(name.id, subject);
      case 'contentId':
        return await this.#fetchById(name.id, subject);
      case 'guid': {
        const response = await this.#get(`/schemas/guids/${name.guid}`);
        return isNotFound(response)
          ? undefined
          : await this.#withSubject(this.#read(response, readRegistered), subject, subject);
      }
      case 'globalId':
        return await this.#fetchByGlobalId(name.id);
      case 'glue':
      case 'azure':
        return undefined;
    }
  }

  async findFrameId({ id, subject, version }: SubjectVersion): Promise<number> {
    if (!this.#usesGlobalIds) return id;
    const artifactPath = `/groups/default/artifacts/${encodeURIComponent(subject)}`;
    // The native API finds a version by its label, which can differ from its number. The second path
    // describes the latest version.
    for (const path of [`${artifactPath}/versions/${version}/meta`, `${artifactPath}/meta`]) {
      const response = await this.#getNative(path);
      if (isNotFound(response)) continue;
      const { contentId, globalId } = this.#read(response, (json): Record<string, unknown> => Object(json));
      // In its legacy ID mode, the Confluent-compatible API already returns global IDs.
      const isSameVersion = contentId === id || (globalId === id && path.includes('/versions/'));
      if (isSameVersion && typeof globalId === 'number') return globalId;
    }
    throw new RegistryError(
      'rejected',
      `Apicurio has no global ID for version ${version} of ${subject}. Check that the artifact is in the default group.`,
    );
  }

  loadSource(schema: RegisteredSchema): Promise<SchemaSource> {
    return loadReferences(
      schema,
      (subject, version) => this.version(subject, version, true),
      (path) => this.#fetchArtifact(path),
    );
  }

  async lookUp(subject: string, schema: NewSchema): Promise<SubjectVersion | undefined> {
    const found = this.#readIfFound(
      await this.#send('POST', subjectPath(subject), toRequestBody(schema)),
      readVersion,
    );
    if (found === undefined || isFromOtherContext(found.subject, subject, this.url)) return undefined;
    // Karapace omits the references in this response.
    const lacksReferences = found.references.length === 0 && schema.references.length > 0;
    return lacksReferences ? await this.version(subject, found.version) : found;
  }

  async checkCompatibility(subject: string, schema: NewSchema): Promise<readonly string[]> {
    const check = (versions: string) =>
      this.#send(
        'POST',
        `/compatibility${subjectPath(subject)}/${versions}?verbose=true`,
        toRequestBody(schema),
      );
    const allVersionsResponse = await check('versions');
    return (
      this.#readIfFound(
        isNotFound(allVersionsResponse) ? await check('versions/latest') : allVersionsResponse,
        readIncompatibilities,
      ) ?? []
    );
  }

  async register(subject: string, schema: NewSchema): Promise<SubjectVersion> {
    const response = await this.#change('POST', `${subjectPath(subject)}/versions`, toRequestBody(schema));
    // Older registries return only the ID.
    const registered =
      readVersion({ ...Object(response.json), subject }) ?? (await this.lookUp(subject, schema));
    if (registered !== undefined) return registered;
    throw new RegistryError(
      'rejected',
      `The registry accepted the schema, but does not list it in ${subject} yet. Try again.`,
    );
  }

  async level(subject?: string): Promise<string | undefined> {
    const response = await this.#get(configPath(subject));
    return isNotFound(response)
      ? undefined
      : this.#read(response, (json) => ({ level: readLevel(json) })).level;
  }

  async setLevel(subject: string | undefined, level: string | undefined): Promise<void> {
    if (level === undefined) await this.#removeLevel(subject);
    else await this.#change('PUT', configPath(subject), { compatibility: level });
  }

  async delete(subject: string, version: number | undefined, mode: 'soft' | 'permanent'): Promise<void> {
    const path = version === undefined ? subjectPath(subject) : `${subjectPath(subject)}/versions/${version}`;
    await this.#change('DELETE', mode === 'permanent' ? `${path}?permanent=true` : path);
  }

  /** A DELETE request removes the whole config, so it is sent only if the level is the only setting. */
  async #removeLevel(subject: string | undefined): Promise<void> {
    this.#requireWritable();
    const path = configPath(subject);
    const response = await this.#get(path);
    if (isNotFound(response)) return;
    const settings = this.#read(response, readOtherSettings);
    if (settings.length === 0) return void (await this.#change('DELETE', path));
    await this.#change('PUT', path, { compatibility: null });
    // Older registries ignore the null. For a config without a level, a registry can return the default.
    const level = await this.level(subject);
    if (level === undefined || level !== readLevel(response.json) || level === (await this.level())) return;
    throw new RegistryError(
      'rejected',
      `The registry cannot remove the level of ${subject} without its other settings (${settings.join(', ')}). Select a level instead.`,
    );
  }

  /**
   * Sends the subject, as Confluent's deserializers do. The registry then finds the ID in the context that
   * has this subject. The subject may not contain the ID, for example with `RecordNameStrategy`, and the
   * login may have no permission for it. The lookup is then repeated with only the subject's context.
   */
  async #fetchById(id: number, subject = ''): Promise<RegisteredSchema | undefined> {
    const get = (scope: string) => this.#get(`/schemas/ids/${id}${subjectQuery(scope)}`);
    let scope = subject;
    let response = await get(scope);
    if (scope !== contextPrefix(subject) && subjectRejections.includes(response.status)) {
      scope = contextPrefix(subject);
      response = await get(scope);
    }
    const schema = this.#readIfFound(response, readRegistered);
    return schema && (await this.#withSubject({ ...schema, id }, subject || undefined, scope));
  }

  /**
   * Adds the subject and version. Decoding works without them, so a failed lookup is ignored.
   * @param scope the subject or context that selects the context of the schema's ID
   */
  async #withSubject(
    schema: RegisteredSchema,
    preferredSubject: string | undefined,
    scope: string | undefined,
  ): Promise<RegisteredSchema> {
    const isPreferred = ({ subject }: Pick<RegisteredSchema, 'subject'>): boolean =>
      subject !== undefined && subject === inheritContext(preferredSubject ?? subject, subject);
    if (isPreferred(schema) || schema.id === undefined) return schema;
    const query = subjectQuery(schema.subject === undefined ? scope : contextPrefix(schema.subject));
    const list = async (parameters: string) => {
      const response = await this.#get(`/schemas/ids/${schema.id}/versions${parameters}`).catch(
        () => undefined,
      );
      return listReader(readSubjectAndVersion)(response?.json);
    };
    let locations = await list(query);
    if (locations?.length === 0) locations = await list(`${query}${query ? '&' : '?'}deleted=true`);
    locations ??= [];
    const preferred = locations.find(isPreferred);
    if (preferred !== undefined) return { ...schema, ...preferred };
    if (locations.length > 0)
      return { ...schema, ...locations[0], subjects: locations.map(({ subject }) => subject) };
    if (schema.subject !== undefined) return schema;
    // `loadSource` takes the context of the references from the subject, which is unknown here.
    const references = schema.references.map((reference) => ({
      ...reference,
      subject: inheritContext(reference.subject, scope),
    }));
    return { ...schema, references };
  }

  /**
   * A 4-byte ID of Apicurio can be a content ID or a global ID. If these are different schemas, the subject
   * decides. If it has both, the content ID is used, which is the default of Apicurio 3. If it has neither,
   * both schemas are returned.
   */
  async #fetchByEitherId(id: number, subject: string): Promise<RegisteredSchema | undefined> {
    const byContentId = await this.#fetchById(id, subject);
    if (byContentId?.subject === subject) return byContentId;
    // A gateway or a login may allow only the Confluent-compatible API.
    const byGlobalId = await this.#fetchByGlobalId(id).catch(() => undefined);
    if (byContentId === undefined || byGlobalId === undefined) return byContentId ?? byGlobalId;
    if (byContentId.text === byGlobalId.text) return byContentId;
    const latest = await this.version(subject, 'latest').catch(() => undefined);
    if (latest?.id === id) return byContentId;
    if (latest?.text === byGlobalId.text) return byGlobalId;
    return { ...byContentId, alternative: byGlobalId };
  }

  /** Apicurio's Confluent-compatible API uses content IDs. Only its native API resolves global IDs. */
  async #fetchByGlobalId(globalId: number): Promise<RegisteredSchema | undefined> {
    if (!apicurioPath.test(this.url)) return undefined;
    return await this.#fetchArtifact(`/ids/globalIds/${globalId}`);
  }

  async #fetchArtifact(path: string): Promise<RegisteredSchema | undefined> {
    const [content, references] = await Promise.all([
      this.#getNative(path),
      this.#getNative(`${path}/references`),
    ]);
    if (isNotFound(content)) return undefined;
    return {
      kind: this.#read(content, detectKind),
      text: content.text,
      references: listReader(readArtifactReference)(references.json) ?? [],
    };
  }

  #getNative(path: string): Promise<RegistryResponse> {
    return sendGuardedRegistryRequest(getRegistryDenials(this.#profile), this.#nativeProfile, {
      method: 'GET',
      path,
      closed: this.#closed.signal,
    });
  }

  #get(path: string): Promise<RegistryResponse> {
    return this.#send('GET', path);
  }

  #send(method: Method, path: string, body?: object): Promise<RegistryResponse> {
    return sendGuardedRegistryRequest(getRegistryDenials(this.#profile), this.#profile, {
      method,
      path,
      body,
      closed: this.#closed.signal,
    });
  }

  #requireWritable(): void {
    if (this.#readOnlyReason !== undefined) throw new RegistryError('readOnly', this.#readOnlyReason);
    this.#requireOpen?.();
  }

  async #change(method: Method, path: string, body?: object): Promise<RegistryResponse> {
    this.#requireWritable();
    const response = await this.#send(method, path, body);
    return this.#read(response, () => response);
  }

  #read<Value>(response: RegistryResponse, read: ResponseReader<Value>): Value {
    const value = response.status < 300 ? read(response.json) : undefined;
    if (value === undefined) throw toRegistryError(this.url, response);
    return value;
  }

  /** Only a registry error code of the form 404xx means "not found". Any other 404 indicates a wrong URL. */
  #readIfFound<Value>(response: RegistryResponse, read: ResponseReader<Value>): Value | undefined {
    return /^404\d\d$/.test(String(registryErrorCode(response))) ? undefined : this.#read(response, read);
  }
}

/** Returns true if the resource or the route does not exist. */
function isNotFound({ status }: RegistryResponse): boolean {
  return status === 404 || status === 405;
}

function subjectPath(subject: string): string {
  return `/subjects/${encodeURIComponent(subject)}`;
}

function subjectQuery(subject: string | undefined): string {
  return subject ? `?subject=${encodeURIComponent(subject)}` : '';
}

function configPath(subject: string | undefined): string {
  return subject === undefined ? '/config' : `/config/${encodeURIComponent(subject)}`;
}

/**
 * Fields with their default value are omitted, because registries that support only Avro reject these fields.
 */
function toRequestBody({ kind, text, references, metadata, ruleSet }: NewSchema): object {
  return {
    schema: text,
    ...(kind !== 'AVRO' && { schemaType: kind }),
    ...(references.length > 0 && { references }),
    metadata,
    ruleSet,
  };
}

function detectKind(json: unknown): SchemaKind {
  if (json === undefined) return 'PROTOBUF';
  return ['$schema', '$id', 'properties'].some((keyword) => keyword in Object(json)) ? 'JSON' : 'AVRO';
}
