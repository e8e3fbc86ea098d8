/** Connects the histogram to the query of the Messages view. */
import { isTopicList } from '../../../base/kafka/topicList.ts';
import type { HistogramUpdater } from './histogramUpdater.ts';
import { MessagesReader } from './messagesReader.ts';
import type { MessagesSource } from './messagesSource.ts';

export function refreshHistogram(histogram: HistogramUpdater, source: MessagesSource): void {
  const { isActive, query, topics, reader, visibleStore } = source;
  if (!isActive || topics.names.length === 0 || isTopicList(query.topic)) return;
  // A subset does not receive every new record, so its count does not show whether the topic has grown.
  const followsAll = reader instanceof MessagesReader && reader.phase === 'live';
  histogram.refreshIfDue(
    {
      topic: query.topic,
      partitions: topics.partitions.map(({ partition }) => partition),
      live: query.from.kind !== 'time' || query.from.until === null,
    },
    { records: visibleStore.list.all, count: followsAll ? visibleStore.read : undefined },
  );
}
