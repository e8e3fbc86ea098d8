/** Reads the history of one consumer without a group in one topic, across all of its connections. */
import type { DeliveryLog } from './deliveryLog.ts';
import type { Reader } from './reader.ts';
import { findSpan } from './spans.ts';
import type {
  ReaderDelivery,
  ReaderStatus,
  ReceivedRange,
  StandaloneReader,
  TopicReaderState,
} from './standaloneReader.ts';

/** The fetches of one connection in one partition. */
export interface PartitionFetches {
  readonly partition: number;
  readonly reader: Reader;
  readonly log: DeliveryLog;
  /** The deliveries of earlier offsets may have been evicted. */
  readonly completeFrom: number;
}

export interface ReaderTime {
  readonly now: number;
  /** Converts the cluster's time to wall-clock time. */
  readonly clock: { convert(at: number): number };
}

export class StandaloneRecord {
  readonly summary: StandaloneReader;
  readonly startedAt: number;
  /** Infinite while it is connected. */
  readonly endedAt: number;
  /** True if its program has started again after it had ended. */
  isReplaced = false;
  readonly #partitions: ReadonlyMap<number, readonly PartitionFetches[]>;
  readonly #time: ReaderTime;

  /** @param partitions at least one. The most recently active connection of each is last. */
  constructor(partitions: ReadonlyMap<number, readonly PartitionFetches[]>, time: ReaderTime) {
    this.#partitions = partitions;
    this.#time = time;
    const fetches = [...partitions.values()].flat();
    const readers = fetches.map(({ reader }) => reader);
    const { client, connection } = readers[0] as Reader;
    const status = getStatus(readers, time.now);
    const process = connection.processState?.process;
    this.startedAt = Math.min(...readers.map(({ startedAt }) => startedAt));
    this.endedAt = Math.max(...readers.map((reader) => reader.connection.closedAt ?? Infinity));
    this.summary = {
      clientId: client.clientId,
      process: process && { ...process, isRunning: status !== 'exited' },
      status,
      lastReceived: findLastReceived(fetches, time),
    };
  }

  listPositions(): TopicReaderState['positions'] {
    return [...this.#partitions.values()]
      .flatMap((fetches) => fetches.slice(-1))
      .map(({ partition, reader }) => ({ partition, offset: reader.position }));
  }

  /**
   * Returns undefined if it does not read the partition, or was replaced without receiving the message.
   * @param isAborted true for a transaction marker and for a message of an aborted transaction
   */
  read(partition: number, offset: number, isAborted: boolean): ReaderDelivery | undefined {
    const fetches = this.#partitions.get(partition) ?? [];
    const latest = fetches.at(-1)?.reader;
    if (latest === undefined) return undefined;
    const [span] = fetches.flatMap(({ log }) => findSpan(log.received, offset) ?? []);
    if (span === undefined && this.isReplaced) return undefined;
    const reader = { ...this.summary, position: latest.position };
    // The client library discards these, so the application never receives them.
    if (isAborted && latest.readsCommitted) return { ...reader, state: 'skipped' };
    if (span !== undefined) {
      const receivedAt = span.isExact ? this.#time.clock.convert(span.at) : undefined;
      return { ...reader, state: 'received', receivedAt };
    }
    if (offset >= latest.position) return { ...reader, state: 'waiting' };
    // Its first deliveries can be in the log of a group for which it was mistaken.
    if (fetches.some((item) => item.reader.hasReceived(offset))) return { ...reader, state: 'received' };
    const isComplete = fetches.every(({ completeFrom }) => offset >= completeFrom);
    return { ...reader, state: isComplete ? 'skipped' : 'unknown' };
  }
}

function getStatus(readers: readonly Reader[], now: number): ReaderStatus {
  if (readers.some((reader) => reader.isFetching(now))) return 'fetching';
  if (readers.some(({ connection }) => !connection.isClosed)) return 'notFetching';
  return readers[0]?.connection.processState?.exitedAt === undefined ? 'disconnected' : 'exited';
}

function findLastReceived(fetches: readonly PartitionFetches[], time: ReaderTime): ReceivedRange | undefined {
  let last: ReceivedRange | undefined;
  for (const { partition, reader } of fetches) {
    if (reader.delivery === undefined) continue;
    const { offset, until, at } = reader.delivery;
    if (until <= offset || at < (last?.at ?? at)) continue;
    last = { partition, firstOffset: offset, lastOffset: until - 1, at };
  }
  return last && { ...last, at: time.clock.convert(last.at) };
}
