/**
 * The forms in which a key or value can be displayed or typed. Search and Trace match all of them, so their
 * results do not depend on whether the output is a view, a terminal or a pipe.
 */
import { getMember, parseJson, printJson } from '../../schema/exactJson.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { asBuffer, decodeUtf8, isReadableText } from '../bytes.ts';
import { ConnectJsonDecoder, namesLogicalType, startsLikeConnectJson } from '../formats/connectJson.ts';
import type { StoredRecord } from '../message.ts';
import { RecordFields } from './recordFields.ts';

const connectDecoders = { key: new ConnectJsonDecoder(), value: new ConnectJsonDecoder() };

/**
 * Returns texts of which every equivalent text contains one. macOS decomposes the letters of file names, so
 * a text can mix composed and decomposed words.
 */
export function listUnicodeForms(text: string): readonly string[] {
  const words = text.normalize('NFD').split(/[^\p{L}\p{M}]+/u);
  const decomposedWords = words.filter((word) => word !== word.normalize());
  return [...new Set([text, text.normalize(), ...decomposedWords])];
}

/** Returns a Connect envelope with readable decimals and times, unless a decoder has handled it already. */
export function convertEnvelope(record: StoredRecord, side: RecordSide): string | undefined {
  const bytes = record[side];
  if (bytes === null || record.decoded?.[side]?.json !== undefined) return undefined;
  if (!startsLikeConnectJson(bytes, 0, bytes.length) || !namesLogicalType(asBuffer(bytes))) return undefined;
  return connectDecoders[side].decode(decodeUtf8(bytes));
}

/** Reads `bytes[start, end)` as Kafka's long or integer. Returns undefined for other sizes. */
export function readInteger(bytes: Buffer, start = 0, end = bytes.length): bigint | undefined {
  if (end - start === 8) return bytes.readBigInt64BE(start);
  return end - start === 4 ? BigInt(bytes.readInt32BE(start)) : undefined;
}

/** Returns the digits of a binary key that no format has decoded. */
export function readNumericKey({ key, decoded }: StoredRecord): string | undefined {
  if (key === null || decoded?.key?.json !== undefined) return undefined;
  const integer = readInteger(asBuffer(key));
  return integer === undefined || isReadableText(key) ? undefined : String(integer);
}

/** Returns true if the text is the whole key, its number, or the payload of its Connect envelope. */
export function hasKey(record: StoredRecord, text: string): boolean {
  const { key } = new RecordFields(record);
  if (key === null) return false;
  if (key === text) return true;
  const forms = [key, readNumericKey(record), readPayload(key), readPayload(convertEnvelope(record, 'key'))];
  return forms.some((form) => form?.normalize() === text.normalize());
}

function readPayload(text: string | undefined): string | undefined {
  if (!text?.includes('"payload"')) return undefined;
  const { node } = parseJson(text);
  if (node?.type !== 'object' || getMember(node, 'schema') === undefined) return undefined;
  const payload = getMember(node, 'payload');
  if (payload === undefined) return undefined;
  return payload.type === 'string' ? payload.value : printJson(payload);
}

/** The lower case of "Σ" depends on the next letter, so the start of a word would not match the word. */
export function toSearchCase(text: string): string {
  return text.toLowerCase().replaceAll('ς', 'σ');
}
