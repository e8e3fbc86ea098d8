/**
 * ExpireDelegationToken: expires a delegation token immediately or after a period (KIP-48). v2 is flexible.
 */
import { api, bytes, int16, int32, int64, struct } from '../schema.ts';

export const expireDelegationTokenApi = api({
  key: 40,
  name: 'ExpireDelegationToken',
  versions: [1, 2],
  flexible: 2,
  request: struct({ hmac: bytes(), expiryTimePeriodMs: int64() }),
  response: struct({
    errorCode: int16(),
    expiryTimestampMs: int64(),
    throttleTimeMs: int32({ default: 0 }),
  }),
});
