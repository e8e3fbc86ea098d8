/**
 * Extracts the payload from a key or value that has a frame (a prefix that identifies its schema). For
 * Protobuf, it also determines the message type.
 */
import { inflateSync } from 'node:zlib';
import { decodeUtf8 } from '../../formats/messages/bytes.ts';
import type { ProtobufSchema } from '../../formats/schema/protobuf/protobuf.ts';
import { type Schema, SchemaError } from '../../formats/schema/schema.ts';
import { readMessageIndexes, type SchemaFrame } from '../../formats/schema/wire.ts';

export interface FrameBody {
  readonly schema: Schema;
  readonly bytes: Uint8Array;
}

const maxInflatedBytes = 16 * 1024 * 1024;

export function isProtobuf(schema: Schema): schema is ProtobufSchema {
  return schema.kind === 'PROTOBUF';
}

/**
 * @param message a message type that the user chose. It overrides the one in the frame.
 * @throws if the frame is corrupt or the schema has no such message
 */
export function extractFrameBody(
  schema: Schema,
  keyOrValue: Uint8Array,
  frame: SchemaFrame | undefined,
  message?: string,
): FrameBody {
  const bytes = frame?.compressed
    ? inflateSync(frame.body, { maxOutputLength: maxInflatedBytes })
    : (frame?.body ?? keyOrValue);
  if (!isProtobuf(schema)) {
    // Only Apicurio writes a schema ID of 8 bytes.
    const hasLongId = frame?.body.length === keyOrValue.length - 9;
    const isConfluent = frame !== undefined && isConfluentFrame(frame) && !hasLongId;
    return { schema: (isConfluent && schema.inConfluentFrame) || schema, bytes };
  }
  const namedBody =
    frame &&
    (readHeaderMessage(schema, frame) ??
      readGlueMessage(schema, frame, bytes) ??
      readApicurioMessage(schema, bytes));
  const indexedBody =
    frame && namedBody === undefined && isConfluentFrame(frame) ? readMessageIndexes(frame) : undefined;
  const body = namedBody?.body ?? indexedBody?.body ?? bytes;
  const name = message ?? namedBody?.name;
  if (name !== undefined)
    return { schema: cachedMessageSchema(schema, name, () => schema.forMessage(name)), bytes: body };
  if (indexedBody === undefined) return { schema, bytes };
  const { indexes } = indexedBody;
  const find = (): Schema => schema.forIndexes(indexes, body);
  // Clients use two different schemes to index nested Protobuf messages. A nested type is therefore resolved
  // for each payload and is not cached.
  return {
    schema: indexes.length > 1 ? find() : cachedMessageSchema(schema, indexes.join(), find),
    bytes: body,
  };
}

function isConfluentFrame({ schema }: SchemaFrame): boolean {
  return schema.type === 'id' || schema.type === 'guid';
}

interface NamedBody {
  readonly name: string;
  readonly body: Uint8Array;
}

/** AWS Glue writes a varint: the index of the message among all messages of the file, sorted by name. */
function readGlueMessage(
  { messages }: ProtobufSchema,
  frame: SchemaFrame,
  bytes: Uint8Array,
): NamedBody | undefined {
  if (frame.schema.type !== 'glue') return undefined;
  const [low = 0, high = 0] = bytes;
  const index = low < 0x80 ? low : low - 0x80 + high * 0x80;
  const name = messages.toSorted()[index];
  if (name === undefined)
    throw new SchemaError(`The message index in the value does not exist in the schema: ${index}.`);
  return { name, body: bytes.subarray(low < 0x80 ? 1 : 2) };
}

function readHeaderMessage(schema: ProtobufSchema, { message, body }: SchemaFrame): NamedBody | undefined {
  if (message === undefined) return undefined;
  // An unknown name is retained, so that decoding reports it. The data may also start with the name.
  const name = findMessage(schema.messages, message) ?? message;
  const prefixed = readApicurioMessage(schema, body);
  return prefixed?.name === name ? prefixed : { name, body };
}

/** Prefers a top-level message to a nested one with the same short name. */
function findMessage(messages: readonly string[], shortName: string): string | undefined {
  const matches = messages.filter((fullName) => `.${fullName}`.endsWith(`.${shortName}`));
  return matches.sort((a, b) => a.length - b.length)[0];
}

/** Apicurio writes a length-prefixed message whose first field is the type's short name. */
function readApicurioMessage({ messages }: ProtobufSchema, bytes: Uint8Array): NamedBody | undefined {
  const [length = 0, tag, nameLength] = bytes;
  if (tag !== 0x0a || nameLength !== length - 2) return undefined;
  const shortName = decodeUtf8(bytes.subarray(3, 1 + length));
  const name = findMessage(messages, shortName);
  return name === undefined ? undefined : { name, body: bytes.subarray(1 + length) };
}

/**
 * The schemas of Protobuf message types. They are cached, because preparing a type takes longer than decoding
 * a payload.
 */
const messageSchemas = new WeakMap<Schema, Map<string, Schema>>();

function cachedMessageSchema(file: Schema, key: string, prepare: () => Schema): Schema {
  const messages = messageSchemas.get(file) ?? new Map<string, Schema>();
  const schema = messages.get(key) ?? prepare();
  messageSchemas.set(file, messages.set(key, schema));
  return schema;
}
