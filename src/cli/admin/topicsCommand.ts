/** The `topics` command: lists all non-internal topics with their message counts. */

import { UsageError } from '../../base/errors.ts';
import { groupByTopic } from '../../client/connection/metadata.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import type { TopicInfo } from '../../client/model.ts';
import type { PartitionMessageCount } from '../../cluster/diagnosis/clusterState.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { parseChoice } from '../common/formats.ts';
import { getTerminal, type TerminalInfo } from '../common/output.ts';
import { printListNote } from '../common/printListNote.ts';
import { type Cell, formatCount, formatTable } from '../common/table.ts';
import { topicsDefinition } from '../definitions/adminDefinitions.ts';
import { printTables } from './subcommands.ts';

interface TopicRow {
  readonly topic: string;
  readonly partitions: number;
  readonly replicas: number;
  /** An upper bound unless `exact` is true. Null if a partition has no leader. */
  readonly messages: number | null;
  readonly exact: boolean;
}

export async function topicsCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, topicsDefinition.options);
  if (positionals.length > 0)
    throw new UsageError(`topics takes no arguments; unexpected: ${positionals[0]}`);
  const format = parseChoice('--format', values.format, topicsDefinition.options.format);
  return await withCluster(values, async (service) => {
    const cluster = await service.metadata();
    const userTopics = cluster.topics
      .filter(({ internal }) => !internal)
      .toSorted((a, b) => (a.name < b.name ? -1 : 1));
    const offsets = await service.offsets(userTopics.map(({ name }) => name));
    printListNote('topics', cluster.completeness, userTopics.length === 0);
    const counts = await new ProgressReader(service).countMessages(offsets, { readsMessages: false });
    const countsByTopic = new Map(groupByTopic(counts).map(({ topic, items }) => [topic, items]));
    const rows = userTopics.map((topic) => toTopicRow(topic, countsByTopic.get(topic.name) ?? []));
    await printTables(format, rows, [formatTopicTable(rows, getTerminal())]);
    return 0;
  });
}

export function toTopicRow(topic: TopicInfo, counts: readonly PartitionMessageCount[]): TopicRow {
  const total = sumMessageCounts(topic, counts);
  return {
    topic: topic.name,
    partitions: topic.partitions.length,
    replicas: topic.partitions[0]?.replicas.length ?? 0,
    messages: total?.count ?? null,
    exact: total?.isApproximate === false,
  };
}

/** Adds up the counts of a topic's partitions. Returns undefined if a partition has none. */
export function sumMessageCounts({ partitions }: TopicInfo, counts: readonly PartitionMessageCount[]) {
  if (counts.length < partitions.length) return undefined;
  return {
    count: counts.reduce((sum, { count }) => sum + count, 0),
    isApproximate: counts.some(({ isApproximate }) => isApproximate),
  };
}

export function formatTopicTable(rows: readonly TopicRow[], terminal: TerminalInfo | undefined): string {
  const formatMessages = ({ messages, exact }: TopicRow): Cell => {
    if (messages === null) return undefined;
    return terminal === undefined ? messages : formatCount(messages, !exact);
  };
  const cells = rows.map((row) => [row.topic, row.partitions, row.replicas, formatMessages(row)]);
  return formatTable(['topic', 'partitions', 'replicas', 'messages'], cells, terminal);
}
