/** DescribeDelegationToken: always fails, because delegation tokens are not supported. */
import { describeDelegationTokenApi } from '../../../formats/protocol/messages/describeDelegationToken.ts';
import { delegationTokenHandler } from './delegationTokenHandler.ts';

export const describeDelegationToken = delegationTokenHandler({
  api: describeDelegationTokenApi,
  failed: (_request, errorCode) => ({ errorCode, tokens: [] }),
});
