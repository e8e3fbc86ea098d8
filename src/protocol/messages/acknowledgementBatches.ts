/** What a share consumer says of records that it was given, in ShareFetch and in ShareAcknowledge. */
import { array, int8, int32, int64, string, struct } from '../schema.ts';

export const acknowledgementBatches = array(
  struct({
    firstOffset: int64(),
    lastOffset: int64(),
    // One for all, or one for each offset. 0 there is no such record, 1 accept, 2 release, 3 reject, 4 renew
    // the lock.
    acknowledgeTypes: array(int8()),
  }),
);

export const leaderIdAndEpoch = struct({ leaderId: int32(), leaderEpoch: int32() });

/** Where the leaders are that partitions have moved to. */
export const nodeEndpoints = array(
  struct({
    nodeId: int32({ mapKey: true }),
    host: string(),
    port: int32(),
    rack: string({ nullable: true, default: null }),
  }),
);
