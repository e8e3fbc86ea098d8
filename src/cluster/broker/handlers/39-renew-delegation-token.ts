/** RenewDelegationToken: always fails, because delegation tokens are not supported. */
import { renewDelegationTokenApi } from '../../../formats/protocol/messages/renewDelegationToken.ts';
import { delegationTokenHandler } from './delegationTokenHandler.ts';

export const renewDelegationToken = delegationTokenHandler({
  api: renewDelegationTokenApi,
  failed: (_request, errorCode) => ({ errorCode, expiryTimestampMs: -1 }),
});
