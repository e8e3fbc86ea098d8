/** The legacy metadata record that fences a broker. BrokerRegistrationChangeRecord replaces it. */
import { int32, int64, message, struct } from '../schema.ts';

export const fenceBrokerRecord = message({
  key: 7,
  name: 'FenceBrokerRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({ id: int32(), epoch: int64() }),
});
