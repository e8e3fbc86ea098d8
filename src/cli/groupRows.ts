/**
 * The rows of `groups` and `group describe`. Scripts get Kafka's offsets, and a terminal shows the progress.
 */
import { englishFormatter } from '../base/formattingLocalizer.ts';
import { escapeUnprintable } from '../base/textWidth.ts';
import type { GroupDetail, GroupPartition } from '../client/model.ts';
import { formatPartition } from '../diagnosis/clusterState.ts';
import { describeNote, describeStatus } from '../diagnosis/progress/describeProgress.ts';
import {
  findIdleReason,
  type GroupProgress,
  isUnsubscribed,
  type PartitionProgress,
  summarizeProgress,
} from '../diagnosis/progress/groupProgress.ts';
import type { TerminalInfo } from './output.ts';
import { type Cell, formatCount, formatTable, formatTimeSpan } from './table.ts';

export interface GroupRow {
  readonly group: GroupDetail;
  readonly topic: string | undefined;
  readonly partition: number | undefined;
  readonly offsets: GroupPartition | undefined;
  /** The progress of the whole group in a row without a partition. */
  readonly progress: PartitionProgress | GroupProgress | undefined;
}

/**
 * Returns one row per partition, or one row for a group without partitions. Only the progress has the
 * partitions that a consumer has left without a commit.
 */
export function listGroupRows(group: GroupDetail): readonly GroupRow[] {
  const remaining = new Map(group.progress?.partitions.map((item) => [formatPartition(item), item]));
  const rows: GroupRow[] = [];
  for (const offsets of group.partitions) {
    const { topic, partition } = offsets;
    rows.push({ group, topic, partition, offsets, progress: remaining.get(formatPartition(offsets)) });
    remaining.delete(formatPartition(offsets));
  }
  for (const progress of remaining.values())
    rows.push({ group, topic: progress.topic, partition: progress.partition, offsets: undefined, progress });
  if (rows.length > 0) return rows;
  return [{ group, topic: undefined, partition: undefined, offsets: undefined, progress: group.progress }];
}

/** Returns the partitions in which messages can wait, but which have neither an owner nor a commit. */
export function listOmittedPartitions({ partitions, progress }: GroupDetail): readonly GroupPartition[] {
  const listed = new Set(partitions.map(formatPartition));
  const unknown = { start: undefined, end: undefined, committed: undefined, memberId: undefined };
  return (progress?.partitions ?? [])
    .filter((item) => item.waiting !== 0 && !listed.has(formatPartition(item)))
    .map(({ topic, partition, waiting }) => ({ topic, partition, ...unknown, lag: waiting, removed: 0 }));
}

/** Piped text has no progress fields, so the lag of an omitted partition counts its waiting messages. */
export function toPipedGroup(group: GroupDetail): GroupDetail {
  return {
    ...group,
    partitions: [...group.partitions, ...listOmittedPartitions(group)],
    progress: undefined,
  };
}

/** Returns the JSON fields of a row's progress. An unknown value is null. */
export function toProgressFields(progress: GroupRow['progress']) {
  return {
    waiting: progress?.waiting ?? null,
    approximate: progress?.isApproximate ?? false,
    position: (progress && 'position' in progress ? progress.position : undefined) ?? null,
    status: progress?.status ?? null,
    note: (progress && describeNote(progress, englishFormatter)) ?? null,
    reason: findIdleReason(progress?.fact) ?? null,
  };
}

/** Formats a table for a terminal. The notes follow it, because a table truncates its rows. */
export function formatProgressTable(groups: readonly GroupDetail[], terminal: TerminalInfo): string {
  const rows = groups.flatMap(listGroupRows);
  const columns: [string, (row: GroupRow) => Cell][] = [
    ['group', ({ group }) => group.groupId],
    ['topic', ({ topic }) => topic],
    ['partition', ({ partition }) => partition],
    ['status', ({ progress }) => progress && describeStatus(progress, englishFormatter)],
    ['lag', ({ progress }) => progress && formatCount(progress.waiting, progress.isApproximate)],
    ['oldest', ({ progress }) => formatAge(progress?.oldestAgeMs)],
    ['committed', ({ offsets }) => offsets?.committed ?? offsets?.startOffset],
    ['end', ({ offsets }) => offsets?.end],
  ];
  if (rows.some(({ offsets }) => offsets?.removed))
    columns.push(['removed', ({ offsets }) => offsets?.removed]);
  columns.push(['client', findClientId]);
  const formatRows = (selected: readonly GroupRow[]): string =>
    formatTable(
      columns.map(([heading]) => heading),
      selected.map((row) => columns.map(([, getCell]) => getCell(row))),
      terminal,
    );
  const oldRows = rows.filter(({ progress }) => isUnsubscribed(progress));
  let table = formatRows(rows.filter(({ progress }) => !isUnsubscribed(progress)));
  if (oldRows.length > 0) table += `\nOld offsets:\n${formatRows(oldRows)}`;
  const notes = groups.flatMap(listNotes).map((note) => `${escapeUnprintable(note)}\n`);
  return notes.length === 0 ? table : `${table}\n${notes.join('')}`;
}

function findClientId({ group, offsets }: GroupRow): string | undefined {
  return group.members.find(({ memberId }) => memberId === offsets?.memberId)?.clientId;
}

function formatAge(ageMs: number | undefined): string | undefined {
  return ageMs === undefined ? undefined : formatTimeSpan(ageMs);
}

/** A fact about the whole group is listed once. */
function listNotes({ groupId, progress, failure }: GroupDetail): readonly string[] {
  if (progress === undefined) return failure === undefined ? [] : [`${groupId}: ${failure.message}`];
  const notes = [progress, ...progress.partitions.map((partition) => summarizeProgress([partition]))].flatMap(
    (item) => describeNote(item, englishFormatter) ?? [],
  );
  return [...new Set(notes)].map((note) => `${groupId}: ${note}`);
}
