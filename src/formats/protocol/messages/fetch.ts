/**
 * Fetch: returns records to consumers and followers.
 *
 * - v5: log start offset
 * - v7: sessions (KIP-227)
 * - v9: leader epochs (KIP-320)
 * - v10: zstd
 * - v11: racks and preferred replicas (KIP-392)
 * - v12: flexible, and diverging epochs (KIP-595)
 * - v13: topic IDs (KIP-516)
 * - v14: tiered storage
 * - v15: replica state (KIP-903)
 * - v16: node endpoints (KIP-951)
 * - v17: directory IDs (KIP-853)
 * - v18: the follower's high watermark (KIP-1166)
 */
import { api, array, int8, int16, int32, int64, records, string, struct, uuid } from '../schema.ts';

export const fetchApi = api({
  key: 1,
  name: 'Fetch',
  versions: [4, 18],
  flexible: 12,
  request: struct({
    clusterId: string({ since: 12, tag: 0, nullable: true, default: null, ignorable: true }),
    // The follower's broker ID, or -1 for a consumer. From v15, it is in `replicaState`.
    replicaId: int32({ until: 14, default: -1 }),
    replicaState: struct(
      { replicaId: int32({ default: -1 }), replicaEpoch: int64({ default: -1 }) },
      { since: 15, tag: 1 },
    ),
    maxWaitMs: int32(),
    minBytes: int32(),
    // The first batch is returned even if it exceeds this limit (KIP-74).
    maxBytes: int32({ default: 0x7fffffff, ignorable: true }),
    // 0 (read_uncommitted) reads up to the high watermark. 1 (read_committed) reads up to the last stable
    // offset.
    isolationLevel: int8({ default: 0, ignorable: true }),
    // Session ID 0 with epoch -1 fetches without a session. Epoch 0 creates a session.
    sessionId: int32({ since: 7, default: 0, ignorable: true }),
    sessionEpoch: int32({ since: 7, default: -1, ignorable: true }),
    topics: array(
      struct({
        topic: string({ until: 12, ignorable: true }),
        topicId: uuid({ since: 13, ignorable: true }),
        partitions: array(
          struct({
            partition: int32(),
            currentLeaderEpoch: int32({ since: 9, default: -1, ignorable: true }),
            fetchOffset: int64(),
            // -1 if nothing has been fetched. Otherwise, the leader checks for divergence.
            lastFetchedEpoch: int32({ since: 12, default: -1 }),
            logStartOffset: int64({ since: 5, default: -1, ignorable: true }),
            partitionMaxBytes: int32(),
            replicaDirectoryId: uuid({ since: 17, tag: 0, ignorable: true }),
            // Long.MAX_VALUE if the follower does not report it.
            highWatermark: int64({ since: 18, tag: 1, default: Number.POSITIVE_INFINITY, ignorable: true }),
          }),
        ),
      }),
    ),
    // The partitions to remove from the session.
    forgottenTopicsData: array(
      struct({
        topic: string({ until: 12, ignorable: true }),
        topicId: uuid({ since: 13, ignorable: true }),
        partitions: array(int32()),
      }),
      { since: 7 },
    ),
    rackId: string({ since: 11, default: '', ignorable: true }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0, ignorable: true }),
    errorCode: int16({ since: 7, ignorable: true }),
    sessionId: int32({ since: 7, default: 0 }),
    responses: array(
      struct({
        topic: string({ until: 12, ignorable: true }),
        topicId: uuid({ since: 13, ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32(),
            errorCode: int16(),
            highWatermark: int64(),
            lastStableOffset: int64({ default: -1, ignorable: true }),
            logStartOffset: int64({ since: 5, default: -1, ignorable: true }),
            // The point at which the follower's log diverges from the leader's. The follower truncates to it.
            divergingEpoch: struct(
              { epoch: int32({ default: -1 }), endOffset: int64({ default: -1 }) },
              { since: 12, tag: 0 },
            ),
            // Sent with NOT_LEADER_OR_FOLLOWER and FENCED_LEADER_EPOCH.
            currentLeader: struct(
              { leaderId: int32({ default: -1 }), leaderEpoch: int32({ default: -1 }) },
              { since: 12, tag: 1 },
            ),
            // The snapshot to fetch if the offset is no longer in the metadata log.
            snapshotId: struct(
              { endOffset: int64({ default: -1 }), epoch: int32({ default: -1 }) },
              { since: 12, tag: 2 },
            ),
            // Null for `read_uncommitted`.
            abortedTransactions: array(struct({ producerId: int64(), firstOffset: int64() }), {
              nullable: true,
              ignorable: true,
            }),
            preferredReadReplica: int32({ since: 11, default: -1 }),
            records: records({ nullable: true }),
          }),
        ),
      }),
    ),
    nodeEndpoints: array(
      struct({
        nodeId: int32({ mapKey: true }),
        host: string(),
        port: int32(),
        rack: string({ nullable: true, default: null }),
      }),
      { since: 16, tag: 0 },
    ),
  }),
});
