/** The structures that are common to the `__consumer_offsets` records of several group types. */
import { array, int32, int64, string, struct, uuid } from '../schema.ts';

/** The keys of group-level and member-level records. */
export const groupKeyStruct = struct({ groupId: string() });
export const memberKeyStruct = struct({ groupId: string(), memberId: string() });

/** The group epoch and the time at which the target assignment was computed. */
export const targetAssignmentMetadata = struct({
  assignmentEpoch: int32(),
  assignmentTimestamp: int64({ tag: 0, default: 0, ignorable: true }),
});

export const topicPartitionsArray = array(struct({ topicId: uuid(), partitions: array(int32()) }));
