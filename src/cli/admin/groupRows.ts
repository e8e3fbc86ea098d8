/**
 * The rows of `groups` and `group describe`. Scripts get Kafka's offsets, and a terminal shows the progress.
 */

import { errorMessage } from '../../base/errors.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../../client/model.ts';
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import { isElectionGroup } from '../../cluster/diagnosis/isElectionGroup.ts';
import { describeHoldInTerminal } from '../../cluster/diagnosis/progress/describeHold.ts';
import { describePace } from '../../cluster/diagnosis/progress/describePace.ts';
import { describeNote, describeStatus } from '../../cluster/diagnosis/progress/describeProgress.ts';
import {
  findIdleReason,
  type GroupProgress,
  isUnintendedSkip,
  isUnsubscribed,
  listSkipping,
  type PartitionProgress,
} from '../../cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import { openTerminalNames } from '../common/openTerminalNames.ts';
import { printError, type TerminalInfo } from '../common/output.ts';
import { type Cell, formatCount, formatTable, formatTimeSpan } from '../common/table.ts';

interface GroupWithEnds extends GroupDetail {
  /** The end offsets of the partitions that only the progress has, by `formatPartition`. */
  readonly otherEnds?: ReadonlyMap<string, number>;
}

export interface GroupRow {
  readonly group: GroupDetail;
  readonly topic: string | undefined;
  readonly partition: number | undefined;
  readonly offsets: GroupPartition | undefined;
  readonly end?: number | undefined;
  /** The progress of the whole group in a row without a partition. */
  readonly progress: PartitionProgress | GroupProgress | undefined;
}

/** Reads the end offsets of the partitions that have neither an owner nor a commit. */
export async function addOtherEnds(
  service: Pick<ClusterService, 'offsets'>,
  groups: readonly GroupDetail[],
): Promise<readonly GroupWithEnds[]> {
  const rows = groups.flatMap(listGroupRows).filter(({ offsets }) => offsets === undefined);
  const topics = new Set(rows.flatMap(({ topic }) => topic ?? []));
  if (topics.size === 0) return groups;
  // If the leaders are down, the rows are still useful. They show the end as unknown.
  const ranges = await service.offsets([...topics]).catch((error: unknown) => {
    printError(`some end offsets are unknown: ${errorMessage(error)}`);
    return [];
  });
  const otherEnds = new Map(ranges.map((range) => [formatPartition(range), range.high]));
  return groups.map((group) => ({ ...group, otherEnds }));
}

/**
 * Returns one row per partition, or one row for a group without partitions. Only the progress has the
 * partitions that a consumer has left without a commit.
 */
export function listGroupRows(group: GroupWithEnds): readonly GroupRow[] {
  const remaining = new Map(group.progress?.partitions.map((item) => [formatPartition(item), item]));
  const rows: GroupRow[] = [];
  for (const offsets of group.partitions) {
    const { topic, partition, end } = offsets;
    rows.push({ group, topic, partition, offsets, end, progress: remaining.get(formatPartition(offsets)) });
    remaining.delete(formatPartition(offsets));
  }
  for (const [name, progress] of remaining) {
    const { topic, partition } = progress;
    rows.push({ group, topic, partition, offsets: undefined, end: group.otherEnds?.get(name), progress });
  }
  if (rows.length > 0) return rows;
  return [{ group, topic: undefined, partition: undefined, offsets: undefined, progress: group.progress }];
}

/** Returns the partitions in which messages can wait, but which have neither an owner nor a commit. */
export function listOmittedPartitions({
  partitions,
  progress,
  otherEnds,
}: GroupWithEnds): readonly GroupPartition[] {
  const listed = new Set(partitions.map(formatPartition));
  const unknown = { start: undefined, committed: undefined, memberId: undefined };
  return (progress?.partitions ?? [])
    .filter((item) => item.waiting !== 0 && !listed.has(formatPartition(item)))
    .map(({ topic, partition, waiting }) => ({
      topic,
      partition,
      ...unknown,
      end: otherEnds?.get(formatPartition({ topic, partition })),
      lag: waiting,
      removed: 0,
    }));
}

