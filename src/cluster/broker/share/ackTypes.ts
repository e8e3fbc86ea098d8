/** The types with which a member of a share group acknowledges records. */
import { mergeRuns, type OffsetRun } from './offsetRuns.ts';

/** Kafka's `AcknowledgeType` values. */
export const ackTypes = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 };

/** Splits a range into runs with the same acknowledge type. A single type applies to the whole range. */
export function typesByOffset(
  firstOffset: number,
  lastOffset: number,
  acknowledgeTypes: readonly number[],
): readonly (OffsetRun & { readonly type: number })[] {
  const [type = ackTypes.gap] = acknowledgeTypes;
  if (acknowledgeTypes.length === 1) return [{ firstOffset, lastOffset, type }];
  const perOffset = acknowledgeTypes.map((acknowledgeType, index) => ({
    firstOffset: firstOffset + index,
    lastOffset: firstOffset + index,
    type: acknowledgeType,
  }));
  return mergeRuns(perOffset, (current, next) => current.type === next.type);
}
