/** Counts the newest messages of a dead-letter topic by the group that failed. */
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import type { HistoryReader } from '../history/historyReader.ts';
import type { PartitionOffset, PartitionOffsets } from '../model.ts';

export interface AttributedDeadLetter extends PartitionOffset {
  readonly group: string | undefined;
  readonly reason: string | undefined;
}

export interface GroupDeadLetterCount {
  readonly group: string;
  readonly count: number;
  readonly latest: AttributedDeadLetter;
}

interface GroupCounts {
  readonly groups: readonly GroupDeadLetterCount[];
  /** True if the cluster's history covers all offsets. The group of a message can still be ambiguous. */
  readonly isCovered: boolean;
}

type HistorySource = Pick<HistoryReader, 'readRecorded'>;

/** The cluster stores the links of at most this many dead letters. */
const maxOffsets = 5_000;

/**
 * An Eddy cluster decides with `attributeCopies`, as for the outcome of a message. Without its history, only
 * a header identifies the group. A dead letter of an unknown group is not counted. Never rejects.
 * @param offsets the partitions of one topic
 * @param recent the last messages of each partition, oldest first
 */
export async function countDeadLettersByGroup(
  history: HistorySource,
  offsets: readonly PartitionOffsets[],
  recent: readonly AttributedDeadLetter[],
): Promise<GroupCounts> {
  const positions = listNewest(offsets);
  const { recorded = [], hasGap = true } =
    (await readAttributed(history, positions).catch(() => undefined)) ?? {};
  const groups = new Map(recorded.map((letter) => [formatPosition(letter), letter.group]));
  const recentPositions = new Set(recent.map(formatPosition));
  // Only the recent messages were read, so the others have no timestamp to sort by.
  const older = recorded
    .filter((letter) => !recentPositions.has(formatPosition(letter)))
    .sort((a, b) => a.offset - b.offset);
  const letters = new Map([...older, ...recent].map((letter) => [formatPosition(letter), letter]));
  const counts = new Map<string, GroupDeadLetterCount>();
  for (const [position, latest] of letters) {
    const group = groups.get(position) ?? latest.group;
    if (group !== undefined) counts.set(group, { group, count: (counts.get(group)?.count ?? 0) + 1, latest });
  }
  return { groups: [...counts.values()], isCovered: !hasGap && positions.length === sumOffsets(offsets) };
}

export function sumOffsets(offsets: readonly PartitionOffsets[]): number {
  return offsets.reduce((sum, { low, high }) => sum + high - low, 0);
}

async function readAttributed(
  history: HistorySource,
  positions: readonly PartitionOffset[],
): Promise<{ recorded: readonly AttributedDeadLetter[]; hasGap: boolean } | undefined> {
  const letters = await history.readRecorded(positions);
  if (letters === undefined) return undefined;
  const originals = letters.flatMap(({ original }) => original ?? []).filter(({ isDeleted }) => !isDeleted);
  const requested = new Set(positions.map(formatPosition));
  const histories = await history.readRecorded(originals);
  if (histories === undefined) return undefined;
  const named = histories.flatMap(({ deadLetters = [] }) => deadLetters);
  const attributed = histories
    .flatMap(({ deliveries }) => deliveries)
    .flatMap(({ group, copies = [] }) => copies.map(({ link }) => ({ ...link, group })));
  // The attribution comes last, so that it overrides the header.
  const recorded = [...named, ...attributed].filter((copy) => requested.has(formatPosition(copy)));
  const linkedCount = new Set(recorded.map(formatPosition)).size;
  const ambiguous = letters.filter(({ possibleOriginalCount }) => possibleOriginalCount !== undefined);
  return { recorded, hasGap: linkedCount + ambiguous.length < positions.length };
}

/** Small partitions leave the rest of their share to the larger ones. */
function listNewest(offsets: readonly PartitionOffsets[]): readonly PartitionOffset[] {
  let remaining = maxOffsets;
  const bySize = offsets.toSorted((a, b) => a.high - a.low - (b.high - b.low));
  return bySize.flatMap(({ topic, partition, low, high }, index) => {
    const length = Math.min(high - low, Math.floor(remaining / (bySize.length - index)));
    remaining -= length;
    return Array.from({ length }, (_, index) => ({ topic, partition, offset: high - length + index }));
  });
}

function formatPosition(position: PartitionOffset): string {
  return `${formatPartition(position)} ${position.offset}`;
}
