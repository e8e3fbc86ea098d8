/**
 * ShareAcknowledge: acknowledges records without fetching new ones (KIP-932). v2 adds lock renewal
 * (KIP-1222).
 */
import { api, array, boolean, int16, int32, string, struct, uuid } from '../schema.ts';
import { acknowledgementBatches, leaderIdAndEpoch, nodeEndpoints } from './acknowledgementBatches.ts';

export const shareAcknowledgeApi = api({
  key: 79,
  name: 'ShareAcknowledge',
  versions: [1, 2],
  flexible: 0,
  request: struct({
    groupId: string({ nullable: true, default: null }),
    memberId: string({ nullable: true }),
    shareSessionEpoch: int32(),
    isRenewAck: boolean({ since: 2, default: false }),
    topics: array(
      struct({
        topicId: uuid({ mapKey: true }),
        partitions: array(struct({ partitionIndex: int32({ mapKey: true }), acknowledgementBatches })),
      }),
    ),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    acquisitionLockTimeoutMs: int32({ since: 2, ignorable: true }),
    responses: array(
      struct({
        topicId: uuid({ mapKey: true }),
        partitions: array(
          struct({
            partitionIndex: int32(),
            errorCode: int16(),
            errorMessage: string({ nullable: true, default: null }),
            currentLeader: leaderIdAndEpoch,
          }),
        ),
      }),
    ),
    nodeEndpoints,
  }),
});
