/** The metadata record that permanently removes a broker (KIP-631). */
import { int32, int64, message, struct } from '../schema.ts';

export const unregisterBrokerRecord = message({
  key: 1,
  name: 'UnregisterBrokerRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ brokerId: int32(), brokerEpoch: int64() }),
});
