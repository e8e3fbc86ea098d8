/** The `groups` command: prints the progress of each consumer group, one row per partition. */

import { UsageError } from '../../base/errors.ts';
import { formatOffset } from '../../base/kafka/formatOffset.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { GroupDetail } from '../../client/model.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { parseChoice } from '../common/formats.ts';
import { getTerminal, printError, writeStyled } from '../common/output.ts';
import { printGroupListNote } from '../common/printListNote.ts';
import { readDeadLetterNotes } from '../common/readDeadLetterNotes.ts';
import { describeMissingGroup } from '../common/suggestGroup.ts';
import { formatTable } from '../common/table.ts';
import { groupsDefinition } from '../definitions/adminDefinitions.ts';
import {
  addOtherEnds,
  addTerminalNames,
  formatProgressTable,
  type GroupRow,
  listGroupRows,
  listOmittedPartitions,
  toPipedGroup,
  toProgressFields,
} from './groupRows.ts';
import { printTables } from './subcommands.ts';

export async function groupsCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, groupsDefinition.options);
  const [name, ...extra] = positionals;
  if (extra.length > 0) throw new UsageError(`groups takes one group; unexpected: ${extra.join(' ')}`);
  const format = parseChoice('--format', values.format, groupsDefinition.options.format);
  return await withCluster(values, async (service) => {
    const exists = name === undefined || (await service.groups()).some(({ groupId }) => groupId === name);
    if (!exists) throw new UsageError(await explainUnlistedGroup(service, name));
    const described =
      name === undefined ? await service.describeGroups() : [await service.describeGroup(name)];
    if (name === undefined) await printGroupListNote(service, described);
    const sorted = described.toSorted((a, b) => (a.groupId < b.groupId ? -1 : 1));
    const terminal = getTerminal();
    const isPipedText = format === 'text' && terminal === undefined;
    const readsMessages = format === 'json' || (name !== undefined && !isPipedText);
    const measured = await new ProgressReader(service).addProgress(sorted, { readsMessages });
    const groups = await addTerminalNames(service, await addOtherEnds(service, measured), format);
    if (isPipedText) {
      await writeStyled(formatPipedTable(groups.map(toPipedGroup).flatMap(listGroupRows)));
      for (const warning of groups.flatMap(beyondEndWarnings)) printError(warning);
      for (const warning of groups.flatMap(unknownLagWarnings)) printError(warning);
      return 0;
    }
    const objects = groups
      .flatMap(listGroupRows)
      .map((row) => ({ ...toOffsetFields(row), ...toProgressFields(row.progress) }));
    const notes = format === 'text' ? await readDeadLetterNotes(service, groups) : undefined;
    await printTables(format, objects, terminal ? [formatProgressTable(groups, terminal, notes)] : []);
    return 0;
  });
}

/** Brokers list only the groups that the user may describe. */
async function explainUnlistedGroup(service: ClusterService, name: string): Promise<string> {
  const error = await service.describeGroup(name).then(() => undefined, toKafkaError);
  if (error?.name === 'GROUP_AUTHORIZATION_FAILED') return error.message;
  if (!service.isGroupListPartial) return await describeMissingGroup(service, name);
  return `consumer group not found: ${name}. It may exist, because a broker did not list its groups. Try again`;
}

/** Returns a warning for each committed offset beyond the log end. The lag of such a partition is unknown. */
function beyondEndWarnings({ groupId, partitions }: GroupDetail): readonly string[] {
  return partitions
    .filter(({ committed, end }) => committed !== undefined && end !== undefined && committed > end)
    .map(
      ({ topic, partition, committed = 0, end }) =>
        `${groupId} committed offset ${formatOffset(committed)} of ${topic}-${partition}, which is beyond the end, ${end}: auto.offset.reset determines where its consumers continue`,
    );
}

/** A script that adds up the lag column would count such a partition as 0. */
function unknownLagWarnings(group: GroupDetail): readonly string[] {
  return listOmittedPartitions(group)
    .filter(({ lag }) => lag === undefined)
    .map(
      ({ topic, partition }) =>
        `${group.groupId} has no commit in ${topic}-${partition}, so its lag is unknown: auto.offset.reset determines where its consumers start`,
    );
}

/** A field is null if its value is unknown or does not exist. `lag` is Kafka's difference of offsets. */
function toOffsetFields({ group, topic, partition, offsets, end }: GroupRow) {
  return {
    group: group.groupId,
    state: group.state,
    topic: topic ?? null,
    partition: partition ?? null,
    committed: offsets?.committed ?? null,
    end: end ?? null,
    lag: offsets?.lag ?? null,
    removed: offsets?.removed ?? 0,
    member: offsets?.memberId ?? null,
  };
}

function formatPipedTable(rows: readonly GroupRow[]): string {
  const cells = rows.map((row) => Object.values(toOffsetFields(row)).map((cell) => cell ?? undefined));
  return formatTable([], cells, undefined);
}
