/**
 * The state of a transactional id, in __transaction_state. Key: int16 key of this message, then its bytes in
 * version 0. Value: int16 version, then its bytes; none when the id has expired.
 */
import { array, int8, int16, int32, int64, message, string, struct } from '../schema.ts';

export const transactionLogKey = message({
  key: 0,
  name: 'TransactionLogKey',
  versions: [0, 0],
  flexible: 'none',
  struct: struct({ transactionalId: string() }),
});

/** v1 flexible, with the producer ids before and after, and the client's transaction version (KIP-890). */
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
    // As in `transactionState.ts`.
    transactionStatus: int8(),
    transactionPartitions: array(struct({ topic: string(), partitionIds: array(int32()) }), {
      nullable: true,
    }),
    transactionLastUpdateTimestampMs: int64(),
    transactionStartTimestampMs: int64(),
    clientTransactionVersion: int16({ since: 1, tag: 2, default: 0 }),
  }),
});
