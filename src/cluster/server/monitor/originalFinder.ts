/** Infers the original of a dead letter that does not contain its complete position. */
import { createHash } from 'node:crypto';
import { addTo } from '../../../base/multimap.ts';
import type { TopicPartition } from '../../../base/topicPartition.ts';
import { codecs } from '../../../formats/compression/codecs.ts';
import type { ReceivedRecord } from '../../../formats/messages/message.ts';
import { type FailureOrigin, readEnvelopePosition } from '../../../formats/messages/readFailure.ts';
import { type DerivedTopic, findDerivedTopics } from '../../../formats/naming/derivedTopics.ts';
import { findDeadLetterOwner } from '../../../formats/naming/findDeadLetterOwner.ts';
import { RecordError } from '../../../formats/protocol/recordBatch.ts';
import { type ClusterInspector, readCommittedRecords } from '../../broker/clusterInspector.ts';
import type { LinkEvidence } from '../../diagnosis/history/deadLetterLinks.ts';

export interface Origin extends FailureOrigin {
  readonly inferredFrom?: LinkEvidence;
  /** The other messages that match equally well. The original is then not known. */
  readonly alternatives?: readonly FailureOrigin[];
}

interface Candidate extends FailureOrigin {
  readonly timestamp: number;
  readonly keyHash: string;
}

/** The newest messages of a topic. */
interface Candidates {
  readonly byPosition: Map<string, Candidate>;
  readonly byValueHash: Map<string, Candidate[]>;
  hasOlderMessages: boolean;
}

/** The limit for each partition. */
export const maxSearchedMessages = 1_000;
const maxSearchedBytes = 16 * 1024 * 1024;
const minBytesPerMessage = 1024;
/** A more frequent value does not identify a message. */
const maxEqualValues = 100;

/** Serves one request, and reads each original topic at most once. */
export class OriginalFinder {
  readonly #inspector: ClusterInspector;
  readonly #candidates = new Map<string, Candidates | undefined>();
  #derivedTopics: ReadonlyMap<string, DerivedTopic> | undefined;
  #remainingBytes = maxSearchedBytes;

  constructor(inspector: ClusterInspector) {
    this.#inspector = inspector;
  }

  /**
   * Returns `gap` if the original can be among the messages that were not searched.
   * @param letter a message in a dead-letter topic, with the fields of its envelope as headers
   */
  find(
    letter: Pick<ReceivedRecord, 'topic' | 'key' | 'value' | 'headers' | 'timestamp'>,
  ): Origin | 'gap' | undefined {
    // A link would reveal to a client without read permission that two keys or values are equal.
    if (this.#inspector.hasAuthorizer || !letter.value?.length) return undefined;
    const topic = findDeadLetterOwner(letter, this.#getDerivedTopics())?.topic;
    if (topic === undefined) return undefined;
    if (!this.#candidates.has(topic)) this.#candidates.set(topic, this.#readTopic(topic));
    const candidates = this.#candidates.get(topic);
    if (candidates === undefined) return 'gap';
    const notFound = candidates.hasOlderMessages ? 'gap' : undefined;
    const keyHash = hashBytes(letter.key);
    const position = readEnvelopePosition(letter.headers);
    if (position !== undefined) {
      const match = candidates.byPosition.get(`${position.partition} ${position.offset}`);
      if (match === undefined) return notFound;
      // The consumers of several topics can share a dead-letter topic.
      if (letter.key !== null && match.keyHash !== keyHash) return undefined;
      return match.timestamp <= letter.timestamp ? toOrigin(match, 'position') : undefined;
    }
    const equal = candidates.byValueHash.get(hashBytes(letter.value)) ?? [];
    if (equal.length > maxEqualValues) return 'gap';
    let matches = equal.filter(({ timestamp }) => timestamp <= letter.timestamp);
    // An application can drop or replace the key, so it is compared only if the value can be ambiguous.
    const isAmbiguous = matches.length > 1 || candidates.hasOlderMessages;
    if (isAmbiguous && letter.key !== null) {
      const sameKey = matches.filter((match) => match.keyHash === keyHash);
      if (sameKey.length > 0 || candidates.hasOlderMessages) matches = sameKey;
    }
    const [match, ...alternatives] = matches.map((candidate) => toOrigin(candidate, 'value'));
    if (match === undefined) return notFound;
    return alternatives.length === 0 ? match : { ...match, alternatives };
  }

  #getDerivedTopics(): ReadonlyMap<string, DerivedTopic> {
    this.#derivedTopics ??= findDerivedTopics(
      new Set(this.#inspector.listTopics().map(({ name }) => name)),
      new Set(this.#inspector.listGroups().map(({ groupId }) => groupId)),
    );
    return this.#derivedTopics;
  }

  /** Returns undefined unless it can read every partition, because a match must be the only one. */
  #readTopic(topic: string): Candidates | undefined {
    const candidates: Candidates = { byPosition: new Map(), byValueHash: new Map(), hasOlderMessages: false };
    try {
      for (let partition = 0; partition < this.#inspector.countPartitions(topic); partition++)
        if (!this.#readPartition({ topic, partition }, candidates)) return undefined;
    } catch (error) {
      if (error instanceof RecordError) return undefined;
      throw error;
    }
    return candidates;
  }

  #readPartition({ topic, partition }: TopicPartition, candidates: Candidates): boolean {
    const leader = this.#inspector.findLeader({ topic, partition });
    if (leader === undefined || this.#remainingBytes < 0) return false;
    const from = Math.max(leader.log.logStartOffset, leader.lastStableOffset - maxSearchedMessages);
    candidates.hasOlderMessages ||= from > leader.log.logStartOffset;
    for (const { offset, timestamp, key, value, storedSize } of readCommittedRecords(leader, from, codecs)) {
      if (offset < from) continue;
      this.#remainingBytes -= Math.max(storedSize, value?.length ?? 0, minBytesPerMessage);
      if (this.#remainingBytes < 0) return false;
      const candidate = { topic, partition, offset, timestamp, keyHash: hashBytes(key) };
      candidates.byPosition.set(`${partition} ${offset}`, candidate);
      addTo(candidates.byValueHash, hashBytes(value), candidate);
    }
    return true;
  }
}

function hashBytes(bytes: Uint8Array | null): string {
  return bytes === null ? '' : createHash('sha256').update(bytes).digest('base64');
}

function toOrigin({ topic, partition, offset, timestamp }: Candidate, inferredFrom: LinkEvidence): Origin {
  return { topic, partition, offset, timestamp, inferredFrom };
}
