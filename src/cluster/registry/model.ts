/**
 * The registry's data types and their JSON parsing. Requests and the records in `_schemas` use the same field
 * names.
 */

import { errorMessage } from '../../base/errors.ts';
import { isObject } from '../../base/json/isObject.ts';
import type { SchemaKind } from '../../formats/schema/schema.ts';
import { RegistryApiError } from './registryApiError.ts';
import { type RuleSet, readRuleSet } from './ruleSet.ts';
import { readMetadata, type SchemaMetadata } from './schemaMetadata.ts';

export const schemaTypes: readonly SchemaKind[] = ['JSON', 'PROTOBUF', 'AVRO'];

const levels = [
  'NONE',
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
] as const;

export type CompatibilityLevel = (typeof levels)[number];

/** The settings that are stored and returned, but have no effect in this registry. */
const storedSettings = [
  'alias',
  'normalize',
  'validateFields',
  'validateNewSchemas',
  'validateRules',
  'compatibilityGroup',
  'compatibilityPolicy',
  'defaultMetadata',
  'overrideMetadata',
];

/** The config of a subject or of the whole registry. */
export interface RegistryConfig extends JsonFields {
  readonly compatibilityLevel?: CompatibilityLevel;
}

export interface SchemaReference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

export interface SchemaDefinition {
  readonly schemaType: SchemaKind;
  readonly schema: string;
  readonly references: readonly SchemaReference[];
  readonly metadata?: SchemaMetadata;
  readonly ruleSet?: RuleSet;
}

export interface SchemaVersion extends SchemaDefinition {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  /** Undefined in records from older registries. */
  readonly guid: string | undefined;
  /** True if soft-deleted. The version is omitted from lists, but can still be fetched by ID. */
  readonly deleted: boolean;
}

export type JsonFields = Readonly<Record<string, unknown>>;

/** @throws {RegistryApiError} if the text is not a JSON object */
export function readFields(text: string): JsonFields {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch (error) {
    throw new RegistryApiError('badRequest', `The body is not valid JSON: ${errorMessage(error)}`);
  }
  if (isObject(parsed)) return parsed;
  throw new RegistryApiError('badRequest', 'The body must be a JSON object.');
}

/**
 * Parses a schema definition. Clients send null for omitted fields.
 * @throws {RegistryApiError}
 */
export function readDefinition(fields: JsonFields): SchemaDefinition {
  const { schema } = fields;
  if (typeof schema !== 'string' || schema.trim() === '')
    throw new RegistryApiError(
      'invalidSchema',
      '"schema" must be a string that contains the text of the schema.',
    );
  const schemaType = schemaTypes.find((type) => type === (fields.schemaType || 'AVRO'));
  if (schemaType === undefined)
    throw new RegistryApiError('invalidSchema', `"schemaType" must be one of ${schemaTypes.join(', ')}.`);
  const references = fields.references ?? [];
  if (!Array.isArray(references)) throw new RegistryApiError('invalidSchema', '"references" must be a list.');
  return {
    schemaType,
    schema,
    references: references.map(readReference),
    ...(isSet(fields.metadata) && { metadata: readMetadata(fields.metadata) }),
    ...(isSet(fields.ruleSet) && { ruleSet: readRuleSet(fields.ruleSet) }),
  };
}

/**
 * Parses a config. Unknown settings are ignored.
 * @throws {RegistryApiError} if the level is invalid
 */
export function readConfig(fields: JsonFields): RegistryConfig {
  const settings = storedSettings.filter((name) => isSet(fields[name])).map((name) => [name, fields[name]]);
  return {
    ...Object.fromEntries(settings),
    ...(isSet(fields.compatibilityLevel) && { compatibilityLevel: readLevel(fields.compatibilityLevel) }),
  };
}

function isSet(value: unknown): boolean {
  return value !== undefined && value !== null;
}

/** @throws {RegistryApiError} if the value is not a compatibility level */
function readLevel(value: unknown): CompatibilityLevel {
  const level = levels.find((candidate) => typeof value === 'string' && candidate === value.toUpperCase());
  if (level !== undefined) return level;
  throw new RegistryApiError('invalidLevel', `"compatibility" must be one of ${levels.join(', ')}.`);
}

/** Returns the JSON for responses and records. The type AVRO and an empty reference list are omitted. */
export function toJsonFields({
  subject,
  version,
  id,
  guid,
  schemaType,
  references,
  metadata,
  ruleSet,
  schema,
}: SchemaVersion): JsonFields {
  return {
    subject,
    version,
    id,
    guid,
    ...(schemaType !== 'AVRO' && { schemaType }),
    ...(references.length > 0 && { references }),
    ...(metadata && { metadata }),
    ...(ruleSet && { ruleSet }),
    schema,
  };
}

/** Checks for a valid ID or version number. */
export function isPositiveInt32(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value < 2 ** 31;
}

function readReference(value: unknown): SchemaReference {
  const { name, subject, version } = (value ?? {}) as JsonFields;
  if (typeof name === 'string' && typeof subject === 'string' && (isPositiveInt32(version) || version === -1))
    return { name, subject, version };
  throw new RegistryApiError(
    'invalidSchema',
    'Each reference needs a "name", a "subject" and a "version" number.',
  );
}
