/** The structures that both ShareFetch and ShareAcknowledge use. */
import { array, int8, int32, int64, string, struct } from '../schema.ts';

export const acknowledgementBatches = array(
  struct({
    firstOffset: int64(),
    lastOffset: int64(),
    // One type for the whole batch, or one per offset: 0 gap, 1 accept, 2 release, 3 reject, 4 renew.
    acknowledgeTypes: array(int8()),
  }),
);

export const leaderIdAndEpoch = struct({ leaderId: int32(), leaderEpoch: int32() });

/** The endpoints of the new leaders of partitions that have moved. */
export const nodeEndpoints = array(
  struct({
    nodeId: int32({ mapKey: true }),
    host: string(),
    port: int32(),
    rack: string({ nullable: true, default: null }),
  }),
);
