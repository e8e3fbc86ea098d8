/** UnregisterController: removes the registration of a decommissioned controller (KIP-1312). */
import { api, int16, int32, string, struct } from '../schema.ts';

export const unregisterControllerApi = api({
  key: 94,
  name: 'UnregisterController',
  versions: [0, 0],
  flexible: 0,
  request: struct({ controllerId: int32() }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
  }),
});
