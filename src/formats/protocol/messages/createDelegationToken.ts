/**
 * CreateDelegationToken: creates a token that authenticates in place of a password or ticket (KIP-48).
 *
 * - v2: flexible
 * - v3: tokens for another owner
 */
import { api, array, bytes, int16, int32, int64, string, struct } from '../schema.ts';

export const createDelegationTokenApi = api({
  key: 38,
  name: 'CreateDelegationToken',
  versions: [1, 3],
  flexible: 2,
  request: struct({
    ownerPrincipalType: string({ since: 3, nullable: true }),
    ownerPrincipalName: string({ since: 3, nullable: true }),
    renewers: array(struct({ principalType: string(), principalName: string() })),
    maxLifetimeMs: int64(),
  }),
  response: struct({
    errorCode: int16(),
    principalType: string(),
    principalName: string(),
    tokenRequesterPrincipalType: string({ since: 3, default: '' }),
    tokenRequesterPrincipalName: string({ since: 3, default: '' }),
    issueTimestampMs: int64(),
    expiryTimestampMs: int64(),
    maxTimestampMs: int64(),
    tokenId: string(),
    hmac: bytes(),
    throttleTimeMs: int32({ default: 0 }),
  }),
});
