/**
 * Reads the histories that represent a send: those of its first and last message in each partition, and of
 * its newest exceptional messages. The cost does not depend on the number of messages.
 */
import type { HistoryReader } from '../../client/history/historyReader.ts';
import type { PartitionOffset } from '../../client/model.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type { OffsetSpan, PartitionExceptions } from '../../cluster/diagnosis/history/messageHistory.ts';
import { clipSpans } from '../../cluster/diagnosis/history/spans.ts';
import type { PublishedMessages, SampledMessage } from './followMessages.ts';

export type HistorySource = Pick<HistoryReader, 'listExceptions' | 'readRecorded'>;

/** The limit of both the ordinary and the exceptional messages of one send. */
const maxSamples = 24;

/**
 * Returns the samples of each send. They are empty if the cluster does not report its history.
 * @throws {KafkaError} if the cluster does not respond
 */
export async function sampleSends(
  source: HistorySource,
  sends: readonly PublishedMessages[],
): Promise<readonly (readonly SampledMessage[])[]> {
  const exceptions = await source.listExceptions(sends.map(({ topic }) => topic));
  if (exceptions === undefined) return sends.map(() => []);
  const selections = sends.map((send) => selectPositions(send, exceptions));
  const histories = [...((await source.readRecorded(selections.flat())) ?? [])];
  return selections
    .map((positions) =>
      positions.flatMap((position) => {
        const history = histories.shift();
        return history === undefined ? [] : { ...position, history };
      }),
    )
    .map(omitOtherPublishers);
}

/** Other producers can write between the messages of a send. The first sample is always one of the send. */
function omitOtherPublishers(samples: readonly SampledMessage[]): readonly SampledMessage[] {
  const own = samples[0]?.history.publisher;
  if (own === undefined) return samples;
  return samples.filter(({ history: { publisher = own } }) => publisher === own);
}

function selectPositions(
  { topic, partitions }: PublishedMessages,
  exceptions: readonly PartitionExceptions[],
): readonly PartitionOffset[] {
  const ordinary = partitions.flatMap(({ partition, first, last }) =>
    [...new Set([first, last])].map((offset) => ({ topic, partition, offset })),
  );
  const exceptional = partitions.flatMap(({ partition, first, last }) => {
    const spans = exceptions.find((item) => isSamePartition(item, { topic, partition }))?.spans ?? [];
    const newest = clipSpans(spans, { start: first, end: last + 1 }).slice(-maxSamples);
    return newest.flatMap(listNewestOffsets).map((offset) => ({ topic, partition, offset }));
  });
  return [...ordinary.slice(-maxSamples), ...exceptional.slice(-maxSamples)];
}

function listNewestOffsets({ start, end }: OffsetSpan): readonly number[] {
  const length = Math.min(end - start, maxSamples);
  return Array.from({ length }, (_, index) => end - length + index);
}
