/**
 * DescribeLogDirs: returns the sizes of a broker's logs.
 *
 * - v2: flexible
 * - v3: a top-level error
 * - v4: volume sizes (KIP-827)
 * - v5: cordoned directories
 */
import { api, array, boolean, int16, int32, int64, string, struct } from '../schema.ts';

export const describeLogDirsApi = api({
  key: 35,
  name: 'DescribeLogDirs',
  versions: [1, 5],
  flexible: 2,
  request: struct({
    // Null selects all topics.
    topics: array(struct({ topic: string({ mapKey: true }), partitions: array(int32()) }), {
      nullable: true,
    }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16({ since: 3, default: 0, ignorable: true }),
    results: array(
      struct({
        errorCode: int16(),
        logDir: string(),
        topics: array(
          struct({
            name: string(),
            partitions: array(
              struct({
                partitionIndex: int32(),
                partitionSize: int64(),
                offsetLag: int64(),
                // True for a replica that is being moved to this directory.
                isFutureKey: boolean(),
              }),
            ),
          }),
        ),
        totalBytes: int64({ since: 4, default: -1, ignorable: true }),
        usableBytes: int64({ since: 4, default: -1, ignorable: true }),
        isCordoned: boolean({ since: 5, default: false, ignorable: true }),
      }),
    ),
  }),
});
