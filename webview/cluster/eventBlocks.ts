/**
 * Groups the timeline's events into blocks. A block is a cause, such as a killed broker, followed by its
 * consequences in chronological order. Blocks are sorted newest first.
 */
import type { ClusterEvent } from '../../src/views/dashboard/dashboardProtocol.ts';

export interface EventBlock {
  readonly cause: ClusterEvent;
  readonly consequences: readonly ClusterEvent[];
}

/**
 * An event is a consequence if it occurs within this time of the cause, and within `maxGapMs` of the previous
 * consequence.
 */
const maxBlockDurationMs = 15_000;
const maxGapMs = 5_000;

/** @param events Sorted oldest first. */
export function groupEventsByCause(events: readonly ClusterEvent[]): readonly EventBlock[] {
  const blocks: { cause: ClusterEvent; consequences: ClusterEvent[] }[] = [];
  for (const event of events) {
    const block = blocks.findLast(({ cause, consequences }) => isConsequence(event, cause, consequences));
    if (block === undefined) blocks.push({ cause: event, consequences: [] });
    else block.consequences.push(event);
  }
  return blocks.reverse();
}

function isConsequence(
  event: ClusterEvent,
  cause: ClusterEvent,
  consequences: readonly ClusterEvent[],
): boolean {
  const elapsedMs = event.at - cause.at;
  if (event.type === 'nodeAction' || event.type === 'topic') return false;
  if (event.type === 'clientHeld' || cause.type === 'clientHeld') return false;
  // Each rebalance starts its own block, which contains only events of that group.
  if (event.type === 'group') {
    if (cause.type !== 'group' || cause.event.type !== 'rebalance') return false;
    const isResult = event.event.type === 'generation' || event.event.type === 'stable';
    return isResult && cause.event.groupId === event.event.groupId;
  }
  const last = consequences.at(-1)?.at ?? cause.at;
  return (
    cause.type !== 'group' &&
    cause.type !== 'topic' &&
    elapsedMs < maxBlockDurationMs &&
    event.at - last < maxGapMs
  );
}
