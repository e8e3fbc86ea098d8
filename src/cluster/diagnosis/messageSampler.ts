/** Samples the new messages of applications' topics at a limited rate, for the rules that compare them. */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { hasErrorHeaders } from '../../formats/messages/deadLetters/deadLetter.ts';
import { type ClusterState, formatPartition, type SampledMessage, type TopicState } from './clusterState.ts';

export interface Sample extends SampledMessage {
  readonly topic: TopicState;
  readonly partition: number;
  /** The approximate time of publishing. The timestamp can instead be the time of a past event. */
  readonly at: number;
}

interface Cursor {
  readonly topicId: string;
  offset: number;
  /** Undefined until a read has succeeded. */
  readAt: number | undefined;
  nextReadAt: number;
  /** The number of consecutive reads without a result. A remote cluster needs the same read again. */
  pendingCount: number;
}

/** A rule stops reporting a client that has not published for this long. */
export const sampleLifetimeMs = 5 * 60_000;
const maxMessagesPerRead = 100;
const maxReadsPerEvaluation = 16;
const maxMessagesPerEvaluation = 500;
/** The interval for a partition with more new messages than one read returns. */
const busyIntervalMs = 5_000;
/** After this many reads without a result, the other partitions come first. */
const maxAttemptsPerTurn = 3;
const maxClockSkewMs = 10_000;
const maxPartitions = 10_000;

/** Topics of frameworks, and topics that collect the messages of other topics. */
const derivedTopics =
  /^_|(?:^|[._-])(?:dlt|dlq|dead[._-]?letters?|retry|retries)(?:$|[._\d-])|-(?:changelog|repartition)$|-subscription-(?:registration|response)-|connect[._-](?:configs?|offsets?|status(?:es)?)$|\.internal$/i;

export function isDerivedTopic(name: string): boolean {
  return derivedTopics.test(name);
}

/** Identifies a topic until it is deleted. Before Kafka 2.8, all topics have the same ID. */
export function getTopicKey({ name, id }: TopicState): string {
  return `${name} ${id}`;
}

export class MessageSampler {
  readonly #cursors = new BoundedMap<string, Cursor>(maxPartitions);

  /** Returns messages that no earlier call has returned, oldest first. Eddy's own messages are omitted. */
  read(state: ClusterState, topics: readonly TopicState[]): readonly Sample[] {
    let messageCount = 0;
    return this.#listDue(state, topics)
      .sort((a, b) => a.cursor.nextReadAt - b.cursor.nextReadAt)
      .slice(0, maxReadsPerEvaluation)
      .flatMap(({ topic, partition, cursor, end }) => {
        if (messageCount >= maxMessagesPerEvaluation) return [];
        const isBusy = end - cursor.offset > maxMessagesPerRead;
        if (isBusy && cursor.pendingCount === 0) cursor.offset = end - maxMessagesPerRead;
        const messages = state.readMessages(
          { topic: topic.name, partition },
          cursor.offset,
          maxMessagesPerRead,
        );
        if (messages === undefined) {
          if (++cursor.pendingCount % maxAttemptsPerTurn === 0) cursor.nextReadAt = state.now;
          return [];
        }
        cursor.pendingCount = 0;
        cursor.nextReadAt = state.now + (isBusy ? busyIntervalMs : 0);
        messageCount += messages.length;
        const earliest = (cursor.readAt ?? Number.NEGATIVE_INFINITY) - maxClockSkewMs;
        cursor.offset = (messages.at(-1)?.offset ?? end - 1) + 1;
        cursor.readAt = state.now;
        // Large messages fill a read early.
        if (cursor.offset < end - 1) cursor.nextReadAt = state.now + busyIntervalMs;
        return messages.map((message) => {
          const at = message.timestamp < earliest ? state.now : Math.min(message.timestamp, state.now);
          const { offset, timestamp, key, value, headers, publisher } = message;
          return { offset, timestamp, key, value, headers, publisher, topic, partition, at };
        });
      })
      .filter((sample) => sample.publisher?.family !== 'eddy' && !hasErrorHeaders(sample))
      .sort((a, b) => a.at - b.at);
  }

  #listDue(state: ClusterState, topics: readonly TopicState[]) {
    const due = [];
    let partitionCount = 0;
    const sampled = topics.filter(({ name }) => state.maySample?.(name) !== false && !isDerivedTopic(name));
    for (const topic of sampled) {
      for (let partition = 0; partition < topic.partitionCount; partition++) {
        const range = state.getRange({ topic: topic.name, partition });
        if (range === undefined || range.lastStable <= range.start) continue;
        // An evicted cursor would return its messages again.
        if (++partitionCount > maxPartitions) return due;
        const name = formatPartition({ topic: topic.name, partition });
        let cursor = this.#cursors.get(name);
        if (cursor?.topicId !== topic.id) {
          cursor = { topicId: topic.id, offset: 0, readAt: undefined, nextReadAt: 0, pendingCount: 0 };
          this.#cursors.set(name, cursor);
        }
        cursor.offset = Math.max(cursor.offset, range.start);
        if (cursor.offset < range.lastStable && cursor.nextReadAt <= state.now)
          due.push({ topic, partition, cursor, end: range.lastStable });
      }
    }
    return due;
  }
}
