/**
 * ShareFetch: acquires records for a share group member and acknowledges earlier ones (KIP-932).
 *
 * - v0: early access, now removed
 * - v2: a strict record limit and lock renewal (KIP-1206, KIP-1222)
 */
import { api, array, boolean, int8, int16, int32, int64, records, string, struct, uuid } from '../schema.ts';
import { acknowledgementBatches, leaderIdAndEpoch, nodeEndpoints } from './acknowledgementBatches.ts';

export const shareFetchApi = api({
  key: 78,
  name: 'ShareFetch',
  versions: [1, 2],
  flexible: 0,
  request: struct({
    groupId: string({ nullable: true, default: null }),
    memberId: string({ nullable: true }),
    // 0 opens a session, -1 ends it.
    shareSessionEpoch: int32(),
    maxWaitMs: int32(),
    minBytes: int32(),
    maxBytes: int32({ default: 0x7fffffff }),
    maxRecords: int32(),
    batchSize: int32(),
    // 0 acquires whole batches, even beyond `maxRecords`. 1 never exceeds `maxRecords`.
    shareAcquireMode: int8({ since: 2, default: 0, ignorable: true }),
    isRenewAck: boolean({ since: 2, default: false }),
    topics: array(
      struct({
        topicId: uuid({ mapKey: true }),
        partitions: array(struct({ partitionIndex: int32({ mapKey: true }), acknowledgementBatches })),
      }),
    ),
    forgottenTopicsData: array(struct({ topicId: uuid(), partitions: array(int32()) })),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    acquisitionLockTimeoutMs: int32(),
    responses: array(
      struct({
        topicId: uuid({ mapKey: true }),
        partitions: array(
          struct({
            partitionIndex: int32(),
            errorCode: int16(),
            errorMessage: string({ nullable: true, default: null }),
            acknowledgeErrorCode: int16(),
            acknowledgeErrorMessage: string({ nullable: true, default: null }),
            currentLeader: leaderIdAndEpoch,
            records: records(),
            acquiredRecords: array(
              struct({ firstOffset: int64(), lastOffset: int64(), deliveryCount: int16() }),
            ),
          }),
        ),
      }),
    ),
    nodeEndpoints,
  }),
});
