/** Infers the original of a dead letter that does not contain its complete position. */
import { createHash } from 'node:crypto';
import { addTo } from '../../../base/collections/multimap.ts';
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import {
  type FailureOrigin,
  readEnvelopePosition,
} from '../../../formats/messages/deadLetters/readFailure.ts';
import type { ReceivedRecord } from '../../../formats/messages/message.ts';
import { type DerivedTopic, findDerivedTopics } from '../../../formats/naming/derivedTopics.ts';
import { findDeadLetterOwner } from '../../../formats/naming/findDeadLetterOwner.ts';
import { RecordError } from '../../../formats/protocol/recordBatch.ts';
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import type { LinkEvidence } from '../../diagnosis/history/deadLetterLinks.ts';
import { readCommittedRecords, ScanLimitError } from './readCommittedRecords.ts';
import { ScanBudget } from './scanBudget.ts';

export interface Match {
  /** The messages that match equally well, oldest first. */
  readonly originals: readonly FailureOrigin[];
  readonly inferredFrom?: LinkEvidence;
  /** True if older messages can match too. */
  readonly isPartial?: boolean;
}

/** Returns true if a group had received the message at this time, and may not have finished it. */
type ProcessingCheck = (message: FailureOrigin, at: number) => boolean;

type Letter = Pick<ReceivedRecord, 'topic' | 'key' | 'value' | 'headers' | 'timestamp'>;

interface Candidate extends FailureOrigin {
  readonly timestamp: number;
  readonly keyHash: string;
}

/** The newest messages of a topic. The lists are sorted by time. */
interface Candidates {
  readonly byPosition: Map<string, Candidate>;
  readonly byValueHash: Map<string, Candidate[]>;
  readonly byKeyHash: Map<string, Candidate[]>;
  hasOlderMessages: boolean;
}

/** The limit for each partition. */
export const maxSearchedMessages = 1_000;
const maxSearchedBytes = 16 * 1024 * 1024;
const minBytesPerMessage = 1024;
/** The limit of the messages with an equal value or key that are compared with one dead letter. */
const maxEqualMessages = 100;
const maxPartialOriginals = 10;

/** Serves one request, and reads each original topic at most once. */
export class OriginalFinder {
  readonly #inspector: ClusterInspector;
  readonly #wasProcessing: ProcessingCheck;
  readonly #candidates = new Map<string, Candidates | undefined>();
  /** Also covers aborted batches, and the unused parts of blocks. */
  readonly #budget = new ScanBudget(2 * maxSearchedBytes);
  #derivedTopics: ReadonlyMap<string, DerivedTopic> | undefined;
  #remainingBytes = maxSearchedBytes;

  constructor(inspector: ClusterInspector, wasProcessing: ProcessingCheck) {
    this.#inspector = inspector;
    this.#wasProcessing = wasProcessing;
  }

