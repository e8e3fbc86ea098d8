/**
 * Reads the histories that represent a send: those of its first and last message in each partition, and of
 * its newest exceptional messages. The cost does not depend on the number of messages.
 */
import type { HistoryReader } from '../../client/history/historyReader.ts';
import type { PartitionOffset } from '../../client/model.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type { OffsetSpan, PartitionExceptions } from '../../cluster/diagnosis/history/messageHistory.ts';
import { clipSpans, listGaps } from '../../cluster/diagnosis/history/spans.ts';
import type { PublishedMessages, SampledMessage } from './followMessages.ts';

export type HistorySource = Pick<HistoryReader, 'listExceptions' | 'readRecorded'>;

/** The limit of the ordinary messages of one send, and by default of its exceptional ones. */
const maxSamples = 24;

/**
 * Returns the samples of each send. They are empty if the cluster does not report its history.
 * @throws {KafkaError} if the cluster does not respond
 */
export async function sampleSends(
  source: HistorySource,
  sends: readonly PublishedMessages[],
  maxExceptional = maxSamples,
): Promise<readonly (readonly SampledMessage[])[]> {
  const exceptions = await source.listExceptions(sends.map(({ topic }) => topic));
  if (exceptions === undefined) return sends.map(() => []);
  const selections = sends.map((send) => selectPositions(send, exceptions, maxExceptional));
  const histories = [...((await source.readRecorded(selections.flat())) ?? [])];
  return selections.map((positions) =>
    positions.flatMap((position) => {
      const history = histories.shift();
      return history === undefined ? [] : { ...position, history };
    }),
  );
}

function selectPositions(
  { topic, partitions }: PublishedMessages,
  exceptions: readonly PartitionExceptions[],
  maxExceptional: number,
): readonly PartitionOffset[] {
  const ordinary = partitions.flatMap(({ partition, first, last }) =>
    [...new Set([first, last])].map((offset) => ({ topic, partition, offset })),
  );
  const exceptional = partitions.flatMap(({ partition, first, last, gaps = [] }) => {
    const spans = exceptions.find((item) => isSamePartition(item, { topic, partition }))?.spans ?? [];
    const own = listGaps(gaps, { start: first, end: last + 1 }).flatMap((range) => clipSpans(spans, range));
    return listNewestOffsets(own, maxExceptional).map((offset) => ({ topic, partition, offset }));
  });
  return [...ordinary.slice(-maxSamples), ...exceptional.slice(-maxExceptional)];
}

function listNewestOffsets(spans: readonly OffsetSpan[], maxCount: number): readonly number[] {
  const offsets: number[] = [];
  for (const { start, end } of spans.toReversed())
    for (let offset = end - 1; offset >= start && offsets.length < maxCount; offset--) offsets.push(offset);
  return offsets.reverse();
}
