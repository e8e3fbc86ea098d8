/** Finds the reasons why a condition cannot match, so that a lack of matches proves nothing. */
import { isUtf8 } from 'node:buffer';
import type { ExpressionCondition } from '../../../formats/messages/filter/conditions.ts';
import type { FilterWarning } from '../../../formats/messages/filter/evaluationFailure.ts';
import { formatFieldPath } from '../../../formats/messages/filter/fieldPath.ts';
import { findFieldReferences } from '../../../formats/messages/filter/fieldReferences.ts';
import { findOpaqueValue } from '../../../formats/messages/filter/findUnsearchedPart.ts';
import { RecordFields } from '../../../formats/messages/filter/recordFields.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';

/** Returns the first field that no message has although one has a similar field, unless `has()` guards it. */
export function findMisspeltField(
  conditions: readonly ExpressionCondition[],
  warnings: readonly FilterWarning[],
): string | undefined {
  const guardedPaths = conditions
    .flatMap(({ text }) => findFieldReferences(text).guarded)
    .flatMap(({ root, steps }) =>
      steps.map((_, index) => formatFieldPath([root, ...steps.slice(0, index + 1)])),
    );
  return warnings.find(
    (warning) =>
      warning.kind === 'missingField' &&
      warning.suggestion !== undefined &&
      !guardedPaths.includes(warning.part),
  )?.part;
}

/** Returns true for a value that is neither decoded, nor UTF-8 text, nor JSON in another encoding. */
export function hasBinaryValue(record: StoredRecord): boolean {
  if (findOpaqueValue(record) !== undefined) return true;
  const { value, decoded } = record;
  if (value === null || decoded?.value?.json !== undefined || isUtf8(value)) return false;
  return typeof new RecordFields(record).value === 'string';
}
