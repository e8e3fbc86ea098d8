/** The `group` command: describes or deletes one consumer group, or resets its offsets. */

import { UsageError } from '../../base/errors.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { parseReadPosition } from '../../client/consume/readPosition.ts';
import type { ResetTarget } from '../../client/groups/offsetReset.ts';
import { applyReset, previewReset } from '../../client/groups/previewReset.ts';
import type { GroupDetail, GroupMember } from '../../client/model.ts';
import { parseClusterArguments, withCluster } from '../clusterCommand.ts';
import { confirm } from '../confirm.ts';
import { parseFormat } from '../formats.ts';
import { getTerminal, printError } from '../output.ts';
import { joinNegativeValues } from '../readArguments.ts';
import { formatTable } from '../table.ts';
import { countOf, type OutputFormat, printPreview, printResult, selectSubcommand } from './subcommands.ts';
import { requireTopic } from './topicCommand.ts';

interface GroupRequest {
  readonly group: string;
  readonly topic?: string | undefined;
  readonly to?: string | undefined;
  readonly yes?: boolean | undefined;
  readonly format: OutputFormat;
}

const subcommands = {
  describe: { run: describeGroup, operands: ['NAME'], options: [] },
  reset: { run: resetOffsets, operands: ['NAME'], options: ['topic', 'to', 'yes'] },
  delete: { run: deleteGroup, operands: ['NAME'], options: ['yes'] },
};

export async function groupCommand(args: readonly string[]): Promise<number> {
  const parsed = parseClusterArguments(joinNegativeValues(args), {
    topic: { type: 'string', multiple: true },
    to: { type: 'string' },
    yes: { type: 'boolean' },
    format: { type: 'string' },
  });
  const hint = ', or "eddy groups" to list the groups';
  const { subcommand, operands } = selectSubcommand('group', subcommands, parsed, hint);
  const { values } = parsed;
  const [topic, ...otherTopics] = values.topic ?? [];
  if (otherTopics.length > 0) throw new UsageError('group reset takes one --topic. Run it once per topic');
  const format = parseFormat(values.format, ['text', 'json']);
  const request = { ...values, group: operands[0] ?? '', topic, format };
  return await withCluster(values, (service) => subcommand.run(service, request));
}

async function describeGroup(service: ClusterService, { group, format }: GroupRequest): Promise<number> {
  const detail = await requireGroup(service, group);
  const { state, type = 'classic', coordinator } = detail;
  const assignor = detail.protocol || undefined;
  const members = detail.members.map(({ memberId, clientId, host, groupInstanceId, assignment }) => ({
    member: memberId,
    client: clientId,
    host,
    instance: groupInstanceId ?? null,
    assignment,
  }));
  const offsets = detail.partitions.map((item) => ({
    topic: item.topic,
    partition: item.partition,
    committed: item.committed ?? item.startOffset ?? null,
    end: item.end ?? null,
    lag: item.lag ?? null,
    member: item.memberId ?? null,
  }));
  const tables = [
    formatTable(
      ['group', 'state', 'type', 'assignor', 'coordinator'],
      [[group, state, type, assignor, coordinator]],
      getTerminal(),
    ),
    formatTable(
      ['member', 'client', 'host', 'partitions'],
      detail.members.map((member) => [member.memberId, member.clientId, member.host, countAssigned(member)]),
      getTerminal(),
    ),
    formatOffsets(detail),
  ];
  const result = { group, state, type, assignor: assignor ?? null, coordinator, members, offsets };
  await printResult(format, [result], tables.filter((table) => table !== '').join('\n'));
  return 0;
}

async function resetOffsets(service: ClusterService, request: GroupRequest): Promise<number> {
  const { group, topic, to } = request;
  if (topic === undefined || to === undefined)
    throw new UsageError('group reset needs --topic TOPIC and --to earliest|latest|TIME|OFFSET');
  const target = parseResetTarget(to, Date.now());
  const { partitions } = await requireTopic(service, topic);
  const detail = await service.describeGroup(group);
  if (detail.members.length > 0) return reportActiveMembers(detail, 'reset offsets');
  const rows = await previewReset(service, detail, topic, target);
  if (rows.length < partitions.length) {
    printError(`Some partitions of ${topic} have no leader. Try again when their brokers are running.`);
    return 3;
  }
  if (detail.state === 'Dead') printPreview(`The group ${group} does not exist. The reset creates it.\n`);
  for (const row of rows) {
    const note = row.clamped ? ' (limited to the available offsets)' : '';
    printPreview(`${topic}-${row.partition}: ${row.from ?? 'none'} -> ${row.to}${note}, lag ${row.lag}\n`);
  }
  if (!(await confirm(`Reset the offsets of ${group}?`, request.yes))) return 1;
  await applyReset(service, detail, rows);
  await printResult(
    request.format,
    rows.map((row) => ({ group, ...row, from: row.from ?? null })),
    `Reset the offsets of ${group} in ${countOf(rows.length, 'partition')} of ${topic}.\n`,
  );
  return 0;
}

/** @throws {UsageError} */
export function parseResetTarget(text: string, now: number): ResetTarget {
  try {
    const position = parseReadPosition(text, '--to', now);
    if (position.kind === 'time') return { kind: 'time', timestamp: position.time };
    if (position.kind !== 'newest') return position;
  } catch (error) {
    // The error of `read` also offers -100 for the newest messages, which is not a target of a reset.
    if (!(error instanceof UsageError)) throw error;
  }
  throw new UsageError(
    `--to ${text}: expected earliest, latest, an offset, or a time such as 2026-11-22T14:05, 14:05 or 10m`,
  );
}

async function deleteGroup(service: ClusterService, { group, yes, format }: GroupRequest): Promise<number> {
  const detail = await requireGroup(service, group);
  if (detail.members.length > 0) return reportActiveMembers(detail, 'delete the group');
  const count = countOf(detail.partitions.length, 'partition');
  printPreview(`${formatOffsets(detail)}${group} has offsets for ${count}. They cannot be restored.\n`);
  if (!(await confirm(`Delete the group ${group}?`, yes))) return 1;
  const error = (await service.admin.deleteGroups([group])).get(group);
  if (error !== undefined) throw error;
  await printResult(format, [{ group, deleted: true }], `Deleted the group ${group}.\n`);
  return 0;
}

async function requireGroup(service: ClusterService, group: string): Promise<GroupDetail> {
  const detail = await service.describeGroup(group);
  if (detail.state === 'Dead') throw new UsageError(`consumer group not found: ${group}`);
  return detail;
}

/** Returns the exit code of a failed request, because the coordinator would reject the change. */
function reportActiveMembers({ groupId, members }: GroupDetail, action: string): number {
  const count = countOf(members.length, 'active member');
  printError(`${groupId} has ${count}. Stop its consumers before you ${action}.`);
  return 3;
}

function countAssigned({ assignment }: GroupMember): number {
  return assignment.reduce((sum, { partitions }) => sum + partitions.length, 0);
}

function formatOffsets({ partitions }: GroupDetail): string {
  const rows = partitions.map(({ topic, partition, committed, startOffset, end, lag, memberId }) => [
    topic,
    partition,
    committed ?? startOffset,
    end,
    lag,
    memberId,
  ]);
  return formatTable(['topic', 'partition', 'committed', 'end', 'lag', 'member'], rows, getTerminal());
}
