/** The metadata record that sets a config value (KIP-631). */
import { int8, message, string, struct } from '../schema.ts';

export const configRecord = message({
  key: 4,
  name: 'ConfigRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({
    // 2 topic, 4 broker, 16 client metrics, 32 group.
    resourceType: int8(),
    resourceName: string(),
    name: string(),
    // Null resets the config to its default.
    value: string({ nullable: true }),
  }),
});
