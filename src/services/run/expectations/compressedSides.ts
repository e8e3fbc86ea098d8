/** Finds and unpacks the compressed keys and values that the conditions of an expectation read. */
import { isUtf8 } from 'node:buffer';
import { unpackPayload } from '../../../client/formats/unpackPayload.ts';
import { startsLikeBinary } from '../../../formats/messages/bytes.ts';
import type { ExpressionCondition } from '../../../formats/messages/filter/conditions.ts';
import type { FilteredRecord } from '../../../formats/messages/filter/recordFields.ts';
import { detectCompression } from '../../../formats/messages/formats/detectCompression.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';

export interface UnpackedRecord extends FilteredRecord {
  /** The record before it was unpacked. */
  readonly packed?: StoredRecord;
}

const gzipSignatureTest = /^!?(?:key|value)\.startsWith\(["']\\(?:u00|x)1[fF][^"']*["']\)$/;

/** Returns the sides that the conditions read, and that are stored compressed without a format for that. */
export function listCompressedSides(
  record: UnpackedRecord,
  conditions: readonly ExpressionCondition[],
): readonly RecordSide[] {
  return (['key', 'value'] as const).filter(
    (side) => isCompressed(record, side) && conditions.some(({ sides }) => sides.includes(side)),
  );
}

export function unpackSides(record: StoredRecord, sides: readonly RecordSide[]): UnpackedRecord {
  let result = record;
  const unpackedSides: RecordSide[] = [];
  for (const side of sides) {
    const bytes = record[side];
    if (bytes === null) continue;
    try {
      result = { ...result, [side]: unpackPayload(bytes) };
      unpackedSides.push(side);
    } catch {
      // The side keeps its bytes, so the conditions report it as compressed.
    }
  }
  return { ...result, unpackedSides };
}

/** Returns an unpacked side that contains one of the fields, but is neither text nor decoded. */
export function findBinarySide(record: UnpackedRecord, fields: readonly string[]): RecordSide | undefined {
  return record.unpackedSides?.find((side) => {
    const bytes = record[side];
    if (bytes === null || record.decoded?.[side]?.json !== undefined) return false;
    if (!fields.some((field) => field.startsWith(`${side}.`))) return false;
    return startsLikeBinary(bytes) || !isUtf8(bytes);
  });
}

/**
 * Returns true if the condition can only refer to the stored bytes. A size, a type or another text can also
 * refer to the content: `size(value) > 0` must fail for a compressed empty list.
 */
export function testsGzipSignature({ text }: ExpressionCondition): boolean {
  return gzipSignatureTest.test(text);
}

/** Returns true if the condition measures a whole key or value. */
export function testsSize({ text }: ExpressionCondition): boolean {
  return /\bsize\(\s*(?:key|value)\s*\)|\b(?:key|value)\.size\(/.test(text);
}

function isCompressed(record: UnpackedRecord, side: RecordSide): boolean {
  if (record.unpackedSides?.includes(side)) return true;
  const bytes = record[side];
  if (bytes === null || record.decoded?.[side]?.json !== undefined) return false;
  return detectCompression(bytes) !== undefined;
}
