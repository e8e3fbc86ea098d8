/**
 * DescribeDelegationToken: lists delegation tokens (KIP-48).
 *
 * - v2: flexible
 * - v3: the requester of each token
 */
import { api, array, bytes, int16, int32, int64, string, struct } from '../schema.ts';

export const describeDelegationTokenApi = api({
  key: 41,
  name: 'DescribeDelegationToken',
  versions: [1, 3],
  flexible: 2,
  // A null list selects all owners.
  request: struct({
    owners: array(struct({ principalType: string(), principalName: string() }), { nullable: true }),
  }),
  response: struct({
    errorCode: int16(),
    tokens: array(
      struct({
        principalType: string(),
        principalName: string(),
        tokenRequesterPrincipalType: string({ since: 3, default: '' }),
        tokenRequesterPrincipalName: string({ since: 3, default: '' }),
        issueTimestamp: int64(),
        expiryTimestamp: int64(),
        maxTimestamp: int64(),
        tokenId: string(),
        hmac: bytes(),
        renewers: array(struct({ principalType: string(), principalName: string() })),
      }),
    ),
    throttleTimeMs: int32({ default: 0 }),
  }),
});
