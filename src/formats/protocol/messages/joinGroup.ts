/**
 * JoinGroup: joins a classic group, or rejoins it during a rebalance.
 *
 * - v1: rebalance timeout
 * - v4: MEMBER_ID_REQUIRED (KIP-394)
 * - v5: static members (KIP-345)
 * - v6: flexible
 * - v7: protocol type (KIP-559)
 * - v8: reason (KIP-800)
 * - v9: the leader can skip the assignment (KIP-814)
 */
import { api, array, boolean, bytes, int16, int32, string, struct } from '../schema.ts';

export const joinGroupApi = api({
  key: 11,
  name: 'JoinGroup',
  versions: [0, 9],
  flexible: 6,
  request: struct({
    groupId: string(),
    sessionTimeoutMs: int32(),
    // v0 uses the session timeout instead.
    rebalanceTimeoutMs: int32({ since: 1, default: -1, ignorable: true }),
    memberId: string(),
    groupInstanceId: string({ since: 5, nullable: true, default: null }),
    protocolType: string(),
    // In order of preference; the metadata is opaque to the broker.
    protocols: array(struct({ name: string({ mapKey: true }), metadata: bytes() })),
    reason: string({ since: 8, nullable: true, default: null, ignorable: true }),
  }),
  response: struct({
    throttleTimeMs: int32({ since: 2, default: 0, ignorable: true }),
    errorCode: int16(),
    generationId: int32({ default: -1 }),
    protocolType: string({ since: 7, nullable: true, default: null, ignorable: true }),
    // Null if there is an error. Versions before 7 use an empty string.
    protocolName: string({ nullable: 7 }),
    leader: string(),
    skipAssignment: boolean({ since: 9, default: false }),
    memberId: string(),
    // Only the group leader receives the members. The list is empty for all other members.
    members: array(
      struct({
        memberId: string(),
        groupInstanceId: string({ since: 5, nullable: true, default: null, ignorable: true }),
        metadata: bytes(),
      }),
    ),
  }),
});
