/**
 * Groups the timeline's events into blocks. A block is a cause, such as a killed broker, followed by its
 * consequences in chronological order. Blocks are sorted newest first.
 */
import type { ClusterEvent, TimelineRestart } from '../../src/views/dashboard/dashboardProtocol.ts';

export interface EventBlock {
  readonly cause: ClusterEvent;
  readonly consequences: readonly ClusterEvent[];
  /** Set if the block represents all rebalances of a restart. */
  readonly restart?: TimelineRestart;
}

/**
 * An event is a consequence if it occurs within this time of the cause, and within `maxGapMs` of the previous
 * consequence.
 */
const maxBlockDurationMs = 15_000;
const maxGapMs = 5_000;

/** @param events Sorted oldest first. */
export function groupEventsByCause(
  events: readonly ClusterEvent[],
  restarts: readonly TimelineRestart[] = [],
): readonly EventBlock[] {
  const blocks: { cause: ClusterEvent; consequences: ClusterEvent[] }[] = [];
  for (const event of events) {
    const block = blocks.findLast(({ cause, consequences }) => isConsequence(event, cause, consequences));
    if (block === undefined) blocks.push({ cause: event, consequences: [] });
    else block.consequences.push(event);
  }
  return collapseRestarts(blocks.reverse(), restarts);
}

/** Retains one block of each restart, at the time of its marker in the lag chart. */
function collapseRestarts(
  blocks: readonly EventBlock[],
  restarts: readonly TimelineRestart[],
): readonly EventBlock[] {
  const shown = new Set<TimelineRestart>();
  return blocks.flatMap((block) => {
    const { cause } = block;
    if (cause.type !== 'group' || cause.event.type === 'removed') return [block];
    const restart = restarts.find(
      ({ groupId, from, to }) => cause.at >= from && cause.at <= to && groupId === cause.event.groupId,
    );
    if (restart === undefined) return [block];
    if (cause.at > restart.at || shown.has(restart)) return [];
    shown.add(restart);
    return [{ ...block, restart }];
  });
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