/** Piped text has no progress fields, so the lag of an omitted partition counts its waiting messages. */
export function toPipedGroup(group: GroupWithEnds): GroupDetail {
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

/** Adds the programs of the members, if the output is text on a terminal. */
export async function addTerminalNames(
  service: ClusterService,
  groups: readonly GroupWithEnds[],
  format: string,
): Promise<readonly GroupWithEnds[]> {
  if (groups.every(({ members }) => members.length === 0)) return groups;
  const names = await openTerminalNames(service, format);
  if (names === undefined) return groups;
  const programs = await names.readPrograms();
  return groups.map((group) => programs.addPrograms(group));
}

export function hasPrograms({ members }: GroupDetail): boolean {
  return members.some(({ program }) => program !== undefined);
}

/** Formats a table for a terminal. The notes follow it, because a table truncates its rows. */
export function formatProgressTable(
  groups: readonly GroupWithEnds[],
  terminal: TerminalInfo,
  deadLetterNotes?: ReadonlyMap<string, readonly string[]>,
): string {
  const rows = groups.flatMap(listGroupRows);
  const columns: [string, (row: GroupRow) => Cell][] = [
    ['group', ({ group }) => group.groupId],
    ['topic', ({ topic }) => topic],
    ['partition', ({ partition }) => partition],
    ['status', ({ progress }) => progress && describeStatus(progress, englishFormatter)],
    ['lag', ({ progress }) => progress && formatCount(progress.waiting, progress.isApproximate)],
    ['oldest', ({ progress }) => formatAge(progress?.oldestAgeMs)],
    ['committed', ({ offsets }) => offsets?.committed ?? offsets?.startOffset],
    ['end', ({ end }) => end],
  ];
  if (rows.some(({ offsets }) => offsets?.removed))
    columns.push(['removed', ({ offsets }) => offsets?.removed]);
  if (groups.some(hasPrograms)) columns.push(['program', (row) => findOwner(row)?.program]);
  columns.push(['client', (row) => findOwner(row)?.clientId]);
  const formatRows = (selected: readonly GroupRow[]): string =>
    formatTable(
      columns.map(([heading]) => heading),
      selected.map((row) => columns.map(([, getCell]) => getCell(row))),
      terminal,
    );
  const oldRows = rows.filter(({ progress }) => isUnsubscribed(progress));
  let table = formatRows(rows.filter(({ progress }) => !isUnsubscribed(progress)));
  if (oldRows.length > 0) table += `\nOld offsets:\n${formatRows(oldRows)}`;
  const notes = groups
    .flatMap((group) => listNotes(group, deadLetterNotes?.get(group.groupId)))
    .map((note) => `${escapeUnprintable(note)}\n`);
  return notes.length === 0 ? table : `${table}\n${notes.join('')}`;
}

function findOwner({ group, offsets }: GroupRow): GroupMember | undefined {
  return group.members.find(({ memberId }) => memberId === offsets?.memberId);
}

function formatAge(ageMs: number | undefined): string | undefined {
  return ageMs === undefined ? undefined : formatTimeSpan(ageMs);
}

/** A fact about the whole group is listed once. */
function listNotes(
  { groupId, protocolType, progress, failure }: GroupDetail,
  deadLetterNotes: readonly string[] = [],
): readonly string[] {
  if (failure === undefined && isElectionGroup({ protocolType }))
    return [`${groupId}: This group only coordinates its members (protocol type: ${protocolType}).`];
  if (progress === undefined) return failure === undefined ? [] : [`${groupId}: ${failure.message}`];
  // The note of skipped messages names no partition, so it must have the total.
  const summaries = progress.partitions
    .filter(({ fact }) => !isUnintendedSkip(fact))
    .map((partition) => summarizeProgress([partition]));
  for (const cause of [{}, { isAfterRemoval: true }, { isAfterRestart: true }] as const)
    summaries.push(summarizeProgress(listSkipping(progress.partitions, cause)));
  const notes = [progress, ...summaries].flatMap((item) => describeNote(item, englishFormatter) ?? []);
  if (progress.pace !== undefined) notes.push(describePace(progress.pace, englishFormatter));
  notes.push(...describeHoldInTerminal(progress.hold));
  return [...new Set(notes), ...deadLetterNotes].map((note) => `${groupId}: ${note}`);
}
