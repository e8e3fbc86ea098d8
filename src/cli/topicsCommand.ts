/** `topics`: every topic but Kafka's own, with the messages it can have. */
import { byTopic } from '../client/connection/metadata.ts';
import type { TopicInfo } from '../client/model.ts';
import { UsageError } from '../server/usageError.ts';
import { parseClusterArguments, withCluster } from './clusterCommand.ts';
import { formatOf } from './formats.ts';
import { screen, write } from './output.ts';
import { tableText } from './table.ts';

interface TopicLine {
  readonly topic: string;
  readonly partitions: number;
  readonly replicas: number;
  /**
   * The distance of its offsets: what compaction and transactions leave out is counted, too. null = a
   * partition has no leader.
   */
  readonly messages: number | null;
  readonly exact: boolean;
}

export async function topicsCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, { format: { type: 'string' } });
  if (positionals.length > 0) throw new UsageError(`topics lists them all, and takes no ${positionals[0]}`);
  const format = formatOf(values.format, ['text', 'json']);
  return await withCluster(values, async (service) => {
    const { topics } = await service.metadata();
    const shown = topics.filter(({ internal }) => !internal).toSorted((a, b) => (a.name < b.name ? -1 : 1));
    const offsets = await service.offsets(shown.map(({ name }) => name));
    const distances = new Map(byTopic(offsets).map(({ topic, items }) => [topic, items]));
    const lines = shown.map((topic) =>
      topicLine(topic, distances.get(topic.name)?.map(({ low, high }) => high - low) ?? []),
    );
    await write(
      format === 'json' ? lines.map((line) => `${JSON.stringify(line)}\n`).join('') : textOf(lines),
    );
    return 0;
  });
}

/** @param distances of the partitions whose offsets are known */
export function topicLine({ name, partitions }: TopicInfo, distances: readonly number[]): TopicLine {
  const isKnown = distances.length === partitions.length;
  const messages = isKnown ? distances.reduce((sum, distance) => sum + distance, 0) : null;
  return {
    topic: name,
    partitions: partitions.length,
    replicas: partitions[0]?.replicas.length ?? 0,
    messages,
    exact: messages === 0,
  };
}

function textOf(lines: readonly TopicLine[]): string {
  const rows = lines.map(({ topic, partitions, replicas, messages }) => [
    topic,
    partitions,
    replicas,
    messages ?? undefined,
  ]);
  return tableText(['topic', 'partitions', 'replicas', 'messages (at most)'], rows, screen());
}
