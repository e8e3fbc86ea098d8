/**
 * A consumer without a group, as JSON data. It commits nothing, so the cluster knows only what it has
 * fetched. Times are in milliseconds since the epoch.
 */
import type { ObservedProcess } from '../connections/clientProcess.ts';

/** `notFetching` means connected without a recent fetch. `exited` requires a known process. */
export type ReaderStatus = 'fetching' | 'notFetching' | 'disconnected' | 'exited';

export interface StandaloneReader {
  readonly clientId: string;
  readonly process: ObservedProcess | undefined;
  readonly status: ReaderStatus;
  /** The latest response with messages of the topic. Undefined if there was none. */
  readonly lastReceived: ReceivedRange | undefined;
}

export interface ReceivedRange {
  readonly partition: number;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly at: number;
}

/** One reader in one topic. */
export interface TopicReaderState extends StandaloneReader {
  readonly topic: string;
  /** The next offset to fetch, sorted by partition. */
  readonly positions: readonly { readonly partition: number; readonly offset: number }[];
  /** The number of messages from these positions. Undefined if a partition has no leader. */
  readonly unfetchedCount: number | undefined;
}

/** One reader and one message. */
export interface ReaderDelivery extends StandaloneReader {
  readonly state: 'waiting' | 'received' | 'skipped' | 'unknown';
  readonly receivedAt?: number | undefined;
  /** The next offset to fetch in the message's partition. */
  readonly position: number;
}

export function isReaderConnected({ status }: Pick<StandaloneReader, 'status'>): boolean {
  return status === 'fetching' || status === 'notFetching';
}
