/** The `group` command: describes or deletes one consumer group, or resets or deletes its offsets. */

import { UsageError } from '../../base/errors.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { formatOffset } from '../../base/kafka/formatOffset.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { requireDone } from '../../client/actionResult.ts';
import { parseResetTarget, planGroupReset } from '../../client/admin/groupOffsets.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import { executeGroupDeletion, planGroupDeletion } from '../../client/groups/deleteGroup.ts';
import { executeOffsetDeletion, planOffsetDeletion } from '../../client/groups/deleteOffsets.ts';
import type { ResetTarget } from '../../client/groups/offsetReset.ts';
import {
  removeStoppedMembers,
  requireStopped,
  type StopRequirement,
} from '../../client/groups/requireStopped.ts';
import { allTopics, executeOffsetReset, type ResetPlan } from '../../client/groups/resetOffsets.ts';
import type { GroupDetail, GroupMember } from '../../client/model.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { confirm } from '../common/confirm.ts';
import { parseChoice } from '../common/formats.ts';
import { getTerminal, printError, type TerminalInfo } from '../common/output.ts';
import { readDeadLetterNotes } from '../common/readDeadLetterNotes.ts';
import { describeMissingGroup, suggestGroup } from '../common/suggestGroup.ts';
import { formatTable } from '../common/table.ts';
import { groupDefinition } from '../definitions/adminDefinitions.ts';
import { joinNegativeValues, parsePartitions } from '../read/readArguments.ts';
import {
  addOtherEnds,
  addTerminalNames,
  formatProgressTable,
  hasPrograms,
  listOmittedPartitions,
  toPipedGroup,
  toProgressFields,
} from './groupRows.ts';
import {
  countOf,
  type OutputFormat,
  printPreview,
  printResult,
  printTables,
  selectSubcommand,
} from './subcommands.ts';
import { requireTopic } from './topicCommand.ts';

interface GroupRequest {
  readonly group: string;
  readonly topic?: string | undefined;
  readonly 'all-topics'?: boolean | undefined;
  readonly to?: string | undefined;
  readonly shift?: string | undefined;
  readonly partition?: readonly string[] | undefined;
  readonly 'assume-stopped'?: boolean | undefined;
  readonly yes?: boolean | undefined;
  readonly format: OutputFormat;
}

const resetUsage =
  'group reset needs --topic TOPIC or --all-topics, and --to earliest|latest|TIME|OFFSET or --shift N';

const subcommands = {
  describe: { run: describeGroup, operands: ['NAME'], options: [] },
  reset: {
    run: resetOffsets,
    operands: ['NAME'],
    options: ['topic', 'all-topics', 'partition', 'to', 'shift', 'assume-stopped', 'yes'],
  },
  delete: { run: deleteGroup, operands: ['NAME'], options: ['topic', 'assume-stopped', 'yes'] },
};

export async function groupCommand(args: readonly string[]): Promise<number> {
  const parsed = parseClusterArguments(joinNegativeValues(args), groupDefinition.options);
  const hint = ', or "eddy groups" to list the groups';
  const { subcommand, operands } = selectSubcommand('group', subcommands, parsed, hint);
  const { values } = parsed;
  const [topic, ...otherTopics] = values.topic ?? [];
  if (otherTopics.length > 0) throw new UsageError('group takes one --topic. Run it once per topic');
  const format = parseChoice('--format', values.format, groupDefinition.options.format);
  const request = { ...values, group: operands[0] ?? '', topic, format };
  const isChange = subcommand !== subcommands.describe;
  return await withCluster({ ...values, isChange, canDelete: isChange }, (service) =>
    subcommand.run(service, request),
  );
}

