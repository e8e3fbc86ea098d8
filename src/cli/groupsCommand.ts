/** `groups`: how far each consumer group is, a line a partition. */
import { isBeyondEnd } from '../client/groups/lag.ts';
import type { GroupDetail, GroupPartition } from '../client/model.ts';
import { UsageError } from '../server/usageError.ts';
import { parseClusterArguments, withCluster } from './clusterCommand.ts';
import { formatOf } from './formats.ts';
import { complain, screen, write } from './output.ts';
import { tableText } from './table.ts';

/** null = nobody says it, or there is none. */
interface GroupLine {
  readonly group: string;
  readonly state: string;
  readonly topic: string | null;
  readonly partition: number | null;
  readonly committed: number | null;
  readonly end: number | null;
  readonly lag: number | null;
  /** Removed by retention before the group had read them. */
  readonly removed: number;
  /** Whose the partition is now. */
  readonly member: string | null;
}

export async function groupsCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, { format: { type: 'string' } });
  const [name, ...more] = positionals;
  if (more.length > 0) throw new UsageError(`groups takes one group, and ${more.join(' ')} is more`);
  const format = formatOf(values.format, ['text', 'json']);
  return await withCluster(values, async (service) => {
    const isThere = name === undefined || (await service.groups()).some(({ groupId }) => groupId === name);
    if (!isThere) throw new UsageError(`there is no consumer group ${name}`);
    const groups = name === undefined ? await service.describeGroups() : [await service.describeGroup(name)];
    const lines = groups.toSorted((a, b) => (a.groupId < b.groupId ? -1 : 1)).flatMap(linesOf);
    await write(
      format === 'json' ? lines.map((line) => `${JSON.stringify(line)}\n`).join('') : textOf(lines),
    );
    if (format === 'text') for (const sentence of groups.flatMap(beyondEnd)) complain(sentence);
    return 0;
  });
}

/** Then nobody can say how many messages wait. */
function beyondEnd({ groupId, partitions }: GroupDetail): readonly string[] {
  return partitions
    .filter(isBeyondEnd)
    .map(
      ({ topic, partition, committed, end }) =>
        `${groupId} committed offset ${committed} of ${topic}-${partition}, which is beyond the end, ${end}: auto.offset.reset determines where its consumers continue`,
    );
}

/** A group that reads nothing and has committed nothing has a line, too. */
function linesOf(group: GroupDetail): readonly GroupLine[] {
  const { partitions } = group;
  return partitions.length === 0 ? [lineOf(group, undefined)] : partitions.map((one) => lineOf(group, one));
}

function lineOf({ groupId, state }: GroupDetail, partition: GroupPartition | undefined): GroupLine {
  return {
    group: groupId,
    state,
    topic: partition?.topic ?? null,
    partition: partition?.partition ?? null,
    committed: partition?.committed ?? null,
    end: partition?.end ?? null,
    lag: partition?.lag ?? null,
    removed: partition?.removed ?? 0,
    member: partition?.memberId ?? null,
  };
}

function textOf(lines: readonly GroupLine[]): string {
  const names = [
    'group',
    'state',
    'topic',
    'partition',
    'committed',
    'end',
    'lag',
    'removed',
    'member',
  ] as const;
  return tableText(
    names,
    lines.map((line) => names.map((name) => line[name] ?? undefined)),
    screen(),
  );
}
