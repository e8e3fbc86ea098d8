/** Stores which dead letters were sent back, so that a reload or another tab does not deliver them again. */

import * as z from 'zod/mini';
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { ClusterInfo } from '../../../client/model.ts';
import { findSpan, mergeSpans, replaceSpan } from '../../../cluster/diagnosis/history/spans.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';

export type MarkedRecord = Pick<StoredRecord, 'topic' | 'partition' | 'offset' | 'timestamp'>;

/**
 * A message is `possiblySent` from the start of its send until the broker has acknowledged it, and from the
 * start of the send of a draft that was made from it.
 */
export type SentMark = 'sent' | 'possiblySent';

/** After a snapshot is restored, newer messages reuse the offsets. `maxTimestamp` excludes them. */
const markedSpan = z.object({
  start: z.number(),
  end: z.number(),
  maxTimestamp: z.number(),
  isUncertain: z.optional(z.boolean()),
});
/** The spans of each partition. The partition that was marked last is at the end. */
const storedMarks = z.array(z.tuple([z.string(), z.array(markedSpan)]));
type Marks = Map<string, z.output<typeof markedSpan>[]>;

const stateKey = 'eddy.messages.sentBack';
/** About 600 KB, or a tenth of a browser's storage. */
const maxSpans = 10_000;
const maxPartitions = 1_000;

export class SentMarks {
  readonly #state: UntypedStorage;
  #parsed: { readonly stored: unknown; readonly marks: Marks } | undefined;

  constructor(state: UntypedStorage) {
    this.#state = state;
  }

  /** Returns a function that checks a record against the marks that are stored now. */
  createCheck(cluster: ClusterInfo | undefined): (record: MarkedRecord) => SentMark | undefined {
    const marks = this.#read();
    if (marks.size === 0 || cluster === undefined) return () => undefined;
    const toKey = createKeyFunction(cluster);
    return (record) => {
      const span = findSpan(marks.get(toKey(record)) ?? [], record.offset);
      if (span === undefined || record.timestamp > span.maxTimestamp) return undefined;
      return span.isUncertain ? 'possiblySent' : 'sent';
    };
  }

  /**
   * The marks apply immediately. The result resolves when they are stored.
   * @param mark undefined removes the marks
   */
  set(cluster: ClusterInfo, records: readonly MarkedRecord[], mark: SentMark | undefined): PromiseLike<void> {
    const certainty = mark === 'possiblySent' ? { isUncertain: true } : {};
    const marks = structuredClone(this.#read());
    const toKey = createKeyFunction(cluster);
    const byPartition = Map.groupBy(records, toKey);
    for (const [key, sent] of byPartition) {
      const spans = marks.get(key) ?? [];
      const maxTimestamp = sent.reduce((max, { timestamp }) => Math.max(max, timestamp), 0);
      for (const span of mergeSpans(sent.map(({ offset }) => ({ start: offset, end: offset + 1 }))))
        replaceSpan(spans, span, mark && { ...span, maxTimestamp, ...certainty });
      marks.delete(key);
      marks.set(key, spans);
    }
    return this.#state.update(stateKey, removeOldest(marks));
  }

  #read(): Marks {
    const stored = this.#state.get(stateKey);
    if (this.#parsed === undefined || this.#parsed.stored !== stored)
      this.#parsed = { stored, marks: new Map(storedMarks.safeParse(stored).data) };
    return this.#parsed.marks;
  }
}

/** Identifies the cluster and the topic of the dead letter from which a draft was made. */
export function getSourceId(cluster: ClusterInfo | undefined, topic: string): string {
  return `${cluster?.clusterId} ${cluster?.topics.find(({ name }) => name === topic)?.id}`;
}

/** A key includes the topic ID, because a recreated topic has different messages at the same offsets. */
function createKeyFunction({ clusterId, topics }: ClusterInfo): (record: MarkedRecord) => string {
  const topicIds = new Map(topics.map(({ name, id }) => [name, id]));
  return ({ topic, partition }) => `${clusterId} ${topicIds.get(topic)} ${topic} ${partition}`;
}

function removeOldest(marks: Marks): z.output<typeof storedMarks> {
  const retained: z.output<typeof storedMarks> = [];
  let available = maxSpans;
  for (const [key, spans] of [...marks].slice(-maxPartitions).reverse()) {
    if (available <= 0) break;
    retained.unshift([key, spans.slice(-available)]);
    available -= spans.length;
  }
  return retained;
}
