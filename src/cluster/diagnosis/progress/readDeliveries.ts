/** Combines the readers of one group in one partition into what the broker has delivered to the group. */

import type { Reader } from '../history/reader.ts';
import type { PartitionHistory } from './partitionHistory.ts';

export interface Deliveries {
  /** The offset at which the current consumer started. */
  readonly start: number | undefined;
  readonly position: number | undefined;
  /** True if a reader can belong to another group with the same client ID. */
  readonly isAmbiguous: boolean;
}

/** @param readers oldest first */
export function readDeliveries(readers: readonly Reader[], history: PartitionHistory): Deliveries {
  const assignedAt = history.takeover?.at ?? 0;
  const current = readers.filter(
    ({ connection, activeAt }) => !connection.isClosed || activeAt >= assignedAt,
  );
  const open = current.filter(({ connection }) => !connection.isClosed);
  const isAmbiguous = open.length > 1 && open.some(({ connection }) => connection.groupIds.length !== 1);
  if (isAmbiguous) {
    const start = findCommonValue(open.map((reader) => findStartOffset(reader, history)));
    return { start, position: findCommonValue(open.map(({ position }) => position)), isAmbiguous };
  }
  // A previous owner with the same client ID can still be connected.
  const active = current.filter(({ activeAt }) => activeAt >= assignedAt);
  const candidates = active.length > 0 ? active : current;
  const latest = candidates.toSorted((a, b) => a.activeAt - b.activeAt).at(-1);
  return { start: findStartOffset(candidates[0], history), position: latest?.position, isAmbiguous };
}

/** Returns undefined if the commit was later moved before the start. Earlier messages then wait again. */
function findStartOffset(
  reader: Reader | undefined,
  { committed, rewoundAt }: PartitionHistory,
): number | undefined {
  if (reader === undefined) return undefined;
  const isAfterCommit = committed !== undefined && reader.firstOffset > committed;
  return isAfterCommit && reader.firstOffsetAt < rewoundAt ? undefined : reader.firstOffset;
}

function findCommonValue(values: readonly (number | undefined)[]): number | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
