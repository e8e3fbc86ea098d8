/** Finds the messages that a group has never received, because its consumer started after the commit. */
import type { Skip } from './groupProgress.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';

/** The first update that sees an owner can come this long after the owner's first fetch. */
const maxUpdateDelayMs = 5_000;

export function findSkip(
  { source, history, readers }: PartitionView,
  { isAmbiguous }: Measurement,
): Skip | undefined {
  const reader = readers.at(-1);
  if (reader === undefined || reader.connection.isClosed || isAmbiguous) return undefined;
  const { startedAt: at, startOffset: offset } = reader;
  if (history.ownedSince === undefined || at < history.ownedSince - maxUpdateDelayMs) return undefined;
  const committed = history.commits.findOffsetAt(at);
  if (committed === undefined || offset <= committed) return undefined;
  // A consumer that stores its offsets elsewhere continues after messages that the group has received.
  const from = Math.max(committed, ...readers.slice(0, -1).map(({ position }) => position));
  if (offset <= from || reader.firstOffset <= from) return undefined;
  const [before, after] = [source.countMessages(history, from), source.countMessages(history, offset)];
  if (before.isApproximate || after.isApproximate) return undefined;
  const count = before.count - after.count;
  return count > 0 ? { committed, offset, count, at } : undefined;
}
