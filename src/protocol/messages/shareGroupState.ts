/**
 * What the coordinator of share partitions is told and asked of one: fields that its five requests have in
 * common.
 */
import { array, int8, int16, int32, int64, string, struct, uuid } from '../schema.ts';

/** How far delivery is: 0 available, 2 acknowledged, 4 archived. */
export const stateBatches = array(
  struct({ firstOffset: int64(), lastOffset: int64(), deliveryState: int8(), deliveryCount: int16() }),
);

const result = {
  partition: int32(),
  errorCode: int16(),
  errorMessage: string({ nullable: true, default: null }),
};

/** The answer of those that only change something. */
export const changeResults = struct({
  results: array(struct({ topicId: uuid(), partitions: array(struct(result)) })),
});

export const partitionResult = result;
