/** What a message is, as it is sent and as it is read: Kafka calls it a record. Plain data. */
import type { DecodedSides } from './decoded.ts';

/** Several may have one name; their order counts. */
export interface RecordHeader {
  readonly key: string;
  readonly value: Uint8Array | null;
}

/** A message that has no topic yet, as in a file. */
export interface MessageToSend {
  /** undefined = chosen from the key as Kafka's default partitioner does (murmur2), else sticky. */
  readonly partition?: number | undefined;
  readonly key?: Uint8Array | undefined;
  /** null = tombstone. */
  readonly value: Uint8Array | null;
  readonly headers?: readonly RecordHeader[];
  /** Milliseconds since the epoch, -1 for none; now when absent. */
  readonly timestamp?: number | undefined;
}

export interface RecordToSend extends MessageToSend {
  readonly topic: string;
}

/** What a batch says of all its records; one object a batch. */
export interface BatchInfo {
  /** Epoch of the leader that wrote it; -1 when unknown. */
  readonly leaderEpoch: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly compression: 'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd' | 'unknown';
  readonly records: number;
  readonly transactional: boolean;
}

export interface ReceivedRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  readonly batch: BatchInfo;
  /** Only where a decoder has looked at it. */
  readonly decoded?: DecodedSides | undefined;
}

/** The batch a record is stored in, as a whole. */
export interface StoredBatch extends BatchInfo {
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** As stored, compressed, with its header. */
  readonly bytes: number;
  /** Of an idempotent producer; undefined for any other. */
  readonly producerId: number | undefined;
}

/** Shared by its records in a partition: when it ends, they all say so. */
export interface Transaction {
  outcome: 'open' | 'committed' | 'aborted';
}

/** A record with what is known of how it is stored. */
export interface StoredRecord extends ReceivedRecord {
  /** Only where a reading asks for it, and not of records that are known to be committed. */
  readonly transaction?: Transaction;
  /** Bytes of key, value, and keys and values of headers. */
  readonly size: number;
  /** Bytes in its batch before compression. */
  readonly storedSize: number;
  readonly batch: StoredBatch;
}
