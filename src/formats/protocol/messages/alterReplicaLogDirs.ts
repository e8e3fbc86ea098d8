/** AlterReplicaLogDirs: moves replicas to another log directory on the same broker (KIP-113). */
import { api, array, int16, int32, string, struct } from '../schema.ts';

export const alterReplicaLogDirsApi = api({
  key: 34,
  name: 'AlterReplicaLogDirs',
  versions: [1, 2],
  flexible: 2,
  request: struct({
    dirs: array(
      struct({
        path: string({ mapKey: true }),
        topics: array(struct({ name: string({ mapKey: true }), partitions: array(int32()) })),
      }),
    ),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    results: array(
      struct({
        topicName: string(),
        partitions: array(struct({ partitionIndex: int32(), errorCode: int16() })),
      }),
    ),
  }),
});
