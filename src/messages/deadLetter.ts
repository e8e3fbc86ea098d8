/**
 * Dead letters: messages that an application could not process and put into a topic of their own. Which topic
 * each is from, and what is sent there again. Pure.
 */
import { decodeUtf8 } from './bytes.ts';
import type { MessageToSend, RecordHeader } from './message.ts';

interface DeadLetter {
  /** Where it lies now. */
  readonly topic: string;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

/** Headers that name the original topic. */
const originalTopicHeaders: ReadonlySet<string> = new Set([
  'kafka_dlt-original-topic', // Spring Kafka
  'kafka_original-topic', // Spring Kafka, by way of retry topics
  'x-original-topic', // Spring Cloud Stream
  '__connect.errors.topic', // Kafka Connect
  '__streams.errors.topic', // Kafka Streams (KIP-1034)
  'dead-letter-topic', // SmallRye, as in Quarkus
]);

/** Headers that the same frameworks add about the error. */
const errorHeaders =
  /^(kafka_(dlt-|original-|(key-)?exception-)|springDeserializerException|x-(original-(topic|partition|offset|timestamp)|exception-)|__(connect|streams)\.errors\.|dead-letter-)/;

/** How often, and since when, Spring Kafka has tried. With these it might give up at the first failure. */
const retryHeaders = /^retry_topic-/;

/**
 * undefined where no header tells, and for a message that lies there already. Each further failure may add
 * headers of its own, with a retry topic or a dead letter topic in them: the first are the original ones.
 */
export function findOriginalTopic({
  topic,
  headers,
}: Pick<DeadLetter, 'topic' | 'headers'>): string | undefined {
  const first = headers.find(
    ({ key, value }) => originalTopicHeaders.has(key) && value !== null && value.length > 0,
  );
  const name = first?.value ? decodeUtf8(first.value) : undefined;
  return name === topic ? undefined : name;
}

export function hasErrorHeaders({ headers }: Pick<DeadLetter, 'headers'>): boolean {
  return headers.some(({ key }) => errorHeaders.test(key));
}

/**
 * A new message with the same key and value. The key finds the partition, as for any other message of that
 * topic, and the time is now: with its old one retention might delete it at once.
 */
export function toRedeliveryMessage({ key, value, headers }: DeadLetter, keepsError: boolean): MessageToSend {
  const retained = headers.filter(
    (header) => !retryHeaders.test(header.key) && (keepsError || !errorHeaders.test(header.key)),
  );
  return { key: key ?? undefined, value, headers: retained };
}
