/** The metadata record that sets or removes a quota (KIP-631). */
import { array, boolean, float64, message, string, struct } from '../schema.ts';

export const clientQuotaRecord = message({
  key: 14,
  name: 'ClientQuotaRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    entity: array(struct({ entityType: string(), entityName: string({ nullable: true }) })),
    key: string(),
    value: float64(),
    remove: boolean(),
  }),
});
