/** The data types for messages that are sent and received. Kafka calls a message a record. */
import type { DecodedSides } from './decoded.ts';

/** Header names can repeat, and their order is significant. */
export interface RecordHeader {
  readonly key: string;
  readonly value: Uint8Array | null;
}

/** A message without a topic, such as one from a file. */
export interface MessageToSend {
  /** If undefined, Kafka's default partitioner is used: murmur2 of the key, or a sticky partition. */
  readonly partition?: number | undefined;
  readonly key?: Uint8Array | undefined;
  /** Null for a tombstone. */
  readonly value: Uint8Array | null;
  readonly headers?: readonly RecordHeader[] | undefined;
  /** Milliseconds since the epoch, or -1 for none. Defaults to the current time. */
  readonly timestamp?: number | undefined;
}

export interface RecordToSend extends MessageToSend {
  readonly topic: string;
}

/** The properties of a batch. All records of the batch share one object. */
export interface BatchInfo {
  /** The epoch of the leader that wrote the batch, or -1 if unknown. */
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
  /** Set only after a decoder has processed the record. */
  readonly decoded?: DecodedSides | undefined;
}

/** The batch that a record is stored in. */
export interface StoredBatch extends BatchInfo {
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** The stored size after compression, including the batch header. */
  readonly bytes: number;
  /** Set only for an idempotent producer. */
  readonly producerId: number | undefined;
}

/** All records of a transaction in a partition share this object, so they all see its outcome. */
export interface Transaction {
  outcome: 'open' | 'committed' | 'aborted';
}

/** A record with details about its storage. */
export interface StoredRecord extends ReceivedRecord {
  /** Set only if the read tracks transactions and the record is not known to be committed. */
  readonly transaction?: Transaction;
  /** The total size of the key, the value and the headers, in bytes. */
  readonly size: number;
  /** The record's size in its batch before compression, in bytes. */
  readonly storedSize: number;
  readonly batch: StoredBatch;
}
