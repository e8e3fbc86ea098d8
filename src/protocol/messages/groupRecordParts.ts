/** What records of several kinds of group in __consumer_offsets have in common. */
import { array, int32, int64, string, struct, uuid } from '../schema.ts';

/** Keys: of what holds for a group, and for one of its members. */
export const groupKeyStruct = struct({ groupId: string() });
export const memberKeyStruct = struct({ groupId: string(), memberId: string() });

/** For which epoch of the group it was said what each member shall have, and when. */
export const targetAssignmentMetadata = struct({
  assignmentEpoch: int32(),
  assignmentTimestamp: int64({ tag: 0, default: 0, ignorable: true }),
});

export const topicPartitionsArray = array(struct({ topicId: uuid(), partitions: array(int32()) }));
