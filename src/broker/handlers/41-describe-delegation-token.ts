/** DescribeDelegationToken: there are no delegation tokens here. */
import { describeDelegationTokenApi } from '../../protocol/messages/describeDelegationToken.ts';
import { delegationTokenHandler } from './withoutTokens.ts';

export const describeDelegationToken = delegationTokenHandler({
  api: describeDelegationTokenApi,
  failed: (_request, errorCode) => ({ errorCode, tokens: [] }),
});
