/**
 * Validates and converts the JSON responses of a schema registry. Each reader returns undefined for an
 * unexpected shape, because the URL may point to any server.
 */
import { isObject } from '../../base/json/isObject.ts';
import type { RegisteredSchema, SubjectReference, SubjectVersion } from './registryService.ts';

export type ResponseReader<Value> = (json: unknown) => Value | undefined;
type Fields = Readonly<Record<string, unknown>>;

export const readText: ResponseReader<string> = (json) => (typeof json === 'string' ? json : undefined);
export const readNumber: ResponseReader<number> = (json) => (typeof json === 'number' ? json : undefined);

export function listReader<Item>(read: ResponseReader<Item>): ResponseReader<readonly Item[]> {
  return (json) => {
    const items = Array.isArray(json) ? json.map(read) : undefined;
    return items?.every((item) => item !== undefined) ? items : undefined;
  };
}

export const readSubjectAndVersion: ResponseReader<Pick<SubjectVersion, 'subject' | 'version'>> = (json) => {
  const { subject, version }: Fields = Object(json);
  return typeof subject === 'string' && typeof version === 'number' ? { subject, version } : undefined;
};

const readReference: ResponseReader<SubjectReference> = (json) => {
  const { name }: Fields = Object(json);
  const location = readSubjectAndVersion(json);
  return typeof name === 'string' ? location && { name, ...location } : undefined;
};

/** Apicurio's native API uses artifacts instead of subjects, and strings for versions. */
export const readArtifactReference: ResponseReader<SubjectReference> = (json) => {
  const { name, groupId, artifactId, version }: Fields = Object(json);
  const reference = readReference({ name, subject: artifactId, version: Number(version) });
  if (reference === undefined || typeof groupId !== 'string' || groupId === 'default') return reference;
  const segments = ['groups', groupId, 'artifacts', reference.subject, 'versions', String(version)];
  return { ...reference, artifactPath: `/${segments.map(encodeURIComponent).join('/')}` };
};

export const readRegistered: ResponseReader<RegisteredSchema> = (json) => {
  const { schema: text, schemaType, references: rawReferences, id, metadata, ruleSet }: Fields = Object(json);
  const kind = (['AVRO', 'JSON', 'PROTOBUF'] as const).find(
    (candidate) => candidate === (schemaType ?? 'AVRO'),
  );
  const references = listReader(readReference)(rawReferences ?? []);
  if (typeof text !== 'string' || kind === undefined || references === undefined) return undefined;
  return {
    kind,
    text,
    references,
    ...(typeof id === 'number' && { id }),
    ...(isObject(metadata) && { metadata }),
    ...(isObject(ruleSet) && { ruleSet }),
    ...readSubjectAndVersion(json),
  };
};

export const readVersion: ResponseReader<SubjectVersion> = (json) => {
  const schema = readRegistered(json);
  const location = readSubjectAndVersion(json);
  return schema?.id === undefined ? undefined : location && { ...schema, ...location, id: schema.id };
};

export const readIncompatibilities: ResponseReader<readonly string[]> = (json) => {
  const { is_compatible: isCompatible, messages }: Fields = Object(json);
  if (typeof isCompatible !== 'boolean') return undefined;
  if (isCompatible) return [];
  const reasons = listReader(readText)(messages) ?? [];
  return reasons.length > 0 ? reasons : ['The schema is incompatible. The registry returned no reason.'];
};

export const readLevel: ResponseReader<string> = (json) => {
  const { compatibilityLevel, compatibility }: Fields = Object(json);
  return readText(compatibilityLevel ?? compatibility);
};

/** Returns the names of a config's settings, except for its level. */
export const readOtherSettings: ResponseReader<readonly string[]> = (json) => {
  if (!isObject(json)) return undefined;
  const { compatibilityLevel: _level, compatibility: _alias, ...settings } = json;
  return Object.keys(settings).filter((name) => settings[name] !== null);
};
