/** Explains why a message that did not match may still contain the searched text. */
import type { RecordSide } from '../../schema/wire.ts';
import { isReadableText } from '../bytes.ts';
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
    const reason = findDecodingProblem(record, side);
    if (reason !== undefined) return { reason, parts: [] };
    if (record.decoded?.[side]?.json === undefined && (record[side]?.length ?? 0) > maxJsonBytes)
      return { reason: `${side} > ${maxJsonBytes / 1024 / 1024} MB`, parts: [] };
  }
  return undefined;
}

/** Returns the decoder's error, unless the bytes can be searched as text or as a numeric key. */
export function findDecodingProblem(record: StoredRecord, side: RecordSide): string | undefined {
  const reason = record.decoded?.[side]?.reason;
  const bytes = record[side];
  if (reason === undefined || bytes === null || isReadableText(bytes)) return undefined;
  return side === 'key' && readNumericKey(record) !== undefined ? undefined : reason;
}
