/**
 * The `__consumer_offsets` record of a committed offset. The key is the int16 record type followed by the key
 * message in v0. The value is the int16 version followed by the value message, or null for a deleted offset.
 */
import { int32, int64, message, string, struct, uuid } from '../schema.ts';

export const offsetCommitKey = message({
  key: 1,
  name: 'OffsetCommitKey',
  versions: [0, 0],
  flexible: 'none',
  struct: struct({
    group: string(),
    topic: string(),
    partition: int32(),
  }),
});

/**
 * Only v1 has an expiration timestamp. v3 adds leader epochs. v4 is flexible and adds topic IDs. Kafka 4.4
 * writes v3 or v4.
 */
export const offsetCommitValue = message({
  key: 1,
  name: 'OffsetCommitValue',
  versions: [0, 4],
  flexible: 4,
  struct: struct({
    offset: int64(),
    leaderEpoch: int32({ since: 3, default: -1, ignorable: true }),
    metadata: string(),
    commitTimestamp: int64(),
    expireTimestamp: int64({ since: 1, until: 1, default: -1, ignorable: true }),
    topicId: uuid({ since: 4, tag: 0, ignorable: true }),
  }),
});
