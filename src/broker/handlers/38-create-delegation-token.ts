/** CreateDelegationToken: always fails, because delegation tokens are not supported. */
import { createDelegationTokenApi } from '../../protocol/messages/createDelegationToken.ts';
import { delegationTokenHandler } from './delegationTokenHandler.ts';

export const createDelegationToken = delegationTokenHandler({
  api: createDelegationTokenApi,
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
