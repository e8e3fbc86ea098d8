/** The links between a failed message and the copies that an application has published, as JSON data. */
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';

/**
 * The evidence for an inferred link. `position`: the dead letter has a partition and an offset, but no topic.
 * `value`: it has no position, and an earlier message has the same value. `time`: no message has its value,
 * and a group was processing a message with its key. A dead letter without a key matches any key.
 */
export type LinkEvidence = 'position' | 'value' | 'time';

interface OriginalLink extends TopicPartition {
  readonly offset: number;
  readonly isDeleted: boolean;
  readonly inferredFrom?: LinkEvidence | undefined;
}

export interface DeadLetterLink extends TopicPartition {
  readonly offset: number;
  /** `unknown` if the topic can be a retry topic or a dead-letter topic. */
  readonly kind: 'deadLetter' | 'retry' | 'unknown';
  /** The group that failed, if a header names it. */
  readonly group: string | undefined;
  /** The exception, as one line. It is untrusted text from a header. A cluster with ACLs omits it. */
  readonly reason: string | undefined;
  readonly inferredFrom?: LinkEvidence | undefined;
}

export const maxLinksPerMessage = 10;

/** Only an Eddy cluster reports the links. */
export interface DeadLetterLinks {
  /** The copies of this message, dead letters first. A message with a copy is exceptional. */
  readonly deadLetters?: readonly DeadLetterLink[] | undefined;
  /** True if a limit was reached or a partition is unreadable, so `deadLetters` may lack a copy. */
  readonly hasDeadLetterGap?: boolean | undefined;
  /** The message of which this one is a copy. */
  readonly original?: OriginalLink | undefined;
  /** Set instead of `original` if several of the searched messages match this dead letter. */
  readonly possibleOriginalCount?: number | undefined;
  /** A dead letter that matches this message and others. It does not make the message exceptional. */
  readonly possibleDeadLetter?: (TopicPartition & { readonly offset: number }) | undefined;
}

/** A message of an application in a retry or dead-letter topic. */
export interface TimedCopy extends TopicPartition {
  readonly offset: number;
  /** The wall time of its append. */
  readonly at: number;
}

/** The newest message of a partition that the index has not read yet, as behind an open transaction. */
export interface UnreadCopy extends TimedCopy {
  /** The time of the partition's oldest unread message, or 0 if it is unknown. */
  readonly oldestAt: number;
}

/** A retry or dead-letter topic, according to its name or to the headers of its messages. */
export interface FailureTopic {
  readonly topic: string;
  /** The topic that it is named after. */
  readonly owner: string | undefined;
  readonly hasDeadLetters: boolean;
  /** The newest message whose original is unknown. */
  readonly unlinked: TimedCopy | undefined;
  readonly unread: readonly UnreadCopy[];
}

export interface FailureOverview {
  readonly topics: readonly FailureTopic[];
  /** The groups whose commit of a message can precede the end of its handler. */
  readonly earlyCommitters: readonly string[];
  /** Those of them that commit each fetch, however far behind their handler is. */
  readonly fetchCommitters?: readonly string[];
}

/** The newest message of a dead-letter topic. */
export interface LatestDeadLetter {
  readonly topic: string;
  /** The original topics that the headers of the last messages name, sorted. */
  readonly owners?: readonly string[];
  readonly timestamp: number;
  /** Undefined if no known header contains it. */
  readonly reason: string | undefined;
}
