/** Converts recent keys or values to the evidence for `chooseSchema`. */
import { decodeLosslessText } from '../../../formats/messages/bytes.ts';
import type { SampledPayload, SampledType } from '../../../formats/messages/chooseSchema.ts';
import type { DecodedPayload } from '../../../formats/messages/decoded.ts';
import { RawJson } from '../../../formats/messages/json/rawJson.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { type RecordSide, readFrame, type SchemaFrame } from '../../../formats/schema/wire.ts';
import type { EncoderContext } from '../../schemas/encoder.ts';
import { SchemaDecoder } from '../../schemas/schemaDecoder.ts';
import type { SchemaChoice } from '../../schemas/topicChoices.ts';

export const longBytes = 8;
const foreignFrames = { contentId: 'Apicurio', globalId: 'Apicurio', glue: 'AWS Glue', azure: 'Azure' };

/** @param isRegistryDown if true, no ID is looked up, and everything that resembles a frame counts as one */
export async function classifyPayloads(
  records: readonly StoredRecord[],
  side: RecordSide,
  { registry, l10n }: EncoderContext,
  isRegistryDown = false,
): Promise<readonly SampledPayload[]> {
  const decoder = isRegistryDown ? undefined : new SchemaDecoder({ registry, choices: {}, l10n });
  const payloads: SampledPayload[] = [];
  for (const record of records) {
    const bytes = record[side];
    if (bytes === null) continue;
    const frame = readFrame(side, bytes, record.headers, registry?.idBytes);
    const type = toSampledType(await decoder?.decode(record, side), `${record.topic}-${side}`);
    // A long can resemble a schema ID. Only the registry can distinguish them.
    const mayBeLong = bytes.length === longBytes && frame?.body !== bytes;
    const isLong = mayBeLong && registry !== undefined && !isRegistryDown;
    if (type === undefined && (frame === undefined || isLong)) {
      payloads.push({ content: classifyContent(bytes) });
      continue;
    }
    // Only the decoder detects an ID of 8 bytes that the registry's settings do not declare.
    const foreignFrame = frame === undefined ? 'Apicurio 2' : findForeignFrame(frame, bytes, side);
    payloads.push({ content: 'framed', type, foreignFrame, mayBeLong });
  }
  return payloads;
}

/**
 * Like `classifyPayloads`, but data that the schema decodes without a frame counts as binary. Avro data
 * starts like a schema ID if its first field is null or 0, and it can be printable if it has only strings.
 */
export async function classifyWithSchema(
  records: readonly StoredRecord[],
  side: RecordSide,
  context: EncoderContext,
  schema: SchemaChoice,
): Promise<readonly SampledPayload[]> {
  const { registry, l10n } = context;
  const decoder = new SchemaDecoder({ choices: { [side]: { ...schema, frame: 'none' } }, registry, l10n });
  const present = records.filter((record) => record[side] !== null);
  const payloads = [...(await classifyPayloads(present, side, context))];
  for (const [index, record] of present.entries()) {
    const payload = payloads[index];
    const isUnclear =
      payload?.content === 'framed' ? payload.type === undefined : payload?.content === 'text';
    const bytes = record[side];
    const hasIdHeader = bytes !== null && readFrame(side, bytes, record.headers)?.body === bytes;
    if (!isUnclear || hasIdHeader) continue;
    if ((await decoder.decode(record, side))?.json !== undefined) payloads[index] = { content: 'binary' };
  }
  return payloads;
}

/** Confluent's deserializers accept a prefix instead of a header. But a key with a prefix is another key. */
function findForeignFrame({ schema, body }: SchemaFrame, bytes: Uint8Array, side: RecordSide) {
  if (schema.type !== 'id' && schema.type !== 'guid') return foreignFrames[schema.type];
  if (side === 'value') return undefined;
  if (body === bytes) return '__key_schema_id';
  return schema.type === 'guid' ? 'GUID' : undefined;
}

function toSampledType(decoded: DecodedPayload | undefined, topicSubject: string): SampledType | undefined {
  if (decoded?.json === undefined || decoded.schema === undefined) return undefined;
  const { kind, name, subject = name === undefined ? topicSubject : undefined, version } = decoded.schema;
  return { kind, name: name ?? subject ?? topicSubject, subject, version };
}

function classifyContent(bytes: Uint8Array): 'json' | 'text' | 'binary' {
  if (decodeLosslessText(bytes) === undefined) return 'binary';
  return RawJson.scan(Buffer.from(bytes)) === undefined ? 'text' : 'json';
}