async function describeGroup(service: ClusterService, { group, format }: GroupRequest): Promise<number> {
  const terminal = getTerminal();
  const described = await requireGroup(service, group);
  const isPipedText = format === 'text' && terminal === undefined;
  const reader = new ProgressReader(service);
  const measured = await reader.addProgress([described], { readsMessages: !isPipedText });
  const [detail = described] = await addTerminalNames(service, await addOtherEnds(service, measured), format);
  const { state, type = 'classic', coordinator } = detail;
  const assignor = detail.protocol || undefined;
  const members = detail.members.map(({ memberId, clientId, host, groupInstanceId, assignment }) => ({
    member: memberId,
    client: clientId,
    host,
    instance: groupInstanceId ?? null,
    assignment,
  }));
  // In JSON, `lag` is always a difference of offsets.
  const omitted = listOmittedPartitions(detail).map((item) => ({ ...item, lag: undefined }));
  const offsets = [...detail.partitions, ...omitted].map((item) => ({
    topic: item.topic,
    partition: item.partition,
    committed: item.committed ?? item.startOffset ?? null,
    end: item.end ?? null,
    lag: item.lag ?? null,
    member: item.memberId ?? null,
    ...toProgressFields(detail.progress?.partitions.find((other) => isSamePartition(other, item))),
  }));
  const notes = terminal && format === 'text' ? await readDeadLetterNotes(service, [detail]) : undefined;
  const tables = [
    formatTable(
      ['group', 'state', 'type', 'assignor', 'coordinator'],
      [[group, state, type, assignor, coordinator]],
      terminal,
    ),
    formatMembers(detail, terminal),
    terminal
      ? formatProgressTable([detail], terminal, notes)
      : formatOffsets(toPipedGroup(detail), undefined),
  ];
  const { waiting, approximate, status, note, reason } = toProgressFields(detail.progress);
  const summary = { group, state, type, assignor: assignor ?? null, coordinator };
  const result = { ...summary, members, offsets, waiting, approximate, status, note, reason };
  await printTables(format, [result], tables);
  return 0;
}

async function resetOffsets(service: ClusterService, request: GroupRequest): Promise<number> {
  const { group, topic, partition } = request;
  const target = selectTarget(request);
  const partitions = partition && parsePartitions(partition.join(','));
  const info = topic === undefined ? allTopics : await requireTopic(service, topic);
  const detail = info === allTopics ? await requireGroup(service, group) : await service.describeGroup(group);
  const plan = await planGroupReset(service, detail, { topic: info, partitions, target });
  const requirement = toRequirement(request, 'reset offsets');
  await requireStopped(service, requirement);
  const { rows } = plan;
  if (plan.uncommitted.length > 0)
    printPreview(`Partitions without a committed offset are not shifted: ${plan.uncommitted.join(', ')}.\n`);
  if (detail.state === 'Dead') {
    const note = `The group ${group} does not exist. The reset creates it.${await suggestGroup(service, group)}`;
    printPreview(`${escapeUnprintable(note)}\n`);
  }
  if (target.kind === 'time')
    printPreview(`Start at the first message since ${englishFormatter.zonedDateTime(target.timestamp)}.\n`);
  if (info === allTopics) previewTopics(plan);
  else previewPartitions(plan);
  if (!(await confirm(`Reset the offsets of ${group}?`, request.yes))) return 1;
  await removeStoppedMembers(service, requirement);
  const result = await executeOffsetReset(service, plan);
  // The error of `requireDone` names only the first partitions.
  if (info === allTopics && result.status === 'incomplete')
    printError(`not reset: ${result.failures.map(({ name }) => name).join(', ')}`);
  requireDone(result);
  const scope = `${countOf(rows.length, 'partition')} of ${topic ?? countOf(plan.topics.length, 'topic')}`;
  await printResult(
    request.format,
    rows.map((row) => ({ group, ...row, from: row.from ?? null })),
    `Reset the offsets of ${escapeUnprintable(group)} in ${scope}.\n`,
  );
  return 0;
}

function previewPartitions({ rows, describeWarning }: ResetPlan): void {
  for (const { topic, partition, from, to, lag, clamped } of rows) {
    const note = clamped ? ' (limited to the available offsets)' : '';
    const previous = from === undefined ? 'none' : formatOffset(from);
    printPreview(`${topic}-${partition}: ${previous} -> ${to}${note}, lag ${lag}\n`);
  }
  const endWarning = describeWarning(englishLocalizer);
  if (endWarning !== undefined) printPreview(`${endWarning}\n`);
}

function previewTopics({ summaries, describeWarning, describeGap }: ResetPlan): void {
  const table = formatTable(
    ['topic', 'partitions', 'replayed', 'skipped', 'lag'],
    summaries.map(({ topic, rows, replayed, skipped, lag }) => [topic, rows.length, replayed, skipped, lag]),
    // A shortened name would not identify its topic.
    { columns: Number.POSITIVE_INFINITY, isColoured: false },
  );
  const skips = summaries
    .filter(({ skipped }) => skipped > 0)
    .map(({ topic, describeSkip }) => `${topic}: ${describeSkip(englishLocalizer)}`);
  const warnings = skips.length > 0 ? skips : [describeWarning(englishLocalizer)];
  printPreview(table);
  for (const warning of [...warnings, describeGap(englishLocalizer)].filter(Boolean))
    printPreview(`${warning}\n`);
}

