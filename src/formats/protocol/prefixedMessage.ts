/**
 * Encodes and decodes a message with an int16 prefix. The prefix is the version, or the record type in a
 * record key. Coordinator records and the consumer protocol data in JoinGroup and SyncGroup use this format.
 */
import { Reader, Writer } from './bytes.ts';
import { type AnyStruct, type Decoded, decodeMessage, type Encodable, type Message } from './schema.ts';

/** @param prefix the message version, or the record type for a key */
export function encodePrefixed<S extends AnyStruct>(
  prefix: number,
  message: Message<S>,
  version: number,
  content: Encodable<S>,
): Buffer {
  const writer = new Writer();
  writer.int16(prefix);
  message.write(version, writer, content);
  return Buffer.concat(writer.finish());
}

/** @throws ProtocolError if the bytes do not match their version */
export function decodeVersioned<S extends AnyStruct>(message: Message<S>, bytes: Buffer): Decoded<S> {
  const reader = new Reader(bytes);
  return decodeMessage(message, reader.int16(), reader);
}
