/** CreateDelegationToken: always fails, because delegation tokens are not supported. */
import { createDelegationTokenApi } from '../../../formats/protocol/messages/createDelegationToken.ts';
import { delegationTokenHandler } from './delegationTokenHandler.ts';

/** The first version that distinguishes the requester of a token from its owner (KIP-373). */
const requesterVersion = 3;

export const createDelegationToken = delegationTokenHandler({
  api: createDelegationTokenApi,
  principals: ({ ownerPrincipalType, ownerPrincipalName }, user, version) => ({
    principalType: ownerPrincipalName ? (ownerPrincipalType ?? '') : 'User',
    principalName: ownerPrincipalName || user,
    ...(version >= requesterVersion && {
      tokenRequesterPrincipalType: 'User',
      tokenRequesterPrincipalName: user,
    }),
  }),
  failed: (_request, errorCode) => ({
    errorCode,
    principalType: '',
    principalName: '',
    issueTimestampMs: -1,
    expiryTimestampMs: -1,
    maxTimestampMs: -1,
    tokenId: '',
    hmac: Buffer.alloc(0),
  }),
});
