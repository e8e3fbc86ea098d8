/** The `topics` command: lists all non-internal topics with their message counts. */

import { UsageError } from '../../base/errors.ts';
import { groupByTopic } from '../../client/connection/metadata.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import type { TopicInfo } from '../../client/model.ts';
import type { PartitionMessageCount } from '../../cluster/diagnosis/clusterState.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { parseFormat } from '../common/formats.ts';
import { getTerminal, type TerminalInfo, writeStyled } from '../common/output.ts';
import { printListNote } from '../common/printListNote.ts';
import { formatCount, formatTable } from '../common/table.ts';
import { printTables } from './subcommands.ts';

interface TopicRow {
  readonly topic: string;
  readonly partitions: number;
  readonly replicas: number;
  /**
   * The sum of end offset minus start offset, which includes gaps from compaction and transactions. Null if a
   * partition has no leader.
   */
  readonly messages: number | null;
  readonly exact: boolean;
}

export async function topicsCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, { format: { type: 'string' } });
  if (positionals.length > 0)
    throw new UsageError(`topics takes no arguments; unexpected: ${positionals[0]}`);
  const format = parseFormat(values.format, ['text', 'json']);
  return await withCluster(values, async (service) => {
    const cluster = await service.metadata();
    const userTopics = cluster.topics
      .filter(({ internal }) => !internal)
      .toSorted((a, b) => (a.name < b.name ? -1 : 1));
    const offsets = await service.offsets(userTopics.map(({ name }) => name));
    printListNote('topics', cluster.completeness, userTopics.length === 0);
    const terminal = getTerminal();
    if (format === 'text' && terminal !== undefined) {
      const counts = await new ProgressReader(service).countMessages(offsets, { readsMessages: false });
      await writeStyled(formatTerminalTable(userTopics, counts, terminal));
      return 0;
    }
    const offsetsByTopic = new Map(groupByTopic(offsets).map(({ topic, items }) => [topic, items]));
    const topicRows = userTopics.map((topic) =>
      toTopicRow(topic, offsetsByTopic.get(topic.name)?.map(({ low, high }) => high - low) ?? []),
    );
    await printTables(format, topicRows, [formatPipedTable(topicRows)]);
    return 0;
  });
}

/** @param offsetSpans the end offset minus the start offset of each partition whose offsets are known */
export function toTopicRow({ name, partitions }: TopicInfo, offsetSpans: readonly number[]): TopicRow {
  const isKnown = offsetSpans.length === partitions.length;
  const messages = isKnown ? offsetSpans.reduce((sum, span) => sum + span, 0) : null;
  return {
    topic: name,
    partitions: partitions.length,
    replicas: partitions[0]?.replicas.length ?? 0,
    messages,
    exact: messages === 0,
  };
}

function formatPipedTable(topicRows: readonly TopicRow[]): string {
  const rows = topicRows.map(({ topic, partitions, replicas, messages }) => [
    topic,
    partitions,
    replicas,
    messages ?? undefined,
  ]);
  return formatTable([], rows, undefined);
}

/** Adds up the counts of a topic's partitions. Returns undefined if a partition has none. */
export function sumMessageCounts({ partitions }: TopicInfo, counts: readonly PartitionMessageCount[]) {
  if (counts.length < partitions.length) return undefined;
  return {
    count: counts.reduce((sum, { count }) => sum + count, 0),
    isApproximate: counts.some(({ isApproximate }) => isApproximate),
  };
}

export function formatTerminalTable(
  topics: readonly TopicInfo[],
  counts: readonly PartitionMessageCount[],
  terminal: TerminalInfo,
): string {
  const countsByTopic = new Map(groupByTopic(counts).map(({ topic, items }) => [topic, items]));
  const rows = topics.map((topic) => {
    const { name, partitions } = topic;
    const total = sumMessageCounts(topic, countsByTopic.get(name) ?? []);
    const messages = total && formatCount(total.count, total.isApproximate);
    return [name, partitions.length, partitions[0]?.replicas.length ?? 0, messages];
  });
  return formatTable(['topic', 'partitions', 'replicas', 'messages'], rows, terminal);
}