/** @throws {UsageError} also unless exactly one of `--topic` and `--all-topics` is given */
function selectTarget(request: GroupRequest): ResetTarget {
  const { topic, to, shift } = request;
  if (request['all-topics']) {
    const conflict = (['topic', 'partition', 'shift'] as const).find((name) => request[name] !== undefined);
    if (conflict !== undefined) throw new UsageError(`--all-topics cannot be combined with --${conflict}`);
    const target = to === undefined ? undefined : parseResetTarget(to, '--to', Date.now());
    if (target !== undefined && target.kind !== 'offset') return target;
    throw new UsageError('--all-topics needs --to earliest|latest|TIME. To reset to an offset, use --topic');
  }
  if (topic === undefined) throw new UsageError(resetUsage);
  if (to !== undefined && shift !== undefined) throw new UsageError('--to cannot be combined with --shift');
  if (to !== undefined) return parseResetTarget(to, '--to', Date.now());
  if (shift === undefined) throw new UsageError(resetUsage);
  if (/^[+-]?\d{1,15}$/.test(shift)) return { kind: 'shift', by: Number(shift) };
  throw new UsageError(`--shift ${shift}: expected a whole number, such as 1 or -10`);
}

async function deleteOffsets(service: ClusterService, request: GroupRequest, topic: string): Promise<number> {
  const { group, yes, format } = request;
  const detail = await requireGroup(service, group);
  const plan = planOffsetDeletion(service, detail, topic);
  const { partitions } = plan;
  if (partitions.length === 0) throw new UsageError(`${group} has no offsets for the topic ${topic}`);
  const requirement = { ...toRequirement(request, 'delete offsets'), topic };
  await requireStopped(service, requirement);
  previewDeletion({ ...detail, partitions });
  if (!(await confirm(`Delete the offsets of ${group} for ${topic}?`, yes))) return 1;
  await removeStoppedMembers(service, requirement);
  requireDone(await executeOffsetDeletion(service, plan));
  await printResult(
    format,
    [{ group, topic, deleted: true }],
    `Deleted the offsets of ${escapeUnprintable(group)} for ${topic}.\n`,
  );
  return 0;
}

function previewDeletion(detail: GroupDetail): void {
  const count = countOf(detail.partitions.length, 'partition');
  const table = formatOffsets(
    detail,
    process.stderr.isTTY ? { columns: process.stderr.columns || 80, isColoured: false } : undefined,
  );
  printPreview(
    `${table}${escapeUnprintable(detail.groupId)} has offsets for ${count}. They cannot be restored.\n`,
  );
}

async function deleteGroup(service: ClusterService, request: GroupRequest): Promise<number> {
  const { group, topic, yes, format } = request;
  if (topic !== undefined) return await deleteOffsets(service, request, topic);
  const detail = await requireGroup(service, group);
  const requirement = toRequirement(request, 'delete the group');
  await requireStopped(service, requirement);
  const plan = planGroupDeletion(service, detail);
  previewDeletion(detail);
  if (!(await confirm(`Delete the group ${group}?`, yes))) return 1;
  await removeStoppedMembers(service, requirement);
  requireDone(await executeGroupDeletion(service, plan));
  await printResult(format, [{ group, deleted: true }], `Deleted the group ${escapeUnprintable(group)}.\n`);
  return 0;
}

function toRequirement(request: GroupRequest, action: string): StopRequirement {
  return {
    groupId: request.group,
    action,
    assumesStopped: request['assume-stopped'],
    option: '--assume-stopped',
  };
}

async function requireGroup(service: ClusterService, group: string): Promise<GroupDetail> {
  const detail = await service.describeGroup(group);
  if (detail.state !== 'Dead') return detail;
  throw new UsageError(await describeMissingGroup(service, group));
}

function formatMembers(group: GroupDetail, terminal: TerminalInfo | undefined): string {
  const headings = ['member', 'client', 'host', 'partitions'];
  const toCells = (member: GroupMember) => [
    member.memberId,
    member.clientId,
    member.host,
    countAssigned(member),
  ];
  if (!hasPrograms(group)) return formatTable(headings, group.members.map(toCells), terminal);
  const rows = group.members.map((member) => [member.program, ...toCells(member)]);
  return formatTable(['program', ...headings], rows, terminal);
}

function countAssigned({ assignment }: GroupMember): number {
  return assignment.reduce((sum, { partitions }) => sum + partitions.length, 0);
}

function formatOffsets({ partitions }: GroupDetail, terminal: TerminalInfo | undefined): string {
  const rows = partitions.map(({ topic, partition, committed, startOffset, end, lag, memberId }) => [
    topic,
    partition,
    committed ?? startOffset,
    end,
    lag,
    memberId,
  ]);
  return formatTable(['topic', 'partition', 'committed', 'end', 'lag', 'member'], rows, terminal);
}