  /**
   * Returns `gap` if the original can be among the messages that were not searched.
   * @param letter a message in a dead-letter topic, with the fields of its envelope as headers
   */
  find(letter: Letter): Match | 'gap' | undefined {
    // A link would reveal to a client without read permission that two keys or values are equal.
    if (this.#inspector.hasAuthorizer) return undefined;
    this.#derivedTopics ??= findTopicOwners(this.#inspector);
    const topic = findDeadLetterOwner(letter, this.#derivedTopics)?.topic;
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
      return match.timestamp <= letter.timestamp
        ? { originals: [match], inferredFrom: 'position' }
        : undefined;
    }
    const sameValue = listEarlier(candidates.byValueHash.get(hashBytes(letter.value)), letter);
    // An empty value identifies no message, and a tombstone can also delete an earlier dead letter.
    if (letter.value?.length && sameValue.length > 0)
      return this.#selectAmongEqual(sameValue, letter, candidates);
    // An application can wrap the value, or serialize it again.
    const sameKey = listEarlier(candidates.byKeyHash.get(keyHash), letter);
    const originals = sameKey.filter((message) => this.#wasProcessing(message, letter.timestamp));
    if (originals.length === maxEqualMessages) return toPartialMatch(originals);
    if (originals.length > 0) return { originals, inferredFrom: 'time' };
    return letter.value?.length ? notFound : undefined;
  }

  #selectAmongEqual(
    equal: readonly Candidate[],
    letter: Letter,
    { hasOlderMessages }: Candidates,
  ): Match | 'gap' {
    const keyHash = hashBytes(letter.key);
    const isTruncated = equal.length === maxEqualMessages;
    const hasKey = (message: Candidate): boolean => letter.key === null || message.keyHash === keyHash;
    // An application can replace the key, but a message with this key can also be among the older ones.
    if ((hasOlderMessages || isTruncated) && !equal.some(hasKey)) return 'gap';
    const keyed = prefer(equal, hasKey);
    const originals = prefer(
      keyed,
      // A copy can retain the timestamp of its original.
      (message) => message.timestamp === letter.timestamp || this.#wasProcessing(message, letter.timestamp),
    );
    if (isTruncated && originals[0] === equal[0]) return toPartialMatch(originals);
    return { originals, inferredFrom: 'value' };
  }

  /** Returns undefined unless it can read every partition, because a match must be the only one. */
  #readTopic(topic: string): Candidates | undefined {
    const candidates: Candidates = {
      byPosition: new Map(),
      byValueHash: new Map(),
      byKeyHash: new Map(),
      hasOlderMessages: false,
    };
    try {
      for (let partition = 0; partition < this.#inspector.countPartitions(topic); partition++)
        if (!this.#readPartition({ topic, partition }, candidates)) return undefined;
    } catch (error) {
      if (error instanceof RecordError || error instanceof ScanLimitError) return undefined;
      throw error;
    }
    for (const list of [...candidates.byValueHash.values(), ...candidates.byKeyHash.values()])
      list.sort((a, b) => a.timestamp - b.timestamp);
    return candidates;
  }

  #readPartition({ topic, partition }: TopicPartition, candidates: Candidates): boolean {
    const leader = this.#inspector.findLeader({ topic, partition });
    if (leader === undefined || this.#remainingBytes < 0) return false;
    const from = Math.max(leader.log.logStartOffset, leader.lastStableOffset - maxSearchedMessages);
    candidates.hasOlderMessages ||= from > leader.log.logStartOffset;
    for (const { offset, timestamp, key, value, storedSize } of readCommittedRecords(
      leader,
      from,
      this.#budget,
    )) {
      if (offset < from) continue;
      this.#remainingBytes -= Math.max(storedSize, value?.length ?? 0, minBytesPerMessage);
      if (this.#remainingBytes < 0) return false;
      const candidate = { topic, partition, offset, timestamp, keyHash: hashBytes(key) };
      candidates.byPosition.set(`${partition} ${offset}`, candidate);
      addTo(candidates.byValueHash, hashBytes(value), candidate);
      // An application can drop the key, so a dead letter without one matches every message.
      addTo(candidates.byKeyHash, hashBytes(null), candidate);
      if (key !== null) addTo(candidates.byKeyHash, candidate.keyHash, candidate);
    }
    return true;
  }
}

export function findTopicOwners(inspector: ClusterInspector): ReadonlyMap<string, DerivedTopic> {
  return findDerivedTopics(
    new Set(inspector.listTopics().map(({ name }) => name)),
    new Set(inspector.listGroups().map(({ groupId }) => groupId)),
  );
}

/** Retains the newest possible originals, so that their send does not look successful. */
function toPartialMatch(originals: readonly Candidate[]): Match | 'gap' {
  // A single original would count as a link.
  return originals.length > 1 ? { originals: originals.slice(-maxPartialOriginals), isPartial: true } : 'gap';
}

function hashBytes(bytes: Uint8Array | null): string {
  return bytes === null ? '' : createHash('sha256').update(bytes).digest('base64');
}

function listEarlier(messages: readonly Candidate[] | undefined, letter: Letter): readonly Candidate[] {
  if (messages === undefined) return [];
  const end = partitionPoint(messages, ({ timestamp }) => timestamp <= letter.timestamp);
  return messages.slice(Math.max(0, end - maxEqualMessages), end);
}

function prefer(
  messages: readonly Candidate[],
  matches: (message: Candidate) => boolean,
): readonly Candidate[] {
  return messages.some(matches) ? messages.filter(matches) : messages;
}
