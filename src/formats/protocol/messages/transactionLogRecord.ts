/**
 * The `__transaction_state` record of a transactional ID. The key is the int16 record type followed by the
 * key message in v0. The value is the int16 version followed by the value message, or null for an expired ID.
 */
import { array, int8, int16, int32, int64, message, string, struct } from '../schema.ts';

/** Kafka's state names. The index is the value that is stored in the log. */
export const transactionStates = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
] as const;

export const transactionLogKey = message({
  key: 0,
  name: 'TransactionLogKey',
  versions: [0, 0],
  flexible: 'none',
  struct: struct({ transactionalId: string() }),
});

/**
 * v1 is flexible and adds the previous and next producer IDs and the client's transaction version (KIP-890).
 */
export const transactionLogValue = message({
  key: 0,
  name: 'TransactionLogValue',
  versions: [0, 1],
  flexible: 1,
  struct: struct({
    producerId: int64(),
    previousProducerId: int64({ since: 1, tag: 0, default: -1 }),
    nextProducerId: int64({ since: 1, tag: 1, default: -1 }),
    producerEpoch: int16(),
    nextProducerEpoch: int16({ since: 1, tag: 3, default: -1 }),
    transactionTimeoutMs: int32(),
    // An index into `transactionStates`.
    transactionStatus: int8(),
    transactionPartitions: array(struct({ topic: string(), partitionIds: array(int32()) }), {
      nullable: true,
    }),
    transactionLastUpdateTimestampMs: int64(),
    transactionStartTimestampMs: int64(),
    clientTransactionVersion: int16({ since: 1, tag: 2, default: 0 }),
  }),
});
