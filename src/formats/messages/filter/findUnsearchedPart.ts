/** Explains why a message that did not match may still contain the searched text. */

import type { RecordSide } from '../../schema/wire.ts';
import { isReadableText, startsLikeBinary } from '../bytes.ts';
import type { DecodedPayload } from '../decoded.ts';
import { detectCompression } from '../formats/detectCompression.ts';
import type { StoredRecord } from '../message.ts';
import type { EvaluationFailure } from './evaluationFailure.ts';
import { maxJsonBytes } from './recordFields.ts';
import { readNumericKey } from './searchedForms.ts';

/** Returns undefined if the sides were searched completely. */
export function findUnsearchedPart(
  record: StoredRecord,
  sides: readonly RecordSide[],
): EvaluationFailure | undefined {
  for (const side of sides) {
    if (findDecodingProblem(record, side) !== undefined) return toFailure(record.decoded?.[side]);
    const bytes = record[side];
    if (bytes === null || record.decoded?.[side]?.json !== undefined) continue;
    const compression = detectCompression(bytes);
    // A key that is a hash can start with the two bytes of zlib by chance.
    if (compression !== undefined && (side === 'value' || compression !== 'zlib')) {
      const undecoded = { side, compression };
      return { reason: `${side} is compressed with ${compression}`, parts: [], undecoded };
    }
    if (bytes.length > maxJsonBytes)
      return { reason: `${side} > ${maxJsonBytes / 1024 / 1024} MiB`, parts: [] };
  }
  return undefined;
}

/** Reports a value whose schema could not be loaded, so that the variable `schema` is unknown. */
export function findUnknownSchema({ decoded }: StoredRecord): EvaluationFailure | undefined {
  return decoded?.value?.schema === undefined && decoded?.value?.format === undefined
    ? toFailure(decoded?.value)
    : undefined;
}

/** Reports a value in an unknown format. Its bytes hide its numbers, and all its text if it is encrypted. */
export function findOpaqueValue({ value, decoded }: StoredRecord): EvaluationFailure | undefined {
  if (value === null || decoded?.value?.json !== undefined || !startsLikeBinary(value)) return undefined;
  return {
    reason: 'value is binary, so only its bytes were searched',
    parts: [],
    undecoded: { side: 'value' },
  };
}

/** Returns the decoder's error, unless the bytes can be searched as text or as a numeric key. */
export function findDecodingProblem(record: StoredRecord, side: RecordSide): string | undefined {
  const { reason, isRegistryFailure } = record.decoded?.[side] ?? {};
  const bytes = record[side];
  if (reason === undefined || bytes === null || isReadableText(bytes)) return undefined;
  const isNumericKey = side === 'key' && !isRegistryFailure && readNumericKey(record) !== undefined;
  return isNumericKey ? undefined : reason;
}

function toFailure(payload: DecodedPayload | undefined): EvaluationFailure | undefined {
  if (payload?.reason === undefined) return undefined;
  const { reason, isRegistryFailure } = payload;
  return isRegistryFailure ? { reason, parts: [], isRegistryFailure } : { reason, parts: [] };
}
