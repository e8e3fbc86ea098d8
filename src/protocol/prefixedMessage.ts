/**
 * A message behind an int16, which says its version or, in the key of a record, its kind. So stand the
 * records of coordinators, and what consumers tell each other through JoinGroup and SyncGroup.
 */
import { Reader, Writer } from './bytes.ts';
import { type AnyStruct, type Decoded, decodeMessage, type Encodable, type Message } from './schema.ts';

/** @param version of the message; the prefix says it too, unless it says the kind */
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

/** @throws ProtocolError when the bytes are not what their version promises */
export function decodeVersioned<S extends AnyStruct>(message: Message<S>, bytes: Buffer): Decoded<S> {
  const reader = new Reader(bytes);
  return decodeMessage(message, reader.int16(), reader);
}
