/** The history of one message, as JSON data. Every front end formats it, and none judges it again. */

import type { ClientProcess } from '../connections/clientProcess.ts';
import type { DeadLetterLink, DeadLetterLinks } from './deadLetterLinks.ts';
import type { ReaderDelivery } from './standaloneReader.ts';

export interface MessagePublisher {
  /** The client ID of the producer, if the cluster has recorded it. */
  readonly publisher: string | undefined;
  /** Distinguishes producers that share a client ID. The output for scripts omits it. */
  readonly publisherProcess?: ClientProcess;
}

export interface MessageHistory extends MessagePublisher, DeadLetterLinks {
  /** One entry for each group that reads the partition, or has read the message. */
  readonly deliveries: readonly GroupDelivery[];
  /** The consumers without a group. Absent if none is known. */
  readonly readers?: readonly ReaderDelivery[] | undefined;
}

/**
 * `committed` only means that the group's offset is past the message. The handler may have failed.
 * `skipped` means that the group is past the message, and has provably never received it. With a `count`
 * above 0, the group has received it, but an offset reset has passed it instead of the consumer's commit.
 */
export type DeliveryState = 'waiting' | 'received' | 'committed' | 'skipped' | 'unknown';

/**
 * The reason why a group received a message again. `backoff` is a seek on a retry topic, where a consumer
 * waits until the message is due.
 */
export type RepeatReason =
  'seek' | 'backoff' | 'rebalance' | 'sessionTimeout' | 'pollTimeout' | 'restart' | 'offsetReset' | 'unknown';

/**
 * The reason why the deliveries of a message are unknown.
 *
 * - `notRecorded`: the cluster does not report deliveries, so only its offsets are known.
 * - `beyondHistory`: they are older than the history's limit, or than the start of the cluster.
 * - `ambiguousClient`: the fetches cannot be attributed to one group.
 */
export type HistoryGap = 'notRecorded' | 'beyondHistory' | 'ambiguousClient';

export interface RepeatedDelivery {
  readonly reason: RepeatReason;
  readonly at: number;
  /** True if the consumer has also moved back in another partition, whose message can be the failing one. */
  readonly isShared?: true | undefined;
  /** The group's coordinator, if its failure explains all repeats of the message. */
  readonly failedBroker?: number | undefined;
}

/** Times are in milliseconds since the epoch. */
export interface GroupDelivery {
  readonly group: string;
  readonly state: DeliveryState;
  /**
   * The number of deliveries since the cluster started. A fetch that only repeats the message behind a
   * retried one does not count. Undefined if there is a `gap`.
   */
  readonly count: number | undefined;
  /** The time of the first delivery. */
  readonly receivedAt?: number | undefined;
  readonly committedAt?: number | undefined;
  /** The latest repeated delivery. */
  readonly repeat?: RepeatedDelivery | undefined;
  /**
   * True if the views mark the message. A single seek, a backoff, a backward reset and an orderly handover
   * are normal.
   */
  readonly isExceptional: boolean;
  readonly gap?: HistoryGap | undefined;
  /** True if its commit was overdue, and then came only with a later message. */
  readonly wasPassedOver?: true;
  /** The copies that this group has published after a failure. */
  readonly copies?: readonly GroupCopy[];
}

export interface GroupCopy {
  readonly link: DeadLetterLink;
  /** The delivery of a retry copy to the group that retries it, if that is known. */
  readonly retry?: GroupDelivery | undefined;
}

/** The offsets from `start` up to, but not including, `end`. */
export interface OffsetSpan {
  readonly start: number;
  readonly end: number;
}

export interface PartitionSpans {
  readonly topic: string;
  readonly partition: number;
  readonly spans: readonly OffsetSpan[];
}

/** The exceptional messages of one partition. The spans are sorted, and do not overlap. */
export interface PartitionExceptions extends PartitionSpans {
  /** Earlier messages can be exceptional without being listed. 0 if the list is complete. */
  readonly completeFrom: number;
}

/** The limit of the offsets in one `readHistory` request. */
export const maxHistoryOffsets = 1_000;
