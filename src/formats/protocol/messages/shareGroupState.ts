/** The structures that are common to the five share coordinator APIs. */
import { array, int8, int16, int32, int64, string, struct, uuid } from '../schema.ts';

/** The delivery states are 0 available, 2 acknowledged and 4 archived. */
export const stateBatches = array(
  struct({ firstOffset: int64(), lastOffset: int64(), deliveryState: int8(), deliveryCount: int16() }),
);

const result = {
  partition: int32(),
  errorCode: int16(),
  errorMessage: string({ nullable: true, default: null }),
};

/** The response of the APIs that return only an error per partition. */
export const changeResults = struct({
  results: array(struct({ topicId: uuid(), partitions: array(struct(result)) })),
});

export const partitionResult = result;
