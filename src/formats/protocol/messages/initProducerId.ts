/**
 * InitProducerId: returns the ID and epoch for an idempotent or transactional producer.
 *
 * - v2: flexible
 * - v3: epoch bumps that keep the producer ID (KIP-360)
 * - v4: PRODUCER_FENCED
 * - v5: TRANSACTION_ABORTABLE
 * - v6: two-phase commit (KIP-939). It is not declared here, because Kafka marks it as unstable.
 */
import { api, int16, int32, int64, string, struct } from '../schema.ts';

export const initProducerIdApi = api({
  key: 22,
  name: 'InitProducerId',
  versions: [0, 5],
  flexible: 2,
  request: struct({
    // Null for a non-transactional producer.
    transactionalId: string({ nullable: true }),
    transactionTimeoutMs: int32(),
    producerId: int64({ since: 3, default: -1 }),
    producerEpoch: int16({ since: 3, default: -1 }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0, ignorable: true }),
    errorCode: int16(),
    producerId: int64({ default: -1 }),
    producerEpoch: int16(),
  }),
});
