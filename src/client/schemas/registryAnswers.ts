/**
 * Reads the JSON that a registry answers with. Each reader gives undefined for JSON of another shape: any
 * server may be behind a URL.
 */
import type { RegisteredSchema, SubjectReference, SubjectVersion } from './registryService.ts';

export type Reader<Value> = (json: unknown) => Value | undefined;
type Fields = Readonly<Record<string, unknown>>;

export const readText: Reader<string> = (json) => (typeof json === 'string' ? json : undefined);
export const readNumber: Reader<number> = (json) => (typeof json === 'number' ? json : undefined);

export function listOf<Item>(read: Reader<Item>): Reader<readonly Item[]> {
  return (json) => {
    const items = Array.isArray(json) ? json.map(read) : undefined;
    return items?.every((item) => item !== undefined) ? items : undefined;
  };
}

export const readPlace: Reader<Pick<SubjectVersion, 'subject' | 'version'>> = (json) => {
  const { subject, version }: Fields = Object(json);
  return typeof subject === 'string' && typeof version === 'number' ? { subject, version } : undefined;
};

const readReference: Reader<SubjectReference> = (json) => {
  const { name }: Fields = Object(json);
  const place = readPlace(json);
  return typeof name === 'string' ? place && { name, ...place } : undefined;
};

/** Apicurio's own API has artifacts for subjects, and versions as texts. */
export const readArtifactReference: Reader<SubjectReference> = (json) => {
  const { name, artifactId, version }: Fields = Object(json);
  return readReference({ name, subject: artifactId, version: Number(version) });
};

export const readRegistered: Reader<RegisteredSchema> = (json) => {
  const { schema: text, schemaType, references: written, id }: Fields = Object(json);
  const kind = (['AVRO', 'JSON', 'PROTOBUF'] as const).find((one) => one === (schemaType ?? 'AVRO'));
  const references = listOf(readReference)(written ?? []);
  if (typeof text !== 'string' || kind === undefined || references === undefined) return undefined;
  return { kind, text, references, ...(typeof id === 'number' && { id }), ...readPlace(json) };
};

export const readVersion: Reader<SubjectVersion> = (json) => {
  const schema = readRegistered(json);
  const place = readPlace(json);
  return schema?.id === undefined ? undefined : place && { ...schema, ...place, id: schema.id };
};

export const readIncompatibilities: Reader<readonly string[]> = (json) => {
  const { is_compatible: isCompatible, messages }: Fields = Object(json);
  if (typeof isCompatible !== 'boolean') return undefined;
  if (isCompatible) return [];
  const reasons = listOf(readText)(messages) ?? [];
  return reasons.length > 0 ? reasons : ['The schema is incompatible. The registry returned no reason.'];
};

export const readLevel: Reader<string> = (json) => {
  const { compatibilityLevel, compatibility }: Fields = Object(json);
  return readText(compatibilityLevel ?? compatibility);
};
