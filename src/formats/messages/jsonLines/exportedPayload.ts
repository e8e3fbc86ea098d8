/** Reads what an export records about a key or value that was decoded with a schema. */
import { isObject } from '../../../base/json/isObject.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { checksumFieldNames, schemaFieldNames } from './jsonLine.ts';
import type { JsonMembers } from './readJsonLine.ts';

/** A CSV export has only the JSON and its checksum. */
export interface ExportedPayload {
  readonly side: RecordSide;
  readonly json: string;
  /** False if the JSON may have been edited without notice. */
  readonly hasChecksum: boolean;
  readonly kind: string | undefined;
  /** The full name of the record or message. */
  readonly name: string | undefined;
  readonly id: number | undefined;
  readonly subject: string | undefined;
}

const maxNameLength = 1_000;

export function readExportedPayload(members: JsonMembers, side: RecordSide): ExportedPayload | undefined {
  const schemaJson = members.get(schemaFieldNames[side]);
  const hasChecksum = members.has(checksumFieldNames[side]);
  if (schemaJson === undefined && !hasChecksum) return undefined;
  const json = members.get(side);
  // Without a schema, a scalar comes from a format such as `long`, whose bytes can resemble a schema ID.
  if (json === undefined || (schemaJson === undefined && !json.startsWith('{'))) return undefined;
  const schema: unknown = JSON.parse(schemaJson ?? '{}');
  if (!isObject(schema)) return undefined;
  return {
    side,
    json,
    hasChecksum,
    kind: readName(schema.kind),
    name: readName(schema.name),
    id: typeof schema.id === 'number' ? schema.id : undefined,
    subject: readName(schema.subject),
  };
}

function readName(value: unknown): string | undefined {
  const isName = typeof value === 'string' && value !== '' && value.length <= maxNameLength;
  // A lone surrogate cannot be part of a URL.
  return isName && !/\p{Surrogate}/u.test(value) ? value : undefined;
}
