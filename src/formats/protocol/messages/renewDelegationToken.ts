/** RenewDelegationToken: extends the lifetime of a delegation token (KIP-48). v2 is flexible. */
import { api, bytes, int16, int32, int64, struct } from '../schema.ts';

export const renewDelegationTokenApi = api({
  key: 39,
  name: 'RenewDelegationToken',
  versions: [1, 2],
  flexible: 2,
  request: struct({ hmac: bytes(), renewPeriodMs: int64() }),
  response: struct({
    errorCode: int16(),
    expiryTimestampMs: int64(),
    throttleTimeMs: int32({ default: 0 }),
  }),
});
