/** AlterClientQuotas: sets or removes quotas for users and clients (KIP-546). */
import { api, array, boolean, float64, int16, int32, string, struct } from '../schema.ts';

// A null name means the default entity.
const entity = array(struct({ entityType: string(), entityName: string({ nullable: true }) }));

export const alterClientQuotasApi = api({
  key: 49,
  name: 'AlterClientQuotas',
  versions: [0, 1],
  flexible: 1,
  request: struct({
    entries: array(
      struct({ entity, ops: array(struct({ key: string(), value: float64(), remove: boolean() })) }),
    ),
    validateOnly: boolean(),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    entries: array(struct({ errorCode: int16(), errorMessage: string({ nullable: true }), entity })),
  }),
});
