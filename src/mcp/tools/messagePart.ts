/** Returns a long field of a message in parts, for the `read` tool. */

import type * as zod from 'zod';
import { asBuffer } from '../../formats/messages/bytes.ts';
import { decodedText } from '../../formats/messages/decoded.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { maxPreviewTextLength, sliceText, toBytesData } from '../../formats/messages/messagePreview.ts';
import { z } from '../mcpLibraries.ts';

export const partArgument = z.strictObject({
  offset: z.int().min(0),
  field: z.enum(['key', 'value', 'exactKey', 'exactValue', 'headers']).default('value'),
  start: z.int().min(0).default(0),
});

type PartRequest = zod.output<typeof partArgument>;
type Mask = (text: string) => string;

/**
 * The parts of a field, joined, are its text. Parts in base64 can be joined too.
 * @param mask applied to the whole field, because a secret that is split would not be found
 */
export function readPart(record: StoredRecord, { field, start }: PartRequest, mask: Mask) {
  const { text, encoding } = formatField(record, field, mask);
  if (start > text.length)
    throw new Error(`start is after the end. The ${field} has ${text.length} characters.`);
  const part = sliceText(text, start, maxPreviewTextLength);
  const end = start + part.length;
  return {
    encoding,
    length: text.length,
    nextStart: end < text.length ? end : undefined,
    untrustedPart: part,
  };
}

function formatField(record: StoredRecord, field: PartRequest['field'], mask: Mask) {
  if (field === 'headers') {
    const pairs = record.headers.map(({ key, value }) => [key, value && toBytesData(value)]);
    return { text: mask(JSON.stringify(pairs)), encoding: 'json' };
  }
  const side = field === 'key' || field === 'exactKey' ? 'key' : 'value';
  const bytes = record[side];
  if (bytes === null) throw new Error(`The ${side} is null.`);
  const text = decodedText(record.decoded?.[side]) ?? toBytesData(bytes);
  if (typeof text === 'string') {
    if (field === side) return { text: mask(text), encoding: 'text' };
    if (mask(text) !== text) throw new Error(`The ${side} contains a secret, so its bytes are not returned.`);
  }
  return { text: asBuffer(bytes).toString('base64'), encoding: 'base64' };
}
