/** Decodes a Metadata response in slices, because 10,000 topics at once would block the event loop. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Reader } from '../../formats/protocol/bytes.ts';
import { compile, defaultValue } from '../../formats/protocol/codec.ts';
import { metadataApi } from '../../formats/protocol/messages/metadata.ts';
import type { AnyField, Decoded } from '../../formats/protocol/schema.ts';

export type MetadataResponse = Decoded<typeof metadataApi.response>;

/** The size of about 2,000 partitions. */
const sliceBytes = 64 * 1024;

/** @throws {ProtocolError} if the response is invalid */
export async function decodeMetadata(version: number, reader: Reader): Promise<MetadataResponse> {
  if (reader.remaining <= sliceBytes) return metadataApi.response.read(version, reader);
  const isFlexible = version >= metadataApi.flexibleFrom;
  const response: Record<string, unknown> = {};
  for (const [name, field] of Object.entries<AnyField>(metadataApi.response.struct.fields)) {
    const { since = 0, until = version } = field.options;
    if (version < since || version > until) response[name] = defaultValue(field);
    else if (field.element === undefined) response[name] = compile(field, version, isFlexible).read(reader);
    else response[name] = await readArray(field.element, version, isFlexible, reader);
  }
  return response as MetadataResponse;
}

async function readArray(
  element: AnyField,
  version: number,
  isFlexible: boolean,
  reader: Reader,
): Promise<readonly unknown[]> {
  const codec = compile(element, version, isFlexible);
  const count = reader.count(isFlexible ? reader.unsignedVarint() - 1 : reader.int32());
  const items: unknown[] = [];
  while (items.length < count) {
    const remainingAfterSlice = reader.remaining - sliceBytes;
    while (items.length < count && reader.remaining > remainingAfterSlice) items.push(codec.read(reader));
    await nextTurn();
  }
  return items;
}
