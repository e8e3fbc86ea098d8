/** Counts the newest messages of a dead-letter topic by the group that failed. */
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import type { HistoryReader } from '../history/historyReader.ts';
import type { PartitionOffset, PartitionOffsets } from '../model.ts';

export interface AttributedDeadLetter extends PartitionOffset {
  readonly group: string;
}

type HistorySource = Pick<HistoryReader, 'readRecorded'>;

/** The cluster builds each history on the brokers' thread. */
const maxOffsets = 300;

/**
 * An Eddy cluster decides with `attributeCopies`, as for the outcome of a message. Without its history, only
 * a header identifies the group. A dead letter of an unknown group is not counted. Never rejects.
 * @param offsets the partitions of one topic
 * @param named the dead letters whose header names a group
 */
export async function countDeadLettersByGroup(
  history: HistorySource,
  offsets: readonly PartitionOffsets[],
  named: readonly AttributedDeadLetter[],
): Promise<readonly { readonly group: string; readonly count: number }[]> {
  const recorded = await readAttributed(history, listNewest(offsets)).catch(() => []);
  const groups = new Map([...named, ...recorded].map((letter) => [formatPosition(letter), letter.group]));
  const counts = new Map<string, number>();
  for (const group of groups.values()) counts.set(group, (counts.get(group) ?? 0) + 1);
  return [...counts].map(([group, count]) => ({ group, count }));
}

async function readAttributed(
  history: HistorySource,
  positions: readonly PartitionOffset[],
): Promise<readonly AttributedDeadLetter[]> {
  const letters = (await history.readRecorded(positions)) ?? [];
  const originals = letters.flatMap(({ original }) => original ?? []).filter(({ isDeleted }) => !isDeleted);
  const requested = new Set(positions.map(formatPosition));
  return ((await history.readRecorded(originals)) ?? [])
    .flatMap(({ deliveries }) => deliveries)
    .flatMap(({ group, copies = [] }) => copies.map(({ link }) => ({ ...link, group })))
    .filter((copy) => requested.has(formatPosition(copy)));
}

function listNewest(offsets: readonly PartitionOffsets[]): readonly PartitionOffset[] {
  const share = Math.ceil(maxOffsets / offsets.length);
  return offsets.slice(0, maxOffsets).flatMap(({ topic, partition, low, high }) => {
    const length = Math.min(high - low, share);
    return Array.from({ length }, (_, index) => ({ topic, partition, offset: high - length + index }));
  });
}

function formatPosition(position: PartitionOffset): string {
  return `${formatPartition(position)} ${position.offset}`;
}
