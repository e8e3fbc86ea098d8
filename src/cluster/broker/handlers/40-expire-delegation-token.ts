/** ExpireDelegationToken: always fails, because delegation tokens are not supported. */
import { expireDelegationTokenApi } from '../../../formats/protocol/messages/expireDelegationToken.ts';
import { delegationTokenHandler } from './delegationTokenHandler.ts';

export const expireDelegationToken = delegationTokenHandler({
  api: expireDelegationTokenApi,
  failed: (_request, errorCode) => ({ errorCode, expiryTimestampMs: -1 }),
});
