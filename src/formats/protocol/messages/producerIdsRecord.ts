/** The metadata record that allocates a block of producer IDs to a broker (KIP-730). */
import { int32, int64, message, struct } from '../schema.ts';

export const producerIdsRecord = message({
  key: 15,
  name: 'ProducerIdsRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    brokerId: int32(),
    brokerEpoch: int64({ default: -1 }),
    // The first ID of the next block.
    nextProducerId: int64(),
  }),
});
