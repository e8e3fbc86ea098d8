/** DescribeClientQuotas: returns the quotas of users and clients (KIP-546). */
import { api, array, boolean, float64, int8, int16, int32, string, struct } from '../schema.ts';

export const describeClientQuotasApi = api({
  key: 48,
  name: 'DescribeClientQuotas',
  versions: [0, 1],
  flexible: 1,
  request: struct({
    components: array(
      struct({
        // user, client-id or ip.
        entityType: string(),
        // 0 exact name, 1 the default entity, 2 any name.
        matchType: int8(),
        match: string({ nullable: true }),
      }),
    ),
    // If true, entities with additional components do not match.
    strict: boolean(),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
    entries: array(
      struct({
        // A null name means the default entity.
        entity: array(struct({ entityType: string(), entityName: string({ nullable: true }) })),
        values: array(struct({ key: string(), value: float64() })),
      }),
      { nullable: true },
    ),
  }),
});
